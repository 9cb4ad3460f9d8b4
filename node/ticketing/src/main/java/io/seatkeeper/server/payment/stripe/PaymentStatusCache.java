package io.seatkeeper.server.payment.stripe;

import io.seatkeeper.core.order.PaymentAttempt;
import io.seatkeeper.server.cache.BoundedMap;
import io.seatkeeper.server.payment.OrderName;
import io.seatkeeper.server.payment.Standing;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Caches the status of recent payments, because Stripe's rate limits do not allow polling every
 * order repeatedly. The oldest are evicted, because only recent payments are still in progress.
 * Safe for concurrent use.
 */
final class PaymentStatusCache {
  private static final int MAX_ENTRIES = 200_000;

  private final Map<OrderName, CachedPayment> payments = BoundedMap.fifo(MAX_ENTRIES);
  private final Map<OrderName, PaymentAttempt> attempts = BoundedMap.fifo(MAX_ENTRIES);

  /** The payments whose buyers were asked for an approval. */
  private final Map<OrderName, String> approvals = BoundedMap.fifo(MAX_ENTRIES);

  /**
   * A cached payment.
   *
   * @param payment Stripe's ID
   * @param standing null while a response is outstanding, or the buyer may change the status
   */
  record CachedPayment(String payment, @Nullable Standing standing) {}

  synchronized @Nullable CachedPayment get(OrderName order) {
    return payments.get(order);
  }

  synchronized void put(OrderName order, String payment, Standing standing) {
    boolean settled =
        !(standing instanceof Standing.Pending || standing instanceof Standing.AwaitsBuyer);
    payments.put(order, new CachedPayment(payment, settled ? standing : null));
    if (standing instanceof Standing.AwaitsBuyer) {
      putApproval(order, payment);
    }
  }

  synchronized void putApproval(OrderName order, String payment) {
    approvals.put(order, payment);
  }

  /** Whether a payment is known to have been at the buyer's bank or wallet. */
  synchronized boolean hasReachedBank(OrderName order, String payment) {
    return payment.equals(approvals.get(order)) || payment.equals(attemptOf(order).payment());
  }

  /** Marks the status as unknown, so that the next lookup queries Stripe. */
  synchronized void invalidate(OrderName order, String payment) {
    payments.put(order, new CachedPayment(payment, null));
  }

  synchronized PaymentAttempt attemptOf(OrderName order) {
    return attempts.getOrDefault(order, PaymentAttempt.NONE);
  }

  synchronized void putAttempt(OrderName order, PaymentAttempt attempt) {
    attempts.put(order, attempt);
    CachedPayment cacheEntry = payments.get(order);
    if (cacheEntry == null || !cacheEntry.payment.equals(attempt.payment())) {
      invalidate(order, attempt.payment());
    }
  }
}
