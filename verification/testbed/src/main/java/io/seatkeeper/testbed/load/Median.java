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
    double[] sortedValues = values.stream().mapToDouble(Double::doubleValue).toArray();
    Arrays.sort(sortedValues);
    int middle = sortedValues.length / 2;
    return sortedValues.length % 2 == 1
        ? sortedValues[middle]
        : (sortedValues[middle - 1] + sortedValues[middle]) / 2;
  }
}
