package io.nephio.recovery.gitops;

import static io.nephio.recovery.gitops.GitOpsEngine.list;
import static io.nephio.recovery.gitops.GitOpsEngine.string;
import static io.nephio.recovery.gitops.GitOpsEngine.text;

import com.cronutils.model.CronType;
import com.cronutils.model.definition.CronDefinitionBuilder;
import com.cronutils.model.time.ExecutionTime;
import com.cronutils.parser.CronParser;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.nephio.recovery.api.PolicyDuration;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Tells when a project of Argo CD lets an Application sync by itself: outside of all windows that
 * deny it, and inside one that allows it if there is any.
 */
record SyncWindows(GenericKubernetesResource application) {
  private static final CronParser CRON =
      new CronParser(CronDefinitionBuilder.instanceDefinitionFor(CronType.UNIX));

  /** Returns true also if a window cannot be read, because Argo CD does not sync then. */
  boolean areClosed(GenericKubernetesResource project, Instant at) {
    List<Map<String, Object>> windows =
        list(project, "spec", "syncWindows").stream().filter(this::concerns).toList();
    try {
      List<Object> open =
          windows.stream().filter(w -> isOpen(w, at)).map(w -> w.get("kind")).toList();
      return open.contains("deny")
          || (!open.contains("allow")
              && windows.stream().anyMatch(w -> "allow".equals(w.get("kind"))));
    } catch (RuntimeException e) {
      return true;
    }
  }

  /** A window names Applications, clusters and namespaces. One match is enough, or all must be. */
  private boolean concerns(Map<String, Object> window) {
    List<Boolean> matches =
        Stream.of(
                matches(window, "applications", application.getMetadata().getName()),
                matches(
                    window,
                    "clusters",
                    text(application, "spec", "destination", "name"),
                    text(application, "spec", "destination", "server")),
                matches(
                    window, "namespaces", text(application, "spec", "destination", "namespace")))
            .flatMap(List::stream)
            .toList();
    return Boolean.TRUE.equals(window.get("andOperator"))
        ? !matches.contains(false)
        : matches.contains(true);
  }

  /** Returns one answer, or none if the window does not name such objects. */
  private static List<Boolean> matches(Map<String, Object> window, String key, String... names) {
    return window.get(key) instanceof List<?> patterns && !patterns.isEmpty()
        ? List.of(
            patterns.stream()
                .map(p -> Pattern.quote(p.toString()).replace("*", "\\E.*\\Q"))
                .anyMatch(p -> Stream.of(names).anyMatch(n -> !n.isEmpty() && n.matches(p))))
        : List.of();
  }

  private static boolean isOpen(Map<String, Object> window, Instant at) {
    Duration length = new PolicyDuration(string(window, "duration")).duration();
    ZonedDateTime now = at.atZone(zone(string(window, "timeZone")));
    String schedule = string(window, "schedule").replace('?', '*');
    return ExecutionTime.forCron(CRON.parse(schedule))
        .lastExecution(now.plusSeconds(1))
        .filter(start -> start.plus(length).isAfter(now))
        .isPresent();
  }

  private static ZoneId zone(String name) {
    try {
      return ZoneId.of(name);
    } catch (DateTimeException e) {
      return ZoneOffset.UTC;
    }
  }
}
