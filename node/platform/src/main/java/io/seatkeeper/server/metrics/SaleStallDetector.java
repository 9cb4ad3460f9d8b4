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
  static final int MANY = 100;

  static final int AFTER_A_SALE_SECONDS = 20;
  static final int AT_THE_BEGINNING_SECONDS = 60;

  /** A longer gap between requests starts a new burst of demand. */
  static final int SILENCE_SECONDS = 10;

  private SaleStallDetector() {}

  /** Returns the time without a sale despite demand; 0 if the sale is not stalled. */
  static int seconds(Series series) {
    int end = series.sold().size();
    int opened = Math.max(0, end - series.steadySeconds());
    int first = end;
    long asked = 0;
    for (int second = end - 1; second >= opened && first - second <= SILENCE_SECONDS; second--) {
      if (series.sold().get(second) > 0) {
        return seconds(end - second - 1, AFTER_A_SALE_SECONDS, asked);
      }
      int now = askedIn(series, second);
      asked += now;
      first = now > 0 ? second : first;
    }
    return seconds(end - first, AT_THE_BEGINNING_SECONDS, asked);
  }

  private static int seconds(int still, int atLeast, long asked) {
    return still >= atLeast && asked >= MANY ? still : 0;
  }

  /** Requests are counted per node and held seats per cluster, so this takes the larger. */
  private static int askedIn(Series series, int second) {
    return Math.max(series.attempts().get(second), series.held().get(second))
        + series.askedToWait().get(second);
  }
}
