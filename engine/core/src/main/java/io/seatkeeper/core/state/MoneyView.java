package io.seatkeeper.core.state;

/**
 * The monetary totals of an event's orders, in minor units of its currency. An order for several
 * events contributes its share to each.
 *
 * @param open of orders that are open
 * @param authorised of confirmed orders whose money was not taken yet
 * @param captured of orders whose money was taken
 * @param refundDue to be returned
 * @param refunded returned
 * @param kept of what was taken for places that were given back
 * @param owed still to be paid for changed orders
 */
public record MoneyView(
    long open,
    long authorised,
    long captured,
    long refundDue,
    long refunded,
    long kept,
    long owed) {
  /** None. */
  public static final MoneyView NONE = new MoneyView(0, 0, 0, 0, 0);

  /** Of orders that were never corrected. */
  public MoneyView(long open, long authorised, long captured, long refundDue, long refunded) {
    this(open, authorised, captured, refundDue, refunded, 0, 0);
  }

  /** With what an order has in an event. */
  public MoneyView plus(OrderView order, int event) {
    return plus(of(order, event), 1);
  }

  /** Without it. */
  MoneyView minus(OrderView order, int event) {
    return plus(of(order, event), -1);
  }

  private MoneyView plus(MoneyView other, int sign) {
    return new MoneyView(
        open + sign * other.open,
        authorised + sign * other.authorised,
        captured + sign * other.captured,
        refundDue + sign * other.refundDue,
        refunded + sign * other.refunded,
        kept + sign * other.kept,
        owed + sign * other.owed);
  }

  private static MoneyView of(OrderView order, int event) {
    if (order.isCorrected() && order.isTaken()) {
      return ofCorrected(order, event);
    }
    long amount = order.amountIn(event);
    MoneyView money =
        switch (order.state()) {
          case OPEN -> new MoneyView(amount, 0, 0, 0, 0);
          case CONFIRMED -> new MoneyView(0, amount, 0, 0, 0);
          case CAPTURED -> new MoneyView(0, 0, amount, 0, 0);
          case REFUND_DUE -> due(order, event, order.payment());
          case REFUNDED -> new MoneyView(0, 0, 0, 0, amount);
          case FAILED, EXPIRED, CANCELLED, VOIDED -> NONE;
        };
    for (String payment : order.ledger().secondPayments()) {
      money = money.plus(due(order, event, payment), 1);
    }
    return money;
  }

  /** Payments by mistake belong to the first of its events. */
  private static MoneyView ofCorrected(OrderView order, int event) {
    MoneyView money = new OrderMoney(order).in(event);
    if (event == order.event()) {
      for (String payment : order.ledger().secondPayments()) {
        long returned = order.ledger().returnedOf(payment);
        money = money.plus(new MoneyView(0, 0, 0, order.charged() - returned, returned), 1);
      }
    }
    return money;
  }

  /** A payment that is to be returned, with what was returned of it already. */
  private static MoneyView due(OrderView order, int event, String payment) {
    long returned = order.shareIn(event, order.ledger().returnedOf(payment));
    return new MoneyView(0, 0, 0, order.amountIn(event) - returned, returned);
  }
}
