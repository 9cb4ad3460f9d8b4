package io.seatkeeper.simulation.money;

import io.seatkeeper.core.order.Movement;
import io.seatkeeper.core.order.OrderCorrectionHistory;
import io.seatkeeper.core.order.OrderCorrectionHistory.Adjustment;
import io.seatkeeper.core.order.Stamp;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.state.OrderView;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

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

  /** The refund that an order is due, without duplicate payments; negative if it owes money. */
  public static long netBalance(OrderView order) {
    if (!order.wasCaptured()) {
      return 0;
    }
    long left = netPaid(order);
    if (order.state() == OrderState.CAPTURED || order.state() == OrderState.CONFIRMED) {
      return left - order.total();
    }
    return Math.max(0, left - retainedFees(order));
  }

  /** An order that ends cannot retain more than it has. */
  public static OrderView withoutUnpaidFees(
      OrderView before, OrderView after, @Nullable Stamp stamp) {
    if (stamp == null || before.state() != OrderState.CAPTURED || after.state().isBooked()) {
      return after;
    }
    long unpaid = retainedFees(after) - netPaid(after);
    Movement waiver = Movement.retainedFee(0, stamp).withWaiver(new Movement.Waiver(0, unpaid));
    return unpaid > 0 ? after.withLedger(after.ledger().with(waiver), stamp.wallMillis()) : after;
  }

  private static long retainedFees(OrderView order) {
    OrderCorrectionHistory corrections = order.ledger().corrections();
    long keptAmount = corrections.retainedAtEnd();
    for (Movement movement : order.ledger().movements()) {
      keptAmount -= movement.waiver().fee();
    }
    for (Adjustment adjustment : corrections.adjustments()) {
      keptAmount += Math.max(0, adjustment.amount());
    }
    return keptAmount;
  }

  /** The payments that count towards the total, earliest first, each with what is left of it. */
  public static Map<String, Long> leftByPayment(OrderView order) {
    Map<String, Long> left = netByPayment(order);
    long owed = -left.values().stream().mapToLong(net -> Math.min(0, net)).sum();
    for (String payment : List.copyOf(left.keySet())) {
      long own = Math.max(0, left.getOrDefault(payment, 0L));
      left.put(payment, Math.max(0, own - owed));
      owed = Math.max(0, owed - own);
    }
    return left;
  }

  /** By how much refunds and chargebacks exceed those payments. */
  public static long overdraft(OrderView order) {
    return Math.max(0, -netByPayment(order).values().stream().mapToLong(Long::longValue).sum());
  }

  private static Map<String, Long> netByPayment(OrderView order) {
    Map<String, Long> left = new LinkedHashMap<>();
    order.ledger().deposits().forEach(deposit -> left.put(deposit.payment(), deposit.amount()));
    if (order.wasCaptured()) {
      left.put(order.payment(), chargedAmount(order));
    }
    order.ledger().furtherPayments().forEach(other -> left.put(other.payment(), other.amount()));
    left.replaceAll((payment, amount) -> amount - refundedAmount(order, payment));
    return left;
  }

  public static long netPaid(OrderView order) {
    return leftByPayment(order).values().stream().mapToLong(Long::longValue).sum();
  }

  private static long refundedAmount(OrderView order, String payment) {
    long total = 0;
    for (Movement refund : order.refunds()) {
      total += refund.payment().equals(payment) ? refund.amount() : 0;
    }
    return total;
  }

  /** The amount of a payment other than the order's own; 0 if there is none. */
  public static long extraAmount(OrderView order, String payment) {
    return order.ledger().movements().stream()
        .filter(movement -> movement.isPayment() && movement.reference().equals(payment))
        .mapToLong(Movement::amount)
        .sum();
  }

  /** The refund due of one payment. Earlier payments are refunded first. */
  public static long refundDue(OrderView order, String payment) {
    if (isSecondPayment(order, payment)) {
      return extraAmount(order, payment) - refundedAmount(order, payment);
    }
    long amountDue = Math.max(0, netBalance(order));
    for (Map.Entry<String, Long> left : leftByPayment(order).entrySet()) {
      if (left.getKey().equals(payment)) {
        return Math.min(amountDue, left.getValue());
      }
      amountDue = Math.max(0, amountDue - left.getValue());
    }
    return 0;
  }

  public static boolean isSecondPayment(OrderView order, String payment) {
    return order.ledger().duplicatePayments().contains(payment);
  }

  /** The refund due of all payments. */
  public static long refundDue(OrderView order) {
    long amountDue = Math.max(0, netBalance(order));
    for (String payment : order.ledger().duplicatePayments()) {
      amountDue += refundDue(order, payment);
    }
    return amountDue;
  }
}
