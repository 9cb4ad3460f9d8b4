package io.seatkeeper.server.tickets.resale;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.Collections;
import java.util.List;

/** Computes when an offer expires. Its time runs only from 08:00 to 22:00 at the venue. */
final class OfferDeadline {
  private static final LocalTime MORNING = LocalTime.of(8, 0);
  private static final LocalTime NIGHT = LocalTime.of(22, 0);

  private OfferDeadline() {}

  /** The deadline of an offer that starts now; never after the list closes. */
  static Instant compute(Instant now, Duration length, ZoneId zone, Instant closes) {
    Duration left = length;
    for (LocalDate day = LocalDate.ofInstant(now, zone); ; day = day.plusDays(1)) {
      Instant from = Collections.max(List.of(now, day.atTime(MORNING).atZone(zone).toInstant()));
      Duration daytime = Duration.between(from, day.atTime(NIGHT).atZone(zone).toInstant());
      if (daytime.compareTo(left) >= 0) {
        return Collections.min(List.of(from.plus(left), closes));
      }
      left = daytime.isPositive() ? left.minus(daytime) : left;
    }
  }
}
