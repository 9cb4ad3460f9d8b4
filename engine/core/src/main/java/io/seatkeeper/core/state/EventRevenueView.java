package io.seatkeeper.core.state;

/**
 * The monetary totals of an event's orders, in minor units of its currency. An order for several
 * events contributes its share to each.
 *
 * @param open of open orders
 * @param authorised of confirmed orders that are not captured yet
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

  private static EventRevenueView of(OrderView order, int event) {
    if (order.isCorrected() && order.wasCaptured()) {
      return ofCorrected(order, event);
    }
    long amount = order.amountIn(event);
    EventRevenueView money =
        switch (order.state()) {
          case OPEN -> new EventRevenueView(amount, 0, 0, 0, 0);
          case CONFIRMED -> new EventRevenueView(0, amount, 0, 0, 0);
          case CAPTURED -> new EventRevenueView(0, 0, amount, 0, 0);
          case REFUND_DUE -> refundSplit(order, event, order.payment());
          case REFUNDED -> new EventRevenueView(0, 0, 0, 0, amount);
          case FAILED, EXPIRED, CANCELLED, VOIDED -> NONE;
        };
    for (String payment : order.ledger().secondPayments()) {
      money = money.plus(refundSplit(order, event, payment), 1);
    }
    return money;
  }

  /** Duplicate payments are attributed to the order's first event. */
  private static EventRevenueView ofCorrected(OrderView order, int event) {
    EventRevenueView money = new CorrectedOrderBalance(order).revenueIn(event);
    if (event == order.event()) {
      for (String payment : order.ledger().secondPayments()) {
        long returned = order.ledger().refundedOf(payment);
        money = money.plus(new EventRevenueView(0, 0, 0, order.charged() - returned, returned), 1);
      }
    }
    return money;
  }

  /** Splits a payment into its refund due and its refunded amount. */
  private static EventRevenueView refundSplit(OrderView order, int event, String payment) {
    long returned = shareIn(order, event, order.ledger().refundedOf(payment));
    return new EventRevenueView(0, 0, 0, order.amountIn(event) - returned, returned);
  }

  /** An event's share of a refunded amount; earlier events are refunded first. */
  private static long shareIn(OrderView order, int event, long amount) {
    long left = amount;
    for (int eventNumber : order.events()) {
      long share = Math.min(left, order.amountIn(eventNumber));
      if (eventNumber == event) {
        return share;
      }
      left -= share;
    }
    return 0;
  }
}
