package io.nephio.recovery.judge;

import io.nephio.recovery.facts.Node;
import io.nephio.recovery.facts.Owner;
import io.nephio.recovery.facts.Pod;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Finds a Ready Node on which pods crash or do not start because of the Node: those of several
 * owners fail there and nowhere else, while others of the same owners are ready on other Nodes.
 */
final class CrashingNode {
  private static final int OWNERS = 3;
  private static final int SHOWN = 3;

  /** Lists the waiting reasons of a container whose runtime, network or volume fails. */
  private static final Set<String> NOT_STARTED =
      Set.of("ContainerCreating", "PodInitializing", "CreateContainerError", "RunContainerError");

  /** Matches what whereabouts, Calico and the plugin of AWS say of a pool that all Nodes share. */
  private static final Pattern NO_ADDRESS =
      Pattern.compile(
          "(?i)could not allocate ip in range|no more free affine blocks"
              + "|failed to assign an ip address");

  private final ClusterContext context;
  private final Map<Owner, Set<String>> nodesByOwner = new HashMap<>();
  private final Map<String, Map<Owner, Failure>> failures = new TreeMap<>();

  private record Failure(
      Owner owner, String pod, Instant since, Instant due, List<Evidence> evidence) {}

  private CrashingNode(ClusterContext context) {
    this.context = context;
  }

  /** Returns the findings about Nodes that follow from those about pods. */
  static List<Finding> of(ClusterContext context, List<Finding> pods) {
    CrashingNode judge = new CrashingNode(context);
    pods.stream().filter(f -> f.reason() == Reason.PodCrashLoop).forEach(judge::addCrash);
    context.cluster().contents().pods().items().stream()
        .filter(p -> p.isWaitingFor(NOT_STARTED))
        .filter(
            p ->
                context.warning(p.ref()).filter(w -> NO_ADDRESS.matcher(w.text()).find()).isEmpty())
        .forEach(judge::addNotStarted);
    return judge.failures.keySet().stream()
        .flatMap(name -> context.node(name).filter(Node::isReady).stream())
        .flatMap(node -> judge.finding(node).stream())
        .toList();
  }

  private void addCrash(Finding crash) {
    Optional<Pod> pod = context.pod(crash.object());
    if (crash.owner().isPresent()
        && pod.filter(p -> context.missingDependency(p).isEmpty()).isPresent()) {
      add(
          pod.get(),
          crash.owner().get(),
          crash.since(),
          crash.due(),
          crash.evidence().stream().limit(1).toList());
    }
  }

  private void addNotStarted(Pod pod) {
    Instant since = context.notAfterNow(pod.unreadySince());
    Instant due = since.plus(context.policy().podCrashThreshold().duration());
    Optional<Evidence> seen =
        context
            .warning(pod.ref())
            .map(w -> Evidence.of(pod.ref(), w))
            .or(() -> pod.condition("Ready").map(c -> Evidence.of(pod.ref(), c)));
    context.topOwner(pod).ifPresent(owner -> add(pod, owner, since, due, seen.stream().toList()));
  }

  private void add(Pod pod, Owner owner, Instant since, Instant due, List<Evidence> evidence) {
    nodesByOwner.computeIfAbsent(owner, o -> new HashSet<>()).add(pod.node());
    failures
        .computeIfAbsent(pod.node(), n -> new HashMap<>())
        .merge(
            owner,
            new Failure(owner, pod.ref().toString(), since, due, evidence),
            (a, b) -> b.since().isBefore(a.since()) ? b : a);
  }

  private Optional<Finding> finding(Node node) {
    String name = node.ref().name();
    Map<Owner, Failure> here = Objects.requireNonNull(failures.get(name));
    List<Failure> witnesses =
        here.values().stream()
            .filter(f -> nodesByOwner.getOrDefault(f.owner(), Set.of()).size() == 1)
            .filter(f -> isReadyElsewhere(f.owner(), name))
            .sorted(Comparator.comparing(Failure::due).thenComparing(Failure::pod))
            .toList();
    if (witnesses.size() < OWNERS || witnesses.size() <= countWell(name, here.keySet())) {
      return Optional.empty();
    }
    Instant since = witnesses.stream().map(Failure::since).min(Instant::compareTo).orElseThrow();
    List<String> owners =
        witnesses.stream().limit(SHOWN).map(f -> f.owner().ref().toString()).toList();
    return Optional.of(
        new NodeJudge(context)
            .finding(
                node,
                Reason.NodeUnhealthy,
                since,
                witnesses.get(OWNERS - 1).due(),
                witnesses.stream().flatMap(f -> f.evidence().stream()).toList(),
                "pods of %d owners fail here and are ready on other Nodes: %s%s"
                    .formatted(
                        witnesses.size(),
                        String.join(", ", owners),
                        witnesses.size() > SHOWN ? " and others" : "")));
  }

  private boolean isReadyElsewhere(Owner owner, String node) {
    return context.podsOf(owner).stream().anyMatch(p -> p.isReady() && !p.node().equals(node));
  }

  /** Counts the other owners that have a ready pod on the Node. Agents may outlast its fault. */
  private long countWell(String node, Set<Owner> failing) {
    return context.cluster().contents().pods().items().stream()
        .filter(p -> p.node().equals(node) && p.isReady() && !p.mirror())
        .flatMap((Pod p) -> context.topOwner(p).stream())
        .filter(o -> !failing.contains(o) && !o.kind().equals("DaemonSet"))
        .distinct()
        .count();
  }
}
