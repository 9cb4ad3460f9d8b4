package io.seatkeeper.core.engine;

import io.seatkeeper.core.command.OrderCommand.ConfirmExpiredOrder;
import io.seatkeeper.core.command.OrderCommand.RecordPaymentAttempt;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.order.PaymentAttempt;
import io.seatkeeper.core.order.TicketCounts;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.OrderConfirmed;
import io.seatkeeper.core.outcome.Outcome.PaymentRecorded;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.pricing.TierBudget;
import io.seatkeeper.core.state.EventState;
import io.seatkeeper.core.state.OrderTable;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardState;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Records payment attempts, and confirms the orders whose attempt succeeds after their expiry. */
final class PaymentAttemptHandler {
  private final ShardState state;
  private final SelectionCheck selectionCheck;
  private final LeaseCheck leaseCheck;
  private final SaleGate saleGate;
  private final OrderTransitions transitions;

  PaymentAttemptHandler(
      ShardState state,
      SelectionCheck selectionCheck,
      LeaseCheck leaseCheck,
      SaleGate saleGate,
      OrderTransitions transitions) {
    this.state = state;
    this.leaseCheck = leaseCheck;
    this.saleGate = saleGate;
    this.selectionCheck = selectionCheck;
    this.transitions = transitions;
  }

  /** An order has one attempt, which can become known in any state. */
  @Nullable Outcome check(RecordPaymentAttempt command, OrderView order) {
    if (order.isFree()) {
      return new Rejected(Rejection.PAYMENT_NOT_NEEDED, order.reference());
    }
    PaymentAttempt lastAttempt = order.annotations().attempt();
    if (lastAttempt.isNone()) {
      return null;
    }
    return lastAttempt.equals(attemptOf(command))
        ? new PaymentRecorded(order.reference(), order.state())
        : new Rejected(Rejection.PAYMENT_DIFFERS, order.reference());
  }

  Outcome apply(RecordPaymentAttempt command, OrderView order) {
    transitions.storeAndPublish(
        order.withAnnotations(order.annotations().withAttempt(attemptOf(command))));
    return new PaymentRecorded(order.reference(), order.state());
  }

  private static PaymentAttempt attemptOf(RecordPaymentAttempt command) {
    return new PaymentAttempt(command.payment(), command.method());
  }

  /**
   * Checks all that the order gave up at its expiry. The waiting room, the dates of tiers and the
   * rule against single seats were settled when it was opened.
   */
  @Nullable Outcome checkLate(ConfirmExpiredOrder command, OrderView order) {
    PaymentAttempt attempt = order.annotations().attempt();
    if (attempt.isNone()) {
      return new Rejected(Rejection.PAYMENT_NEEDED, order.reference());
    }
    if (order.state().isBooked() && order.payment().equals(attempt.payment())) {
      return new OrderConfirmed(order.reference(), 0);
    }
    if (order.state() != OrderState.EXPIRED) {
      return new Rejected(Rejection.ORDER_STEP_NOT_POSSIBLE, order.state().name());
    }
    Rejected rejection = null;
    for (int event : order.events()) {
      rejection = rejection == null ? checkEvent(event, order) : rejection;
    }
    for (OrderLine line : order.lines()) {
      rejection = rejection == null ? checkPlace(line, order) : rejection;
    }
    for (int event : order.events()) {
      rejection = rejection == null ? checkPurchaseLimit(event, order) : rejection;
    }
    if (rejection == null) {
      rejection =
          selectionCheck.checkCodeLimit(
              order.annotations().codeEvent(), order.code(), command.codeLimit());
    }
    return rejection == null ? checkTiers(order) : rejection;
  }

  private @Nullable Rejected checkEvent(int number, OrderView order) {
    Rejected rejection = selectionCheck.checkEvent(number, null);
    if (rejection != null) {
      return rejection;
    }
    EventState event = selectionCheck.checkedEvent(number);
    return event.hasBookedUnder(order.reference())
        ? new Rejected(Rejection.ORDER_EXISTS, order.reference())
        : saleGate.checkOnSaleLate(event);
  }

  private @Nullable Rejected checkPlace(OrderLine line, OrderView order) {
    EventState event = selectionCheck.checkedEvent(line.event());
    int quantity = order.quantityOf(line.event(), line.object());
    Rejected rejection = selectionCheck.checkObject(event, line.object(), quantity);
    return rejection == null
        ? selectionCheck.checkBookable(event, line.object(), quantity, saleGate.lateScope(event))
        : rejection;
  }

  private @Nullable Rejected checkPurchaseLimit(int number, OrderView order) {
    EventState event = selectionCheck.checkedEvent(number);
    List<Selection> places =
        order.lines().stream()
            .map(line ->
                Selection.withQuantities(
                    line.event(), new int[] {line.object()}, new int[] {line.quantity()}))
            .toList();
    return leaseCheck.checkPurchaseLimit(
        event, order.buyer(), selectionCheck.quantityIn(places, event));
  }

  private @Nullable Rejected checkTiers(OrderView order) {
    List<OrderLine> lines =
        OrderTable.tieredLines(order.withState(OrderState.CONFIRMED, state.wallMillis()));
    TicketCounts addedTickets = new TicketCounts();
    addedTickets.add(lines);
    Rejected rejection = selectionCheck.checkTierQuantities(lines, addedTickets);
    return rejection == null
        ? TierBudget.checkOffers(state.view(), 0, lines, addedTickets)
        : rejection;
  }

  Outcome confirmLate(OrderView order) {
    transitions.bookExpired(order, saleGate::lateScope);
    return new OrderConfirmed(order.reference(), order.lines().size());
  }
}
