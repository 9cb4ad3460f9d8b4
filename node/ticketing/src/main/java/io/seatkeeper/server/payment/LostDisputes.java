package io.seatkeeper.server.payment;

import io.seatkeeper.core.command.OrderCommand.CorrectOrder;
import io.seatkeeper.core.command.OrderCommand.RecordRefund;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Outcome.Refused;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.OrderLedger.Refund;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.server.payment.OrderSteps.Ordered;
import io.seatkeeper.server.payment.OrderSteps.Step;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has an order know that a bank has taken its money back for good: it costs that much less, and the
 * money counts as returned. So whatever becomes of the order later, nobody returns it again. Its
 * places stay.
 */
public final class LostDisputes {
  private static final Logger LOG = LoggerFactory.getLogger(LostDisputes.class);

  private static final String PREFIX = "dispute/";

  /** An order of several events is made cheaper in each. */
  private static final int MAX_STEPS = 100;

  private final OrderSteps orders;

  LostDisputes(OrderSteps orders) {
    this.orders = orders;
  }

  /** What banks have taken back of an order's money, in minor units. */
  public static long returned(OrderView order) {
    return order.refunds().stream()
        .filter(refund -> refund.refund().startsWith(PREFIX))
        .mapToLong(Refund::amount)
        .sum();
  }

  /** Takes the steps that are missing: somebody may have told of the dispute before. */
  void settle(OrderName name, Dispute dispute) throws InterruptedException {
    for (int steps = 0; steps < MAX_STEPS; steps++) {
      Ordered ordered = orders.findLatest(name);
      Step step = ordered == null ? null : next(ordered.order(), dispute);
      if (step == null) {
        return;
      }
      if (orders.take(name, step) instanceof Refused refused
          && refused.rejection() != Rejection.ORDER_CORRECTED) {
        LOG.warn("Order {} does not know that dispute {} is lost: {}", name, dispute.id(), refused);
        return;
      }
    }
  }

  private static @Nullable Step next(OrderView order, Dispute dispute) {
    String refund = PREFIX + dispute.id();
    long left = dispute.amount();
    for (Refund known : order.refunds()) {
      left -= known.refund().equals(refund) ? known.amount() : 0;
    }
    String payment = dispute.payment();
    boolean second = order.ledger().secondPayments().contains(payment);
    List<String> due =
        order.paymentsDue().stream()
            .filter(each -> second == order.ledger().secondPayments().contains(each))
            .filter(each -> !second || each.equals(payment))
            .toList();
    long missing = left - due.stream().mapToLong(order::dueOf).sum();
    if (missing > 0 && !second && order.state() == OrderState.CAPTURED) {
      for (int event : order.events()) {
        long amount = Math.min(missing, order.amountIn(event));
        if (amount > 0) {
          int corrections = order.corrections().count();
          return (_, reference) ->
              new CorrectOrder(event, reference, corrections, List.of(), List.of(), 0, amount);
        }
      }
    }
    if (left <= 0 || due.isEmpty()) {
      return null;
    }
    String of = due.contains(payment) ? payment : due.getFirst();
    long amount = Math.min(left, order.dueOf(of));
    return (event, reference) -> new RecordRefund(event, reference, refund, of, amount);
  }
}
