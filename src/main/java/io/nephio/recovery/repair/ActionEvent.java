package io.nephio.recovery.repair;

import io.nephio.recovery.api.RemediationSpec;
import io.nephio.recovery.facts.ObjectRef;
import io.nephio.recovery.ledger.Ledger;

/** Reason and text of the event for an action that has happened. */
public record ActionEvent(String reason, String text) {
  static String object(RemediationSpec spec) {
    ObjectRef target = Ledger.target(spec);
    return target + (target.uid().isEmpty() ? "" : " (uid " + target.uid() + ")");
  }
}
