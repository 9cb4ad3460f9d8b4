package io.seatkeeper.server.events.details;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import org.jspecify.annotations.Nullable;

/** Decides whether an event is shown with its last day as well as its first. */
public final class EventSpan {
  /** A night that ends after midnight is still one day's event. */
  private static final Duration MAX_NIGHT = Duration.ofHours(12);

  private EventSpan() {}

  public static boolean lastsSeveralDays(
      @Nullable Instant starts, @Nullable Instant ends, ZoneId zone) {
    return starts != null
        && ends != null
        && ends.isAfter(starts.plus(MAX_NIGHT))
        && !LocalDate.ofInstant(ends, zone).equals(LocalDate.ofInstant(starts, zone));
  }
}
