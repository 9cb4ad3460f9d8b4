package io.seatkeeper.testbed.load;

/**
 * Measures the longest period without a sale while the run was open to buyers. One thread samples
 * it repeatedly.
 */
final class LongestSalePause {
  private long sinceNanos;
  private long longestNanos;

  LongestSalePause(long startNanos) {
    this.sinceNanos = startNanos;
  }

  /**
   * Takes a sample.
   *
   * @param wanted whether the sale wants buyers now
   * @param lastSaleNanos the start time if nothing was sold yet
   */
  void sample(boolean wanted, long lastSaleNanos, long nowNanos) {
    if (!wanted) {
      sinceNanos = nowNanos;
    } else if (lastSaleNanos - sinceNanos > 0) {
      // Of several sales between two looks only the last is known: the looks are close together.
      longestNanos = Math.max(longestNanos, lastSaleNanos - sinceNanos);
      sinceNanos = lastSaleNanos;
    }
    longestNanos = Math.max(longestNanos, nowNanos - sinceNanos);
  }

  long nanos() {
    return longestNanos;
  }
}
