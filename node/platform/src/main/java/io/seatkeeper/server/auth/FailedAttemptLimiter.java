package io.seatkeeper.server.auth;

import io.seatkeeper.server.cache.BoundedMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Limits the wrong keys or codes that an address may try per minute. Tracks a bounded number of the
 * most recent addresses. Safe for concurrent use.
 */
public final class FailedAttemptLimiter {
  /** The default limit per address and minute. */
  public static final int MAX_FAILURES = 10;

  static final int MAX_ADDRESSES = 10_000;
  private static final long MINUTE_NANOS = TimeUnit.MINUTES.toNanos(1);

  private final int maxPerMinute;

  private final Map<String, Window> windows = BoundedMap.lru(MAX_ADDRESSES);

  public FailedAttemptLimiter() {
    this(MAX_FAILURES);
  }

  public FailedAttemptLimiter(int maxPerMinute) {
    this.maxPerMinute = maxPerMinute;
  }

  /**
   * An address's failures in the minute after its first.
   *
   * @param countedIds the IDs of the attempts that count only once
   */
  private record Window(long beganNanos, int failures, List<Long> countedIds) {
    Window withFailure() {
      return new Window(beganNanos, failures + 1, countedIds);
    }

    Window withFailure(long attemptId) {
      List<Long> ids = new ArrayList<>(countedIds);
      ids.add(attemptId);
      return new Window(beganNanos, failures + 1, List.copyOf(ids));
    }
  }

  /** For how many seconds the address has to wait; 0 when it may try. */
  public synchronized int waitSeconds(String address, long nowNanos) {
    Window window = windows.get(address);
    long leftNanos = window == null ? 0 : window.beganNanos + MINUTE_NANOS - nowNanos;
    if (window == null || leftNanos <= 0 || window.failures < maxPerMinute) {
      return 0;
    }
    return Math.toIntExact(Math.ceilDiv(leftNanos, TimeUnit.SECONDS.toNanos(1)));
  }

  public synchronized void recordFailure(String address, long nowNanos) {
    windows.put(address, currentWindow(address, nowNanos).withFailure());
  }

  /**
   * Records a failure that counts only once per minute, however often it is repeated.
   *
   * @param attemptId identifies the wrong value
   */
  public synchronized void recordFailureOnce(String address, long attemptId, long nowNanos) {
    Window window = currentWindow(address, nowNanos);
    if (!window.countedIds.contains(attemptId)) {
      windows.put(address, window.withFailure(attemptId));
    }
  }

  private Window currentWindow(String address, long nowNanos) {
    Window window = windows.get(address);
    return window == null || nowNanos - window.beganNanos >= MINUTE_NANOS
        ? new Window(nowNanos, 0, List.of())
        : window;
  }
}
