package io.seatkeeper.core.state;

import io.seatkeeper.core.order.OrderCorrectionHistory;
import io.seatkeeper.core.order.OrderLedger;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.outcome.OrderState;
import java.util.List;

/**
 * Applies corrections, additional payments and refunds to an immutable order, and derives its new
 * total and state. Callers must validate first.
 */
public final class OrderAccounting {
  private OrderAccounting() {}

  /** Applies a correction that leaves the order some places. */
  public static OrderView applyCorrection(
      OrderView order, List<OrderLine> lines, OrderCorrectionHistory corrections, long wallMillis) {
    long total = order.orderFee() + corrections.adjustmentTotal();
    for (OrderLine line : lines) {
      total += line.amount();
    }
    return order.copyWith(
        order.state(),
        lines,
        total,
        order.payByLogMillis(),
        wallMillis,
        order.payment(),
        order.refund(),
        ledgerWith(order, corrections));
  }

  /** Sets the amount of a corrected order's own payment; at 0 it needs none. */
  public static OrderView withCharge(OrderView order, long amount) {
    return order.copyWith(
        order.state(),
        order.lines(),
        order.total(),
        order.payByLogMillis(),
        order.changedWallMillis(),
        amount == 0 ? "" : order.payment(),
        order.refund(),
        order.ledger().with(order.corrections().withCharge(amount)));
  }

  static OrderView returnAll(OrderView order, long retainedAmount, long wallMillis) {
    OrderView endedOrder =
        order.withLedger(
            ledgerWith(order, correctionsSoFar(order).withFinalReturn(retainedAmount)), wallMillis);
    return endedOrder.withState(stateAfterRelease(endedOrder), wallMillis);
  }

  public static OrderState stateAfterRelease(OrderView order) {
    if (order.state() != OrderState.CAPTURED) {
      return OrderState.CANCELLED;
    }
    boolean due =
        !order.isCorrected()
            || ownRefundDue(order.withState(OrderState.REFUND_DUE, order.changedWallMillis())) > 0;
    return due ? OrderState.REFUND_DUE : OrderState.REFUNDED;
  }

  /** Adds a payment that counts towards the total. */
  public static OrderView addPayment(
      OrderView order, String payment, long amount, long wallMillis) {
    var furtherPayment = new OrderCorrectionHistory.FurtherPayment(payment, amount);
    return order.withLedger(
        ledgerWith(order, correctionsSoFar(order).withPayment(furtherPayment)), wallMillis);
  }

  /** Adds a partial refund, or a refund of a payment other than the order's own. */
  public static OrderView addRefund(OrderView order, OrderLedger.Refund refund, long wallMillis) {
    OrderView result = order.withLedger(order.ledger().with(refund), wallMillis);
    boolean settled =
        order.isCorrected() && order.state() == OrderState.REFUND_DUE && ownRefundDue(result) == 0;
    return settled
        ? result.withPayment(OrderState.REFUNDED, wallMillis, order.payment(), refund.refund())
        : result;
  }

  /** Records a failed refund, whose amount is due again. */
  public static OrderView failRefund(OrderView order, String refund, long wallMillis) {
    OrderView markedOrder = order.withAnnotations(order.annotations().withFailedRefund(refund));
    if (order.state() == OrderState.REFUNDED) {
      OrderView updatedOrder =
          markedOrder
              .withLedger(ledgerWith(order, order.corrections()).withoutRefund(refund), wallMillis)
              .withPayment(OrderState.REFUND_DUE, wallMillis, order.payment(), "");
      if (ownRefundDue(updatedOrder) > 0) {
        return updatedOrder;
      }
    }
    String settledBy = order.refund().equals(refund) ? "" : order.refund();
    return markedOrder
        .withLedger(order.ledger().withoutRefund(refund), wallMillis)
        .withPayment(order.state(), wallMillis, order.payment(), settledBy);
  }

  /** The history to which the next correction is added. */
  public static OrderCorrectionHistory correctionsSoFar(OrderView order) {
    return order.isCorrected()
        ? order.corrections()
        : new OrderCorrectionHistory(
            0, order.event(), order.total(), List.of(), List.of(), 0, List.of());
  }

  /** The order's ledger with other corrections, listing all refunds explicitly. */
  private static OrderLedger ledgerWith(OrderView order, OrderCorrectionHistory corrections) {
    return new OrderLedger(order.ledger().secondPayments(), order.refunds(), corrections);
  }

  /** The refund due, excluding duplicate payments. */
  private static long ownRefundDue(OrderView order) {
    return order.isCorrected()
        ? new CorrectedOrderBalance(order).refundDue()
        : order.refundDueOf(order.payment());
  }
}
