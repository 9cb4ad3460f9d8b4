package io.seatkeeper.server.sales.schedule;

import io.seatkeeper.core.command.SaleSchedule;
import io.seatkeeper.core.command.SaleSchedule.PresaleWindow;
import io.seatkeeper.server.api.bodies.ApiTimes;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.sales.codes.PresaleCode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Builds a sale's schedule from a request and the existing presale codes. */
public final class SaleScheduleBuilder {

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
        long from = ApiTimes.parseMillis(presale.from(), place + "/from");
        long until = ApiTimes.parseMillis(presale.until(), place + "/until");
        String hash =
            presale.code() == null
                ? existingCodeHash(before, presale.channel(), from, until, place + "/code")
                : PresaleCode.of(presale.code(), place + "/code").hash();
        windows.add(new PresaleWindow(presale.channel(), hash, from, until));
      }
    }
    long onSale = body.onSaleAt() == null ? 0 : ApiTimes.parseMillis(body.onSaleAt(), "/onSaleAt");
    return new SaleSchedule(onSale, ApiTimes.parseTimeZone(body.timeZone()), windows);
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

  private static List<String> codeHashes(SaleSchedule schedule, Predicate<PresaleWindow> filter) {
    return schedule.presales().stream()
        .filter(filter)
        .map(PresaleWindow::codeHash)
        .distinct()
        .toList();
  }
}
