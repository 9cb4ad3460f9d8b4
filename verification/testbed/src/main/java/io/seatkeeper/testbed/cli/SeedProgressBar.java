package io.seatkeeper.testbed.cli;

import io.seatkeeper.simulation.cluster.SimulationTotals;
import java.util.Locale;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Shows the progress of a seed search: a progress bar on a terminal, an occasional line otherwise.
 */
final class SeedProgressBar implements AutoCloseable {
  private static final int BAR = 30;
  private static final long NO_END = 1_000_000_000_000L;

  private final SimulationTotals totals;
  private final long seeds;
  private final boolean terminal;
  private final long started = System.nanoTime();
  private final CountDownLatch closing = new CountDownLatch(1);
  private final Thread printer;

  private SeedProgressBar(SimulationTotals totals, long seeds) {
    this.totals = totals;
    this.seeds = seeds;

    this.terminal = TerminalKeyReader.onTerminal();
    this.printer = Thread.ofPlatform().name("progress").daemon().unstarted(this::print);
  }

  static SeedProgressBar start(SimulationTotals totals, long seeds) {
    SeedProgressBar bar = new SeedProgressBar(totals, seeds);
    bar.printer.start();
    return bar;
  }

  private void print() {
    try {
      while (!closing.await(terminal ? 500 : 10_000, TimeUnit.MILLISECONDS)) {
        String line =
            formatProgress(totals.seeds(), totals.steps(), (System.nanoTime() - started) / 1e9);
        System.out.print(terminal ? '\r' + line : line + System.lineSeparator());
        System.out.flush();
      }
      if (terminal) {
        System.out.print(
            '\r' + " ".repeat(formatProgress(seeds, totals.steps(), 1).length() + 12) + '\r');
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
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
    closing.countDown();
    try {
      printer.join();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
