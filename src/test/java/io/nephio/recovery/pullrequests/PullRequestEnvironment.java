package io.nephio.recovery.pullrequests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.nephio.recovery.api.Action;
import io.nephio.recovery.api.Phase;
import io.nephio.recovery.api.RemediationSpec;
import io.nephio.recovery.api.RemediationStatus;
import io.nephio.recovery.facts.Cluster;
import io.nephio.recovery.facts.FleetSample;
import io.nephio.recovery.facts.MaintenanceWindows;
import io.nephio.recovery.facts.ObjectRef;
import io.nephio.recovery.facts.Policy;
import io.nephio.recovery.facts.PorchRepository;
import io.nephio.recovery.git.Author;
import io.nephio.recovery.git.FetchOutcome;
import io.nephio.recovery.git.GitServer;
import io.nephio.recovery.git.RemoteRepository;
import io.nephio.recovery.judge.ClusterContext;
import io.nephio.recovery.judge.Finding;
import io.nephio.recovery.judge.Reason;
import io.nephio.recovery.ledger.Ledger;
import io.nephio.recovery.ledger.LedgerEntry;
import io.nephio.recovery.ledger.PlannedAction;
import io.nephio.recovery.ledger.RemediationId;
import io.nephio.recovery.lifecycle.ExecutionProgress;
import io.nephio.recovery.lifecycle.Lifecycle;
import io.nephio.recovery.lifecycle.PullRequestState;
import io.nephio.recovery.lifecycle.Receipt;
import io.nephio.recovery.lifecycle.RemediationObservation;
import io.nephio.recovery.lifecycle.StatusTransitions;
import io.nephio.recovery.lifecycle.Step;
import io.nephio.recovery.lifecycle.SyncState;
import io.nephio.recovery.operator.TestEnvironment;
import io.nephio.recovery.packages.GitServerAddresses;
import io.nephio.recovery.packages.PackageEdit;
import io.nephio.recovery.packages.PackageEditor;
import io.nephio.recovery.packages.PackageLocation;
import io.nephio.recovery.packages.PackageLocator;
import io.nephio.recovery.plan.Decision;
import io.nephio.recovery.record.PullRequestSpecs;
import io.nephio.recovery.repair.Incident;
import io.nephio.recovery.repair.Verdict;
import io.nephio.recovery.servers.CommandLine;
import io.nephio.recovery.servers.GiteaServer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * Starts a real Gitea and creates a repository for each test. Has the operator's steps for a pull
 * request, the changes that a reviewer makes, and reads the results.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class PullRequestEnvironment {
  static final Instant NOW = PullRequestSpecs.NOW;
  static final String MANAGEMENT = "kube-system-uid-of-the-management-cluster";
  static final String PATH = "core/smf/deployment.yaml";
  static final String MANIFEST =
      """
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: smf
        namespace: free5gc
      spec:
        template:
          metadata:
            labels: {app: smf}
      """;
  static final RemediationObservation FAILING = observation(new Verdict.StillProposed("it fails"));

  @AutoClose GiteaServer server;
  @AutoClose GitSession forge;
  @TempDir static Path caches;
  final SimpleMeterRegistry meters = new SimpleMeterRegistry();
  int count;

  final Map<String, List<RemediationSpec.Evidence>> evidence = new HashMap<>();

  /** The GitOps engine that applies the packages. */
  SyncState engine;

  /** The drafts in Porch, as branches. */
  Optional<Set<String>> drafts;

  /** What the informers know of the cluster. */
  Optional<ClusterContext> context = Optional.empty();

  String repository;
  String cluster;
  Policy policy;
  List<LedgerEntry> ledger;

  @BeforeAll
  void start() {
    server = GiteaServer.start(version());
    server.createUser("bot", "bot-password");
    server.createUser("alice", "alice-password");
    server.createUser("bob", "bob-password");
    forge = forge(Duration.ZERO);
  }

  /** Opens a session that takes what it has read for current for this long. */
  GitSession forge(Duration pullRequestMaxAge) {
    return new GitSession(
        GitServer.of(server.url(), new GitServer.Credential("bot", "bot-password"))
            .withListener(
                (operation, outcome) ->
                    meters
                        .counter("git.calls", "operation", operation, "outcome", outcome)
                        .increment()),
        caches,
        Author.of(Map.of()),
        pullRequestMaxAge);
  }

  /** Opens a session through another address, with another password or token of the bot. */
  GitSession forge(String url, String password) {
    return new GitSession(
        GitServer.of(url, new GitServer.Credential("bot", password)),
        caches.resolve("more"),
        Author.of(Map.of()));
  }

  GiteaServer.Version version() {
    return GiteaServer.Version.NEPHIO;
  }

  @BeforeEach
  void repository(TestInfo test) {
    cluster = "edge" + count++;
    repository = "nephio/" + cluster;
    server.createRepository(repository, true);
    for (String user : List.of("bot", "alice", "bob")) {
      server.addCollaborator(repository, user, "write");
    }
    server.createFile(repository, "main", "core/Kptfile", "kind: Kptfile\n");
    server.createFile(repository, "main", PATH, MANIFEST);
    policy = PullRequestSpecs.policy(repository, List.of("alice", "nobody-here"));
    ledger = new ArrayList<>();
    engine = new SyncState.NoEngine();
    drafts = Optional.of(Set.of());
  }

  /** Takes one step of the lifecycle, with the pull request as it is on the server now. */
  LedgerEntry advance(LedgerEntry entry, RemediationObservation but, Instant now) {
    RemediationObservation observation = withCurrentState(entry, but);
    Step step = Lifecycle.next(entry, observation, now);
    RemediationStatus status = entry.status();
    if (step instanceof Step.Write write) {
      status = write.status();
    } else if (step instanceof Step.Conclude conclude) {
      assertThat(new PullRequestCloser(forge, entry).conclude(conclude).problem()).isEmpty();
      status = conclude.status();
    }
    return new LedgerEntry(entry.name(), entry.spec(), status);
  }

  void assertClosed(LedgerEntry entry, String word) {
    assertThat(pullRequest(entry).at("/state").asText()).isEqualTo("closed");
    assertThat(pullRequest(entry).at("/title").asText()).endsWith(" - autoclosed");
    assertThat(comments(entry)).singleElement().asString().startsWith(word);
    FetchOutcome.Fetched now = (FetchOutcome.Fetched) forge.repository(repository).fetch("");
    assertThat(now.base().branches()).containsOnlyKeys("main");
  }

  PackageFinder packageFinder() {
    return packageFinder(NOW);
  }

  PackageFinder packageFinder(Instant now) {
    return new PackageFinder(forge, new PackageLocator(policy, GitServerAddresses.UNKNOWN), now);
  }

  Optional<String> obstacle(String crd) {
    return packageFinder()
        .manifestAvailability()
        .obstacle(
            clusterWith(),
            new ObjectRef("apiextensions.k8s.io/v1", "CustomResourceDefinition", null, crd, ""));
  }

  /** Returns the test's cluster, with only these repositories registered with Porch. */
  Cluster clusterWith(PorchRepository... repositories) {
    return FleetSample.cluster(cluster).porchRepositories(repositories).cluster();
  }

  Decision.Propose proposal() {
    Cluster of = clusterWith();
    ObjectRef smf = new ObjectRef("apps/v1", "Deployment", "free5gc", "smf", "u");
    Finding stalled =
        new Finding(
            of.ref(),
            smf,
            Reason.WorkloadStalled,
            NOW,
            NOW,
            Optional.empty(),
            "",
            List.of(),
            List.of(),
            "stalled");
    return new Decision.Propose(
        new Incident(of, stalled, List.of(), Optional.empty()),
        new RemediationId("1f2e3d4c", "9a8b7c6d", 1, cluster, "deployment-smf-1f2e3d4c"),
        new PlannedAction(Action.RestartRollout, smf, Optional.empty()),
        "stalled");
  }

  double calls(String operation) {
    return meters.counter("git.calls", "operation", operation, "outcome", "ok").count();
  }

  /** Returns the same observation with the pull request as it is on the server now. */
  private RemediationObservation withCurrentState(LedgerEntry entry, RemediationObservation but) {
    return new RemediationObservation(
        state(entry),
        but.verdict(),
        but.progress(),
        but.receipt(),
        new SyncState.NoEngine(),
        but.policyGone(),
        but.pace());
  }

  PullRequestUpdater.Result update(
      PullRequestUpdater updater,
      LedgerEntry open,
      RemediationObservation observation,
      Instant now) {
    return updater.update(forge, open, policy, withCurrentState(open, observation), now);
  }

  private PullRequestContextSource contextSource() {
    return new PullRequestContextSource(
        () -> new Ledger(ledger),
        evidence,
        () -> MANAGEMENT,
        entry -> engine,
        entry -> drafts,
        new PackageChanges(entry -> context, GitServerAddresses.UNKNOWN),
        List::of);
  }

  PullRequestUpdater updater() {
    return new PullRequestUpdater(contextSource());
  }

  static RemediationObservation observation(Verdict verdict) {
    return new RemediationObservation(
        new PullRequestState.NotRead(),
        verdict,
        new ExecutionProgress.NotStarted(),
        new Receipt.None(),
        new SyncState.NoEngine(),
        false,
        new RemediationObservation.Pace(
            Duration.ofSeconds(15),
            Duration.ofHours(1),
            Duration.ofHours(1),
            new MaintenanceWindows(List.of())));
  }

  RemediationSpec restartSpec() {
    return restartSpec(NOW);
  }

  RemediationSpec restartSpec(Instant now) {
    ObjectRef smf = new ObjectRef("apps/v1", "Deployment", "free5gc", "smf", "u");
    return PullRequestSpecs.restart(cluster, edit(Action.RestartRollout, smf, now));
  }

  /** Returns what an action changes in the packages as they are now. */
  RemediationSpec.Edit edit(Action action, ObjectRef target, Instant now) {
    return edit(new PlannedAction(action, target, Optional.empty()), now);
  }

  RemediationSpec.Edit edit(PlannedAction act, Instant now) {
    RemoteRepository packages = forge.repository(repository);
    FetchOutcome.Fetched base = (FetchOutcome.Fetched) packages.fetch("");
    PackageEdit edit =
        PackageEditor.of(
            act,
            new PackageLocation.At(repository, "", "", false),
            there -> Optional.of(forge.packages(packages, base.base().commit())),
            now);
    return ((PackageEdit.Found) edit).edit();
  }

  /** Prepares and publishes a proposal, in the same two steps as the operator. */
  LedgerEntry published(RemediationSpec spec) {
    LedgerEntry entry =
        new LedgerEntry(RemediationId.of(spec).name(), spec, RemediationStatus.empty());
    ProposalPublisher.Result prepared = publisher(entry).prepare();
    entry = withResult(entry, prepared);
    entry =
        withResult(entry, publisher(entry).publish(((ProposalPublisher.Prepared) prepared).base()));
    assertThat(entry.status().phase()).isEqualTo(Phase.Proposed);
    ledger.add(entry);
    return entry;
  }

  ProposalPublisher publisher(LedgerEntry entry) {
    return new ProposalPublisher(forge, entry, policy, contextSource(), one -> {}, NOW);
  }

  LedgerEntry withResult(LedgerEntry entry, ProposalPublisher.Result result) {
    RemediationStatus status;
    if (result instanceof ProposalPublisher.Prepared prepared) {
      status = prepared.status();
    } else if (result instanceof ProposalPublisher.Opened opened) {
      status = new StatusTransitions(entry.status(), NOW).published(opened.number(), opened.url());
    } else {
      assertThat(result).isInstanceOf(ProposalPublisher.Next.class);
      status = ((ProposalPublisher.Next) result).status();
    }
    return new LedgerEntry(entry.name(), entry.spec(), status);
  }

  PullRequestState state(LedgerEntry entry) {
    return new PullRequestFinder(forge).state(entry);
  }

  /** Adds an existing label, as the reviewer. */
  void addLabel(LedgerEntry entry, long label) {
    server.request(
        "alice",
        "POST",
        "/repos/" + repository + "/issues/" + number(entry) + "/labels",
        Map.of("labels", List.of(label)));
  }

  void hold(LedgerEntry entry) {
    String labels = "/repos/" + repository + "/labels";
    long label =
        parse(server.request("alice", "GET", labels, null)).findParents("name").stream()
            .filter(node -> node.path("name").asText().equals(PullRequestLabels.HOLD.name()))
            .findFirst()
            .orElseThrow()
            .path("id")
            .asLong();
    addLabel(entry, label);
  }

  static long number(LedgerEntry entry) {
    return entry.status().proposal().pullRequest();
  }

  String path(LedgerEntry entry) {
    return "/repos/" + repository + "/pulls/" + number(entry);
  }

  JsonNode pullRequest(LedgerEntry entry) {
    return json(path(entry));
  }

  List<String> statuses(String sha) {
    List<JsonNode> all = new ArrayList<>();
    json("/repos/" + repository + "/statuses/" + sha).forEach(all::add);
    return all.stream()
        .sorted(java.util.Comparator.comparingLong(s -> s.at("/id").asLong()))
        .map(s -> s.at("/status").asText() + " " + s.at("/description").asText())
        .toList();
  }

  List<String> comments(LedgerEntry entry) {
    List<String> texts = new ArrayList<>();
    json("/repos/" + repository + "/issues/" + number(entry) + "/comments")
        .forEach(c -> texts.add(c.at("/body").asText()));
    return texts;
  }

  List<String> reviews(LedgerEntry entry) {
    List<String> all = new ArrayList<>();
    json(path(entry) + "/reviews")
        .forEach(r -> all.add(r.at("/user/login").asText() + " " + r.at("/state").asText()));
    return all;
  }

  void commit(LedgerEntry entry, String path, java.util.function.UnaryOperator<String> by) {
    edit(entry.status().proposal().branch(), path, by);
  }

  void edit(String branch, String path, java.util.function.UnaryOperator<String> by) {
    String at = "/repos/" + repository + "/contents/" + path;
    byte[] text = by.apply(text(path, branch)).getBytes(StandardCharsets.UTF_8);
    server.request(
        "alice",
        "PUT",
        at,
        Map.of(
            "branch",
            branch,
            "sha",
            json(at + "?ref=" + branch).at("/sha").asText(),
            "content",
            Base64.getEncoder().encodeToString(text),
            "message",
            "Mine"));
  }

  /**
   * Sets a branch back to an earlier commit, as the administrator with {@code git push --force}.
   */
  void setBack(String branch, String commit) {
    CommandLine.git(
        cloned(), "push", "--quiet", "--force", "origin", commit + ":refs/heads/" + branch);
  }

  /** Pushes a branch into another one, as the reviewer. */
  void pushInto(String branch, String from) {
    String url = server.url().replace("://", "://alice:alice-password@");
    CommandLine.git(
        cloned(),
        "push",
        "--quiet",
        url + "/" + repository + ".git",
        "refs/remotes/origin/" + from + ":refs/heads/" + branch);
  }

  /** Clones the repository, as the administrator. */
  Path cloned() {
    Path clone = caches.resolve("clone-" + count + "-" + System.nanoTime());
    server.cloneRepository(repository, clone);
    return clone;
  }

  /** Presses Gitea's button "Update branch", after the base branch has moved on. */
  void updateBranch(LedgerEntry open, String style) {
    server.createFile(repository, "main", "moved-by-" + style + ".yaml", "kind: Other\n");
    server.request("alice", "POST", path(open) + "/update?style=" + style, Map.of());
    awaitCommits(open);
  }

  /** Waits until Gitea has seen the new head. */
  void awaitCommits(LedgerEntry open) {
    TestEnvironment.waiting()
        .until(
            () ->
                json(path(open) + "/commits")
                    .at("/0/sha")
                    .equals(pullRequest(open).at("/head/sha")));
  }

  String text(String path, String branch) {
    String content =
        json("/repos/" + repository + "/contents/" + path + "?ref=" + branch)
            .at("/content")
            .asText();
    return new String(Base64.getMimeDecoder().decode(content), StandardCharsets.UTF_8);
  }

  JsonNode json(String path) {
    return parse(server.request("alice", "GET", path, null));
  }

  static JsonNode parse(String text) {
    try {
      return new ObjectMapper().readTree(text);
    } catch (com.fasterxml.jackson.core.JsonProcessingException e) {
      throw new IllegalStateException(e);
    }
  }
}
