package io.nephio.recovery.clusters;

import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.Interceptor;
import java.util.function.Supplier;

/**
 * Names the merge that allows a request in its {@code User-Agent}. So the audit log of each API
 * server tells which merge led to which change.
 */
public final class MergeUserAgent implements Interceptor {
  /** Tells the operator from others that use the same kubeconfig, such as Cluster API. */
  public static final String NAME = "recovery-operator";

  private static final ThreadLocal<String> MERGE = ThreadLocal.withInitial(() -> "");

  /** Sends these requests because of this merge. */
  public static <T> T because(String commit, Supplier<T> requests) {
    MERGE.set(commit);
    try {
      return requests.get();
    } finally {
      MERGE.remove();
    }
  }

  @Override
  public void before(BasicBuilder request, HttpRequest original, RequestTags tags) {
    if (!MERGE.get().isEmpty()) {
      request.setHeader("User-Agent", NAME + " merge/" + MERGE.get());
    }
  }
}
