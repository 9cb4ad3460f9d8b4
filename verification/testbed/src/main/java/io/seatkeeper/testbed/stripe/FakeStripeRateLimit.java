package io.seatkeeper.testbed.stripe;

import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/** An account's per-second rate limits: for each kind of call, and for all together. */
final class FakeStripeRateLimit {
  private static final long SECOND_NANOS = 1_000_000_000;
  private static final String ALL = "";

  /** By default, a live account has 25 calls for each endpoint and 100 in all. */
  private static final int ALL_FACTOR = 4;

  private final int callsPerSecond;
  private final LongSupplier clockNanos;
  private final Map<String, Second> seconds = new HashMap<>();

  FakeStripeRateLimit(int callsPerSecond, LongSupplier clockNanos) {
    this.callsPerSecond = callsPerSecond;
    this.clockNanos = clockNanos;
  }

  /** The calls of a kind since a moment. */
  private record Second(long sinceNanos, int calls) {}

  synchronized boolean permits(String kind) {
    return count(kind) < callsPerSecond && count(ALL) < (long) ALL_FACTOR * callsPerSecond;
  }

  /** Counts a call, and returns how many came before it in this second. */
  private int count(String kind) {
    long now = clockNanos.getAsLong();
    Second last = seconds.getOrDefault(kind, new Second(now, 0));
    Second current = now - last.sinceNanos < SECOND_NANOS ? last : new Second(now, 0);
    seconds.put(kind, new Second(current.sinceNanos, current.calls + 1));
    return current.calls;
  }
}
