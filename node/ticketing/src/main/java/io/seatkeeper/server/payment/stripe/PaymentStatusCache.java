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
  private static final int MOST = 200_000;

  private final Map<OrderName, Known> known = new Latest();

  /**
   * A cached payment.
   *
   * @param payment Stripe's ID
   * @param standing null while a response is outstanding, or the buyer may change the status
   */
  record Known(String payment, @Nullable Standing standing) {}

  private static final class Latest extends LinkedHashMap<OrderName, Known> {
    private static final long serialVersionUID = 1L;

    @Override
    protected boolean removeEldestEntry(Map.Entry<OrderName, Known> eldest) {
      return size() > MOST;
    }
  }

  synchronized @Nullable Known of(OrderName order) {
    return known.get(order);
  }

  synchronized void learn(OrderName order, String payment, Standing standing) {
    boolean settled =
        !(standing instanceof Standing.Pending || standing instanceof Standing.AwaitsBuyer);
    known.put(order, new Known(payment, settled ? standing : null));
  }

  /** Marks the status as unknown, so that the next lookup queries Stripe. */
  synchronized void doubt(OrderName order, String payment) {
    known.put(order, new Known(payment, null));
  }
}
