package io.seatkeeper.server.payment.processing;

import io.seatkeeper.core.command.OrderCommand.CorrectOrder;
import io.seatkeeper.core.command.OrderCommand.RecordRefund;
import io.seatkeeper.core.order.OrderLedger.Refund;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.server.payment.Dispute;
import io.seatkeeper.server.payment.OrderName;
import io.seatkeeper.server.payment.processing.PaymentOrderAccess.OrderContext;
import io.seatkeeper.server.payment.processing.PaymentOrderAccess.Step;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records a lost dispute on its order: the order's total drops by that amount and the money counts
 * as refunded, so it is never refunded again. The order keeps its seats.
 */
public final class LostDisputes {
  private static final Logger LOG = LoggerFactory.getLogger(LostDisputes.class);

  private static final String PREFIX = "dispute/";

  /** An order that spans several events is reduced in each. */
  private static final int MAX_STEPS = 100;

  private final PaymentOrderAccess orders;

  LostDisputes(PaymentOrderAccess orders) {
    this.orders = orders;
  }

  /** The amount of an order that banks have charged back, in minor units. */
  public static long chargedBackAmount(OrderView order) {
    return order.refunds().stream()
        .filter(refund -> refund.refund().startsWith(PREFIX))
        .mapToLong(Refund::amount)
        .sum();
  }

  /**
   * Applies only the missing steps, because the dispute may have been reported before. Skips an
   * order with a pending later sale; the dispute is reported again after the decision.
   */
  void recordLoss(OrderName name, Dispute dispute) throws InterruptedException {
    for (int steps = 0; steps < MAX_STEPS; steps++) {
      OrderContext context = orders.findLatest(name);
      if (context == null || orders.hasPendingSale(context.order())) {
        return;
      }
      Step step = nextStep(context.order(), dispute);
      if (step == null) {
        return;
      }
      if (orders.submit(name, step) instanceof Rejected outcome
          && outcome.rejection() != Rejection.ORDER_CORRECTED) {
        LOG.warn(
            "Could not record on order {} that dispute {} was lost: {}",
            name,
            dispute.id(),
            outcome);
        return;
      }
    }
  }

  private static @Nullable Step nextStep(OrderView order, Dispute dispute) {
    String refund = PREFIX + dispute.id();
    long left = dispute.amount();
    for (Refund recordedRefund : order.refunds()) {
      left -= recordedRefund.refund().equals(refund) ? recordedRefund.amount() : 0;
    }
    String payment = dispute.payment();
    boolean second = order.ledger().secondPayments().contains(payment);
    List<String> duePayments =
        order.paymentsToRefund().stream()
            .filter(candidate -> second == order.ledger().secondPayments().contains(candidate))
            .filter(candidate -> !second || candidate.equals(payment))
            .toList();
    long shortfall = left - duePayments.stream().mapToLong(order::refundDueOf).sum();
    if (shortfall > 0 && !second && order.state() == OrderState.CAPTURED) {
      for (int event : order.events()) {
        long amount = Math.min(shortfall, order.amountIn(event));
        if (amount > 0) {
          int corrections = order.corrections().count();
          return (_, reference) ->
              new CorrectOrder(event, reference, corrections, List.of(), List.of(), 0, amount);
        }
      }
    }
    if (left <= 0 || duePayments.isEmpty()) {
      return null;
    }
    String target = duePayments.contains(payment) ? payment : duePayments.getFirst();
    long amount = Math.min(left, order.refundDueOf(target));
    return (event, reference) -> new RecordRefund(event, reference, refund, target, amount);
  }
}
