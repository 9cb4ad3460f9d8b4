package io.seatkeeper.core.state;

import io.seatkeeper.core.outcome.OrderState;

/**
 * The monetary totals of an event's orders, in minor units of its currency. An order for several
 * events contributes its share to each.
 *
 * @param open of open orders
 * @param authorised of confirmed orders, as far as they are not paid yet
 * @param captured kept for tickets, less any overdrafts
 * @param retained retained from returned places
 * @param owed still to be paid for corrected orders
 */
public record EventRevenueView(
    long open,
    long authorised,
    long captured,
    long refundDue,
    long refunded,
    long retained,
    long owed) {
  public static final EventRevenueView NONE = new EventRevenueView(0, 0, 0, 0, 0);

  /** Of orders that were never corrected. */
  public EventRevenueView(
      long open, long authorised, long captured, long refundDue, long refunded) {
    this(open, authorised, captured, refundDue, refunded, 0, 0);
  }

  public EventRevenueView plus(OrderView order, int event) {
    return plus(of(order, event), 1);
  }

  EventRevenueView minus(OrderView order, int event) {
    return plus(of(order, event), -1);
  }

  private EventRevenueView plus(EventRevenueView other, int sign) {
    return new EventRevenueView(
        open + sign * other.open,
        authorised + sign * other.authorised,
        captured + sign * other.captured,
        refundDue + sign * other.refundDue,
        refunded + sign * other.refunded,
        retained + sign * other.retained,
        owed + sign * other.owed);
  }

  /** Duplicate payments are attributed to the order's first event. */
  private static EventRevenueView of(OrderView order, int event) {
    if (order.state() == OrderState.OPEN) {
      return new EventRevenueView(order.amountIn(event), 0, 0, 0, 0);
    }
    if (order.state().isBooked() && order.ledger().isEmpty()) {
      // Every purchase passes here several times, so it is spared the sums.
      long amount = order.amountIn(event);
      return new EventRevenueView(
          0, order.isPaid() ? 0 : amount, order.isPaid() ? amount : 0, 0, 0);
    }
    if (!order.wasCaptured() && order.ledger().isEmpty()) {
      return NONE;
    }
    EventRevenueView money = new OrderBalance(order).revenueIn(event);
    if (event == order.event()) {
      for (String payment : order.ledger().duplicatePayments()) {
        long left = order.leftOf(payment);
        money = money.plus(new EventRevenueView(0, 0, 0, left, order.amountOf(payment) - left), 1);
      }
    }
    return money;
  }
}
