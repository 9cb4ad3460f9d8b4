package io.seatkeeper.testbed.bench;

import io.seatkeeper.testbed.load.Median;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Locale;

/**
 * The overhead of metrics, from pairs of back-to-back runs with and without them.
 *
 * @param cores of this machine
 * @param diskWritesPerSecond small writes its disk made durable
 * @param pairs in the order they were measured
 */
record MetricsOverheadReport(int cores, long diskWritesPerSecond, List<Pair> pairs) {
  static final int MIN_PAIRS = 3;

  private static final double MAX_COST = 0.05;

  /** Student's t, one-sided 95 %, for 1 to 30 degrees of freedom; beyond, the last is too large. */
  private static final double[] STUDENT = {
    6.314, 2.920, 2.353, 2.132, 2.015, 1.943, 1.895, 1.860, 1.833, 1.812, 1.796, 1.782, 1.771,
        1.761,
    1.753, 1.746, 1.740, 1.734, 1.729, 1.725, 1.721, 1.717, 1.714, 1.711, 1.708, 1.706, 1.703,
        1.701,
    1.699, 1.697
  };

  MetricsOverheadReport {
    pairs = List.copyOf(pairs);
    if (pairs.size() < MIN_PAIRS) {
      throw new IllegalArgumentException("fewer pairs than " + MIN_PAIRS + " say nothing");
    }
  }

  /** Holds and releases per second, with metrics and without. */
  record Pair(double onPerSecond, double offPerSecond) {
    /** Returns the share of throughput lost to metrics. Noise can make it negative. */
    double cost() {
      return 1 - onPerSecond / offPerSecond;
    }

    private double logRatio() {
      return Math.log(offPerSecond / onPerSecond);
    }
  }

  /** The cost by the geometric mean of the ratios. */
  double cost() {
    return 1 - Math.exp(-meanLogRatio());
  }

  /** The upper end of the one-sided 95 % confidence interval of the cost. */
  double upperCost() {
    double mean = meanLogRatio();
    double squares = pairs.stream().mapToDouble(pair -> Math.pow(pair.logRatio() - mean, 2)).sum();
    int freedom = pairs.size() - 1;
    double error = Math.sqrt(squares / freedom / pairs.size());
    double student = STUDENT[Math.min(freedom, STUDENT.length) - 1];
    return 1 - Math.exp(-(mean + student * error));
  }

  private double meanLogRatio() {
    return pairs.stream().mapToDouble(Pair::logRatio).average().orElseThrow();
  }

  boolean ok() {
    return upperCost() <= MAX_COST;
  }

  String text() {
    return String.format(
        Locale.ROOT,
        "%d pairs: with meters %,.0f requests/s, without %,.0f (medians)%n"
            + "Cost %.1f %%, with 95 %% confidence at most %.1f %% (at most %.0f %%)%n"
            + "%d cores, a disk that makes %,d small writes a second durable: %s",
        pairs.size(),
        Median.of(pairs.stream().map(Pair::onPerSecond).toList()),
        Median.of(pairs.stream().map(Pair::offPerSecond).toList()),
        100 * cost(),
        100 * upperCost(),
        100 * MAX_COST,
        cores,
        diskWritesPerSecond,
        ok() ? "as promised" : "NOT AS PROMISED");
  }

  String json() {
    JsonArray all = new JsonArray();
    for (Pair pair : pairs) {
      all.add(
          new JsonObject()
              .put("onPerSecond", Math.round(pair.onPerSecond()))
              .put("offPerSecond", Math.round(pair.offPerSecond()))
              .put("costPercent", percent(pair.cost())));
    }
    return new JsonObject()
        .put("cores", cores)
        .put("diskWritesPerSecond", diskWritesPerSecond)
        .put("pairs", all)
        .put("costPercent", percent(cost()))
        .put("upperCostPercent", percent(upperCost()))
        .put("ok", ok())
        .encode();
  }

  private static double percent(double part) {
    return Math.round(part * 10_000) / 100.0;
  }
}
