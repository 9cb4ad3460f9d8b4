package io.seatkeeper.server.api.bodies;

import io.seatkeeper.core.command.SaleSchedule;
import io.seatkeeper.server.problem.Problems;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Times and time zones, as requests and responses write them. */
public final class ApiTimes {
  public static final int MAX_TIME = 40;

  /** The time zone of venues that name none. */
  public static final String UTC = "UTC";

  /** The last instant with a year of four digits. */
  private static final Instant LATEST = Instant.parse("9999-12-31T23:59:59.999Z");

  /** The JDK copies this set on every call. */
  private static final Set<String> TIME_ZONES = Set.copyOf(ZoneId.getAvailableZoneIds());

  private ApiTimes() {}

  /**
   * Parses an ISO 8601 time.
   *
   * @throws io.seatkeeper.server.problem.ProblemException if it is invalid
   */
  public static long parseMillis(String time, String place) {
    try {
      Instant instant = Instant.parse(time);
      if (instant.isAfter(Instant.EPOCH) && !instant.isAfter(LATEST)) {
        return instant.toEpochMilli();
      }
    } catch (DateTimeException _) {
      // Reported below, with the expected format.
    }
    throw Problems.invalidValue(
        place,
        "The time must be after 1970, in ISO 8601 with an offset, such as"
            + " 2026-12-01T10:00:00Z.");
  }

  /**
   * A time zone as the log keeps it: empty for UTC.
   *
   * @throws io.seatkeeper.server.problem.ProblemException when there is none of that name
   */
  public static String parseTimeZone(@Nullable String name) {
    if (name == null || name.isEmpty() || name.equals(UTC)) {
      return "";
    }
    if (!TIME_ZONES.contains(name)) {
      throw Problems.invalidValue(
          "/timeZone",
          "The time zone must be an IANA name, such as Europe/Zurich. Omit it for UTC.");
    }
    return name;
  }

  public static String timeZoneOf(SaleSchedule schedule) {
    return schedule.timeZone().isEmpty() ? UTC : schedule.timeZone();
  }
}
