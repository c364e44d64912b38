package io.nephio.recovery.cli;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.nephio.recovery.api.ClusterPolicySpec;
import io.nephio.recovery.clusters.ApiErrors;
import io.nephio.recovery.clusters.Connections;
import io.nephio.recovery.facts.Fleet;
import io.nephio.recovery.facts.ManagementScope;
import io.nephio.recovery.facts.Policy;
import io.nephio.recovery.ledger.Ledger;
import io.nephio.recovery.observe.files.DumpTimes;
import io.nephio.recovery.observe.files.InputSnapshot;
import io.nephio.recovery.observe.files.InvalidInputException;
import io.nephio.recovery.observe.live.FleetReader;
import io.nephio.recovery.observe.live.FleetSnapshot;
import io.nephio.recovery.operator.ClusterPolicies;
import io.nephio.recovery.operator.LedgerStore;
import io.nephio.recovery.operator.Shard;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Reads from the API servers what a plan is otherwise made of from files. Writes nothing. */
final class LiveInput {
  private static final int NOT_FOUND = 404;
  private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(1);

  private final KubernetesClient management;
  private final PrintWriter progress;
  private final List<String> notes = new ArrayList<>();
  private long printed = System.nanoTime();

  LiveInput(KubernetesClient management, PrintWriter progress) {
    this.management = management;
    this.progress = progress;
  }

  /**
   * Reads all clusters.
   *
   * @param given policies to plan for; if there are none, those of the management cluster count
   * @throws InvalidInputException if the management cluster cannot be read
   */
  InputSnapshot read(List<Policy> given, Instant now) {
    List<Policy> policies = given.isEmpty() ? policies() : given;
    Ledger ledger =
        present("Remediations", () -> new LedgerStore(management, new Shard("")).read())
            .orElse(Ledger.empty());
    return new InputSnapshot(
        policies, fleet(Policy.managementScope(policies), now), ledger, DumpTimes.now(now), notes);
  }

  private List<Policy> policies() {
    List<Policy> found =
        present("ClusterPolicies", () -> ClusterPolicies.read(management, Set.of()).all())
            .orElse(List.of());
    if (!found.isEmpty()) {
      return found;
    }
    notes.add("no ClusterPolicy: planned with the defaults for all Clusters");
    var spec = Map.of("clusterSelector", Map.of(), "clusterNamespaces", List.of("*"));
    return List.of(
        new Policy(
            "default",
            "defaults",
            "",
            1,
            Instant.EPOCH,
            new ObjectMapper().convertValue(spec, ClusterPolicySpec.class)));
  }

  /** Returns empty where the operator's CRDs are not installed, or may not be read. */
  private <T> Optional<T> present(String kind, Supplier<T> read) {
    try {
      return Optional.of(read.get());
    } catch (KubernetesClientException e) {
      if (e.getCode() <= 0) {
        throw new InvalidInputException(List.of(unanswered(ApiErrors.text(e))));
      }
      if (e.getCode() != NOT_FOUND) {
        notes.add(kind + " are left out: " + ApiErrors.text(e));
      }
      return Optional.empty();
    }
  }

  private Fleet fleet(ManagementScope scope, Instant now) {
    try (Connections connections = new Connections(management)) {
      FleetSnapshot read = new FleetReader(connections, this::show).read(scope, now);
      if (read instanceof FleetSnapshot.Seen seen) {
        return seen.fleet();
      }
      throw new InvalidInputException(List.of(unanswered(((FleetSnapshot.Waiting) read).why())));
    }
  }

  private String unanswered(String why) {
    return "the management cluster " + management.getMasterUrl() + ": " + why;
  }

  /** Prints a line at the beginning, then at most one a second, and the last one. */
  private void show(int clusters, int all) {
    long now = System.nanoTime();
    boolean due = now - printed > PROGRESS_INTERVAL.toNanos();
    if (clusters == 0 || clusters == all || due) {
      printed = now;
      progress.println("read " + clusters + " of " + all + (all == 1 ? " cluster" : " clusters"));
    }
  }
}
