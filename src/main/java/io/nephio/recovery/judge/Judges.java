package io.nephio.recovery.judge;

import io.nephio.recovery.facts.Connectivity;
import io.nephio.recovery.judge.FindingsCache.Part;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Runs all judges in the order of the recovery flow. */
public final class Judges {

  private Judges() {}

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
            cache.findings(Part.MACHINES, context, Judges::machines),
            cache.findings(Part.PODS, context, Judges::podsAndWorkloads),
            new CrdJudge(context).judge())
        .flatMap(List::stream)
        .map(f -> context.history().backdate(f, context.now()))
        .toList();
  }

  private static List<Finding> machines(ClusterContext context) {
    return Stream.of(
            new ClusterJudge(context).judge(),
            new ControlPlaneJudge(context).judge(),
            ifReached(context, new ControlPlaneOrNetworkJudge(context)::judge),
            new MachineJudge(context).judge(),
            ifReached(context, new NodeJudge(context)::judge))
        .flatMap(List::stream)
        .toList();
  }

  private static List<Finding> podsAndWorkloads(ClusterContext context) {
    List<Finding> found = new ArrayList<>(ifReached(context, new PodJudge(context)::judge));
    found.addAll(ifReached(context, new WorkloadJudge(context)::judge));
    return Stream.concat(found.stream(), CrashingNode.of(context, found).stream()).toList();
  }

  /** Only an answer proves anything about what is inside a cluster. */
  private static List<Finding> ifReached(ClusterContext context, Supplier<List<Finding>> judge) {
    return context.cluster().connectivity() instanceof Connectivity.Reached
        ? judge.get()
        : List.of();
  }

  /**
   * Returns Machine findings that are not due yet, also those too ordinary to report, such as a
   * Machine that is starting. They determine when to check again.
   */
  public static List<Finding> notYetDue(ClusterContext context, FindingsCache cache) {
    return context.cluster().isLeftAlone()
        ? List.of()
        : cache
            .findings(Part.MACHINES_NOT_DUE, context, c -> new MachineJudge(c).all().toList())
            .stream()
            .filter(f -> !f.isDue(context.now()))
            .toList();
  }
}
