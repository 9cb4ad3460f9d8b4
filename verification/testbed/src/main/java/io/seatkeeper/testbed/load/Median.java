package io.seatkeeper.testbed.load;

import java.util.List;
import java.util.function.ToDoubleFunction;

/** The median of measured values, which a single outlier does not affect. */
public final class Median {
  private Median() {}

  /** The middle one, or the mean of the two in the middle; 0 without any. */
  public static double of(List<Double> values) {
    return of(values, Double::doubleValue);
  }

  /** The median of one figure of several measurements. */
  public static <T> double of(List<T> measurements, ToDoubleFunction<T> figure) {
    double[] values = measurements.stream().mapToDouble(figure).sorted().toArray();
    int count = values.length;
    return count == 0 ? 0 : (values[(count - 1) / 2] + values[count / 2]) / 2;
  }
}
