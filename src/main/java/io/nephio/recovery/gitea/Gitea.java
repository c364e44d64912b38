package io.nephio.recovery.gitea;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.nephio.recovery.git.GitServer;
import io.nephio.recovery.git.RetryAfter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/** A client for the server's API, version 1. */
public final class Gitea {
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(15);
  private static final int PAGE_SIZE = 50;
  private static final int MAX_PAGES = 400;
  private static final int FORBIDDEN = 403;
  private static final ObjectMapper JSON = new ObjectMapper();

  private final GitServer server;
  private final HttpClient client;
  private final Duration timeout;
  private final Map<String, Labels> labels = new ConcurrentHashMap<>();

  /** How far the server's clock is ahead of this machine's. */
  private volatile Duration ahead = Duration.ZERO;

  /**
   * The body of a response.
   *
   * @param total number of items in the whole list, if the body is one page of a list; 0 if unknown
   */
  private record Reply(JsonNode body, long total) {}

  /**
   * The result of a call.
   *
   * @param outcome one word for metrics
   */
  private record CallResult(ApiResult<Reply> result, String outcome) {
    static CallResult unreachable(String outcome, String text) {
      return new CallResult(new ApiResult.Unreachable<>(text), outcome);
    }
  }

  private Gitea(GitServer server, HttpClient client, Duration timeout) {
    this.server = server;
    this.client = client;
    this.timeout = timeout;
  }

  public static Gitea of(GitServer server) {
    return of(server, REQUEST_TIMEOUT);
  }

  /** Creates a client that waits this long for a complete response. */
  static Gitea of(GitServer server, Duration timeout) {
    HttpClient.Builder client =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(CONNECT_TIMEOUT)
            .followRedirects(HttpClient.Redirect.NEVER);
    server.trust().context().ifPresent(client::sslContext);
    return new Gitea(server, client.build(), timeout);
  }

  /** Returns a client for the same server that asks as another user. */
  public Gitea as(GitServer.Credential user) {
    return of(GitServer.of(server.url().toString(), user).withTrust(server.trust()), timeout);
  }

  public PullRequests pullRequests() {
    return new PullRequests(this);
  }

  public CommitStatuses statuses() {
    return new CommitStatuses(this);
  }

  public Repositories repositories() {
    return new Repositories(this);
  }

  public Issues issues() {
    return new Issues(this);
  }

  public Webhooks webhooks() {
    return new Webhooks(this);
  }

  /**
   * Returns the login of the credential's user, which need not be the name in the credential:
   * beside a token any name will do. A token without the scope {@code read:user} may not ask for
   * it, but it may search for what its user has opened.
   */
  public ApiResult<Login> whoami() {
    ApiResult<String> who = get("/user", "login").map(user -> new JsonFields(user).text("/login"));
    if (who instanceof ApiResult.Refused<String> refused && refused.status() == FORBIDDEN) {
      who =
          page("/repos/issues/search?created=true&state=all&limit=1")
              .map(all -> all.isEmpty() ? "" : new JsonFields(all.get(0)).text("/user/login"));
    }
    return who.map(Login::new);
  }

  /** Returns the path of something in a repository. */
  static String path(String repository, String path) {
    return "/repos/" + GitServer.requireRepositoryName(repository) + path;
  }

  Labels labels(String repository) {
    return labels.computeIfAbsent(repository, name -> new Labels(this, name));
  }

  /**
   * Reads an object.
   *
   * @param field field that the object must have; without it, the answer is not Gitea's
   */
  ApiResult<JsonNode> get(String path, String field) {
    return call("GET", path, null, has(field)).map(Reply::body);
  }

  /** Reads one page of a list. */
  ApiResult<List<JsonNode>> page(String path) {
    return call("GET", path, null, Gitea::isList)
        .map(reply -> StreamSupport.stream(reply.body().spliterator(), false).toList());
  }

  ApiResult<JsonNode> post(String path, Map<String, ?> body, String field) {
    return call("POST", path, body, has(field)).map(Reply::body);
  }

  /** Sends a request that is answered with a list. */
  ApiResult<JsonNode> postForList(String path, Map<String, ?> body) {
    return call("POST", path, body, Gitea::isList).map(Reply::body);
  }

  ApiResult<JsonNode> patch(String path, Map<String, ?> body, String field) {
    return call("PATCH", path, body, has(field)).map(Reply::body);
  }

  ApiResult<Boolean> delete(String path) {
    return call("DELETE", path, null, JsonNode::isMissingNode).map(reply -> true);
  }

  private static Predicate<JsonNode> has(String field) {
    return node -> node.hasNonNull(field) && !node.path(field).asText().isEmpty();
  }

  /** Gitea may write an empty list as null. */
  private static boolean isList(JsonNode node) {
    return node.isArray() || node.isNull();
  }

  /**
   * Reads all items of a list, up to their total count or else to an empty page. Reads the list a
   * second time if items are missing, because it may change meanwhile.
   */
  ApiResult<List<JsonNode>> listAll(String path) {
    return listAll(path, true);
  }

  <T> ApiResult<List<T>> listAll(String path, Function<JsonNode, T> item) {
    return listAll(path).map(nodes -> nodes.stream().map(item).toList());
  }

  /**
   * Reads all items of a list whose total count is wrong: Gitea gives the count of the page
   * instead.
   */
  ApiResult<List<JsonNode>> listUntilEmptyPage(String path) {
    return listAll(path, false);
  }

  private ApiResult<List<JsonNode>> listAll(String path, boolean isCounted) {
    Map<JsonNode, JsonNode> items = new LinkedHashMap<>();
    String address = path + (path.contains("?") ? "&" : "?") + "limit=" + PAGE_SIZE + "&page=";
    JsonNode before = MissingNode.getInstance();
    long most = 0;
    boolean isRepeated = false;
    int page = 1;
    for (int request = 0; request < MAX_PAGES; request++) {
      ApiResult<Reply> answer = call("GET", address + page, null, Gitea::isList);
      if (!(answer instanceof ApiResult.Ok<Reply> ok)) {
        return answer.map(reply -> List.of());
      }
      JsonNode found = ok.value().body();
      found.forEach(item -> items.put(item.path("id"), item));
      most = Math.max(most, isCounted ? ok.value().total() : 0);
      // A list without paging returns the same items for every page.
      boolean isEnd = found.isEmpty() || found.equals(before);
      if (items.size() == most || (isEnd && (isRepeated || items.size() > most))) {
        return new ApiResult.Ok<>(List.copyOf(items.values()));
      }
      // An item that leaves the list moves another one to a page that was read before.
      isRepeated |= isEnd;
      page = isEnd ? 1 : page + 1;
      before = found;
    }
    return new ApiResult.Refused<>(200, path + " does not end", "");
  }

  private ApiResult<Reply> call(
      String method, String path, @Nullable Map<String, ?> body, Predicate<JsonNode> expected) {
    Optional<String> pause = server.retryAfter().reason();
    if (pause.isPresent()) {
      return new ApiResult.Unreachable<>(pause.get());
    }
    CallResult call = send(request(method, path, body), expected);
    server.listener().callEnded(operation(method, path), call.outcome());
    return call.result();
  }

  /** Names the kinds of objects in the path, without their names and numbers. */
  static String operation(String method, String path) {
    String things =
        Stream.of(path.replaceAll("[?].*|^/repos/[^/?]+/[^/?]+", "").split("/", -1))
            .filter(part -> part.matches("[a-z_]+"))
            .collect(Collectors.joining("/"));
    return method + " " + (things.isEmpty() ? "repository" : things);
  }

  private CallResult send(HttpRequest request, Predicate<JsonNode> expected) {
    CompletableFuture<HttpResponse<String>> response =
        client.sendAsync(request, BodyHandlers.ofString());
    try {
      // The client's own timeout ends with the headers, and the body may take for ever.
      return read(response.get(timeout.toMillis(), TimeUnit.MILLISECONDS), expected);
    } catch (TimeoutException e) {
      response.cancel(true);
      return CallResult.unreachable(
          "timeout", "no whole answer after " + timeout.toSeconds() + " s");
    } catch (InterruptedException e) {
      response.cancel(true);
      Thread.currentThread().interrupt();
      return CallResult.unreachable("interrupted", "interrupted");
    } catch (ExecutionException e) {
      Throwable cause = e.getCause() == null ? e : e.getCause();
      // The exception of a refused connection has no message, only a class.
      String text = cause.getClass().getSimpleName();
      return CallResult.unreachable(
          cause instanceof HttpTimeoutException ? "timeout" : "unreachable",
          server.redact(cause.getMessage() == null ? text : text + ": " + cause.getMessage()));
    }
  }

  private HttpRequest request(String method, String path, @Nullable Map<String, ?> body) {
    GitServer.Credential credential = server.credential();
    String pair = credential.username() + ":" + credential.password();
    String basic = Base64.getEncoder().encodeToString(pair.getBytes(StandardCharsets.UTF_8));
    return HttpRequest.newBuilder(URI.create(server.url() + "/api/v1" + path))
        .timeout(timeout)
        .header("Authorization", "Basic " + basic)
        .header("Accept", "application/json")
        .header("Content-Type", "application/json")
        .method(method, body == null ? BodyPublishers.noBody() : publisher(body))
        .build();
  }

  private static BodyPublisher publisher(Map<String, ?> body) {
    try {
      return BodyPublishers.ofByteArray(JSON.writeValueAsBytes(body));
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException(e);
    }
  }

  GitServer server() {
    return server;
  }

  /** Returns how long ago a time was that the server has written, by the server's own clock. */
  public Duration since(Instant theirs) {
    return Duration.between(theirs, now());
  }

  Instant now() {
    return Instant.now().plus(ahead);
  }

  private void compareClocks(@Nullable String date) {
    if (date != null) {
      Instant now = Instant.now();
      ahead = Duration.between(now, RetryAfter.date(date).orElse(now));
    }
  }

  private CallResult read(HttpResponse<String> response, Predicate<JsonNode> expected) {
    compareClocks(header(response, "Date"));
    int status = response.statusCode();
    boolean isOk = status >= 200 && status < 300;
    JsonNode body = parse(response.body());
    if (isOk && body != null && expected.test(body)) {
      return new CallResult(new ApiResult.Ok<>(new Reply(body, total(response))), "ok");
    }
    server.retryAfter().update(status, header(response, "Retry-After"), header(response, "Date"));
    String text = server.redact(status + message(response, body));
    if (status >= 500 || status == 429 || status == 408) {
      return CallResult.unreachable("unavailable-" + status, text);
    }
    String location = Objects.requireNonNullElse(header(response, "Location"), "");
    return new CallResult(new ApiResult.Refused<>(status, text, location), "refused-" + status);
  }

  private static String message(HttpResponse<String> response, @Nullable JsonNode body) {
    String location = header(response, "Location");
    if (location != null) {
      return ": it leads to " + location;
    }
    if (body == null) {
      return " a page and no JSON, as a login page is: " + response.body();
    }
    if (response.statusCode() < 300) {
      return body.isMissingNode() ? " and nothing else" : " and not what was asked for: " + body;
    }
    String message = new JsonFields(body).text("/message");
    return message.isBlank() ? "" : " " + message;
  }

  private static long total(HttpResponse<String> response) {
    String total = header(response, "X-Total-Count");
    return total == null || !total.matches("[0-9]{1,9}") ? 0 : Long.parseLong(total);
  }

  private static @Nullable String header(HttpResponse<String> response, String name) {
    return response.headers().firstValue(name).orElse(null);
  }

  /** Returns null if the body is not JSON, such as a login page. */
  private static @Nullable JsonNode parse(String body) {
    if (body.isBlank()) {
      return MissingNode.getInstance();
    }
    try {
      return JSON.readTree(body);
    } catch (JsonProcessingException e) {
      return null;
    }
  }
}
