package io.seatkeeper.core.engine;

import io.seatkeeper.core.command.ChannelAccess;
import io.seatkeeper.core.command.OrderCommand.RecordPaymentAttempt;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.order.PaymentAttempt;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.OrderConfirmed;
import io.seatkeeper.core.outcome.Outcome.PaymentRecorded;
import io.seatkeeper.core.outcome.Outcome.Refused;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.OrderView;
import org.jspecify.annotations.Nullable;

/** Records payment attempts, and confirms the orders whose attempt succeeds after their expiry. */
final class PaymentAttemptHandler {
  private final SelectionCheck selectionCheck;
  private final OrderTransitions transitions;

  PaymentAttemptHandler(SelectionCheck selectionCheck, OrderTransitions transitions) {
    this.selectionCheck = selectionCheck;
    this.transitions = transitions;
  }

  /** An order has one attempt, which can become known in any state. */
  @Nullable Outcome check(RecordPaymentAttempt command, OrderView order) {
    if (order.isFree()) {
      return new Refused(Rejection.PAYMENT_NOT_NEEDED, order.reference());
    }
    PaymentAttempt known = order.annotations().attempt();
    if (known.isNone()) {
      return null;
    }
    return known.equals(attemptOf(command))
        ? new PaymentRecorded(order.reference(), order.state())
        : new Refused(Rejection.PAYMENT_DIFFERS, order.reference());
  }

  Outcome apply(RecordPaymentAttempt command, OrderView order) {
    transitions.storeAndPublish(
        order.withAnnotations(order.annotations().withAttempt(attemptOf(command))));
    return new PaymentRecorded(order.reference(), order.state());
  }

  private static PaymentAttempt attemptOf(RecordPaymentAttempt command) {
    return new PaymentAttempt(command.payment(), command.method());
  }

  @Nullable Outcome checkLate(OrderView order) {
    PaymentAttempt attempt = order.annotations().attempt();
    if (attempt.isNone()) {
      return new Refused(Rejection.PAYMENT_NEEDED, order.reference());
    }
    if (order.state().isBooked() && order.payment().equals(attempt.payment())) {
      return new OrderConfirmed(order.reference(), 0);
    }
    if (order.state() != OrderState.EXPIRED) {
      return new Refused(Rejection.ORDER_STEP_NOT_POSSIBLE, order.state().name());
    }
    for (OrderLine line : order.lines()) {
      Refused refused = selectionCheck.checkEvent(line.event(), null);
      if (refused == null) {
        refused =
            selectionCheck.checkBookable(
                selectionCheck.checkedEvent(line.event()),
                line.object(),
                order.quantityOf(line.event(), line.object()),
                PurchaseScope.of(ChannelAccess.GENERAL));
      }
      if (refused != null) {
        return refused;
      }
    }
    return null;
  }

  Outcome confirmLate(OrderView order) {
    transitions.bookExpired(order, PurchaseScope.of(ChannelAccess.GENERAL));
    return new OrderConfirmed(order.reference(), order.lines().size());
  }
}
