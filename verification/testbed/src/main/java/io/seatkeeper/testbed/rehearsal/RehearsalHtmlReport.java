package io.seatkeeper.testbed.rehearsal;

import io.seatkeeper.testbed.load.LoadReport;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * The human-readable report: a self-contained HTML page that follows the reader's light or dark
 * theme.
 */
public final class RehearsalHtmlReport {
  private static final String STYLE =
      """
      :root { color-scheme: light dark; --ground: #fcfcfb; --ink: #1c1c1a; --faint: #6b6b66;
        --line: #dcdcd6; --sold: #2f6f5e; --median: #22409a; --most: #8592c4; --gap: #f6dfa4;
        --kill: #a3342c; --pause: #b46a12; --cut: #6a3d9a; --clock: #1f6f8f; --disk: #5d5d57; --replace: #9a3b74;
        --well: #1e6b3f; --ill: #a3342c; }
      @media (prefers-color-scheme: dark) { :root { --ground: #191a1b; --ink: #ecece8;
        --faint: #a0a09a; --line: #3a3b3c; --sold: #58b39a; --median: #8fa8ff; --most: #5f6fae;
        --gap: #4a3d17; --kill: #e2726a; --pause: #e0a355; --cut: #b48fe0; --clock: #63b7d6;
        --disk: #a8a8a0; --replace: #e08fc0; --well: #6cc796; --ill: #f08a82; } }
      body { margin: 2rem auto; max-width: 64rem; padding: 0 1rem; background: var(--ground);
        color: var(--ink); font: 15px/1.45 system-ui, sans-serif; }
      h1 { font-size: 1.5rem; margin: 0 0 .25rem; } h2 { font-size: 1.1rem; margin: 2rem 0 .5rem; }
      p { margin: .25rem 0; } .faint { color: var(--faint); }
      .well { color: var(--well); } .ill { color: var(--ill); }
      dl { display: flex; flex-wrap: wrap; gap: 1rem 2.5rem; margin: 1.25rem 0; }
      dt { color: var(--faint); font-size: .85rem; }
      dd { margin: 0; font-size: 1.35rem; font-variant-numeric: tabular-nums; }
      svg { width: 100%; height: auto; display: block; }
      svg text { fill: var(--ink); font: 12px system-ui, sans-serif; }
      svg .axis { fill: var(--faint); font-size: 11px; } svg .heading { font-weight: 600; }
      svg .grid { stroke: var(--line); } svg .mark { stroke: var(--line); stroke-dasharray: 2 3; }
      svg .gap { fill: var(--gap); } svg .sold { fill: var(--sold); }
      svg .median { fill: none; stroke: var(--median); stroke-width: 1.5; }
      svg .most { fill: var(--most); } svg .recovery { fill: var(--line); }
      svg .number { fill: #fff; font-size: 11px; } svg .beside { font-size: 11px; }
      @media (prefers-color-scheme: dark) { svg .number { fill: #111; } }
      .kill { fill: var(--kill); color: var(--kill); }
      .pause { fill: var(--pause); color: var(--pause); }
      .cut { fill: var(--cut); color: var(--cut); }
      .clock { fill: var(--clock); color: var(--clock); }
      .disk { fill: var(--disk); color: var(--disk); }
      .replace { fill: var(--replace); color: var(--replace); }
      table { border-collapse: collapse; width: 100%; }
      th, td { text-align: left; padding: .3rem .75rem .3rem 0; vertical-align: top;
        border-bottom: 1px solid var(--line); font-variant-numeric: tabular-nums; }
      th { color: var(--faint); font-weight: 500; }
      """;

  private final RehearsalReport report;

  private RehearsalHtmlReport(RehearsalReport report) {
    this.report = report;
  }

  public static String html(RehearsalReport report) {
    return new RehearsalHtmlReport(report).html();
  }

  private String html() {
    return """
    <!doctype html>
    <html lang="en">
    <head>
    <meta charset="utf-8">
    <meta name="viewport" content="width=device-width, initial-scale=1">
    <title>Rehearsal of seed %d</title>
    <style>
    %s</style>
    </head>
    <body>
    <h1 class="%s">%s</h1>
    <p class="faint">%s</p>
    %s%s%s%s%s</body>
    </html>
    """
        .formatted(
            report.setting().seed(),
            STYLE,
            report.ok() ? "well" : "ill",
            report.ok() ? "Every promise was kept" : "Not every promise was kept",
            renderEnvironment(),
            renderFailures(),
            renderFigures(),
            TimelineSvgChart.svg(report),
            renderFaults(),
            renderMethodology());
  }

  private String renderEnvironment() {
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

  private String renderFailures() {
    return report.ok()
        ? ""
        : "<ul>"
            + report.reasons().stream()
                .map(reason -> "<li>" + HtmlEscaper.escape(reason) + "</li>")
                .collect(Collectors.joining("\n"))
            + "</ul>\n";
  }

  private String renderFigures() {
    return "<dl>"
        + renderFigure("faults", String.valueOf(report.faults().size()))
        + renderFigure("places sold a second", String.valueOf(report.soldPerSecond()))
        + renderFigure("sold twice", RehearsalReport.formatCount(report.doubleSold()))
        + renderFigure("acknowledged and lost", RehearsalReport.formatCount(report.lostAcks()))
        + renderFigure("linearizable", report.linearizable() ? "yes" : "no")
        + renderFigure(
            "longest without a sale",
            String.format(Locale.ROOT, "%.1f s", report.gap().millis() / 1000.0))
        + "</dl>\n";
  }

  private static String renderFigure(String name, String value) {
    return "<div><dt>" + name + "</dt><dd>" + HtmlEscaper.escape(value) + "</dd></div>\n";
  }

  private String renderFaults() {
    String rows =
        report.faults().stream().map(this::renderFaultRow).collect(Collectors.joining("\n"));
    String leftOut =
        report.leftOut().stream()
            .map(left -> "<p>Left out: " + HtmlEscaper.escape(left) + "</p>")
            .collect(Collectors.joining("\n"));
    return """
    <h2>Faults</h2>
    %s
    <table>
    <thead><tr><th></th><th>at</th><th>kind</th><th>what befell whom</th>\
    <th>nothing sold for</th><th>whole again after</th></tr></thead>
    <tbody>
    %s
    </tbody>
    </table>
    """
        .formatted(leftOut, rows);
  }

  private String renderFaultRow(InjectedFault fault) {
    String whole =
        fault.recoveredMillis() < 0
            ? "not in time"
            : String.format(
                Locale.ROOT, "%.1f s", (fault.recoveredMillis() - fault.startMillis()) / 1000.0);
    return String.format(
        Locale.ROOT,
        "<tr><td>%d</td><td>%.1f s</td><td class='%s'>%s</td><td>%s%s %s</td><td>%.1f s</td>"
            + "<td>%s</td></tr>",
        fault.number(),
        fault.startMillis() / 1000.0,
        fault.kind(),
        fault.kind(),
        fault.node(),
        fault.wasLeader() ? " (leader)" : "",
        HtmlEscaper.escape(fault.description()),
        fault.gapMillis() / 1000.0,
        whole);
  }

  private String renderMethodology() {
    StringBuilder text = new StringBuilder("<h2>How it was looked at</h2>\n");
    LoadReport sale = report.sale();
    if (sale != null) {
      text.append(
          String.format(
              Locale.ROOT,
              "<p>Counted from the outside when all nodes were back: %,d orders acknowledged, %,d"
                  + " places booked, %,d requests whose end nobody knows, %,d asked again.</p>%n",
              sale.bookings(),
              sale.sold(),
              sale.unknown(),
              sale.retries()));
    }
    HistoryVerdict history = report.history();
    if (history != null) {
      text.append(
          String.format(
              Locale.ROOT,
              "<p>History: %,d requests about %,d objects; %s, sessions %s.</p>%n",
              history.operations(),
              history.objects(),
              history.linearizable() ? "linearizable" : "not linearizable",
              history.sessionsHold() ? "hold" : "do not hold"));
    }
    return text.append(
            "<p class='faint'>The longest time without a sale is the longest in which nobody was"
                + " acknowledged a hold or a booking although somebody had asked for one; it is"
                + " shaded above.</p>\n")
        .toString();
  }
}
