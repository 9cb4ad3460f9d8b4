package io.seatkeeper.server.payment.method;

import io.seatkeeper.core.order.IssuedFacts;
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

  private static Stream<Movement> of(OrderView order) {
    return order.refunds().stream().filter(refund -> refund.kind() == Movement.Kind.CHARGEBACK);
  }

  /** Whether a chargeback ended the order, and did not just follow its cancellation. */
  public static boolean haveEnded(OrderView order) {
    IssuedFacts facts = order.issued();
    return order.netPaid() == 0
        && of(order)
            .anyMatch(chargeback ->
                chargeback.stamp() == null
                    || facts == null
                    || chargeback.stamp().wallMillis() == facts.endedWallMillis());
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
