package io.seatkeeper.testbed.comparison;

import io.seatkeeper.testbed.comparison.ComparisonLoadGenerator.Window;
import io.seatkeeper.testbed.driver.ClosedLoopDriver.Measurement;
import io.seatkeeper.testbed.load.Median;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/** The results of the comparison: the medians of each system's windows. */
public final class ComparisonReport {
  private final Map<Run, List<Window>> windows = new LinkedHashMap<>();

  record Run(BenchmarkedSystemKind system, int clients) {}

  void add(Run run, Window window) {
    windows.computeIfAbsent(run, _ -> new ArrayList<>()).add(window);
  }

  private double median(Run run, ToDoubleFunction<Measurement> figure) {
    return windowMedian(run, window -> figure.applyAsDouble(window.load()));
  }

  private double windowMedian(Run run, ToDoubleFunction<Window> figure) {
    return Median.of(windows.getOrDefault(run, List.of()), figure);
  }

  /** Returns a system's windows. */
  public List<Measurement> turns(BenchmarkedSystemKind system, int clients) {
    return windows.getOrDefault(new Run(system, clients), List.of()).stream()
        .map(Window::load)
        .toList();
  }

  public String text() {
    StringBuilder text = new StringBuilder();
    String title = "";
    for (Run run : windows.keySet()) {
      String newTitle = run.clients() + " clients";
      if (!newTitle.equals(title)) {
        title = newTitle;
        text.append(String.format(Locale.ROOT, "%n%s%n", title));
        text.append(
            String.format(
                Locale.ROOT,
                "  %-12s %10s %12s %9s %9s %12s %10s  %s%n",
                "",
                "a second",
                "seatkeeper",
                "p50 ms",
                "p99 ms",
                "server µs",
                "load µs",
                "a log entry"));
      }
      text.append(formatRow(run));
    }
    return text.toString().stripTrailing();
  }

  private String formatRow(Run run) {
    Run counterpart = new Run(run.system().counterpart(), run.clients());
    double ratio =
        median(counterpart, Measurement::perSecond) / median(run, Measurement::perSecond);
    return String.format(
        Locale.ROOT,
        "  %-12s %,10.0f %12s %9.2f %9.2f %12.1f %10.1f%s%n",
        run.system(),
        median(run, Measurement::perSecond),
        ratio > 0 && !run.equals(counterpart) ? String.format(Locale.ROOT, "× %.2f", ratio) : "",
        median(run, Measurement::p50Millis),
        median(run, Measurement::p99Millis),
        median(run, Measurement::serverMicros),
        median(run, Measurement::loadMicros),
        formatEntryCost(medianEntryCost(run)));
  }

  private LogEntryCost medianEntryCost(Run run) {
    return new LogEntryCost(
        windowMedian(run, window -> window.entry().millis()),
        windowMedian(run, window -> window.entry().requests()),
        windowMedian(run, window -> window.entry().switches()));
  }

  private static String formatEntryCost(LogEntryCost entry) {
    return entry.equals(LogEntryCost.NONE)
        ? ""
        : String.format(
            Locale.ROOT,
            "  %.2f ms, %.1f requests, %.0f thread switches",
            entry.millis(),
            entry.requests(),
            entry.switches());
  }
}
