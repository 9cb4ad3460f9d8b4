package io.seatkeeper.server.payment.method;

import io.seatkeeper.core.order.PaymentAttempt;
import io.seatkeeper.core.state.OrderView;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** What follows from the method with which an order is paid. */
public final class OrderPayment {
  private OrderPayment() {}

  /** The method of its own payment, complete or not; null for cards and offline payments. */
  public static @Nullable PaymentMethod methodOf(OrderView order) {
    return methodOf(
        order,
        order.payment().isEmpty() ? order.annotations().attempt().payment() : order.payment());
  }

  /** The same for any of its payments. */
  public static @Nullable PaymentMethod methodOf(OrderView order, String payment) {
    PaymentAttempt attempt = order.annotations().attempt();
    return attempt.isNone() || !attempt.payment().equals(payment)
        ? null
        : PaymentMethod.fromApiName(attempt.method());
  }

  /**
   * The end of the provider's refund period; null if there is none. It counts from the order's
   * opening, minutes before the payment.
   */
  public static @Nullable Instant refundableUntil(OrderView order) {
    PaymentMethod method = methodOf(order, order.payment());
    Duration period = method == null ? null : method.refundPeriod();
    return period == null ? null : Instant.ofEpochMilli(order.openedWallMillis()).plus(period);
  }

  /** Whether the provider no longer refunds a payment. Price differences have no such limit. */
  public static boolean isPastRefundPeriod(OrderView order, String payment, long wallMillis) {
    Instant until = payment.equals(order.payment()) ? refundableUntil(order) : null;
    return until != null && wallMillis >= until.toEpochMilli();
  }

  /** Whether it is booked, and waits for somebody to pay: a reservation, or a price difference. */
  public static boolean hasBalance(OrderView order) {
    return order.owed() > 0 || (order.awaitsPayment() && OfflinePayment.deferredOf(order) != null);
  }

  /** Whether it was a reservation that ended with some money, and without ever having tickets. */
  public static boolean endedPartlyPaid(OrderView order) {
    return order.annotations().paid() != null && order.receipt() == 0 && order.isCorrected();
  }

  /**
   * The reference with which an order was booked, or one that awaits the same money. A payment in
   * parts, or at a till, has replaced that of its reservation.
   */
  public static String bookingReference(OrderView order) {
    OfflinePayment offline = OfflinePayment.of(order);
    if (offline != null && offline.method().isDeferred()) {
      return offline.reference();
    }
    boolean wasReserved =
        !order.ledger().deposits().isEmpty()
            || endedPartlyPaid(order)
            || (offline != null && !offline.reference().equals(order.payment()));
    return wasReserved ? OfflinePayment.restAtCounter(order).reference() : order.payment();
  }

  /** Whether its money arrived after it had ended. Every order that was paid has a receipt. */
  public static boolean isLate(OrderView order) {
    return order.wasCaptured()
        && !order.isPaid()
        && order.receipt() == 0
        && methodOf(order) != null;
  }
}
