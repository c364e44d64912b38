package io.nephio.recovery.plan;

import io.nephio.recovery.facts.Machine;
import io.nephio.recovery.facts.ObjectRef;
import io.nephio.recovery.judge.ClusterContext;
import io.nephio.recovery.judge.Finding;
import io.nephio.recovery.judge.Reason;
import io.nephio.recovery.judge.ReplacedPods;
import io.nephio.recovery.repair.CniPlugins;
import io.nephio.recovery.repair.ControlPlaneRules;
import io.nephio.recovery.repair.Incident;
import io.nephio.recovery.repair.OrphanNodeRule;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Groups findings into incidents by their root cause.
 *
 * <p>A finding that gates the whole cluster, such as an unreachable API server, is the root of all
 * others. The exception is an unhealthy control plane: a member that fails is the root then,
 * because it is likely the cause. So is its only member when that is found dead. Without a gate, a
 * Machine and its Node are one incident, and so are a workload and its pods.
 */
final class IncidentGrouping {
  static final Comparator<Finding> ROOT_FIRST =
      Comparator.comparing((Finding f) -> !f.reason().isMachineFailure())
          .thenComparing(f -> !f.object().kind().equals("Machine"))
          .thenComparing(f -> !f.reason().isPodFailure())
          .thenComparing(f -> f.reason() == Reason.NodeProblem)
          .thenComparing(Finding::due)
          .thenComparing(f -> f.object().toString())
          .thenComparing(Finding::reason);

  private static final Comparator<Incident> OLDEST_FIRST =
      Comparator.comparing((Incident i) -> i.root().since())
          .thenComparing(i -> i.root().object().toString());

  private static final String NETWORK = "network";
  private static final String LEFT_OVERS = "left-overs";
  static final String CLEAN_UP = "CleanUp";

  private final ClusterContext context;

  /** Findings that may be mere symptoms, each with the likely cause that is not due yet. */
  private final Map<Finding, Finding> pendingCauses = new HashMap<>();

  private IncidentGrouping(ClusterContext context) {
    this.context = context;
  }

  static List<Incident> group(ClusterContext context, List<Finding> findings) {
    return new IncidentGrouping(context).group(findings);
  }

  private List<Incident> group(List<Finding> findings) {
    Optional<Finding> gate =
        findings.stream()
            .filter(f -> f.reason().gates())
            .min(
                Comparator.comparing(
                        (Finding f) -> f.reason() == Reason.ControlPlaneUnhealthy && !member(f))
                    .thenComparing(f -> !f.isDue(context.now()))
                    .thenComparing(Finding::reason)
                    .thenComparing(f -> f.object().toString()));
    if (gate.isEmpty()) {
      return groupByCause(findings);
    }
    List<Finding> rest = without(findings, gate.get());
    if (gate.get().reason() == Reason.ControlPlaneUnhealthy) {
      return controlPlane(gate.get(), rest);
    }
    return gated(gate.get(), rest, Optional.empty());
  }

  private List<Incident> controlPlane(Finding gate, List<Finding> rest) {
    List<Finding> members =
        rest.stream().filter(f -> f.reason().isMachineFailure() && member(f)).toList();
    List<Incident> sick =
        groupByCause(members).stream().filter(i -> i.root().isDue(context.now())).toList();
    if (sick.isEmpty()) {
      return gated(
          gate,
          rest,
          context.machineOf(gate.object()).or(() -> ControlPlaneRules.suspect(context)));
    }
    Set<Finding> covered =
        sick.stream().flatMap(i -> i.findings().stream()).collect(Collectors.toSet());
    List<Finding> symptoms = new ArrayList<>(List.of(gate));
    rest.stream().filter(f -> !covered.contains(f)).forEach(symptoms::add);
    List<Incident> all = new ArrayList<>(sick);
    all.set(0, sick.get(0).with(symptoms));
    return all;
  }

  private boolean member(Finding finding) {
    return context.machineOf(finding.object()).filter(Machine::controlPlane).isPresent();
  }

  /**
   * Makes all others symptoms of the gate. Lets them wait for a gate that is not due yet, because
   * the gate may recover by itself.
   */
  private List<Incident> gated(Finding gate, List<Finding> rest, Optional<Machine> suspect) {
    if (gate.isDue(context.now())) {
      return List.of(new Incident(context.cluster(), gate, rest, suspect));
    }
    List<Incident> all = new ArrayList<>();
    all.add(new Incident(context.cluster(), gate, List.of(), suspect));
    groupByCause(rest).forEach(i -> all.add(i.withGate(gate)));
    return all;
  }

  private List<Incident> groupByCause(List<Finding> findings) {
    Map<String, List<Finding>> groups = new LinkedHashMap<>();
    boolean network =
        findings.stream().filter(f -> f.reason() == Reason.NodeNetworkUnavailable).count() > 1;
    addToGroups(findings, network, groups);
    Map<String, List<Finding>> explained = new HashMap<>();
    SymptomGrouping.of(context, groups)
        .forEach(
            (cause, part) -> {
              Optional<Finding> root =
                  incident(groups.getOrDefault(cause, List.of())).map(Incident::root);
              if (root.filter(f -> f.isDue(context.now())).isPresent()) {
                explained.put(cause, part);
              } else {
                root.ifPresent(f -> part.forEach(p -> pendingCauses.put(p, f)));
                addToGroups(part, network, groups);
              }
            });
    List<Incident> incidents = new ArrayList<>();
    groups.forEach(
        (key, group) -> {
          List<Finding> symptoms = explained.getOrDefault(key, List.of());
          incident(group).ifPresent(i -> incidents.add(i.with(symptoms)));
        });
    return incidents.stream().sorted(OLDEST_FIRST).toList();
  }

  private void addToGroups(
      List<Finding> findings, boolean network, Map<String, List<Finding>> groups) {
    for (Finding finding : findings) {
      groups.computeIfAbsent(key(finding, network), g -> new ArrayList<>()).add(finding);
    }
  }

  /** Returns a key that is the same for all findings of one incident. */
  private String key(Finding finding, boolean network) {
    if (finding.reason() == Reason.NodeNetworkUnavailable && network) {
      return NETWORK;
    }
    if (ReplacedPods.areFoundBy(context, finding)) {
      return CLEAN_UP;
    }
    if (finding.owner().isPresent() && finding.reason().isPodOrWorkloadFailure()) {
      return network && CniPlugins.isCniPlugin(finding.owner().get())
          ? NETWORK
          : "owner " + finding.owner().get();
    }
    return OrphanNodeRule.isOrphan(context, finding) ? LEFT_OVERS : identity(context, finding);
  }

  /** Pods of a DaemonSet alone are no incident, because they come back by themselves. */
  private Optional<Incident> incident(Collection<Finding> group) {
    return group.stream()
        .filter(
            f ->
                !f.reason().isPodFailure()
                    || f.owner().filter(o -> o.kind().equals("DaemonSet")).isEmpty())
        .min(
            Comparator.comparing((Finding f) -> !f.isDue(context.now()))
                .thenComparing(pendingCauses::containsKey)
                .thenComparing(ROOT_FIRST))
        .map(
            root ->
                new Incident(
                    context.cluster(),
                    root,
                    without(List.copyOf(group), root),
                    context.machineOf(root.object()),
                    Optional.ofNullable(pendingCauses.get(root))));
  }

  private static List<Finding> without(List<Finding> findings, Finding root) {
    return findings.stream().filter(f -> !f.equals(root)).sorted(ROOT_FIRST).toList();
  }

  /**
   * Identifies what fails, with the same result for every finding about it. A Machine and its Node
   * have the uid of the Machine, pods and workloads their owner and revision, other objects their
   * own uid. All that a clean-up deletes is one thing.
   */
  static String identity(ClusterContext context, Finding finding) {
    if (ReplacedPods.areFoundBy(context, finding)) {
      return CLEAN_UP;
    }
    if (finding.reason().isPodOrWorkloadFailure()) {
      return finding
          .owner()
          .map(o -> o.kind() + "/" + o.namespace() + "/" + o.name() + "@" + finding.revision())
          .orElseGet(() -> identity(finding.object()));
    }
    return identity(context.machineOf(finding.object()).map(Machine::ref).orElse(finding.object()));
  }

  /** Objects from files may lack a uid. Their names keep them apart. */
  static String identity(ObjectRef object) {
    return object.uid().isEmpty() ? object.toString() : object.uid();
  }
}
