package io.nephio.recovery.observe;

import io.nephio.recovery.api.WellKnownNames;
import io.nephio.recovery.facts.BareMetalHost;
import io.nephio.recovery.facts.ClusterApiResources;
import io.nephio.recovery.facts.ClusterRef;
import io.nephio.recovery.facts.ControlPlane;
import io.nephio.recovery.facts.InfraCluster;
import io.nephio.recovery.facts.Listing;
import io.nephio.recovery.facts.Machine;
import io.nephio.recovery.facts.MachineHealthCheck;
import io.nephio.recovery.facts.MachineHealthCheck.GroupKind;
import io.nephio.recovery.facts.ObjectRef;
import io.nephio.recovery.facts.PorchRepository;
import io.nephio.recovery.yaml.Unstructured;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Reads Clusters and the objects around them from the management cluster, for any provider. Several
 * threads may read at the same time.
 *
 * @param objects spares sorting what an earlier reader has sorted
 */
public record ClusterApiReader(ObjectSource source, ObjectsByCluster objects) {
  private static final String PORCH = "config.porch.kpt.dev";
  private static final GroupKind METAL3_REMEDIATION =
      new GroupKind(BareMetalHostReader.INFRASTRUCTURE_GROUP, "Metal3Remediation");

  private static final List<String> OWNERS =
      List.of("MachineDeployment", "MachineSet", "MachinePool");

  public ClusterApiReader(ObjectSource source) {
    this(source, new ObjectsByCluster());
  }

  /** A value with its Cluster, for values that do not name their Cluster themselves. */
  private record WithCluster<T>(ClusterRef cluster, T fact) {

    static <T> Function<Unstructured, WithCluster<T>> mapper(Function<Unstructured, T> read) {
      return tree ->
          new WithCluster<>(
              new ClusterRef(MachineMapper.namespace(tree), tree.text("spec", "clusterName")),
              read.apply(tree));
    }
  }

  /**
   * An object that a Cluster refers to. Some providers use one object for infrastructure and
   * control plane, so each is mapped as both.
   */
  private record Part(InfraCluster infra, ControlPlane controlPlane) {
    static Part of(Unstructured tree) {
      return new Part(ClusterApiMapper.infra(tree), ClusterApiMapper.controlPlane(tree));
    }

    ObjectRef ref() {
      return infra.ref();
    }
  }

  public Listing<Unstructured> clusters() {
    return source.list(WellKnownNames.CLUSTER_API_GROUP, "Cluster", tree -> tree);
  }

  public Listing<Machine> machines() {
    return source.list(WellKnownNames.CLUSTER_API_GROUP, "Machine", MachineMapper::machine);
  }

  /** Returns the Machines of one Cluster. */
  public List<Machine> machinesOf(ClusterRef cluster) {
    return objects.of(cluster, "Machine", machines().items(), Machine::clusterRef, m -> m);
  }

  public ClusterApiResources resourcesAround(Unstructured cluster) {
    ClusterRef ref = MachineMapper.clusterRef(cluster);
    Listing<MachineHealthCheck> checks =
        ofCluster("MachineHealthCheck", ClusterApiMapper::healthCheck, ref);
    Listing<BareMetalHost> hosts = new BareMetalHostReader(source).hostsOf(ref, machinesOf(ref));
    return new ClusterApiResources(
        cluster.instant("metadata", "creationTimestamp"),
        ObjectFields.newestConditions(cluster),
        ClusterApiMapper.initialized(cluster),
        cluster.text("metadata", "annotations", WellKnownNames.ACCEPTED_IDENTITY),
        referenced(cluster, "infrastructureRef", Part::infra),
        referenced(cluster, "controlPlaneRef", Part::controlPlane),
        source.listTogether(
            WellKnownNames.CLUSTER_API_GROUP,
            OWNERS,
            kind -> ofCluster(kind, ClusterApiMapper::owner, ref)),
        checks,
        repositories(ref),
        hosts,
        ClusterApiMapper.topologyVersions(cluster),
        remediations(checks, hosts));
  }

  /**
   * Finds the object that the Cluster refers to. References of the v1beta1 contract contain a
   * version, those of v1beta2 only the API group.
   */
  private <T> Listing<T> referenced(Unstructured cluster, String field, Function<Part, T> as) {
    Unstructured ref = cluster.tree("spec", field);
    String group = ref.string("apiGroup").orElseGet(() -> ClusterApiMapper.group(ref.apiVersion()));
    if (ref.kind().isEmpty()) {
      return new Listing.NotRead<>();
    }
    String namespace = ref.string("namespace").orElseGet(() -> MachineMapper.namespace(cluster));
    return source
        .list(group, ref.kind(), Part::of)
        .map(
            parts ->
                parts.stream()
                    .filter(p -> p.ref().name().equals(ref.text("name")))
                    .filter(p -> Objects.equals(p.ref().namespace(), namespace))
                    .map(as)
                    .toList());
  }

  /** Returns the repositories registered with Porch; none if Porch is not installed. */
  public Listing<Optional<PorchRepository>> repositories() {
    Listing<Optional<PorchRepository>> known =
        source.list(PORCH, "Repository", ClusterApiMapper::repository);
    return known instanceof Listing.NotRead && !source.serves(PORCH, "Repository")
        ? new Listing.Read<>(List.of())
        : known;
  }

  /**
   * Returns the repositories named like the Cluster, from any namespace except those of other
   * Clusters with the same name.
   */
  private Listing<PorchRepository> repositories(ClusterRef cluster) {
    return repositories().map(all -> repositories(cluster, all));
  }

  private List<PorchRepository> repositories(
      ClusterRef cluster, List<Optional<PorchRepository>> all) {
    List<PorchRepository> named =
        all.stream()
            .flatMap(Optional::stream)
            .filter(r -> r.ref().name().equals(cluster.name()))
            .toList();
    if (named.isEmpty()) {
      return named;
    }
    List<String> others =
        clusters().items().stream()
            .map(MachineMapper::clusterRef)
            .filter(other -> other.name().equals(cluster.name()) && !other.equals(cluster))
            .map(ClusterRef::namespace)
            .toList();
    return named.stream().filter(r -> !others.contains(r.ref().namespace())).toList();
  }

  /**
   * Returns the unfinished external remediations, of the kinds that MachineHealthChecks name. That
   * of Metal3 may also come from elsewhere.
   */
  private List<ObjectRef> remediations(
      Listing<MachineHealthCheck> checks, Listing<BareMetalHost> hosts) {
    return Stream.concat(
            checks.items().stream().flatMap(check -> check.remediation().stream()),
            hosts.items().stream().limit(1).map(host -> METAL3_REMEDIATION))
        .distinct()
        .flatMap(
            kind ->
                source
                    .list(kind.group(), kind.kind(), ClusterApiMapper::unfinished)
                    .items()
                    .stream())
        .flatMap(Optional::stream)
        .toList();
  }

  private <T> Listing<T> ofCluster(
      String kind, Function<Unstructured, T> read, ClusterRef cluster) {
    return source
        .list(WellKnownNames.CLUSTER_API_GROUP, kind, WithCluster.mapper(read))
        .map(all -> objects.of(cluster, kind, all, WithCluster::cluster, WithCluster::fact));
  }
}
