package io.seatkeeper.server.ticketing.waitingroom;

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
  public synchronized @Nullable Range recordAndEstimate(long nowMillis, long called) {
    if (!samples.isEmpty() && samples.getLast().called() > called) {
      samples.clear();
    }
    samples.addLast(new Sample(nowMillis, called));
    while (samples.getFirst().millis() < nowMillis - LONG_MILLIS) {
      samples.removeFirst();
    }
    if (nowMillis - samples.getFirst().millis() < MIN_MILLIS || called == 0) {
      return null;
    }
    double lately = perMinute(nowMillis - SHORT_MILLIS, nowMillis, called);
    double before = perMinute(nowMillis - LONG_MILLIS, nowMillis, called);
    long least = (long) (Math.min(lately, before) * (1 - MARGIN));
    return new Range(least, (long) Math.ceil(Math.max(lately, before) * (1 + MARGIN)));
  }

  private double perMinute(long fromMillis, long nowMillis, long called) {
    for (Sample each : samples) {
      if (each.millis() >= fromMillis && each.millis() < nowMillis) {
        return (called - each.called()) * 60_000.0 / (nowMillis - each.millis());
      }
    }
    return 0;
  }
}
