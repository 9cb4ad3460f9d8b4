package io.seatkeeper.server.events.details;

import io.seatkeeper.server.events.details.EventDetailsBodies.Show;
import java.time.DateTimeException;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The time zone of an event whose client sent only a UTC offset, so that tickets show the time as
 * it was written and not in another zone.
 */
public final class OffsetTimeZone {
  private static final int HOUR_SECONDS = 3600;

  /** Zones whose UTC offset is not a whole number of hours. */
  private static final List<String> FRACTIONAL_ZONES =
      List.of(
          "Asia/Kolkata",
          "Asia/Kathmandu",
          "Asia/Tehran",
          "Asia/Kabul",
          "Asia/Yangon",
          "Australia/Adelaide",
          "Australia/Darwin",
          "Australia/Eucla",
          "Australia/Lord_Howe",
          "America/St_Johns",
          "Pacific/Chatham",
          "Pacific/Marquesas");

  private OffsetTimeZone() {}

  /**
   * Fills in a missing time zone from the start time's offset, if possible.
   *
   * @param scheduleZone the zone of the sale schedule; empty for none
   */
  public static Show withInferredZone(Show show, String scheduleZone) {
    if (show.timeZone() != null || show.startsAt() == null) {
      return show;
    }
    OffsetDateTime starts;
    try {
      starts = OffsetDateTime.parse(show.startsAt());
    } catch (DateTimeException _) {
      // Such as 24:00, which is a time, too.
      return show;
    }
    int seconds = starts.getOffset().getTotalSeconds();
    String zone;
    if (matchesOffset(scheduleZone, starts)) {
      zone = scheduleZone;
    } else if (seconds % HOUR_SECONDS == 0) {
      zone = ofHours(seconds / HOUR_SECONDS);
    } else {
      zone =
          FRACTIONAL_ZONES.stream()
              .filter(candidate -> matchesOffset(candidate, starts))
              .findFirst()
              .orElse(null);
    }
    return zone == null ? show : show.withZone(zone);
  }

  private static boolean matchesOffset(String zone, OffsetDateTime time) {
    return !zone.isEmpty()
        && ZoneId.of(zone).getRules().getOffset(time.toInstant()).equals(time.getOffset());
  }

  /** Etc/GMT names have the opposite sign. */
  private static @Nullable String ofHours(int hours) {
    String name = "Etc/GMT" + (hours > 0 ? "-" : "+") + Math.abs(hours);
    try {
      return hours == 0 ? null : ZoneId.of(name).getId();
    } catch (DateTimeException _) {
      return null;
    }
  }
}
