package io.nephio.recovery.operator;

import io.micrometer.core.instrument.MeterRegistry;
import io.nephio.recovery.api.Action;
import io.nephio.recovery.api.Phase;
import io.nephio.recovery.api.RemediationSpec;
import io.nephio.recovery.lifecycle.PhaseDuration;

/** Counters and timers of the operator. Their names come from the recovery flow. */
record Metrics(MeterRegistry registry) {
  /** Counts an action that has happened. */
  void actionHappened(RemediationSpec spec) {
    boolean cleanUp = spec.action() == Action.DeletePod && !spec.pods().isEmpty();
    int amount = cleanUp ? spec.pods().size() : 1;
    for (String name : spec.action().metrics()) {
      registry
          .counter(name, "namespace", spec.cluster().namespace(), "cluster", spec.cluster().name())
          .increment(amount);
    }
  }

  void phaseChanged(RemediationSpec spec, Phase phase) {
    registry
        .counter("remediation.transitions", "action", spec.action().name(), "phase", phase.name())
        .increment();
  }

  /** Records how long a part of the remediation took that has just ended. */
  void partEnded(RemediationSpec spec, PhaseDuration stretch) {
    registry
        .timer("remediation.time", "action", spec.action().name(), "part", stretch.name())
        .record(stretch.duration());
  }

  /** Counts a call to the Git server. */
  void gitCalled(String operation, String outcome) {
    registry.counter("git.calls", "operation", operation, "outcome", outcome).increment();
  }

  /** Counts a request to the webhook. */
  void webhookReceived(String outcome) {
    registry.counter("webhook.requests", "outcome", outcome).increment();
  }
}
