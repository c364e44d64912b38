package io.nephio.recovery.record;

import io.nephio.recovery.api.RemediationSpec;
import io.nephio.recovery.facts.Markdown;

/** Writes the commit message of a remediation: subject, reason, and trailers for tools. */
public final class CommitMessage {
  private CommitMessage() {}

  public static String text(RemediationSpec spec) {
    RemediationSpec.PolicyRef policy = spec.policy();
    return PullRequestText.subject(spec)
        + "\n\n%s since %s: %s.\n\n"
            .formatted(spec.reason(), spec.failingSince(), Markdown.commitText(spec.why()))
        + porch(spec)
        + "Recovery-Fingerprint: %s\n".formatted(spec.fingerprint())
        + "Recovery-Cluster: %s/%s\n".formatted(spec.cluster().namespace(), spec.cluster().name())
        + "Recovery-Policy: %s/%s@%s\n"
            .formatted(policy.namespace(), policy.name(), policy.generation());
  }

  /** Returns the line by which Porch assigns a commit to a package. */
  private static String porch(RemediationSpec spec) {
    return spec.edit() == null || spec.edit().pkg().equals(".")
        ? ""
        : "kpt:{\"package\":\"" + spec.edit().pkg().replaceAll("[\"\\\\\\p{C}]", "_") + "\"}\n\n";
  }
}
