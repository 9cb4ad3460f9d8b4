package io.seatkeeper.server.api.inventory.salesrules;

import io.seatkeeper.core.command.SaleSchedule;
import io.seatkeeper.core.command.SaleSchedule.PresaleWindow;
import io.seatkeeper.server.problem.Problems;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Builds a sale's schedule from a request and the existing presale codes. */
public final class SaleScheduleBuilder {
  /** The last instant with a year of four digits. */
  private static final Instant LATEST = Instant.parse("9999-12-31T23:59:59.999Z");

  /** The JDK copies this set on every call. */
  private static final Set<String> TIME_ZONES = Set.copyOf(ZoneId.getAvailableZoneIds());

  private SaleScheduleBuilder() {}

  /**
   * Builds the schedule that replaces another.
   *
   * @throws io.seatkeeper.server.problem.ProblemException when a time, the zone or a code is wrong
   */
  public static SaleSchedule build(SaleRequests.Schedule body, SaleSchedule before) {
    List<PresaleWindow> windows = new ArrayList<>();
    if (body.presales() != null) {
      for (SaleRequests.Presale presale : body.presales()) {
        String place = "/presales/" + windows.size();
        long from = parseMillis(presale.from(), place + "/from");
        long until = parseMillis(presale.until(), place + "/until");
        String hash =
            presale.code() == null
                ? existingCodeHash(before, presale.channel(), from, until, place + "/code")
                : PresaleCode.of(presale.code(), place + "/code").hash();
        windows.add(new PresaleWindow(presale.channel(), hash, from, until));
      }
    }
    long onSale = body.onSaleAt() == null ? 0 : parseMillis(body.onSaleAt(), "/onSaleAt");
    return new SaleSchedule(onSale, parseTimeZone(body.timeZone()), windows);
  }

  /** Returns a channel's code hash; of several, that of the presale with the same start or end. */
  private static String existingCodeHash(
      SaleSchedule before, String channel, long from, long until, String place) {
    List<String> hashes = codeHashes(before, window -> window.channel().equals(channel));
    if (hashes.size() > 1) {
      hashes =
          codeHashes(
              before,
              window ->
                  window.channel().equals(channel)
                      && (window.fromWallMillis() == from || window.untilWallMillis() == until));
    }
    if (hashes.size() == 1) {
      return hashes.getFirst();
    }
    throw Problems.invalidValue(
        place, "This presale needs a code: its channel has no existing code, or more than one.");
  }

  private static List<String> codeHashes(SaleSchedule schedule, Predicate<PresaleWindow> wanted) {
    return schedule.presales().stream()
        .filter(wanted)
        .map(PresaleWindow::codeHash)
        .distinct()
        .toList();
  }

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
    if (name == null || name.isEmpty() || name.equals(SaleBodies.UTC)) {
      return "";
    }
    if (!TIME_ZONES.contains(name)) {
      throw Problems.invalidValue(
          "/timeZone",
          "The time zone must be an IANA name, such as Europe/Zurich. Omit it for UTC.");
    }
    return name;
  }
}
