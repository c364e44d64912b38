package io.nephio.recovery.record;

import static io.nephio.recovery.facts.Markdown.plain;
import static io.nephio.recovery.facts.Markdown.sentence;

import io.nephio.recovery.api.RemediationSpec;
import io.nephio.recovery.api.RemediationSpec.Evidence;
import io.nephio.recovery.facts.ListText;
import io.nephio.recovery.ledger.Ledger;
import io.nephio.recovery.repair.LocalData;
import io.nephio.recovery.repair.Repairs;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells what a merge takes away, and why it may not help although the rules allow it. */
final class CaveatsSection {
  private CaveatsSection() {}

  /**
   * Returns the section.
   *
   * @param repository repository of the pull request that shows the text
   */
  static String text(
      RemediationSpec spec, List<Evidence> evidence, Ledger ledger, String repository) {
    String caveats =
        Stream.of(
                localData(evidence),
                Optional.of(Repairs.of(spec).text(spec).loss()).filter(loss -> !loss.isEmpty()),
                outOfMemory(spec, evidence),
                HistorySection.text(spec, ledger, repository))
            .flatMap(Optional::stream)
            .map(caveat -> "- " + caveat + "\n")
            .collect(Collectors.joining());
    return caveats.isEmpty() ? "" : "### Watch out\n" + caveats + "\n";
  }

  static boolean isLocalData(Evidence evidence) {
    return evidence.condition().equals(LocalData.CONDITION);
  }

  private static Optional<String> localData(List<Evidence> evidence) {
    return evidence.stream()
        .filter(CaveatsSection::isLocalData)
        .map(e -> "**Local data:** " + sentence(e.reason()) + ".")
        .findFirst();
  }

  /** A restarted container has the same memory limit. */
  private static Optional<String> outOfMemory(RemediationSpec spec, List<Evidence> evidence) {
    List<Evidence> killed =
        evidence.stream().filter(seen -> seen.reason().equals("OOMKilled")).toList();
    if (killed.isEmpty() || !Repairs.of(spec).restartsContainers()) {
      return Optional.empty();
    }
    String named = killed.stream().map(seen -> plain(seen.object())).collect(ListText.first(1));
    return Optional.of(
        "**It may not help:** "
            + named
            + " ended as OOMKilled, and the memory limit stays the same.");
  }
}
