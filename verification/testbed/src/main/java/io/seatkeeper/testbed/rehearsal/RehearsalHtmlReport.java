package io.seatkeeper.testbed.rehearsal;

import static io.seatkeeper.testbed.rehearsal.FaultInjector.formatSeconds;

import io.seatkeeper.server.text.HtmlTemplate;
import io.seatkeeper.testbed.history.LinearizabilityResult;
import io.seatkeeper.testbed.load.LoadReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The human-readable report: a self-contained HTML page that follows the reader's light or dark
 * theme.
 */
public final class RehearsalHtmlReport {
  private RehearsalHtmlReport() {}

  record FaultRow(InjectedFault fault, String start, String gap, String recovery) {}

  public static String html(RehearsalReport report) {
    return HtmlTemplate.load("rehearsal/report")
        .render(
            Map.of(
                "report", report,
                "environment", environment(report),
                "faultCount", report.faults().size(),
                "doubleSold", RehearsalReport.formatCount(report.doubleSold()),
                "lostAcks", RehearsalReport.formatCount(report.lostAcks()),
                "longestGap", formatSeconds(report.gap().millis()),
                "chart", TimelineSvgChart.svg(report),
                "faults", report.faults().stream().map(RehearsalHtmlReport::row).toList(),
                "methods", methods(report)));
  }

  private static String environment(RehearsalReport report) {
    return String.format(
        Locale.ROOT,
        "%d nodes on one machine with %d cores, whose disk makes %,d small writes a second durable;"
            + " %.0f seconds of sale; seed %d",
        report.setting().nodes(),
        report.setting().cores(),
        report.setting().diskWritesPerSecond(),
        report.seconds(),
        report.setting().seed());
  }

  private static FaultRow row(InjectedFault fault) {
    String recovery =
        fault.recoveredMillis() < 0
            ? "not in time"
            : formatSeconds(fault.recoveredMillis() - fault.startMillis());
    return new FaultRow(
        fault, formatSeconds(fault.startMillis()), formatSeconds(fault.gapMillis()), recovery);
  }

  private static List<String> methods(RehearsalReport report) {
    List<String> paragraphs = new ArrayList<>();
    LoadReport sale = report.sale();
    if (sale != null) {
      paragraphs.add(
          String.format(
              Locale.ROOT,
              "Counted from the outside when all nodes were back: %,d orders acknowledged, %,d"
                  + " places booked, %,d requests whose end nobody knows, %,d asked again.",
              sale.bookings(),
              sale.sold(),
              sale.unknown(),
              sale.retries()));
    }
    LinearizabilityResult history = report.history();
    if (history != null) {
      paragraphs.add(
          String.format(
              Locale.ROOT,
              "History: %,d requests about %,d objects; %s, sessions %s.",
              history.operations(),
              history.objects(),
              history.linearizable() ? "linearizable" : "not linearizable",
              history.sessionsHold() ? "hold" : "do not hold"));
    }
    return paragraphs;
  }
}
