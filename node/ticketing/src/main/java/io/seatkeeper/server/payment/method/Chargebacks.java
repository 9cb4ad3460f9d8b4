package io.seatkeeper.server.payment.method;

import io.seatkeeper.core.order.Movement;
import io.seatkeeper.core.state.OrderView;
import java.util.List;
import java.util.stream.Stream;

/** Tells an order's chargebacks from its refunds. */
public final class Chargebacks {
  private Chargebacks() {}

  /** The amount of an order that banks have charged back, in minor units. */
  public static long amountOf(OrderView order) {
    return of(order).mapToLong(Movement::amount).sum();
  }

  /** The same for one of its payments. */
  public static long amountOf(OrderView order, String payment) {
    return of(order)
        .filter(chargeback -> chargeback.payment().equals(payment))
        .mapToLong(Movement::amount)
        .sum();
  }

  private static Stream<Movement> of(OrderView order) {
    return order.refunds().stream().filter(refund -> refund.kind() == Movement.Kind.CHARGEBACK);
  }

  public static boolean tookLastMoneyOf(OrderView order) {
    List<Movement> refunds = order.refunds();
    return order.netPaid() == 0
        && !refunds.isEmpty()
        && refunds.getLast().kind() == Movement.Kind.CHARGEBACK;
  }

  /**
   * An order's failed refunds, without the chargebacks that a late win has undone. Those say
   * nothing against refunding to the same card.
   */
  public static List<String> failedRefundsOf(OrderView order) {
    return order.ledger().reversals().stream()
        .filter(refund -> !Movement.isChargeback(refund))
        .toList();
  }
}
