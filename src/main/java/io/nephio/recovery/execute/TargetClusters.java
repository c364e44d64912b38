package io.nephio.recovery.execute;

import io.nephio.recovery.clusters.Connections;
import io.nephio.recovery.clusters.ProbeResult;
import io.nephio.recovery.ledger.Ledger;
import io.nephio.recovery.ledger.LedgerEntry;
import java.time.Instant;
import java.time.InstantSource;

/** Opens the clusters that remediations target. */
public record TargetClusters(Connections connections, InstantSource clock) {

  public TargetCluster of(LedgerEntry entry) {
    ProbeResult probe =
        TargetCluster.isManagement(entry.spec())
            ? connections.management(now())
            : connections.probe(Ledger.cluster(entry.spec()), now());
    if (probe.client().isEmpty()) {
      return new TargetCluster.Shut("its cluster does not answer", false);
    }
    String decided = entry.spec().cluster().kubeSystemUid();
    return decided.isEmpty() || decided.equals(probe.kubeSystemUid())
        ? new TargetCluster.Open(probe.client().get())
        : new TargetCluster.Shut("the kubeconfig leads to another cluster", true);
  }

  Instant now() {
    return clock.instant();
  }
}
