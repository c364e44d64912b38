package io.nephio.recovery.facts;

import io.nephio.recovery.api.MaintenanceWindow;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The times at which merged repairs may begin. Without a window that is always.
 *
 * <p>A window whose time zone is not known never opens.
 */
public record MaintenanceWindows(List<MaintenanceWindow> windows) {

  /** Any window opens at least once in this many days, and may have opened the day before. */
  private static final int DAYS = 8;

  /** Limits the search where the windows are much shorter than the duration. */
  private static final int MAX_OPENINGS = 1000;

  private record Opening(Instant from, Instant to) {
    boolean contains(Instant at) {
      return !at.isBefore(from) && at.isBefore(to);
    }
  }

  public boolean isOpen(Instant at) {
    return windows.isEmpty() || openings(at).anyMatch(o -> o.contains(at));
  }

  /** Returns when the next window opens; empty if none ever does. */
  public Optional<Instant> next(Instant after) {
    return openings(after)
        .map(Opening::from)
        .filter(from -> from.isAfter(after))
        .min(Comparator.naturalOrder());
  }

  /** Returns when windows have been open for this long. Time outside of them does not count. */
  public Instant after(Instant from, Duration open) {
    Instant at = from;
    Duration left = open;
    for (int i = 0; i < MAX_OPENINGS && !windows.isEmpty(); i++) {
      Instant now = at;
      Optional<Instant> end =
          openings(now)
              .filter(o -> o.contains(now))
              .map(Opening::to)
              .max(Comparator.naturalOrder());
      if (end.isEmpty()) {
        Optional<Instant> next = next(now);
        if (next.isEmpty()) {
          break;
        }
        at = next.get();
      } else if (now.plus(left).isAfter(end.get())) {
        left = left.minus(Duration.between(now, end.get()));
        at = end.get();
      } else {
        break;
      }
    }
    return at.plus(left);
  }

  /** Returns the windows as people write them: {@code Sat, Sun 22:00-06:00 Europe/Berlin}. */
  public String text() {
    return String.join("; ", windows.stream().map(MaintenanceWindow::text).toList());
  }

  private Stream<Opening> openings(Instant around) {
    return windows.stream().flatMap(window -> openings(window, around));
  }

  private static Stream<Opening> openings(MaintenanceWindow window, Instant around) {
    ZoneId zone;
    try {
      zone = ZoneId.of(window.timeZone());
    } catch (DateTimeException e) {
      return Stream.empty();
    }
    LocalTime start = LocalTime.parse(window.start());
    LocalTime end = LocalTime.parse(window.end());
    LocalDate yesterday = around.atZone(zone).toLocalDate().minusDays(1);
    return yesterday
        .datesUntil(yesterday.plusDays(DAYS + 1L))
        .filter(window::opensOn)
        .map(
            day ->
                new Opening(
                    day.atTime(start).atZone(zone).toInstant(),
                    day.plusDays(end.isAfter(start) ? 0 : 1).atTime(end).atZone(zone).toInstant()));
  }
}
