package io.nephio.recovery.judge;

import io.nephio.recovery.api.ClusterPolicySpec;
import io.nephio.recovery.facts.ClusterSample;
import io.nephio.recovery.facts.FleetSample;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/** Formats findings as short text, so that a test case fits into one row of a table. */
final class FindingText {
  private FindingText() {}

  static List<Finding> findings(ClusterSample cluster) {
    return TestFindings.of(cluster.cluster(), ClusterPolicySpec.defaults(), FleetSample.NOW);
  }

  /**
   * Returns text like {@code NodeNotReady n1 60m Due}, separated by commas; empty if there are no
   * findings.
   */
  static String describe(ClusterSample cluster) {
    return findings(cluster).stream().map(FindingText::line).collect(Collectors.joining(", "));
  }

  private static String line(Finding finding) {
    Duration age = Duration.between(finding.since(), FleetSample.NOW);
    return finding.reason()
        + " "
        + finding.object().name()
        + " "
        + age.toMinutes()
        + "m "
        + (finding.isDue(FleetSample.NOW) ? "Due" : "Pending");
  }
}
