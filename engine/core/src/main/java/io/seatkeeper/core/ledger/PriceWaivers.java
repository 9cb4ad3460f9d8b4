package io.seatkeeper.core.ledger;

import io.seatkeeper.core.order.IssuedFacts;
import io.seatkeeper.core.order.OrderCorrectionHistory;
import io.seatkeeper.core.order.Statement;
import io.seatkeeper.core.state.OrderView;
import java.util.List;

/** Corrects the total of an order with tickets, after its provider has moved money. */
final class PriceWaivers {
  private PriceWaivers() {}

  /** Lowers the total, in the order's earlier events first. */
  static OrderView grant(OrderView order, long amount) {
    OrderCorrectionHistory corrections =
        OrderAccounting.correctionsSoFar(order).withCorrection(List.of(), 0);
    long rest = amount;
    for (int event : order.events()) {
      long share = Math.min(rest, order.amountIn(event));
      corrections = corrections.withCorrection(event, -share);
      rest -= share;
    }
    return correct(order, corrections, -amount);
  }

  static OrderView undo(OrderView order, long amount) {
    OrderCorrectionHistory corrections = order.corrections().withCorrection(List.of(), 0);
    return correct(order, corrections.withoutGoodwill(amount, _ -> true), amount);
  }

  private static OrderView correct(
      OrderView order, OrderCorrectionHistory corrections, long change) {
    long now = order.changedWallMillis();
    IssuedFacts facts = order.annotations().issued();
    OrderView next = OrderAccounting.applyCorrection(order, order.lines(), corrections, now);
    return facts == null
        ? next
        : next.withIssued(facts.with(new Statement(now, List.of(), List.of(), change)));
  }
}
