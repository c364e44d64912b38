package io.nephio.recovery.plan;

import io.nephio.recovery.facts.Machine;
import io.nephio.recovery.facts.Node;
import io.nephio.recovery.facts.Owner;
import io.nephio.recovery.judge.ClusterContext;
import io.nephio.recovery.judge.FailureHistory;
import io.nephio.recovery.judge.Finding;
import io.nephio.recovery.judge.Reason;
import io.nephio.recovery.repair.Breaker;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The circuit breakers of one cluster: one for the whole cluster, one for each owner of Machines,
 * one for each failure domain.
 *
 * <p>Every pass evaluates them, even when nothing fails, to notice the end of a mass failure. After
 * a breaker has closed, nothing is proposed for another {@code stormCooldown}.
 */
final class Breakers {
  private final ClusterContext context;
  private final Set<String> unhealthy;
  private final Breaker cluster;
  private final boolean networkDown;
  private final Map<String, Breaker> openOwners = new TreeMap<>();
  private final Map<String, Breaker> openDomains = new TreeMap<>();

  Breakers(ClusterContext context, Collection<Finding> findings) {
    this.context = context;
    this.unhealthy = unhealthy(context, findings);
    List<Machine> machines = context.cluster().machines();
    this.cluster = Breaker.of(count(machines), machines.size(), context.policy());
    // Quorum decides how many members of a control plane may fail.
    List<Machine> workers = machines.stream().filter(m -> !m.controlPlane()).toList();
    groupBy(workers, m -> m.owner().map(Breakers::name).orElse(""))
        .forEach((k, v) -> openOwners.put(k, Breaker.of(count(v), v.size(), context.policy())));
    groupBy(machines, this::domain)
        .forEach(
            (k, v) ->
                openDomains.put(k, new Breaker(count(v), v.size(), Math.max(1, v.size() / 2))));
    this.networkDown =
        findings.stream()
            .anyMatch(f -> f.reason() == Reason.ControlPlaneOrNetwork && f.isDue(context.now()));
    openOwners.values().removeIf(b -> !b.open());
    openDomains.values().removeIf(b -> !b.open());
    openOwners.remove("");
    openDomains.remove("");
  }

  private static Map<String, List<Machine>> groupBy(
      List<Machine> machines, Function<Machine, String> part) {
    return machines.stream().collect(Collectors.groupingBy(part));
  }

  private static Set<String> unhealthy(ClusterContext context, Collection<Finding> findings) {
    Set<String> ids = new HashSet<>();
    for (Finding finding : findings) {
      if (!finding.reason().gates()) {
        context
            .machineOf(finding.object())
            .filter(m -> context.unlinkedNode(m).isEmpty())
            .ifPresent(m -> ids.add(IncidentGrouping.identity(m.ref())));
      }
    }
    context.cluster().machines().stream()
        .filter(Machine::deleting)
        .forEach(m -> ids.add(IncidentGrouping.identity(m.ref())));
    ids.removeAll(leftOver(context, findings));
    return ids;
  }

  /**
   * Returns the Machine whose deletion has been stuck for long, if there is only one. It must not
   * keep the breaker of a small cluster open for ever. Several of them are a failure of their own.
   */
  private static List<String> leftOver(ClusterContext context, Collection<Finding> findings) {
    List<String> stuck =
        findings.stream()
            .filter(f -> f.reason() == Reason.MachineDeletionStuck && f.isDue(context.now()))
            .map(f -> IncidentGrouping.identity(f.object()))
            .toList();
    return stuck.size() == 1 ? stuck : List.of();
  }

  private int count(List<Machine> machines) {
    return (int)
        machines.stream()
            .filter(m -> unhealthy.contains(IncidentGrouping.identity(m.ref())))
            .count();
  }

  private static String name(Owner owner) {
    return owner.kind() + " " + owner.name();
  }

  private String domain(Machine machine) {
    return machine.failureDomain().isEmpty()
        ? machine.node().flatMap(context::node).flatMap(Node::zone).orElse("")
        : machine.failureDomain();
  }

  Breaker cluster() {
    return cluster;
  }

  /**
   * A part of the cluster whose breaker is open.
   *
   * @param owner empty for a failure domain and for the whole cluster
   */
  record Part(String text, Optional<Owner> owner) {}

  /**
   * Returns why this Machine must not be touched: the open breaker of the cluster, or else of the
   * Machine's failure domain or owner. The failure domain comes first, because it explains failures
   * across several owners.
   */
  Optional<Part> openPart(Machine machine) {
    if (cluster.open()) {
      return Optional.of(new Part(cluster.text(), Optional.empty()));
    }
    String domain = domain(machine);
    Breaker inDomain = openDomains.get(domain);
    if (inDomain != null) {
      String text = inDomain.text() + ", in failure domain " + domain;
      return Optional.of(new Part(text, Optional.empty()));
    }
    String owner = machine.owner().map(Breakers::name).orElse("");
    return Optional.ofNullable(openOwners.get(owner))
        .map(b -> new Part(b.text() + ", of " + owner, machine.owner()));
  }

  /**
   * Returns until when {@code stormCooldown} blocks this Machine after a mass failure. Without a
   * Machine, only the breaker of the whole cluster counts.
   */
  Optional<Instant> cooldown(Optional<Machine> machine) {
    FailureHistory history = context.history();
    Set<String> keys = new TreeSet<>(Set.of(key("")));
    machine.ifPresent(
        m -> {
          m.owner().ifPresent(o -> keys.add(key(name(o))));
          keys.add(key("domain " + domain(m)));
        });
    return keys.stream()
        .flatMap(k -> history.lastStorm(k).stream())
        .map(last -> last.plus(context.policy().stormCooldown().duration()))
        .filter(until -> until.isAfter(context.now()))
        .max(Instant::compareTo);
  }

  /**
   * Returns the open breakers by their keys in the failure history. A network failure counts as an
   * open breaker of the cluster, because the last Nodes to come back afterwards are not at fault.
   */
  Set<String> findOpen() {
    Set<String> open = new TreeSet<>();
    if (cluster.open() || networkDown) {
      open.add(key(""));
    }
    openOwners.keySet().forEach(name -> open.add(key(name)));
    openDomains.keySet().forEach(name -> open.add(key("domain " + name)));
    return open;
  }

  private String key(String part) {
    return context.cluster().ref() + " " + part;
  }
}
