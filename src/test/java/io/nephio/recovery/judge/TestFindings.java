package io.nephio.recovery.judge;

import io.nephio.recovery.api.ClusterPolicySpec;
import io.nephio.recovery.facts.Cluster;
import java.time.Instant;
import java.util.List;

/** What the judges find when nothing is kept from an earlier pass. */
public final class TestFindings {
  private TestFindings() {}

  public static List<Finding> of(Cluster cluster, ClusterPolicySpec policy, Instant now) {
    return of(new ClusterContext(cluster, policy, FailureHistory.EMPTY, now));
  }

  public static List<Finding> of(ClusterContext context) {
    return Judges.judge(context, new FindingsCache());
  }
}
