package io.seatkeeper.testbed.rehearsal;

import io.seatkeeper.server.text.HtmlTemplate;
import java.util.Arrays;
import java.util.Formatter;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/** An SVG chart of sales, latency and faults on one timeline. */
final class TimelineSvgChart {
  /** The chart's only text that this class does not write itself. */
  private static final HtmlTemplate FAULT_TITLE =
      HtmlTemplate.of("<title>{{number}}: {{node}} {{description}}</title>");

  private static final int WIDTH = 1000;
  private static final int LEFT = 56;
  private static final int RIGHT = 12;
  private static final int SOLD_TOP = 24;
  private static final int PANEL = 120;
  private static final int SPACE = 34;
  private static final int LATENCY_TOP = SOLD_TOP + PANEL + SPACE;
  private static final int LANES_TOP = LATENCY_TOP + PANEL + SPACE;
  private static final int LANE = 26;
  private static final int AXIS = 24;
  private static final int NUMBER = 20;
  private static final double MIN_MILLIS = 1;
  private static final double DECADE = 10;
  private static final int TICKS = 12;
  private static final int[] STEPS = {1, 2, 5, 10, 15, 30, 60, 120, 300, 600};

  private final RehearsalReport report;
  private final List<String> nodes;
  private final int seconds;
  private final Formatter svg = new Formatter(Locale.ROOT);

  private TimelineSvgChart(RehearsalReport report) {
    this.report = report;
    this.nodes =
        IntStream.rangeClosed(1, report.setting().nodes()).mapToObj(node -> "n" + node).toList();
    this.seconds = Math.max(1, report.timeline().size());
  }

  static String svg(RehearsalReport report) {
    return new TimelineSvgChart(report).draw();
  }

  private String draw() {
    int bottom = LANES_TOP + LANE * nodes.size();
    svg.format(
        "<svg viewBox='0 0 %d %d' role='img' aria-label='Sales, latency and faults by time'>%n",
        WIDTH, bottom + AXIS);
    shadeGap(bottom);
    shadeFaults(bottom);
    drawTimeAxis(bottom);
    drawSales();
    drawLatency();
    drawFaultLanes();
    return svg.format("</svg>\n").toString();
  }

  private double secondToX(double second) {
    return LEFT + (WIDTH - LEFT - RIGHT) * Math.clamp(second / seconds, 0.0, 1.0);
  }

  private void shadeGap(int bottom) {
    double from = secondToX(report.gap().startMillis() / 1000.0);
    double to = secondToX(report.gap().endMillis() / 1000.0);
    svg.format(
        "<rect class='gap' x='%.1f' y='%d' width='%.1f' height='%d'>"
            + "<title>longest time without a sale: %.1f s</title></rect>%n",
        from, SOLD_TOP, Math.max(1, to - from), bottom - SOLD_TOP, report.gap().millis() / 1000.0);
  }

  private void shadeFaults(int bottom) {
    for (InjectedFault fault : report.faults()) {
      double from = secondToX(fault.startMillis() / 1000.0);
      svg.format(
          "<line class='mark' x1='%1$.1f' y1='%2$d' x2='%1$.1f' y2='%3$d'/>%n",
          from, SOLD_TOP, bottom);
    }
  }

  private void drawTimeAxis(int bottom) {
    int step =
        Arrays.stream(STEPS)
            .filter(candidate -> seconds / candidate <= TICKS)
            .findFirst()
            .orElse(STEPS[STEPS.length - 1]);
    for (int second = 0; second <= seconds; second += step) {
      svg.format(
          "<text class='axis' x='%.1f' y='%d' text-anchor='middle'>%d s</text>%n",
          secondToX(second), bottom + AXIS - 6, second);
    }
  }

  private void drawSales() {
    int maxSold =
        Math.max(1, report.timeline().stream().mapToInt(SaleTimeline.Second::sold).max().orElse(1));
    drawHeading(SOLD_TOP, "places sold in each second");
    drawScaleLabel(SOLD_TOP, String.valueOf(maxSold));
    drawScaleLabel(SOLD_TOP + PANEL, "0");
    double width = secondToX(1) - secondToX(0);
    for (int second = 0; second < report.timeline().size(); second++) {
      int soldCount = report.timeline().get(second).sold();
      double height = (double) PANEL * soldCount / maxSold;
      svg.format(
          "<rect class='sold' x='%.1f' y='%.1f' width='%.1f' height='%.1f'>"
              + "<title>second %d: %d places</title></rect>%n",
          secondToX(second) + width * 0.1,
          SOLD_TOP + PANEL - height,
          width * 0.8,
          height,
          second,
          soldCount);
    }
  }

  private void drawLatency() {
    double maxMillis =
        report.timeline().stream().mapToDouble(SaleTimeline.Second::maxMillis).max().orElse(DECADE);
    double top = Math.pow(DECADE, Math.max(1, Math.ceil(Math.log10(Math.max(1, maxMillis)))));
    drawHeading(LATENCY_TOP, "holds as buyers felt them: median and longest in each second");
    for (double millis = MIN_MILLIS; millis <= top; millis *= DECADE) {
      double y = latencyY(millis, top);
      svg.format(
          "<line class='grid' x1='%d' y1='%.1f' x2='%d' y2='%.1f'/>%n", LEFT, y, WIDTH - RIGHT, y);
      drawScaleLabel(
          y, millis < 1000 ? Math.round(millis) + " ms" : Math.round(millis / 1000) + " s");
    }
    Formatter medians = new Formatter(Locale.ROOT);
    boolean drawing = false;
    for (int second = 0; second < report.timeline().size(); second++) {
      SaleTimeline.Second sample = report.timeline().get(second);
      if (sample.holds() == 0) {
        drawing = false;
        continue;
      }
      double x = secondToX(second + 0.5);
      medians.format("%s%.1f %.1f", drawing ? "L" : "M", x, latencyY(sample.medianMillis(), top));
      drawing = true;
      svg.format(
          "<circle class='most' cx='%.1f' cy='%.1f' r='2'><title>second %d: median %.1f ms,"
              + " longest %.0f ms of %d</title></circle>%n",
          x,
          latencyY(sample.maxMillis(), top),
          second,
          sample.medianMillis(),
          sample.maxMillis(),
          sample.holds());
    }
    svg.format("<path class='median' d='%s'/>\n", medians);
  }

  private static double latencyY(double millis, double top) {
    double share = Math.log10(Math.max(MIN_MILLIS, millis)) / Math.log10(top);
    return LATENCY_TOP + PANEL * (1 - share);
  }

  /** A lane for each node: what befell it, and how long the cluster was not whole then. */
  private void drawFaultLanes() {
    drawHeading(LANES_TOP, "faults, and until the cluster was whole again");
    for (int lane = 0; lane < nodes.size(); lane++) {
      int middle = LANES_TOP + LANE * lane + LANE / 2;
      drawScaleLabel(middle + 4, nodes.get(lane));
      svg.format(
          "<line class='grid' x1='%1$d' y1='%2$d' x2='%3$d' y2='%2$d'/>%n",
          LEFT, middle, WIDTH - RIGHT);
    }
    for (InjectedFault fault : report.faults()) {
      int top = LANES_TOP + LANE * Math.max(0, nodes.indexOf(fault.node())) + 4;
      double from = secondToX(fault.startMillis() / 1000.0);
      double end = secondToX(fault.endMillis() / 1000.0);
      double recoveryX =
          fault.recoveredMillis() < 0 ? WIDTH - RIGHT : secondToX(fault.recoveredMillis() / 1000.0);
      svg.format(
          "<g>%s<rect class='recovery' x='%.1f' y='%d' width='%.1f'"
              + " height='%d'/><rect class='fault %s' x='%.1f' y='%d' width='%.1f'"
              + " height='%d'/><text class='%s' x='%.1f' y='%d'>%d</text></g>%n",
          FAULT_TITLE.render(fault),
          end,
          top,
          Math.max(0, recoveryX - end),
          LANE - 8,
          fault.kind(),
          from,
          top,
          Math.max(3, end - from),
          LANE - 8,
          end - from > NUMBER ? "number" : "beside",
          end - from > NUMBER ? from + 5 : Math.max(end, from + 3) + 3,
          top + 13,
          fault.number());
    }
  }

  private void drawHeading(double top, String text) {
    svg.format("<text class='heading' x='%d' y='%.1f'>%s</text>%n", LEFT, top - 8, text);
  }

  private void drawScaleLabel(double y, String text) {
    svg.format(
        "<text class='axis' x='%d' y='%.1f' text-anchor='end'>%s</text>%n", LEFT - 6, y, text);
  }
}
