package io.seatkeeper.server.payment.stripe;

import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.cache.BoundedMap;
import io.seatkeeper.server.payment.Charge;
import io.seatkeeper.server.payment.OrderName;
import java.time.Duration;
import java.util.Map;
import java.util.function.BooleanSupplier;

/**
 * Decides which checks of buyers at their banks are left out. In a rush, these would need several
 * times the reads that Stripe allows, and buyers who have paid would wait behind them.
 */
final class RedirectPolls {
  /** The webhook counts as working for this long after an event. */
  private static final long WEBHOOK_NANOS = Duration.ofSeconds(10).toNanos();

  /** An event may be lost, and its buyer may never return. */
  private static final long MAX_DEFERRAL_NANOS = Duration.ofSeconds(80).toNanos();

  /** The last checks before the deadline save the seats of a buyer who has paid. */
  private static final long URGENT_MILLIS = Duration.ofSeconds(90).toMillis();

  private static final int MAX_ORDERS = 200_000;

  private final BooleanSupplier spareReads;
  private final TimeSource time;
  private final Map<OrderName, Long> deferredSinceNanos = BoundedMap.fifo(MAX_ORDERS);
  private volatile long webhookNanos;

  RedirectPolls(BooleanSupplier spareReads, TimeSource time) {
    this.spareReads = spareReads;
    this.time = time;
    this.webhookNanos = time.nanos() - WEBHOOK_NANOS;
  }

  void onWebhook() {
    webhookNanos = time.nanos();
  }

  private boolean isWebhookWorking() {
    return time.nanos() - webhookNanos < WEBHOOK_NANOS;
  }

  /** Whether a returning buyer's read would only delay the checks that events cause. */
  boolean prefersWebhook(Charge charge) {
    return charge.remainingMillis() > URGENT_MILLIS
        && isWebhookWorking()
        && !spareReads.getAsBoolean();
  }

  /** Whether to leave out a routine check that is due now. */
  synchronized boolean defers(Charge charge) {
    long now = time.nanos();
    boolean defers =
        charge.remainingMillis() > URGENT_MILLIS
            && (isWebhookWorking() || !spareReads.getAsBoolean())
            && now - deferredSinceNanos.computeIfAbsent(charge.name(), _ -> now)
                < MAX_DEFERRAL_NANOS;
    if (!defers) {
      deferredSinceNanos.remove(charge.name());
    }
    return defers;
  }
}
