package io.seatkeeper.testbed.cli;

import io.seatkeeper.testbed.load.SaleProgress;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * A command's progress display: lines redrawn in place on a terminal, plain lines every two seconds
 * otherwise.
 */
final class TerminalDisplay {
  private static final long PLAIN_EVERY_MILLIS = 2_000;
  private static final String LINE_UP_AND_CLEAR = "\u001b[1A\u001b[2K";

  private final PrintStream output;
  private final boolean terminal;
  private int drawn;
  private long lastPlainMillis = -PLAIN_EVERY_MILLIS;
  private long lastMillis;
  private long lastHolds;
  private double holdsPerSecond;

  TerminalDisplay(PrintStream output, boolean terminal) {
    this.output = output;
    this.terminal = terminal;
  }

  /**
   * On a terminal, replaces the previous progress lines, and shows {@code extraLines} below them.
   */
  void showProgress(SaleProgress progress, int fans, List<String> extraLines, String keys) {
    if (!terminal) {
      if (progress.elapsedMillis() - lastPlainMillis >= PLAIN_EVERY_MILLIS) {
        lastPlainMillis = progress.elapsedMillis();
        output.println(LoadReportFormatter.formatProgress(progress));
      }
      return;
    }
    updateHoldRate(progress);
    List<String> lines = new ArrayList<>();
    lines.add("");
    lines.add(
        String.format(
            Locale.ROOT,
            "  %s  %5.1f %%   %,d of %,d sold   %,d held   %,d free",
            LoadReportFormatter.progressBar(progress),
            LoadReportFormatter.percentSold(progress),
            progress.booked(),
            progress.seats(),
            progress.held(),
            progress.free()));
    lines.add(
        String.format(
            Locale.ROOT,
            "  %d s   %,d fans   %,.0f holds/s   p50 %.1f ms   p99 %.1f ms   %,d refused   %,d"
                + " retries",
            progress.elapsedMillis() / 1000,
            fans,
            holdsPerSecond,
            progress.holdP50Millis(),
            progress.holdP99Millis(),
            progress.rejections(),
            progress.retries()));
    lines.addAll(extraLines);
    lines.add("  " + keys);
    redraw(lines);
  }

  /** Shows lines in the place of those shown before, on a terminal; nothing elsewhere. */
  void redraw(List<String> lines) {
    if (!terminal) {
      return;
    }
    clear();
    lines.forEach(output::println);
    output.flush();
    drawn = lines.size();
  }

  boolean isTerminal() {
    return terminal;
  }

  /** Prints a line that is not redrawn. */
  void println(String text) {
    clear();
    output.println(text);
    output.flush();
  }

  private void clear() {
    for (int line = 0; line < drawn; line++) {
      output.print(LINE_UP_AND_CLEAR);
    }
    drawn = 0;
  }

  private void updateHoldRate(SaleProgress progress) {
    long millis = progress.elapsedMillis() - lastMillis;
    if (millis >= 1_000) {
      holdsPerSecond = (progress.holds() - lastHolds) * 1_000.0 / millis;
      lastMillis = progress.elapsedMillis();
      lastHolds = progress.holds();
    }
  }
}
