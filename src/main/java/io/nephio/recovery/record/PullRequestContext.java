package io.nephio.recovery.record;

import io.nephio.recovery.api.RemediationSpec;
import io.nephio.recovery.ledger.Ledger;
import io.nephio.recovery.plan.SimilarFailures;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The facts in a pull request's text that are not in its record and may change while it is open.
 *
 * @param ledger earlier remediations
 * @param references full names of the repository's branches and tags
 * @param evidence current evidence; empty if that of the record still holds
 * @param management uid of the management cluster's kube-system namespace; empty if unknown
 * @param obstacle why a merge would not act now; empty if it would
 * @param engine what applies the package by itself; empty if nothing is seen
 * @param change how the package of what fails was changed last; empty if unknown
 * @param elsewhere other clusters in which the same fails now
 */
public record PullRequestContext(
    Ledger ledger,
    Set<String> references,
    Optional<List<RemediationSpec.Evidence>> evidence,
    String management,
    Optional<Obstacle> obstacle,
    Optional<Engine> engine,
    Optional<PackageChange> change,
    Optional<SimilarFailures> elsewhere) {

  /**
   * Why a merge would not act now.
   *
   * @param why the text of the commit status
   * @param temporary whether a merge would act once that ends
   */
  public record Obstacle(String why, boolean temporary) {}

  /**
   * A GitOps engine that applies the package.
   *
   * @param name engine and object, as text
   * @param obstacle what may keep it from applying a merge now; empty if nothing
   */
  public record Engine(String name, String obstacle) {}

  public PullRequestContext withObstacle(Optional<Obstacle> now) {
    return new PullRequestContext(
        ledger, references, evidence, management, now, engine, change, elsewhere);
  }

  public PullRequestContext {
    references = Set.copyOf(references);
  }
}
