package io.seatkeeper.server.tickets.checkin;

import io.seatkeeper.server.api.bodies.ApiTimes;
import io.seatkeeper.server.events.details.ShowTimeParser;
import io.seatkeeper.server.problem.Problems;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Computes when a scanner code expires. */
public final class ScannerCodeExpiry {
  /** Long enough for events that end late, and over by the next morning. */
  private static final Duration AFTER_BEGIN = Duration.ofHours(10);

  private static final Duration AFTER_END = Duration.ofHours(4);
  private static final Duration DEFAULT_LIFETIME = Duration.ofHours(24);
  private static final Duration MAX_LIFETIME = Duration.ofDays(731);

  private ScannerCodeExpiry() {}

  /**
   * Returns a token's expiry.
   *
   * @param requestedEnd null for some hours after the last event, or one day if no event has a date
   * @throws io.seatkeeper.server.problem.ProblemException if it is past, or too far ahead
   */
  static Instant compute(@Nullable String requestedEnd, List<Instant> checkInEnds, Instant now) {
    if (requestedEnd == null) {
      Instant last = checkInEnds.stream().max(Instant::compareTo).orElse(now);
      return last.isAfter(now) ? last : now.plus(DEFAULT_LIFETIME);
    }
    Instant until = Instant.ofEpochMilli(ApiTimes.parseMillis(requestedEnd, "/until"));
    if (!until.isAfter(now) || until.isAfter(now.plus(MAX_LIFETIME))) {
      throw Problems.invalidValue(
          "/until", "A scanner token must expire in the future, within two years.");
    }
    return until;
  }

  /** Returns the end of an event's check-in; null if it has no date. */
  public static @Nullable Instant checkInEnd(ShowTimeParser show) {
    return Stream.of(plusOrNull(show.starts(), AFTER_BEGIN), plusOrNull(show.ends(), AFTER_END))
        .filter(Objects::nonNull)
        .max(Instant::compareTo)
        .orElse(null);
  }

  private static @Nullable Instant plusOrNull(@Nullable Instant time, Duration delay) {
    return time == null ? null : time.plus(delay);
  }
}
