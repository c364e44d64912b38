package io.nephio.recovery.judge;

import io.nephio.recovery.facts.Connectivity;
import io.nephio.recovery.judge.FindingsCache.Part;
import java.util.List;
import java.util.stream.Stream;

/** Runs all judges in the order of the recovery flow. */
public final class Judges {
  private static final List<Judge> OF_MACHINES =
      List.of(
          new ClusterJudge(),
          new ControlPlaneJudge(),
          ifReached(new ControlPlaneOrNetworkJudge()),
          new MachineJudge(),
          ifReached(new NodeJudge()));
  private static final List<Judge> OF_PODS_AND_WORKLOADS =
      List.of(ifReached(new PodJudge()), ifReached(new WorkloadJudge()));

  private Judges() {}

  /** Only an answer proves anything about what is inside a cluster. */
  private static Judge ifReached(Judge judge) {
    return context ->
        context.cluster().connectivity() instanceof Connectivity.Reached
            ? judge.judge(context)
            : List.of();
  }

  /**
   * Returns all findings; none if the cluster is paused or being deleted.
   *
   * @param cache spares work, and changes nothing
   */
  public static List<Finding> judge(ClusterContext context, FindingsCache cache) {
    return context.cluster().isLeftAlone() ? List.of() : findAll(context, cache);
  }

  /** Returns all findings, whether or not anybody may repair them now. */
  public static List<Finding> findAll(ClusterContext context, FindingsCache cache) {
    return Stream.of(
            cache.findings(Part.MACHINES, context, c -> judge(OF_MACHINES, c)),
            cache.findings(Part.PODS, context, Judges::podsAndWorkloads),
            new CrdJudge().judge(context))
        .flatMap(List::stream)
        .map(f -> context.history().backdate(f, context.now()))
        .toList();
  }

  private static List<Finding> podsAndWorkloads(ClusterContext context) {
    List<Finding> found = judge(OF_PODS_AND_WORKLOADS, context);
    return Stream.concat(found.stream(), CrashingNode.of(context, found).stream()).toList();
  }

  private static List<Finding> judge(List<Judge> judges, ClusterContext context) {
    return judges.stream().flatMap(j -> j.judge(context).stream()).toList();
  }

  /**
   * Returns Machine findings that are not due yet, also those too ordinary to report, such as a
   * Machine that is starting. They determine when to check again.
   */
  public static List<Finding> notYetDue(ClusterContext context, FindingsCache cache) {
    return context.cluster().isLeftAlone()
        ? List.of()
        : cache.findings(Part.MACHINES_NOT_DUE, context, c -> MachineJudge.all(c).toList()).stream()
            .filter(f -> !f.isDue(context.now()))
            .toList();
  }
}
