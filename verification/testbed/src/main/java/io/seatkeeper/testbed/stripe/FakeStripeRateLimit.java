package io.seatkeeper.testbed.stripe;

import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/** An account's per-second rate limit for each kind of call. */
final class FakeStripeRateLimit {
  private static final long SECOND_NANOS = 1_000_000_000;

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
    long now = clockNanos.getAsLong();
    Second last = seconds.getOrDefault(kind, new Second(now, 0));
    Second current = now - last.sinceNanos < SECOND_NANOS ? last : new Second(now, 0);
    seconds.put(kind, new Second(current.sinceNanos, current.calls + 1));
    return current.calls < callsPerSecond;
  }
}
