package io.seatkeeper.core.engine;

import io.seatkeeper.core.command.OrderCommand.TicketAction;
import io.seatkeeper.core.issuing.OrderIssuer;
import io.seatkeeper.core.ledger.RetainedFees;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.order.Stamp;
import io.seatkeeper.core.outcome.Change.Reason;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.state.EventState;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardState;
import io.seatkeeper.core.state.TokenTable;
import io.seatkeeper.core.version.VersionedFeature;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Transfers an order's objects and determines its resulting state. Callers must validate first. */
final class OrderTransitions {
  private final ShardState state;
  private final TokenTable tokens;
  private final OwnershipChanges transfers;
  private final ChangeLog changes;
  private final EventFence fence;

  OrderTransitions(
      ShardState state, OwnershipChanges transfers, ChangeLog changes, EventFence fence) {
    this.state = state;
    this.tokens = state.tokens();
    this.transfers = transfers;
    this.changes = changes;
    this.fence = fence;
  }

  /**
   * Books an open order's places, whose token must be known.
   *
   * @return the number of booked lines
   */
  int book(OrderView order, String payment) {
    int slot = tokens.slotOf(order.token());
    int bookedCount = 0;
    for (OrderLine line : order.lines()) {
      EventState event = state.event(line.event());
      if (event != null) {
        transfers.bookHeld(event, line.object(), line.quantity(), slot, order.reference());
        bookedCount++;
      }
    }
    setState(order, OrderState.CONFIRMED, payment, "");
    return bookedCount;
  }

  /** Books the places of an expired order, which must be free, under its payment attempt. */
  void bookExpired(OrderView order, Function<EventState, PurchaseScope> scope) {
    for (OrderLine line : order.lines()) {
      EventState event = Objects.requireNonNull(state.event(line.event()));
      transfers.bookFree(
          event,
          line.object(),
          line.quantity(),
          scope.apply(event),
          order.reference(),
          order.buyer());
    }
    setState(order, OrderState.CONFIRMED, order.annotations().attempt().payment(), "");
  }

  void expireFirst() {
    OrderView order = state.orders().nextToExpire();
    releaseHeld(order, Reason.EXPIRED);
    setState(order, OrderState.EXPIRED, order.payment(), "");
  }

  /**
   * Releases an order's places, except in fenced events.
   *
   * @param endedOrder the order afterwards
   * @return the number of released lines
   */
  int end(OrderView order, OrderView endedOrder) {
    int freedCount =
        order.state() == OrderState.OPEN
            ? releaseHeld(order, Reason.RELEASED)
            : releaseBooked(order);
    storeAndPublish(endedOrder);
    return freedCount;
  }

  /** Sets an order's state and payment references, and publishes the change. */
  void setState(OrderView order, OrderState next, String payment, String refund) {
    storeAndPublish(order.withPayment(next, state.wallMillis(), payment, refund));
  }

  /** The stamp of money that moves now; null before feature version 34. */
  @Nullable Stamp stamp() {
    return VersionedFeature.LEDGER.isEnabledAt(state.featureVersion())
        ? new Stamp(state.wallMillis(), changes.caller())
        : null;
  }

  /**
   * Frees and books what a correction changes.
   *
   * @param correctedOrder the order afterwards
   */
  void correct(
      OrderView order,
      List<OrderLine> returnedLines,
      List<OrderLine> takenLines,
      OrderView correctedOrder) {
    for (OrderLine line : returnedLines) {
      EventState event = Objects.requireNonNull(state.event(line.event()));
      transfers.releaseBooked(event, line.object(), line.quantity(), order.reference());
    }
    for (OrderLine line : takenLines) {
      EventState event = Objects.requireNonNull(state.event(line.event()));
      transfers.bookFree(
          event,
          line.object(),
          line.quantity(),
          PurchaseScope.EVERY,
          order.reference(),
          order.buyer());
    }
    storeAndPublish(correctedOrder);
  }

  /** Replaces an order, and publishes the change. */
  void storeAndPublish(OrderView order) {
    storeAndPublish(order, TicketAction.NONE);
  }

  void storeAndPublish(OrderView order, TicketAction action) {
    OrderView before =
        Objects.requireNonNull(state.orders().find(order.group(), order.reference()));
    OrderView next = order;
    if (order.isPaid() != before.isPaid()) {
      next =
          order.isPaid() ? withNextReceipt(order) : RetainedFees.limitToWhatIsLeft(order, stamp());
    }
    put(OrderIssuer.afterChange(before, next, state.featureVersion()), action);
  }

  private OrderView withNextReceipt(OrderView order) {
    if (!VersionedFeature.ORDER_ANNOTATIONS.isEnabledAt(state.featureVersion())) {
      return order;
    }
    int series = state.receiptSeries();
    return order.withReceipt(
        series, state.orders().receipts().lastNumber(order.event(), series) + 1);
  }

  /** Stores an order as it was before a restore, with the tickets that it had then. */
  void restoreAndPublish(OrderView order) {
    put(order, TicketAction.NONE);
  }

  private void put(OrderView order, TicketAction action) {
    state.orders().put(order);
    for (int number : order.events()) {
      EventState event = state.event(number);
      if (event != null) {
        changes.addOrderChange(event, order, action);
        return;
      }
    }
  }

  private int releaseHeld(OrderView order, Reason reason) {
    int slot = tokens.slotOf(order.token());
    int freedCount = 0;
    for (OrderLine line : order.lines()) {
      EventState event = state.event(line.event());
      if (event != null && !event.isFenced() && !isWaitingListOffer(event, order)) {
        try {
          transfers.releaseHeld(event, line.object(), line.quantity(), slot, reason);
          freedCount++;
        } catch (RuntimeException e) {
          fence.fence(event, e);
        }
      }
    }
    return freedCount;
  }

  /** The places of a waiting list offer stay held until its own deadline. */
  private boolean isWaitingListOffer(EventState event, OrderView order) {
    return VersionedFeature.RETURN_CLAIMS.isEnabledAt(state.featureVersion())
        && event.waitingList().offerOf(order.token()) != null;
  }

  private int releaseBooked(OrderView order) {
    int freedCount = 0;
    for (OrderLine line : order.annotations().tickets().withoutOffered(order.lines())) {
      EventState event = state.event(line.event());
      if (event != null && !event.isFenced()) {
        transfers.releaseBooked(event, line.object(), line.quantity(), order.reference());
        freedCount++;
      }
    }
    return freedCount;
  }
}
