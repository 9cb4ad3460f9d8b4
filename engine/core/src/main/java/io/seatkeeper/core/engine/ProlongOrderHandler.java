package io.seatkeeper.core.engine;

import io.seatkeeper.core.command.OrderCommand.ExtendReservation;
import io.seatkeeper.core.command.OrderCommand.ProlongOrder;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.OrderConfirmed;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.EventState;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardState;
import io.seatkeeper.core.state.TokenTable;
import io.seatkeeper.core.version.VersionedFeature;
import org.jspecify.annotations.Nullable;

/** Extends the payment deadline of an open order and its token, or moves a reservation's. */
final class ProlongOrderHandler {
  private final ShardState state;
  private final SelectionCheck selectionCheck;
  private final OrderTransitions transitions;

  ProlongOrderHandler(
      ShardState state, SelectionCheck selectionCheck, OrderTransitions transitions) {
    this.state = state;
    this.selectionCheck = selectionCheck;
    this.transitions = transitions;
  }

  @Nullable Outcome check(ProlongOrder command, OrderView order) {
    if (order.state() != OrderState.OPEN) {
      Rejection rejection =
          order.state().isBooked() ? Rejection.ORDER_STEP_NOT_POSSIBLE : Rejection.ORDER_ENDED;
      return new Rejected(rejection, order.state().name());
    }
    if (order.annotations().prolonged()) {
      if (command.payByLogMillis() == order.payByLogMillis()) {
        return OpenOrderHandler.openedOutcome(order);
      }
      if (!VersionedFeature.REPEATED_EXTENSIONS.isEnabledAt(state.featureVersion())) {
        return new Rejected(Rejection.ORDER_PROLONGED, order.reference());
      }
    }
    if (command.payByLogMillis() <= order.payByLogMillis()) {
      return new Rejected(Rejection.MALFORMED_COMMAND, "payByLogMillis");
    }
    for (int number : order.events()) {
      EventState event = selectionCheck.checkedEvent(number);
      if (event.isFenced()) {
        return new Rejected(Rejection.EVENT_FENCED, event.key());
      }
      if (command.payByLogMillis() - state.logMillis() > event.settings().maxHoldMillis()) {
        return new Rejected(Rejection.TOKEN_LEASE_TOO_LONG, event.key());
      }
    }
    return null;
  }

  Outcome apply(ProlongOrder command, OrderView order) {
    TokenTable tokens = state.tokens();
    int slot = tokens.slotOf(order.token());
    long deadline = command.payByLogMillis() + Limits.AFTER_ORDER_MILLIS;
    tokens.prolong(slot, Math.max(tokens.deadline(slot), deadline), tokens.lifecycle(slot));
    OrderView prolongedOrder = order.prolongedUntil(command.payByLogMillis());
    transitions.storeAndPublish(prolongedOrder);
    return OpenOrderHandler.openedOutcome(prolongedOrder);
  }

  @Nullable Outcome check(ExtendReservation command, OrderView order) {
    if (!order.awaitsPayment()) {
      return new Rejected(Rejection.ORDER_STEP_NOT_POSSIBLE, order.state().name());
    }
    boolean mayShorten = VersionedFeature.SAFE_CHANGES.isEnabledAt(state.featureVersion());
    long extendedUntil = order.annotations().extendedUntilWallMillis();
    long deadline =
        mayShorten && extendedUntil != 0
            ? extendedUntil
            : Math.max(command.originalWallMillis(), extendedUntil);
    if (command.untilWallMillis() == deadline) {
      return new OrderConfirmed(order.reference(), 0);
    }
    // Only who knows the current deadline can shorten it, so a late retry of an extension cannot.
    boolean shortens =
        mayShorten
            && command.originalWallMillis() == deadline
            && command.untilWallMillis() > state.wallMillis();
    if (command.untilWallMillis() < deadline && !shortens) {
      return new Rejected(Rejection.MALFORMED_COMMAND, "untilWallMillis");
    }
    return state.wallMillis() < deadline
        ? null
        : new Rejected(Rejection.ORDER_ENDED, OrderState.EXPIRED.name());
  }

  Outcome apply(ExtendReservation command, OrderView order) {
    transitions.storeAndPublish(order.reservedUntil(command.untilWallMillis(), state.wallMillis()));
    return new OrderConfirmed(order.reference(), 0);
  }
}
