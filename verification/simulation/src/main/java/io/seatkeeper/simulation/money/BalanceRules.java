package io.seatkeeper.simulation.money;

import io.seatkeeper.core.order.OrderCorrectionHistory;
import io.seatkeeper.core.order.OrderCorrectionHistory.Adjustment;
import io.seatkeeper.core.order.OrderCorrectionHistory.FurtherPayment;
import io.seatkeeper.core.order.OrderLedger;
import io.seatkeeper.core.order.OrderLedger.Refund;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.state.OrderView;

/** Model rules for the amounts that an order was charged, owes and is due. */
public final class BalanceRules {
  private BalanceRules() {}

  /** The amount of an order's own payment. */
  public static long chargedAmount(OrderView order) {
    return isCorrected(order) ? order.ledger().corrections().charged() : order.total();
  }

  public static boolean takesAnyAmount(OrderView order) {
    return isCorrected(order) && !order.wasCaptured();
  }

  public static boolean isCorrected(OrderView order) {
    return !order.ledger().corrections().equals(OrderCorrectionHistory.NONE);
  }

  /**
   * The refund that a corrected order is due, without duplicate payments; negative if it owes
   * money.
   */
  public static long netBalance(OrderView order) {
    if (!order.wasCaptured()) {
      return 0;
    }
    OrderCorrectionHistory corrections = order.ledger().corrections();
    long left = corrections.charged();
    for (OrderCorrectionHistory.FurtherPayment payment : corrections.payments()) {
      left += payment.amount() - refundedAmount(order, payment.payment());
    }
    left -= order.payment().isEmpty() ? 0 : refundedAmount(order, order.payment());
    if (order.state() == OrderState.CAPTURED || order.state() == OrderState.CONFIRMED) {
      return left - order.total();
    }
    long keptAmount = corrections.retainedAtEnd();
    for (Adjustment adjustment : corrections.adjustments()) {
      keptAmount += Math.max(0, adjustment.amount());
    }
    return Math.max(0, left - keptAmount);
  }

  /** The refund due of one payment. Earlier payments are refunded first. */
  private static long dueAfterCorrection(OrderView order, String payment) {
    OrderCorrectionHistory corrections = order.ledger().corrections();
    long amountDue = Math.max(0, netBalance(order));
    long ofOwn =
        Math.min(amountDue, corrections.charged() - refundedAmount(order, order.payment()));
    if (payment.equals(order.payment())) {
      return ofOwn;
    }
    amountDue -= ofOwn;
    for (OrderCorrectionHistory.FurtherPayment furtherPayment : corrections.payments()) {
      long share =
          Math.min(
              amountDue, furtherPayment.amount() - refundedAmount(order, furtherPayment.payment()));
      if (furtherPayment.payment().equals(payment)) {
        return share;
      }
      amountDue -= share;
    }
    return 0;
  }

  private static long refundedAmount(OrderView order, String payment) {
    long total = 0;
    for (OrderLedger.Refund refund : order.ledger().refunds()) {
      total += refund.payment().equals(payment) ? refund.amount() : 0;
    }
    return total;
  }

  /** The refund due of one payment. */
  public static long refundDue(OrderView order, String payment) {
    if (isCorrected(order)) {
      return isSecondPayment(order, payment)
          ? chargedAmount(order) - refundedAmount(order, payment)
          : dueAfterCorrection(order, payment);
    }
    boolean own = payment.equals(order.payment());
    if (own ? order.state() != OrderState.REFUND_DUE : !isSecondPayment(order, payment)) {
      return 0;
    }
    long amountDue = order.total();
    for (Refund refund : order.ledger().refunds()) {
      amountDue -= refund.payment().equals(payment) ? refund.amount() : 0;
    }
    return amountDue;
  }

  public static boolean isSecondPayment(OrderView order, String payment) {
    return order.ledger().secondPayments().contains(payment);
  }

  /** The refund due of all payments. */
  public static long refundDue(OrderView order) {
    long amountDue = refundDue(order, order.payment());
    for (FurtherPayment payment : order.ledger().corrections().payments()) {
      amountDue += refundDue(order, payment.payment());
    }
    for (String payment : order.ledger().secondPayments()) {
      amountDue += refundDue(order, payment);
    }
    return amountDue;
  }
}
