package io.seatkeeper.server.metrics;

import io.seatkeeper.server.metrics.EventRates.Series;

/**
 * Detects a stalled sale: people request seats but nobody completes a purchase.
 *
 * <p>A slow sale is not a stall: there must have been many requests since the last seat was sold.
 * When a crowd has just arrived or the sale has just opened, the first buyers need time to pay.
 */
final class SaleStallDetector {
  /** A healthy sale makes at least one booking per this many requests. */
  static final int MIN_DEMAND = 100;

  static final int AFTER_A_SALE_SECONDS = 20;
  static final int AT_THE_BEGINNING_SECONDS = 60;

  /** A longer gap between requests starts a new burst of demand. */
  static final int MAX_GAP_SECONDS = 10;

  private SaleStallDetector() {}

  /** Returns the time without a sale despite demand; 0 if the sale is not stalled. */
  static int stallSeconds(Series series) {
    int end = series.sold().size();
    int start = Math.max(0, end - series.steadySeconds());
    int first = end;
    long demand = 0;
    for (int second = end - 1; second >= start && first - second <= MAX_GAP_SECONDS; second--) {
      if (series.sold().get(second) > 0) {
        return stallSeconds(end - second - 1, AFTER_A_SALE_SECONDS, demand);
      }
      int now = demandAt(series, second);
      demand += now;
      first = now > 0 ? second : first;
    }
    return stallSeconds(end - first, AT_THE_BEGINNING_SECONDS, demand);
  }

  private static int stallSeconds(int stillSeconds, int atLeast, long demand) {
    return stillSeconds >= atLeast && demand >= MIN_DEMAND ? stillSeconds : 0;
  }

  /** Requests are counted per node and held seats per cluster, so this takes the larger. */
  private static int demandAt(Series series, int second) {
    return Math.max(series.attempts().get(second), series.held().get(second))
        + series.throttled().get(second);
  }
}
