package io.seatkeeper.core.ledger;

import io.seatkeeper.core.order.Movement;
import io.seatkeeper.core.order.Movement.Kind;
import io.seatkeeper.core.order.Movement.Waiver;
import io.seatkeeper.core.order.OrderLedger;
import io.seatkeeper.core.order.Stamp;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.state.OrderView;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Records the refunds that were due, and the reversal of any refund or chargeback. */
final class RefundRecords {
  private RefundRecords() {}

  static OrderView add(OrderView order, Movement refund, long wallMillis) {
    boolean implied =
        refund.stamp() == null
            && !order.isCorrected()
            && refund.payment().equals(order.payment())
            && refund.amount() == order.refundDueOf(refund.payment());
    return implied
        ? order.withPayment(OrderState.REFUNDED, wallMillis, order.payment(), refund.reference())
        : endIfSettled(
            order.withLedger(order.ledger().with(refund), wallMillis), refund.reference());
  }

  /** Marks an ended order as refunded once nothing but duplicate payments is due. */
  static OrderView endIfSettled(OrderView order, String refund) {
    return order.state() == OrderState.REFUND_DUE && order.surplus() == 0
        ? order.withPayment(OrderState.REFUNDED, order.changedWallMillis(), order.payment(), refund)
        : order;
  }

  /**
   * Records that a refund's money has come back, so it is due again. What a chargeback took beyond
   * the refund due belongs to the organiser again instead.
   */
  static OrderView reverse(
      OrderView order, String reference, @Nullable Stamp stamp, long wallMillis) {
    if (order.state() == OrderState.REFUNDED) {
      OrderView reopened =
          order
              .withLedger(withReversal(order.explicitLedger(), order, reference, stamp), wallMillis)
              .withPayment(OrderState.REFUND_DUE, wallMillis, order.payment(), "");
      if (reopened.surplus() > 0) {
        return reopened;
      }
    }
    String settledBy = order.refund().equals(reference) ? successorOf(order) : order.refund();
    OrderView next =
        order
            .withLedger(withReversal(order.ledger(), order, reference, stamp), wallMillis)
            .withPayment(order.state(), wallMillis, order.payment(), settledBy);
    long price = stamp == null ? 0 : restoredPrice(order, reference);
    return price > 0 ? PriceWaivers.undo(next, price) : PaymentRecords.countDeposits(next);
  }

  /** In an overdrawn order, the latest other refund takes the place of the one that settled it. */
  private static String successorOf(OrderView order) {
    return order.refunds().reversed().stream()
        .map(Movement::reference)
        .filter(other -> order.overdraft() > 0 && !other.equals(order.refund()))
        .findFirst()
        .orElse("");
  }

  /** The amount by which the reversal of a chargeback raises the total of an order with tickets. */
  static long restoredPrice(OrderView order, String reference) {
    if (!order.isPaid() || !Movement.isChargeback(reference)) {
      return 0;
    }
    // An older chargeback does not say what it waived, but the order's allowances include that.
    long waived =
        recordsOf(order, reference).stream()
            .filter(refund -> !order.ledger().duplicatePayments().contains(refund.payment()))
            .mapToLong(refund -> refund.stamp() == null ? refund.amount() : refund.waiver().price())
            .sum();
    return Math.min(waived, order.corrections().goodwillTotal());
  }

  /** Before feature version 34, a reversal replaced the refund that it undid. */
  private static OrderLedger withReversal(
      OrderLedger before, OrderView order, String reference, @Nullable Stamp stamp) {
    List<Movement> refunds = recordsOf(order, reference);
    if (stamp == null || refunds.isEmpty()) {
      return before.without(refunds::contains).with(Movement.reversalOfUnlisted(reference, stamp));
    }
    OrderLedger ledger = before;
    for (Movement refund : refunds) {
      long price = refund.equals(refunds.getLast()) ? restoredPrice(order, reference) : 0;
      long fee = refund.kind() == Kind.CHARGEBACK ? refund.waiver().fee() : 0;
      ledger =
          ledger.with(
              new Movement(
                  Kind.REVERSAL,
                  reference,
                  refund.payment(),
                  refund.amount(),
                  new Waiver(-price, -fee),
                  stamp));
    }
    return ledger;
  }

  private static List<Movement> recordsOf(OrderView order, String reference) {
    return order.refunds().stream().filter(refund -> refund.reference().equals(reference)).toList();
  }
}
