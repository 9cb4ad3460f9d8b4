package io.seatkeeper.core.order;

import java.util.ArrayList;
import java.util.List;

/**
 * An order's payment records beyond a single payment that is refunded in full: duplicate payments,
 * partial refunds of any payment, and corrections.
 *
 * @param secondPayments the providers' references of duplicate payments, each of the order's total
 * @param refunds in the order in which they were recorded
 */
public record OrderLedger(
    List<String> secondPayments, List<Refund> refunds, OrderCorrectionHistory corrections) {
  public static final OrderLedger EMPTY =
      new OrderLedger(List.of(), List.of(), OrderCorrectionHistory.NONE);

  public OrderLedger {
    secondPayments = List.copyOf(secondPayments);
    refunds = List.copyOf(refunds);
  }

  /**
   * A recorded refund.
   *
   * @param refund the provider's reference
   * @param payment the reference of the refunded payment
   * @param amount in minor units
   */
  public record Refund(String refund, String payment, long amount) {}

  public boolean isEmpty() {
    return secondPayments.isEmpty() && refunds.isEmpty() && corrections.isNone();
  }

  public long refundedOf(String payment) {
    long total = 0;
    for (Refund refund : refunds) {
      total += refund.payment().equals(payment) ? refund.amount() : 0;
    }
    return total;
  }

  public OrderLedger with(String secondPayment) {
    return new OrderLedger(append(secondPayments, secondPayment), refunds, corrections);
  }

  public OrderLedger with(Refund refund) {
    return new OrderLedger(secondPayments, append(refunds, refund), corrections);
  }

  public OrderLedger withoutRefund(String id) {
    List<Refund> left = refunds.stream().filter(refund -> !refund.refund().equals(id)).toList();
    return new OrderLedger(secondPayments, left, corrections);
  }

  public OrderLedger with(OrderCorrectionHistory newCorrections) {
    return new OrderLedger(secondPayments, refunds, newCorrections);
  }

  private static <T> List<T> append(List<T> list, T last) {
    List<T> copy = new ArrayList<>(list);
    copy.add(last);
    return copy;
  }
}
