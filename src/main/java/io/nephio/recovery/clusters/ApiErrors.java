package io.nephio.recovery.clusters;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.nephio.recovery.api.FieldLimits;
import io.nephio.recovery.facts.Connectivity;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.UnresolvedAddressException;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;
import org.apache.hc.core5.http.ConnectionClosedException;

/** Classifies connection errors by their root cause. */
public final class ApiErrors {
  private static final int MAX_LENGTH = 200;

  private ApiErrors() {}

  /** Tells a rejected credential from an outage: only a person can fix a credential. */
  static Connectivity connectivity(KubernetesClientException e, Instant since) {
    Throwable root = root(e);
    boolean credential =
        e.getCode() == 401
            || e.getCode() == 403
            || root instanceof GeneralSecurityException
            || (root instanceof SSLException && isCertificate(root));
    boolean silent = e.getCode() <= 0 && !isUnknownHost(root);
    return credential
        ? new Connectivity.CredentialProblem(since, text(e))
        : new Connectivity.Unreachable(
            since, text(e), silent ? Optional.of(since) : Optional.empty());
  }

  /** Describes the error in one line. */
  public static String text(KubernetesClientException e) {
    String text;
    if (e.getCode() > 0) {
      String message = e.getStatus() == null ? null : e.getStatus().getMessage();
      text = e.getCode() + " " + (message == null ? "" : message);
    } else {
      text = describe(root(e));
    }
    return FieldLimits.truncate(text, MAX_LENGTH).replaceAll("[\\p{C}\\s]+", " ").strip();
  }

  private static String describe(Throwable root) {
    if (isUnknownHost(root)) {
      return "its host name cannot be resolved";
    }
    if (root instanceof ConnectException || root instanceof ClosedChannelException) {
      // Java's own client connects a second time, and then forgets why it could not the first time.
      return "cannot connect";
    }
    if (root instanceof ConnectionClosedException || root instanceof CancelledKeyException) {
      return "the connection has ended";
    }
    if (root instanceof SocketTimeoutException || root instanceof TimeoutException) {
      return "no answer in time";
    }
    if (root instanceof InterruptedException) {
      return "the operator is being stopped";
    }
    String name = root.getClass().getSimpleName();
    return root.getMessage() == null ? name : name + ": " + root.getMessage();
  }

  private static boolean isUnknownHost(Throwable root) {
    return root instanceof UnknownHostException || root instanceof UnresolvedAddressException;
  }

  private static boolean isCertificate(Throwable e) {
    return String.valueOf(e.getMessage()).toLowerCase(Locale.ROOT).contains("certificate");
  }

  private static Throwable root(Throwable e) {
    Throwable root = e;
    for (int depth = 0; depth < 20 && root.getCause() != null; depth++) {
      root = root.getCause();
    }
    return root;
  }
}
