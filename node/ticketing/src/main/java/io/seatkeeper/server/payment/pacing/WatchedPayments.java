package io.seatkeeper.server.payment.pacing;

import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.cache.BoundedMap;
import java.time.Duration;
import java.util.Map;

/**
 * The payments whose buyers wait for them by reading their orders.
 *
 * @param <K> the name of an order
 */
public final class WatchedPayments<K> {
  private static final int MAX_REFRESHED = 10_000;

  private static final long REFRESH_NANOS = Duration.ofSeconds(5).toNanos();

  /** Whoever read an order this recently counts as waiting for its payment. */
  private static final long AWAITED_NANOS = Duration.ofMinutes(1).toNanos();

  private final Map<K, Long> refreshedNanos = BoundedMap.fifo(MAX_REFRESHED);
  private final TimeSource time;

  public WatchedPayments(TimeSource time) {
    this.time = time;
  }

  /** A buyer's repeated requests must not use up the provider's rate limit. */
  public boolean tryBeginRefresh(K name) {
    long now = time.nanos();
    synchronized (refreshedNanos) {
      Long last = refreshedNanos.get(name);
      if (last != null && now - last < REFRESH_NANOS) {
        return false;
      }
      refreshedNanos.put(name, now);
    }
    return true;
  }

  public boolean wasJustRead(K name) {
    synchronized (refreshedNanos) {
      Long lastRead = refreshedNanos.get(name);
      return lastRead != null && time.nanos() - lastRead < AWAITED_NANOS;
    }
  }
}
