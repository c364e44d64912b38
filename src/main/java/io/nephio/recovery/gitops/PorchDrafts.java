package io.nephio.recovery.gitops;

import static io.nephio.recovery.gitops.GitOpsEngine.text;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import io.nephio.recovery.api.RemediationStatus.Proposal;
import io.nephio.recovery.ledger.LedgerEntry;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the drafts that are open in Porch, by its API. With Porch's database cache they are not in
 * Git.
 */
public record PorchDrafts(KubernetesClient management) {
  private static final ResourceDefinitionContext REVISIONS =
      new ResourceDefinitionContext.Builder()
          .withGroup("porch.kpt.dev")
          .withVersion("v1alpha1")
          .withKind("PackageRevision")
          .withPlural("packagerevisions")
          .withNamespaced(true)
          .build();

  /** The branch of a draft in Git begins with this, by the lifecycle of its PackageRevision. */
  private static final Map<String, String> BRANCHES =
      Map.of("Draft", "refs/heads/drafts/", "Proposed", "refs/heads/proposed/");

  /**
   * Returns the drafts in the repository of an edit, by the branches that they have with Porch's
   * other cache. Empty if Porch cannot be read now.
   */
  public Optional<Set<String>> references(LedgerEntry entry) {
    Proposal proposal = entry.status().proposal();
    if (entry.spec().edit() == null || proposal == null) {
      return Optional.of(Set.of());
    }
    PackageSource source = new PackageSource(proposal.repository(), proposal.base(), "");
    try {
      return Optional.of(
          new ServedObjects(management)
              .list("config.porch.kpt.dev", "Repository").stream()
                  .filter(r -> source.isFrom(text(r, "spec", "git", "repo")))
                  .flatMap(this::references)
                  .collect(Collectors.toSet()));
    } catch (KubernetesClientException e) {
      return e.getCode() == HttpURLConnection.HTTP_NOT_FOUND
          ? Optional.of(Set.of())
          : Optional.empty();
    }
  }

  private Stream<String> references(GenericKubernetesResource repository) {
    String directory = text(repository, "spec", "git", "directory").replaceAll("^[./]+|/+$", "");
    String folder = directory.isEmpty() ? "" : directory + "/";
    return BRANCHES.entrySet().stream()
        .flatMap(
            branch ->
                revisions(repository, branch.getKey()).stream()
                    .map(
                        r ->
                            text(r, "spec", "packageName") + "/" + text(r, "spec", "workspaceName"))
                    .map(name -> branch.getValue() + folder + name));
  }

  private List<GenericKubernetesResource> revisions(
      GenericKubernetesResource repository, String lifecycle) {
    return management
        .genericKubernetesResources(REVISIONS)
        .inNamespace(repository.getMetadata().getNamespace())
        .withField("spec.repository", repository.getMetadata().getName())
        .withField("spec.lifecycle", lifecycle)
        .list()
        .getItems();
  }
}
