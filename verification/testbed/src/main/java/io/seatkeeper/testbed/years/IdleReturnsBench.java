package io.seatkeeper.testbed.years;

import io.seatkeeper.testbed.cluster.ShutdownCleanup;
import io.seatkeeper.testbed.harness.CpuMeter;
import io.seatkeeper.testbed.load.Median;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

/** Compares the idle CPU of two nodes with the same sales, of which one has open returns. */
final class IdleReturnsBench {
  static final int DISPUTES = 500;

  private static final int EVENTS = 100;
  private static final double MAX_RATIO = 1.2;
  private static final int RUNS = 5;
  private static final int WARM_UP_STEPS = 120;
  private static final Duration WARM_UP_STEP = Duration.ofSeconds(5);

  private IdleReturnsBench() {}

  /** Percent of a core. */
  private record Usage(double work, double compilers) {
    static Usage of(CpuMeter meter) {
      return new Usage(meter.percentOfCore(), 100 * meter.compilingShare());
    }

    static Usage medianOf(List<Usage> runs) {
      return new Usage(
          Median.of(runs.stream().map(Usage::work).toList()),
          Median.of(runs.stream().map(Usage::compilers).toList()));
    }
  }

  /** Has {@link #EVENTS} events in a round. */
  static HistoryPlan plan(Instant start) {
    BusinessRate.Scenario cinema = BusinessRate.Scenario.CINEMA;
    return new HistoryPlan(
        cinema, 100 * EVENTS / cinema.rate().events(), 0, 0, start.truncatedTo(ChronoUnit.DAYS));
  }

  /** Reports every run, and returns whether the medians meet the target. */
  static boolean measure(
      Duration run, Path folder, ShutdownCleanup cleanup, Consumer<String> report)
      throws IOException, InterruptedException {
    try (YearsNodeProcess without =
            cleanup.add(YearsNodeProcess.start(folder.resolve("without"), Duration.ZERO));
        YearsNodeProcess withReturns =
            cleanup.add(YearsNodeProcess.start(folder.resolve("with"), Duration.ZERO))) {
      report.accept(
          "Selling the same events on two nodes. One gets open returns in "
              + EVENTS
              + " events, "
              + DISPUTES
              + " disputes and a cancelled event ...");
      without.awaitReady();
      withReturns.awaitReady();
      without.sell(false);
      withReturns.sell(true);
      for (int step = 0; step < WARM_UP_STEPS; step++) {
        without.advanceClock(WARM_UP_STEP);
        withReturns.advanceClock(WARM_UP_STEP);
      }
      report.accept("Idle CPU in % of a core; the JIT compilers' is separate, in brackets");
      report.accept(
          String.format(Locale.ROOT, "%-6s %15s %15s %6s", "", "without", "with returns", "ratio"));
      List<Usage> runsWithout = new ArrayList<>();
      List<Usage> runsWith = new ArrayList<>();
      for (int number = 1; number <= RUNS; number++) {
        // Both at once, so that a change in the machine's speed affects both.
        CpuMeter meterWithout = new CpuMeter(List.of(without.pid()));
        CpuMeter meterWith = new CpuMeter(List.of(withReturns.pid()));
        without.advanceClock(Duration.ofMinutes(1));
        withReturns.advanceClock(Duration.ofMinutes(1));
        Thread.sleep(run);
        runsWithout.add(Usage.of(meterWithout));
        runsWith.add(Usage.of(meterWith));
        report.accept(formatRow("run " + number, runsWithout.getLast(), runsWith.getLast()));
      }
      if (withReturns.countEventsWithReturns() != EVENTS) {
        throw new IOException("The returns did not stay open.");
      }
      Usage base = Usage.medianOf(runsWithout);
      Usage loadedUsage = Usage.medianOf(runsWith);
      boolean ok = loadedUsage.work <= MAX_RATIO * base.work;
      report.accept(formatRow("median", base, loadedUsage));
      report.accept(
          "The ratio is " + (ok ? "within" : "above") + " the target of " + MAX_RATIO + ".");
      return ok;
    }
  }

  private static String formatRow(String name, Usage without, Usage with) {
    return String.format(
        Locale.ROOT,
        "%-6s %7.2f (%5.2f) %7.2f (%5.2f) %6.2f",
        name,
        without.work,
        without.compilers,
        with.work,
        with.compilers,
        with.work / without.work);
  }
}
