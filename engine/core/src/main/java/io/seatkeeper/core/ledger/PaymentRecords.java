package io.seatkeeper.core.ledger;

import io.seatkeeper.core.order.Movement;
import io.seatkeeper.core.order.Movement.Kind;
import io.seatkeeper.core.order.Stamp;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.state.OrderView;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Records payments. The one that completes an order's price is its own payment, and those before it
 * are deposits.
 */
public final class PaymentRecords {
  private PaymentRecords() {}

  /** Records the order's own payment. If the order has ended, the money is due for refund. */
  static OrderView addOwn(OrderView order, String payment, @Nullable Stamp stamp, long wallMillis) {
    OrderState next = order.state().isBooked() ? OrderState.CAPTURED : OrderState.REFUND_DUE;
    OrderView paidOrder = order.withPayment(next, wallMillis, payment, "");
    return stamp == null
        ? paidOrder
        : paidOrder.withAnnotations(order.annotations().withPaid(stamp));
  }

  /** Records another payment that counts towards the total. It settles an overdraft first. */
  static OrderView addFurther(OrderView order, Movement payment, long wallMillis) {
    OrderView next =
        order.withLedger(OrderAccounting.correctedLedger(order).with(payment), wallMillis);
    return payment.stamp() != null
            && next.state() == OrderState.REFUNDED
            && payment.amount() > order.overdraft()
        ? next.withPayment(OrderState.REFUND_DUE, wallMillis, next.payment(), "")
        : next;
  }

  /** Records a payment of any amount, in any state after the checkout. */
  static OrderView addPart(OrderView order, String payment, long amount, Stamp stamp) {
    long now = stamp.wallMillis();
    if (!order.wasCaptured() && amount == order.charged()) {
      return addOwn(order, payment, stamp, now);
    }
    Kind kind = order.wasCaptured() ? Kind.PAYMENT : Kind.DEPOSIT;
    return countDeposits(addFurther(order, Movement.payment(kind, payment, amount, stamp), now));
  }

  /**
   * Charges a reservation what its deposits leave of its total. If they cover it, or the order has
   * ended, no other payment will come, so the last deposit becomes the order's own payment.
   */
  public static OrderView countDeposits(OrderView order) {
    List<Movement> deposits = order.ledger().deposits();
    if (deposits.isEmpty() || order.wasCaptured()) {
      return order;
    }
    long rest = order.total() - order.netPaid();
    if (order.state().isBooked() && rest > 0) {
      return OrderAccounting.withCharge(order, rest);
    }
    Movement last = deposits.getLast();
    long now = order.changedWallMillis();
    OrderView uncaptured =
        OrderAccounting.withCharge(
            order.withLedger(order.ledger().without(last::equals), now), last.amount());
    return RefundRecords.endIfSettled(addOwn(uncaptured, last.payment(), last.stamp(), now), "");
  }
}
