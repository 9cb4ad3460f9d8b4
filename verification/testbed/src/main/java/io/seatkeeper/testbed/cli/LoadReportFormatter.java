package io.seatkeeper.testbed.cli;

import io.seatkeeper.testbed.load.LoadReport;
import io.seatkeeper.testbed.load.SaleProgress;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;

/** Formats the results of a sale as human-readable text. */
public final class LoadReportFormatter {
  private static final int BAR = 40;

  /** The CPU utilisation at which a machine is saturated. */
  private static final double BUSY = 0.9;

  /** The hold latency that buyers notice. */
  private static final double FELT_MILLIS = 1_000;

  private LoadReportFormatter() {}

  public static String of(LoadReport report) {
    StringBuilder text = new StringBuilder();
    text.append(
        String.format(
            Locale.ROOT,
            "%s: %,d of %,d sold in %.1f s to %,d fans%n",
            report.soldOut() ? "Sold out" : "Ended",
            report.sold(),
            report.seats(),
            report.seconds(),
            report.fans()));
    text.append(
        String.format(
            Locale.ROOT,
            "  %,d hold requests, %,d held (%,.0f a second), p50 %.1f ms, p99 %.1f ms%n",
            report.attempts(),
            report.holds(),
            report.holdsPerSecond(),
            report.holdP50Millis(),
            report.holdP99Millis()));
    text.append(
        String.format(
            Locale.ROOT,
            "  %,d bookings, %,d retries, %,d times asked to come back later%n",
            report.bookings(),
            report.retries(),
            report.askedToWait()));
    text.append(
        String.format(
            Locale.ROOT,
            "  counted from the outside: %,d sold twice, %,d acknowledged and lost: %s",
            report.doubleSold(),
            report.lostAcks(),
            verdict(report, "all is well")));
    report.faults().forEach(fault -> text.append(String.format(Locale.ROOT, "%n  - %s", fault)));
    if (wasMachineSaturated(report)) {
      text.append(
          String.format(
              Locale.ROOT,
              "%n  This machine was busy all the time (the fans took %.0f %% of it): fewer fans, or"
                  + " fewer nodes on it, would show more.",
              100 * report.strain().share()));
    }
    return text.toString();
  }

  /** Unsold seats are not a fault, but not a success either. */
  private static String verdict(LoadReport report, String well) {
    if (!report.ok()) {
      return "NOT WELL";
    }
    return report.soldOut() ? well : "the count is right";
  }

  private static boolean wasMachineSaturated(LoadReport report) {
    boolean turnedAway = report.askedToWait() * 10 > report.attempts();
    boolean felt = report.holdP99Millis() >= FELT_MILLIS || turnedAway || !report.soldOut();
    return report.strain().machineBusy() >= BUSY && felt;
  }

  static String formatByEvent(Map<String, LoadReport> reports) {
    StringJoiner lines = new StringJoiner(System.lineSeparator());
    reports.forEach((event, report) ->
        lines.add(
            String.format(
                Locale.ROOT,
                "  %s: %,d of %,d sold in %.1f s, %,.0f holds a second, p99 %.1f ms, %,d sold"
                    + " twice, %,d lost: %s",
                event,
                report.sold(),
                report.seats(),
                report.seconds(),
                report.holdsPerSecond(),
                report.holdP99Millis(),
                report.doubleSold(),
                report.lostAcks(),
                verdict(report, "well"))));
    return lines.toString();
  }

  static String formatProgress(SaleProgress progress) {
    return String.format(
        Locale.ROOT,
        "%3d s  %5.1f %%  %,d of %,d sold, %,d held, %,d free; %,d holds, %,d refused, %,d retries",
        progress.elapsedMillis() / 1000,
        percentSold(progress),
        progress.booked(),
        progress.seats(),
        progress.held(),
        progress.free(),
        progress.holds(),
        progress.rejections(),
        progress.retries());
  }

  /** Draws the sold and held shares as a bar of fixed width. */
  static String progressBar(SaleProgress progress) {
    long seats = Math.max(1, progress.seats());
    int bookedWidth = (int) (BAR * progress.booked() / seats);
    int takenWidth = (int) (BAR * (progress.booked() + progress.held()) / seats);
    return "█".repeat(bookedWidth)
        + "▒".repeat(takenWidth - bookedWidth)
        + "·".repeat(BAR - takenWidth);
  }

  static double percentSold(SaleProgress progress) {
    return 100.0 * progress.booked() / Math.max(1, progress.seats());
  }
}
