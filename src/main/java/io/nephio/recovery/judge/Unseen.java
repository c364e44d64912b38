package io.nephio.recovery.judge;

import io.nephio.recovery.facts.Cluster;
import io.nephio.recovery.facts.ClusterResources;
import io.nephio.recovery.facts.Condition;
import io.nephio.recovery.facts.Condition.Status;
import io.nephio.recovery.facts.HasConditions;
import io.nephio.recovery.facts.Listing;
import io.nephio.recovery.facts.Node;
import io.nephio.recovery.facts.ObjectRef;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Tells what nobody can see of a cluster in which nothing fails: not seen is not healthy. */
public final class Unseen {
  private static final String CERTIFICATE = "x509";

  private Unseen() {}

  /** Returns what Cluster API says of a certificate that keeps it out of the control plane. */
  public static Optional<String> certificateProblem(ClusterContext context) {
    return uninspected(context).filter(text -> text.contains(CERTIFICATE));
  }

  /** Returns what was not looked at, and what Cluster API says about it; empty if all was. */
  public static Optional<String> of(ClusterContext context) {
    Cluster cluster = context.cluster();
    if (!(cluster.nodes() instanceof Listing.NotRead<Node> unread)) {
      return uninspected(context).map(why -> "Cluster API cannot inspect it: " + why);
    }
    if (unread.problem().isEmpty()
        && cluster.isManagement()
        && !cluster.contents().equals(ClusterResources.NOT_READ)) {
      return Optional.empty();
    }
    String nodes = unread.problem().isEmpty() ? "its Nodes were not looked at" : unread.problem();
    return Optional.of(
        nodes + nodeReports(cluster).or(() -> uninspected(context)).map(r -> "; " + r).orElse(""));
  }

  private static Optional<String> nodeReports(Cluster cluster) {
    return cluster.machines().stream()
        .flatMap(m -> m.notTrue("NodeHealthy", "NodeReady").map(c -> text(m.ref(), c)))
        .findFirst();
  }

  /** The Machines tell why. The control plane only counts them. */
  private static Optional<String> uninspected(ClusterContext context) {
    Stream<String> members =
        context.cluster().machines().stream()
            .filter(m -> m.controlPlane() && m.node().isPresent() && !m.deleting())
            .flatMap(m -> lost(context, m.ref(), m, ControlPlaneMember.CONDITIONS));
    Stream<String> plane =
        context.cluster().clusterApi().findControlPlane().stream()
            .flatMap(p -> lost(context, p.ref(), p, ControlPlaneJudge.OF_MEMBERS));
    return Stream.concat(members, plane)
        .min(
            Comparator.comparing((String text) -> !text.contains(CERTIFICATE))
                .thenComparing(String::length));
  }

  private static Stream<String> lost(
      ClusterContext context, ObjectRef ref, HasConditions object, List<String> types) {
    return types.stream()
        .flatMap(type -> object.condition(type).stream())
        .filter(c -> isLost(context, c))
        .map(c -> text(ref, c));
  }

  /** A member that starts is unknown as well. */
  private static boolean isLost(ClusterContext context, Condition condition) {
    return condition.status() == Status.Unknown
        && condition
            .since()
            .map(since -> since.plus(context.policy().controlPlaneTimeout().duration()))
            .filter(end -> !context.hasPassed(end))
            .isEmpty();
  }

  private static String text(ObjectRef object, Condition condition) {
    return object + " has " + condition.summary() + ": " + condition.text();
  }
}
