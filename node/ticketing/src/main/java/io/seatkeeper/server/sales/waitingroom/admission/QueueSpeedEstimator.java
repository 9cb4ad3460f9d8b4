package io.seatkeeper.server.sales.waitingroom.admission;

import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/** Estimates how fast a queue has moved lately, as a range. */
public final class QueueSpeedEstimator {
  private static final long SHORT_MILLIS = 60_000;
  private static final long LONG_MILLIS = 300_000;
  private static final long MIN_MILLIS = 10_000;
  private static final double MARGIN = 0.25;

  private final Deque<Sample> samples = new ArrayDeque<>();

  private record Sample(long millis, long called) {}

  /** A low and a high estimate of the positions called per minute. */
  public record Range(long least, long most) {}

  /**
   * Records the number of positions called so far, and returns the speed; null while unknown.
   *
   * @param nowMillis monotonic time
   */
  public synchronized @Nullable Range recordAndEstimate(long nowMillis, long calledCount) {
    if (!samples.isEmpty() && samples.getLast().called() > calledCount) {
      samples.clear();
    }
    samples.addLast(new Sample(nowMillis, calledCount));
    while (samples.getFirst().millis() < nowMillis - LONG_MILLIS) {
      samples.removeFirst();
    }
    if (nowMillis - samples.getFirst().millis() < MIN_MILLIS || calledCount == 0) {
      return null;
    }
    double recentRate = perMinute(nowMillis - SHORT_MILLIS, nowMillis, calledCount);
    double before = perMinute(nowMillis - LONG_MILLIS, nowMillis, calledCount);
    long minRate = (long) (Math.min(recentRate, before) * (1 - MARGIN));
    return new Range(minRate, (long) Math.ceil(Math.max(recentRate, before) * (1 + MARGIN)));
  }

  private double perMinute(long fromMillis, long nowMillis, long calledCount) {
    for (Sample sample : samples) {
      if (sample.millis() >= fromMillis && sample.millis() < nowMillis) {
        return (calledCount - sample.called()) * 60_000.0 / (nowMillis - sample.millis());
      }
    }
    return 0;
  }
}
