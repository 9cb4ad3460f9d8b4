package io.seatkeeper.testbed.bench;

import io.seatkeeper.testbed.load.OnSaleException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

/**
 * Alternates between a node with metrics and one without, so that variation over time (the disk,
 * other load on the machine) affects both. The order swaps from pair to pair.
 */
final class MetricsBench {
  private final Subject on;
  private final Subject off;
  private final Consumer<String> progress;

  @FunctionalInterface
  interface Subject {
    /** Runs at full speed, and returns requests per second. */
    double run() throws OnSaleException, InterruptedException;
  }

  MetricsBench(Subject on, Subject off, Consumer<String> progress) {
    this.on = on;
    this.off = off;
    this.progress = progress;
  }

  List<MetricsOverheadReport.Pair> measure(int count) throws OnSaleException, InterruptedException {
    List<MetricsOverheadReport.Pair> pairs = new ArrayList<>();
    for (int number = 0; number < count; number++) {
      boolean onFirst = number % 2 == 0;
      double first = (onFirst ? on : off).run();
      double second = (onFirst ? off : on).run();
      MetricsOverheadReport.Pair pair =
          onFirst
              ? new MetricsOverheadReport.Pair(first, second)
              : new MetricsOverheadReport.Pair(second, first);
      progress.accept(
          String.format(
              Locale.ROOT,
              "Pair %d of %d: with meters %,.0f requests/s, without %,.0f: %+.1f %%",
              number + 1,
              count,
              pair.onPerSecond(),
              pair.offPerSecond(),
              100 * pair.cost()));
      pairs.add(pair);
    }
    return pairs;
  }
}
