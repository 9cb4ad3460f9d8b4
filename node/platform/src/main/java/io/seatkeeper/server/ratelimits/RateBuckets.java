package io.seatkeeper.server.ratelimits;

import io.seatkeeper.server.cache.BoundedMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Tracks the requests of many callers against a rate. For each caller it stores the time by which
 * their requests would have been sent at an even pace; the least recently seen caller is evicted
 * first. Safe for concurrent use.
 */
public final class RateBuckets<K> {
  private final long intervalNanos;
  private final long burstNanos;
  private final Map<K, Long> pacedNanos;

  /**
   * Creates empty buckets.
   *
   * @param rate must be limited
   * @param max the number of callers tracked at once
   */
  public RateBuckets(Rate rate, int max) {
    this.intervalNanos = TimeUnit.SECONDS.toNanos(1) / rate.perSecond();
    this.burstNanos = intervalNanos * rate.burst();
    this.pacedNanos = BoundedMap.lru(max);
  }

  /**
   * Takes one request of a caller.
   *
   * @return 0 when it may pass, else for how long it may not, in nanoseconds
   */
  public long tryAcquire(K caller, long nowNanos) {
    return tryAcquire(caller, nowNanos, true);
  }

  /**
   * Counts a request against a shared bucket, whose last quarter is reserved for priority callers.
   */
  synchronized long tryAcquire(K caller, long nowNanos, boolean priority) {
    long max = priority ? burstNanos : Math.max(intervalNanos, burstNanos - burstNanos / 4);
    Long paceNanos = pacedNanos.get(caller);
    long from = paceNanos == null || paceNanos - nowNanos < 0 ? nowNanos : paceNanos;
    long next = from + intervalNanos;
    long aheadNanos = next - nowNanos;
    if (aheadNanos > max) {
      return aheadNanos - max;
    }
    pacedNanos.put(caller, next);
    return 0;
  }

  /** Whether at least half of a caller's burst is left. */
  synchronized boolean hasHalfBurstLeft(K caller, long nowNanos) {
    Long paceNanos = pacedNanos.get(caller);
    return paceNanos == null || paceNanos - nowNanos <= burstNanos / 2;
  }

  /** Returns one permit to a caller. */
  public synchronized void returnPermit(K caller) {
    pacedNanos.computeIfPresent(caller, (_, paceNanos) -> paceNanos - intervalNanos);
  }

  synchronized int size() {
    return pacedNanos.size();
  }
}
