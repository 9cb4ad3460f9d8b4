package io.seatkeeper.testbed.cli;

import io.seatkeeper.simulation.cluster.SimulationTotals;
import java.util.Locale;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Shows the progress of a seed search: a progress bar on a terminal, an occasional line otherwise.
 */
final class SeedProgressBar implements AutoCloseable {
  private static final int BAR = 30;
  private static final long NO_END = 1_000_000_000_000L;

  private final SimulationTotals totals;
  private final long seeds;
  private final boolean terminal = TerminalKeyReader.onTerminal();
  private final long started = System.nanoTime();
  private final ScheduledExecutorService printer = Executors.newSingleThreadScheduledExecutor();

  SeedProgressBar(SimulationTotals totals, long seeds) {
    this.totals = totals;
    this.seeds = seeds;

    long millis = terminal ? 500 : 10_000;
    var _ = printer.scheduleWithFixedDelay(this::print, millis, millis, TimeUnit.MILLISECONDS);
  }

  private void print() {
    String line =
        formatProgress(totals.seeds(), totals.steps(), (System.nanoTime() - started) / 1e9);
    System.out.print(terminal ? '\r' + line : line + System.lineSeparator());
    System.out.flush();
  }

  /** One line, with a bar when there is an end to be seen. */
  private String formatProgress(long doneCount, long steps, double seconds) {
    if (seeds > NO_END) {
      return String.format(
          Locale.ROOT, "%,d seeds, %,d steps, %.0f s: well so far", doneCount, steps, seconds);
    }
    int width = (int) (BAR * doneCount / seeds);
    return String.format(
        Locale.ROOT,
        "[%s%s] %,d of %,d seeds, %,d steps, %.0f s: well so far",
        "#".repeat(width),
        ".".repeat(BAR - width),
        doneCount,
        seeds,
        steps,
        seconds);
  }

  @Override
  public void close() {
    printer.close();
    if (terminal) {
      System.out.print(
          '\r' + " ".repeat(formatProgress(seeds, totals.steps(), 1).length() + 12) + '\r');
    }
  }
}
