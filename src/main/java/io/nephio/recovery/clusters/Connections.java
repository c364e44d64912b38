package io.nephio.recovery.clusters;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.RequestConfig;
import io.fabric8.kubernetes.client.RequestConfigBuilder;
import io.nephio.recovery.facts.ClusterRef;
import io.nephio.recovery.facts.Connectivity;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The connections to the workload clusters, made from the Secrets that Cluster API keeps for them,
 * and one to the management cluster.
 *
 * <p>The clients for acts never retry a request. An automatic retry after a lost answer would not
 * check what the first request has done, and would escape the code that decides who may still act.
 */
public final class Connections implements AutoCloseable {
  private final KubernetesClient retrying;
  private final KubernetesClient management;
  private final Map<ClusterRef, Connection> connections = new ConcurrentHashMap<>();
  private final Set<ClusterRef> reached = ConcurrentHashMap.newKeySet();
  private Instant answeringSince = Instant.MIN;
  private @Nullable Instant failingSince;

  /** Connects to the management cluster as this client does. */
  public Connections(KubernetesClient model) {
    Config config = model.getConfiguration();
    RequestConfig once =
        new RequestConfigBuilder(config.getRequestConfig()).withRequestRetryBackoffLimit(0).build();
    retrying = ApiServerClients.create(config, model.getKubernetesSerialization());
    management = retrying.newClient(once).adapt(KubernetesClient.class);
  }

  /** Probes the cluster now. A cluster that does not answer costs a few seconds, never more. */
  public ProbeResult probe(ClusterRef cluster, Instant now) {
    ProbeResult answer =
        connections
            .computeIfAbsent(
                cluster,
                c ->
                    new Connection(
                        new KubeconfigSecret(management, c),
                        management.getKubernetesSerialization()))
            .probe(now);
    Optional<Instant> others = othersAnswerSince(cluster, answer.client().isPresent(), now);
    return answer.connectivity() instanceof Connectivity.Unreachable lost
        ? ProbeResult.failed(
            new Connectivity.Unreachable(
                lost.since(),
                lost.text(),
                lost.aloneSince().flatMap(since -> others.map(o -> o.isAfter(since) ? o : since))))
        : answer;
  }

  /**
   * Returns since when any cluster but a silent one answers. That begins anew after an outage of
   * all: the last one to come back must not look as if it alone had been silent all the time.
   */
  private synchronized Optional<Instant> othersAnswerSince(
      ClusterRef cluster, boolean answers, Instant now) {
    if (answers && reached.isEmpty()) {
      answeringSince = now;
    }
    if (answers) {
      reached.add(cluster);
    } else {
      reached.remove(cluster);
    }
    return reached.isEmpty() ? Optional.empty() : Optional.of(answeringSince);
  }

  /** Replaces the connections to the cluster at the next probe, because they seem to be dead. */
  public void replace(ClusterRef cluster) {
    Optional.ofNullable(connections.get(cluster)).ifPresent(Connection::replace);
  }

  /** Reads the kubeconfig of the cluster again at the next probe. */
  public void expire(ClusterRef cluster) {
    Optional.ofNullable(connections.get(cluster)).ifPresent(Connection::expire);
  }

  public KubernetesClient management() {
    return management;
  }

  /** Returns a client of the management cluster that does retry, for all but the acts. */
  public KubernetesClient retrying() {
    return retrying;
  }

  /** Probes the management cluster now. */
  public synchronized ProbeResult management(Instant now) {
    Instant since = failingSince == null ? now : failingSince;
    ProbeResult answer = ProbeResult.probe(management, since);
    failingSince = answer.client().isPresent() ? null : since;
    return answer;
  }

  /** Closes the connections to clusters that no longer exist. */
  public void retain(Set<ClusterRef> clusters) {
    reached.retainAll(clusters);
    connections.forEach(
        (cluster, connection) -> {
          if (!clusters.contains(cluster) && connections.remove(cluster, connection)) {
            connection.close();
          }
        });
  }

  @Override
  public void close() {
    retain(Set.of());
    management.close();
  }
}
