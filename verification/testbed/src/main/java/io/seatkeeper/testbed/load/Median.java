package io.seatkeeper.testbed.load;

import java.util.Arrays;
import java.util.List;

/** The median of measured values, which a single outlier does not affect. */
public final class Median {
  private Median() {}

  /** The middle one, or the mean of the two in the middle; 0 without any. */
  public static double of(List<Double> values) {
    if (values.isEmpty()) {
      return 0;
    }
    double[] sorted = values.stream().mapToDouble(Double::doubleValue).toArray();
    Arrays.sort(sorted);
    int middle = sorted.length / 2;
    return sorted.length % 2 == 1 ? sorted[middle] : (sorted[middle - 1] + sorted[middle]) / 2;
  }
}
