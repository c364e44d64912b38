package io.nephio.recovery.clusters;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.nephio.recovery.facts.Connectivity;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/**
 * The connection to one workload cluster.
 *
 * <p>After any failure, the kubeconfig is read again at once: Cluster API renews it, and a client
 * with an old one would be refused for ever. It is also read again from time to time, because the
 * API server that it named before may still answer after the cluster has moved.
 */
final class Connection implements AutoCloseable {
  private static final Duration MAX_AGE = Duration.ofMinutes(5);

  /** A hundred threads at once would leave no processor time to those that read the answers. */
  private static final Semaphore RELOADS = new Semaphore(4);

  private final KubeconfigSecret secret;
  private final KubernetesSerialization parser;
  private @Nullable KubernetesClient client;
  private String kubeconfig = "";
  private Instant readAt = Instant.MIN;
  private @Nullable Instant failingSince;
  private boolean isDead;

  Connection(KubeconfigSecret secret, KubernetesSerialization parser) {
    this.secret = secret;
    this.parser = parser;
  }

  synchronized ProbeResult probe(Instant now) {
    if (isDead && client != null) {
      disconnect();
      client = ApiServerClients.create(Kubeconfig.config(kubeconfig), parser);
    }
    isDead = false;
    boolean reads = client == null || !now.isBefore(readAt.plus(MAX_AGE));
    Optional<Connectivity> problem = reads ? reload(now) : Optional.empty();
    if (client == null) {
      return ProbeResult.failed(problem.orElseGet(Connectivity.NotTried::new));
    }
    ProbeResult answer = probeClient(now);
    return reads || answer.client().isPresent() ? answer : probeWithNewKubeconfig(answer, now);
  }

  private ProbeResult probeWithNewKubeconfig(ProbeResult answer, Instant now) {
    KubernetesClient refused = client;
    return reload(now)
        .map(ProbeResult::failed)
        .orElseGet(() -> refused == client ? answer : probeClient(now));
  }

  /** Makes the next probe read the kubeconfig again. */
  synchronized void expire() {
    readAt = Instant.MIN;
  }

  /** Makes the next probe connect anew. */
  synchronized void replace() {
    isDead = true;
  }

  private Optional<Connectivity> reload(Instant now) {
    RELOADS.acquireUninterruptibly();
    try {
      return reloadKubeconfig(now);
    } finally {
      RELOADS.release();
    }
  }

  private Optional<Connectivity> reloadKubeconfig(Instant now) {
    readAt = now;
    KubeconfigSecret.Read read = secret.read();
    if (read instanceof KubeconfigSecret.Absent absent) {
      return Optional.of(new Connectivity.Unreachable(startOfFailure(now), absent.text()));
    }
    String text = ((KubeconfigSecret.Found) read).kubeconfig();
    if (client != null && text.equals(kubeconfig)) {
      return Optional.empty();
    }
    disconnect();
    try {
      client = ApiServerClients.create(Kubeconfig.config(text), parser);
      kubeconfig = text;
      return Optional.empty();
    } catch (IllegalArgumentException e) {
      String problem = "the kubeconfig cannot be used: " + e.getMessage();
      return Optional.of(new Connectivity.CredentialProblem(startOfFailure(now), problem));
    }
  }

  private ProbeResult probeClient(Instant now) {
    KubernetesClient asked = client;
    if (asked == null) {
      return ProbeResult.NOT_TRIED;
    }
    ProbeResult answer = ProbeResult.probe(asked, failingSince == null ? now : failingSince);
    failingSince = answer.client().isEmpty() ? startOfFailure(now) : null;
    return answer;
  }

  private Instant startOfFailure(Instant now) {
    Instant first = failingSince == null ? now : failingSince;
    failingSince = first;
    return first;
  }

  private void disconnect() {
    if (client != null) {
      client.close();
      client = null;
    }
  }

  @Override
  public synchronized void close() {
    disconnect();
  }
}
