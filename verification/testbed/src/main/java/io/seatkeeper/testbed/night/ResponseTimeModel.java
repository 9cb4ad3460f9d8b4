package io.seatkeeper.testbed.night;

import java.util.Arrays;
import org.agrona.collections.LongArrayList;

/**
 * Models response times: the cluster serves requests in order at a fixed rate, and serves none
 * while it has no leader.
 */
final class ResponseTimeModel {
  /** A hold that takes longer misses its goal. */
  static final long GOAL_MILLIS = 300;

  private final double millisEach;
  private final LongArrayList waits = new LongArrayList();
  private double freeAtMillis;
  private int asked;
  private int slow;

  ResponseTimeModel(double answersPerSecond) {
    this.millisEach = 1000.0 / answersPerSecond;
  }

  void setUnavailableUntil(long millis) {
    freeAtMillis = Math.max(freeAtMillis, (double) millis);
  }

  /** Returns the request's latency in milliseconds. */
  long serveRequest(long nowMillis) {
    freeAtMillis = Math.max(freeAtMillis, (double) nowMillis) + millisEach;
    long wait = (long) Math.ceil(freeAtMillis - nowMillis);
    waits.addLong(wait);
    asked++;
    slow += wait > GOAL_MILLIS ? 1 : 0;
    return wait;
  }

  /** Whether nearly all were answered in time since the last call. */
  boolean metLatencyGoal() {
    boolean quick = slow * 100 <= asked;
    asked = 0;
    slow = 0;
    return quick;
  }

  long responseCount() {
    return waits.size();
  }

  long quantileMillis(int permille) {
    long[] sorted = waits.toLongArray();
    Arrays.sort(sorted);
    return sorted.length == 0 ? 0 : sorted[(int) ((long) (sorted.length - 1) * permille / 1000)];
  }
}
