package io.nephio.recovery.gitops;

import static io.nephio.recovery.gitops.GitOpsEngine.firstLine;
import static io.nephio.recovery.gitops.GitOpsEngine.list;
import static io.nephio.recovery.gitops.GitOpsEngine.string;
import static io.nephio.recovery.gitops.GitOpsEngine.text;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.nephio.recovery.facts.ObjectRef;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds Applications of Argo CD. An Application lists what it applies, from one source or several,
 * to the cluster that it names. Its folder does not tell: subfolders may be left out, and a source
 * may only lend its files to another one.
 */
final class ArgoCd implements GitOpsEngine {
  static final String GROUP = "argoproj.io";
  private static final Set<String> HERE = Set.of("https://kubernetes.default.svc", "in-cluster");
  private static final Set<String> FAILED = Set.of("Failed", "Error");

  /** Differs in each attempt, which would look like news each time. */
  private static final Pattern ATTEMPT = Pattern.compile("[.]? Retrying attempt #.*");

  @Override
  public List<SyncObject> syncObjects(Kinds kinds, SyncQuery query) {
    return kinds.list(GROUP, "Application").stream()
        .filter(a -> reaches(a, query.to()) && lists(a, query))
        .flatMap(a -> syncObject(a, kinds, query).stream())
        .toList();
  }

  private static boolean reaches(GenericKubernetesResource application, SyncDestination to) {
    String server = text(application, "spec", "destination", "server");
    String name = text(application, "spec", "destination", "name");
    return (HERE.contains(server) || HERE.contains(name)) ? to.isHere() : to.isNamed(name, server);
  }

  /**
   * Tells whether the Application applies the object. What it lists without a status is a hook, is
   * skipped or belongs to others. What is to be pruned is no longer in its source.
   */
  private static boolean lists(GenericKubernetesResource application, SyncQuery query) {
    ObjectRef object = query.object();
    return list(application, "status", "resources").stream()
        .filter(r -> string(r, "group").equals(query.group()))
        .filter(r -> string(r, "kind").equals(object.kind()))
        .filter(r -> string(r, "namespace").equals(Objects.toString(object.namespace(), "")))
        .filter(r -> string(r, "name").equals(object.name()))
        .filter(r -> !string(r, "status").isEmpty())
        .anyMatch(
            r ->
                !string(r, "status").equals("OutOfSync")
                    || !Boolean.TRUE.equals(r.get("requiresPruning")));
  }

  private static Optional<SyncObject> syncObject(
      GenericKubernetesResource application, Kinds kinds, SyncQuery query) {
    OptionalInt source = source(application, query.source());
    return source.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new SyncObject(
                "Argo CD's Application " + GitOpsEngine.name(application),
                appliedCommit(application, source.getAsInt()),
                failure(application).or(() -> pause(application, kinds, query)).orElse(""),
                busy(application)));
  }

  /**
   * Returns the place of the source that applies the manifest. A source without a path applies
   * nothing. Takes the deepest folder that holds the manifest. If no folder holds it, takes any,
   * because a kustomization may refer to files elsewhere.
   */
  private static OptionalInt source(GenericKubernetesResource application, PackageSource wanted) {
    List<Map<String, Object>> several = application.get("spec", "sources");
    Map<String, Object> one = application.get("spec", "source");
    List<Map<String, Object>> all = several != null ? several : Stream.ofNullable(one).toList();
    List<Map<String, Object>> from =
        all.stream()
            .filter(s -> !string(s, "path").isEmpty() && wanted.isFrom(string(s, "repoURL")))
            .toList();
    int deepest = from.stream().mapToInt(s -> wanted.depth(string(s, "path"))).max().orElse(0);
    return from.stream()
        .filter(s -> wanted.depth(string(s, "path")) == deepest)
        .filter(s -> wanted.isOn(string(s, "targetRevision")))
        .mapToInt(all::indexOf)
        .findFirst();
  }

  /**
   * Returns the commit that equals the cluster, else that of the last sync that ended well. The
   * cluster may differ for ever, because others write to it.
   */
  private static String appliedCommit(GenericKubernetesResource application, int source) {
    List<Map<String, Object>> syncs = list(application, "status", "history");
    Map<String, Object> last =
        isSynced(application)
            ? application.get("status", "sync")
            : syncs.isEmpty() ? Map.of() : syncs.get(syncs.size() - 1);
    return last.get("revisions") instanceof List<?> several && source < several.size()
        ? several.get(source).toString()
        : string(last, "revision");
  }

  private static boolean isSynced(GenericKubernetesResource application) {
    return text(application, "status", "sync", "status").equals("Synced");
  }

  /** Returns why the last sync has failed, also while it is to be tried again. */
  private static Optional<String> failure(GenericKubernetesResource application) {
    String phase = text(application, "status", "operationState", "phase");
    boolean retries =
        phase.equals("Running")
            && application.get("status", "operationState", "finishedAt") != null;
    return Stream.concat(
            list(application, "status", "conditions").stream()
                .filter(c -> string(c, "type").endsWith("Error"))
                .map(c -> string(c, "type") + ": " + firstLine(string(c, "message"))),
            retries || (FAILED.contains(phase) && !isSynced(application))
                ? Stream.of(operationMessage(application))
                : Stream.of())
        .findFirst();
  }

  private static String operationMessage(GenericKubernetesResource application) {
    String message = firstLine(text(application, "status", "operationState", "message"));
    return ATTEMPT.matcher(message).replaceAll("");
  }

  /** Returns what a running sync waits for. Until then, no new commit is looked at. */
  private static String busy(GenericKubernetesResource application) {
    String message = operationMessage(application);
    return text(application, "status", "operationState", "phase").equals("Running")
            && message.startsWith("waiting for ")
        ? message + "; to end that: argocd app terminate-op " + GitOpsEngine.name(application)
        : "";
  }

  /** Returns why a commit is not applied although nothing is wrong. */
  private static Optional<String> pause(
      GenericKubernetesResource application, Kinds kinds, SyncQuery query) {
    if (application.get("spec", "syncPolicy", "automated") == null
        || Boolean.FALSE.equals(application.get("spec", "syncPolicy", "automated", "enabled"))) {
      return Optional.of("it is not set to sync by itself, so a person must sync it");
    }
    String named = text(application, "spec", "project");
    String project = named.isEmpty() ? "default" : named;
    return projects(kinds).stream()
        .filter(p -> p.getMetadata().getName().equals(project))
        .filter(p -> new SyncWindows(application).areClosed(p, query.at()))
        .map(p -> "the sync windows of its project " + project + " are closed now")
        .findFirst();
  }

  /** Returns nothing where the operator still has the role of a release that read no projects. */
  private static List<GenericKubernetesResource> projects(Kinds kinds) {
    try {
      return kinds.list(GROUP, "AppProject");
    } catch (KubernetesClientException e) {
      if (e.getCode() == HttpURLConnection.HTTP_FORBIDDEN) {
        return List.of();
      }
      throw e;
    }
  }
}
