package io.seatkeeper.server.payment.stripe;

import io.seatkeeper.server.payment.pacing.SharedLimit;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** This node's rate limiters for one account, and the pace of new payments that they allow. */
final class StripePacing implements SharedLimit {
  /** A shorter wait does not count as a backlog. */
  private static final long BACKLOG_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** Reads also come in bursts that are no reason to slow a sale, such as a new leader's checks. */
  private static final long READ_BACKLOG_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** If reads wait longer than this, there are none to spare. */
  private static final long SPARE_READ_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  /** The endpoints that a sale needs, and for which an operator asks Stripe for a higher limit. */
  private static final Set<Endpoint> RAISED =
      Set.of(Endpoint.CREATE, Endpoint.CONFIRM, Endpoint.CAPTURE, Endpoint.CANCEL, Endpoint.READ);

  private final int callsPerSecond;
  private final Map<Endpoint, StripeRateLimiter> limiters = new EnumMap<>(Endpoint.class);
  private volatile double evenShare = 1;

  /** The kinds of call that Stripe rate-limits separately. Nodes send each other their names. */
  enum Endpoint {
    CREATE,
    CONFIRM,
    CAPTURE,
    CANCEL,
    READ,
    LIST,
    REFUND,
    SEARCH,
    EVENTS
  }

  StripePacing(int callsPerSecond, LongSupplier clockNanos) {
    this.callsPerSecond = callsPerSecond;
    for (Endpoint endpoint : Endpoint.values()) {
      int limit =
          RAISED.contains(endpoint)
              ? callsPerSecond
              : Math.min(callsPerSecond, StripeSettings.DEFAULT_RATE_LIMIT);
      limiters.put(endpoint, new StripeRateLimiter(limit, clockNanos));
    }
  }

  StripeRateLimiter limiter(Endpoint endpoint) {
    return Objects.requireNonNull(limiters.get(endpoint));
  }

  /** The time that a new payment would wait behind other calls. */
  long waitMillis() {
    return TimeUnit.NANOSECONDS.toMillis(
        Math.max(backlogNanos(Endpoint.CREATE), backlogNanos(Endpoint.CONFIRM)));
  }

  /**
   * The minimum interval between the starts of two payments. Waiting calls go first, so that new
   * payments do not delay those that are under way. A node that was idle starts payments at an even
   * share, and the calls that then wait raise its own.
   */
  Duration paymentInterval() {
    long nanos = limiter(Endpoint.CREATE).intervalNanos(evenShare);
    nanos = Math.max(nanos, backlogNanos(Endpoint.CREATE) - BACKLOG_NANOS);
    nanos = Math.max(nanos, backlogNanos(Endpoint.CONFIRM) - BACKLOG_NANOS);
    nanos = Math.max(nanos, backlogNanos(Endpoint.CAPTURE) - BACKLOG_NANOS);
    return Duration.ofNanos(Math.max(nanos, backlogNanos(Endpoint.READ) - READ_BACKLOG_NANOS));
  }

  boolean hasSpareReads() {
    return backlogNanos(Endpoint.READ) < SPARE_READ_NANOS;
  }

  private long backlogNanos(Endpoint endpoint) {
    return limiter(endpoint).backlogNanos();
  }

  /** A payment needs at most one call of each kind. */
  @Override
  public int paymentsPerSecond() {
    return callsPerSecond;
  }

  @Override
  public int ownReadsPerSecond() {
    return (int) (TimeUnit.SECONDS.toNanos(1) / limiter(Endpoint.READ).intervalNanos(evenShare));
  }

  @Override
  public Map<String, Double> measureDemand() {
    Map<String, Double> demand = new HashMap<>();
    limiters.forEach((endpoint, limiter) -> demand.put(endpoint.name(), limiter.measureDemand()));
    return demand;
  }

  @Override
  public void assign(Map<String, Double> shares, double otherEvenShare) {
    evenShare = otherEvenShare;
    limiters.forEach((endpoint, limiter) ->
        limiter.setShare(shares.getOrDefault(endpoint.name(), otherEvenShare)));
  }
}
