package io.nephio.recovery.observe.files;

import io.nephio.recovery.api.WellKnownNames;
import io.nephio.recovery.facts.Cluster;
import io.nephio.recovery.facts.ClusterApiResources;
import io.nephio.recovery.facts.ClusterRef;
import io.nephio.recovery.facts.Connectivity;
import io.nephio.recovery.facts.Fleet;
import io.nephio.recovery.facts.ListText;
import io.nephio.recovery.facts.Listing;
import io.nephio.recovery.facts.Machine;
import io.nephio.recovery.facts.Node;
import io.nephio.recovery.facts.Policy;
import io.nephio.recovery.ledger.Ledger;
import io.nephio.recovery.observe.ClusterApiReader;
import io.nephio.recovery.observe.ClusterResourcesReader;
import io.nephio.recovery.observe.MachineMapper;
import io.nephio.recovery.yaml.Unstructured;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Reads policies, clusters and the ledger from everything that the command line names. */
public final class FleetFileReader {
  private static final int MOST_NAMES = 5;

  private final InputFiles input;
  private final List<String> problems = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();

  public FleetFileReader(InputFiles input) {
    this.input = input;
  }

  /**
   * Reads all input.
   *
   * @throws InvalidInputException if any of it cannot be used
   */
  public InputSnapshot read(
      List<String> policyPaths,
      List<String> managementPaths,
      List<WorkloadSource> sources,
      Instant now) {
    CompletableFuture<ParsedObjects> managementObjects = readInParallel(managementPaths);
    Map<WorkloadSource, CompletableFuture<ParsedObjects>> dumps = new LinkedHashMap<>();
    sources.forEach(s -> dumps.put(s, readInParallel(List.of(s.path()))));
    List<Policy> policies =
        new PolicyFileReader(problems, notes)
            .read(collectProblems(input.readManifests(policyPaths)), policyPaths);
    ParsedObjects management = collectProblems(managementObjects.join());
    Map<WorkloadSource, ParsedObjects> workloads = new LinkedHashMap<>();
    dumps.forEach((source, dump) -> workloads.put(source, collectProblems(dump.join())));
    requireKnownClusters(management, sources);
    Ledger ledger = LedgerFileReader.ledger(management.objects(), problems);
    if (!problems.isEmpty()) {
      throw new InvalidInputException(joinRepeated(problems));
    }
    Fleet fleet = fleet(management, workloads);
    ObservationTime ofManagement = ObservationTime.of(management.objects(), now);
    Map<WorkloadSource, ObservationTime> ofWorkloads = new LinkedHashMap<>();
    workloads.forEach(
        (source, dump) -> ofWorkloads.put(source, ObservationTime.of(dump.objects(), now)));
    Stream.concat(Stream.of(ofManagement), ofWorkloads.values().stream())
        .flatMap(t -> t.futureWarning().stream())
        .findFirst()
        .ifPresent(notes::add);
    return new InputSnapshot(
        policies, fleet, ledger, DumpTimes.of(fleet, ofManagement, ofWorkloads), notes);
  }

  /** Reads in parallel. Problems are collected afterwards, in the order of the command line. */
  private CompletableFuture<ParsedObjects> readInParallel(List<String> paths) {
    return CompletableFuture.supplyAsync(() -> input.read(paths));
  }

  private ParsedObjects collectProblems(ParsedObjects read) {
    problems.addAll(read.problems());
    return read;
  }

  /** Joins lines that differ only in the document or line they are about. */
  private static List<String> joinRepeated(List<String> lines) {
    Map<String, List<String>> alike = new LinkedHashMap<>();
    for (String line : lines) {
      String about = line.replaceFirst(", (document|line) [0-9]+", "");
      alike.computeIfAbsent(about, a -> new ArrayList<>()).add(line);
    }
    return alike.values().stream()
        .map(
            same ->
                same.get(0)
                    + (same.size() == 1 ? "" : " (and " + (same.size() - 1) + " more like it)"))
        .toList();
  }

  /**
   * Refuses a name that is in no Cluster while a Cluster has no dump: it is misspelt, and nobody
   * would look at the cluster that is meant.
   */
  private void requireKnownClusters(ParsedObjects management, List<WorkloadSource> sources) {
    List<ClusterRef> known =
        management.objects().stream()
            .map(ParsedObject::tree)
            .filter(tree -> tree.is(WellKnownNames.CLUSTER_API_GROUP, "Cluster"))
            .map(MachineMapper::clusterRef)
            .sorted()
            .toList();
    List<String> unseen =
        known.stream()
            .filter(cluster -> sources.stream().noneMatch(s -> s.matches(cluster)))
            .map(ClusterRef::toString)
            .toList();
    for (WorkloadSource source : sources) {
      if (!unseen.isEmpty() && known.stream().noneMatch(source::matches)) {
        problems.add(
            "--workload: no Cluster %s in --management; there is %s"
                .formatted(source.name(), unseen.stream().collect(ListText.first(MOST_NAMES))));
      }
    }
  }

  private Fleet fleet(ParsedObjects management, Map<WorkloadSource, ParsedObjects> workloads) {
    ObjectIndex index = index(List.of(management));
    Map<ClusterRef, Unstructured> clusters = new LinkedHashMap<>();
    index
        .of(WellKnownNames.CLUSTER_API_GROUP, "Cluster")
        .forEach(c -> clusters.putIfAbsent(MachineMapper.clusterRef(c), c));
    ClusterApiReader clusterApi = new ClusterApiReader(index);
    for (Machine machine : clusterApi.machines().items()) {
      clusters.computeIfAbsent(machine.clusterRef(), MachineMapper::placeholder);
    }
    for (WorkloadSource source : workloads.keySet()) {
      if (clusters.keySet().stream().noneMatch(source::matches)) {
        clusters.put(source.ref(), MachineMapper.placeholder(source.ref()));
      }
    }
    List<Cluster> found = new ArrayList<>();
    clusters.forEach(
        (ref, tree) ->
            found.add(
                workloadCluster(
                    tree,
                    clusterApi.machinesOf(ref),
                    clusterApi.resourcesAround(tree),
                    dumps(ref, workloads))));
    return new Fleet(
        found, management.isEmpty() ? Optional.empty() : Optional.of(managementCluster(index)));
  }

  private static List<ParsedObjects> dumps(
      ClusterRef ref, Map<WorkloadSource, ParsedObjects> workloads) {
    return workloads.entrySet().stream()
        .filter(dump -> dump.getKey().matches(ref))
        .map(Map.Entry::getValue)
        .toList();
  }

  private Cluster workloadCluster(
      Unstructured tree,
      List<Machine> machines,
      ClusterApiResources clusterApi,
      List<ParsedObjects> dumps) {
    ObjectIndex index = index(dumps);
    Connectivity connectivity =
        dumps.isEmpty() ? new Connectivity.NotTried() : new Connectivity.Reached();
    ClusterResourcesReader resources = new ClusterResourcesReader(index);
    Listing<Node> nodes = resources.nodes();
    if (nodes.items().isEmpty() && (machines.isEmpty() || nodes instanceof Listing.NotRead)) {
      nodes =
          new Listing.NotRead<>(
              "its Nodes were not looked at: "
                  + (dumps.isEmpty()
                      ? "give --workload " + tree.name() + "=PATH"
                      : "there is none in its dump"));
    }
    return MachineMapper.cluster(tree, machines, connectivity, nodes, kubeSystemUid(index))
        .withResources(clusterApi, resources.contents());
  }

  private static Cluster managementCluster(ObjectIndex index) {
    ClusterResourcesReader resources = new ClusterResourcesReader(index);
    return MachineMapper.management(
        new Connectivity.Reached(), resources.nodes(), kubeSystemUid(index), resources.contents());
  }

  private ObjectIndex index(List<ParsedObjects> inputs) {
    ObjectIndex index = new ObjectIndex(inputs);
    index.duplicates().ifPresent(notes::add);
    return index;
  }

  private static String kubeSystemUid(ObjectIndex index) {
    return index.of("", "Namespace").stream()
        .filter(n -> n.name().equals("kube-system"))
        .flatMap(n -> n.string("metadata", "uid").stream())
        .findFirst()
        .orElse("");
  }
}
