package io.seatkeeper.server.accounting.settlements;

import io.seatkeeper.core.order.OrderCorrectionHistory.FurtherPayment;
import io.seatkeeper.core.order.OrderLedger.Refund;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.server.accounting.receipts.ReceiptAmounts;
import io.seatkeeper.server.payment.method.PaymentMethodName;
import io.seatkeeper.server.payment.tills.TillTransaction;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * The payments and refunds that belong to each change of an order. An order records their sequence
 * but not their dates, so each is attributed to the change that it settles.
 */
final class OrderCashFlow {
  private OrderCashFlow() {}

  /**
   * A payment, or a refund if the amount is negative.
   *
   * @param method the API name of the payment method
   */
  record Movement(String method, long amount) {}

  /**
   * Returns the payments and refunds for each change.
   *
   * @param paidBy the method of the order's original payment
   */
  static List<List<Movement>> movementsByChange(
      OrderView order, List<ReceiptAmounts> changes, String paidBy) {
    Deque<Movement> in = new ArrayDeque<>();
    in.add(new Movement(paidBy, order.wasCaptured() ? order.charged() : 0));
    for (FurtherPayment furtherPayment : order.corrections().payments()) {
      in.add(
          new Movement(
              paymentMethod(order, paidBy, furtherPayment.payment(), furtherPayment.payment()),
              furtherPayment.amount()));
    }
    for (String second : order.ledger().secondPayments()) {
      in.add(new Movement(paymentMethod(order, paidBy, second, second), order.charged()));
    }
    Deque<Movement> out = new ArrayDeque<>();
    for (Refund refund : order.refunds()) {
      out.add(
          new Movement(
              paymentMethod(order, paidBy, refund.refund(), refund.payment()), -refund.amount()));
    }
    List<List<Movement>> moves = new ArrayList<>();
    for (ReceiptAmounts change : changes) {
      moves.add(takeAmount(change.gross() > 0 ? in : out, change.gross()));
    }
    // Mistaken payments and their refunds.
    moves.getLast().addAll(in);
    moves.getLast().addAll(out);
    return moves;
  }

  private static List<Movement> takeAmount(Deque<Movement> queue, long amount) {
    List<Movement> movements = new ArrayList<>();
    long left = amount;
    while (left != 0 && !queue.isEmpty()) {
      Movement next = queue.remove();
      long part = Math.abs(next.amount) <= Math.abs(left) ? next.amount : left;
      movements.add(new Movement(next.method, part));
      left -= part;
      if (part != next.amount) {
        queue.addFirst(new Movement(next.method, next.amount - part));
      }
    }
    return movements;
  }

  /**
   * A refund has its payment's method, unless a till has made it.
   *
   * @param reference of the payment or the refund
   * @param payment the same, or the payment that the refund is of
   */
  private static String paymentMethod(
      OrderView order, String paidBy, String reference, String payment) {
    TillTransaction transaction = TillTransaction.parse(reference);
    if (transaction != null) {
      return transaction.way().apiName();
    }
    String method =
        payment.equals(order.payment())
            ? paidBy
            : PaymentMethodName.ofOnlinePayment(order, payment);
    // No till has counted it, so it is not to stand with their money.
    return method.equals("cash") || method.equals("terminal") ? "shop" : method;
  }
}
