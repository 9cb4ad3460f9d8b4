package io.seatkeeper.testbed.bench;

import io.seatkeeper.testbed.driver.ClosedLoopDriver.Measurement;
import io.seatkeeper.testbed.load.Median;
import java.util.List;
import java.util.Locale;

/** Queue join and poll rates, compared with a baseline handler that does no work. */
public record QueueBenchReport(Pair joins, Pair polls, Growth growth) {
  static final double JOIN_TARGET = 0.4;
  static final double POLL_TARGET = 0.8;

  public record Pair(List<Measurement> node, List<Measurement> bare) {
    public Pair {
      node = List.copyOf(node);
      bare = List.copyOf(bare);
    }

    double shareOfBaseline() {
      return Median.of(node, Measurement::perSecond) / Median.of(bare, Measurement::perSecond);
    }
  }

  /** The growth of the live heap and of the log after a number of joins. */
  public record Growth(long people, long heapBytes, long logEntries) {}

  boolean ok() {
    return joins.shareOfBaseline() >= JOIN_TARGET && polls.shareOfBaseline() >= POLL_TARGET;
  }

  String text() {
    return formatComparison("joins", joins, JOIN_TARGET)
        + formatComparison("looks", polls, POLL_TARGET)
        + String.format(
            Locale.ROOT,
            "%,d people who joined took %,d KB of heap and %,d entries in the log.",
            growth.people(),
            growth.heapBytes() / 1024,
            growth.logEntries());
  }

  private static String formatComparison(String label, Pair pair, double target) {
    return String.format(
        Locale.ROOT,
        "%s: %,.0f a second (p50 %.1f ms, p99 %.1f ms, %.1f µs of processor time each); the bare"
            + " handler %,.0f (%.1f µs): %.2f of it, wanted are %.1f%n",
        label,
        Median.of(pair.node(), Measurement::perSecond),
        Median.of(pair.node(), Measurement::p50Millis),
        Median.of(pair.node(), Measurement::p99Millis),
        Median.of(pair.node(), Measurement::serverMicros),
        Median.of(pair.bare(), Measurement::perSecond),
        Median.of(pair.bare(), Measurement::serverMicros),
        pair.shareOfBaseline(),
        target);
  }
}
