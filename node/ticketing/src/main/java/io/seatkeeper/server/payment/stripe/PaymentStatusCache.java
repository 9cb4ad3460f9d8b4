package io.seatkeeper.server.payment.stripe;

import io.seatkeeper.server.payment.OrderName;
import io.seatkeeper.server.payment.Standing;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Caches the status of recent payments, because Stripe's rate limits do not allow polling every
 * order repeatedly. Safe for concurrent use.
 */
final class PaymentStatusCache {
  private static final int MAX_ENTRIES = 200_000;

  private final Map<OrderName, CachedPayment> payments = new RecentPayments();

  /**
   * A cached payment.
   *
   * @param payment Stripe's ID
   * @param standing null while a response is outstanding, or the buyer may change the status
   */
  record CachedPayment(String payment, @Nullable Standing standing) {}

  private static final class RecentPayments extends LinkedHashMap<OrderName, CachedPayment> {
    private static final long serialVersionUID = 1L;

    @Override
    protected boolean removeEldestEntry(Map.Entry<OrderName, CachedPayment> eldest) {
      return size() > MAX_ENTRIES;
    }
  }

  synchronized @Nullable CachedPayment get(OrderName order) {
    return payments.get(order);
  }

  synchronized void put(OrderName order, String payment, Standing standing) {
    boolean settled =
        !(standing instanceof Standing.Pending || standing instanceof Standing.AwaitsBuyer);
    payments.put(order, new CachedPayment(payment, settled ? standing : null));
  }

  /** Marks the status as unknown, so that the next lookup queries Stripe. */
  synchronized void invalidate(OrderName order, String payment) {
    payments.put(order, new CachedPayment(payment, null));
  }
}
