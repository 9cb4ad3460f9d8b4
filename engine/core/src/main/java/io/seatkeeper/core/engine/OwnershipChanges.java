package io.seatkeeper.core.engine;

import io.seatkeeper.core.outcome.Change.Reason;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.state.AreaState;
import io.seatkeeper.core.state.EventState;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.InvariantBrokenException;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardState;
import io.seatkeeper.core.state.TokenTable;
import java.util.List;
import java.util.Objects;

/**
 * Transfers objects and standing places from one owner to another: in the event, in the token's
 * holdings, and in the change log. Callers must validate first.
 */
final class OwnershipChanges {
  private final ShardState state;
  private final TokenTable tokens;
  private final ChangeLog changes;
  private final EventFence fence;

  OwnershipChanges(ShardState state, ChangeLog changes, EventFence fence) {
    this.state = state;
    this.tokens = state.tokens();
    this.changes = changes;
    this.fence = fence;
  }

  void hold(EventState event, int object, int quantity, PurchaseScope scope, int slot) {
    long token = tokens.token(slot);
    String buyer = tokens.buyer(slot);
    if (event.objects().isArea(object)) {
      int left = quantity;
      AreaState area = event.area(object);
      for (int place : scope.allotmentsInOrder(event, area)) {
        int share = Math.min(left, area.freeCapacity(place));
        if (share > 0) {
          event.ownership().holdInArea(object, place, token, buyer, share);
          left -= share;
        }
      }
      requireNoneLeft(left);
      tokens.hold(slot, event.number(), object, quantity);
    } else {
      event.ownership().hold(object, token, buyer);
      tokens.hold(slot, event.number(), object, event.quantityFor(object));
    }
    changes.addObjectChange(event, object, Reason.HELD, EventView.FREE, quantity, token, "");
  }

  void bookHeld(EventState event, int object, int quantity, int slot, String order) {
    long token = tokens.token(slot);
    String buyer = tokens.buyer(slot);
    if (event.objects().isArea(object)) {
      event.ownership().bookHeldInArea(object, token, buyer, order, quantity);
      tokens.release(slot, event.number(), object, quantity);
    } else {
      event.ownership().bookHeld(object, token, buyer, order);
      tokens.release(slot, event.number(), object, event.quantityFor(object));
    }
    changes.addObjectChange(event, object, Reason.BOOKED, EventView.HELD, quantity, token, order);
  }

  void bookFree(
      EventState event, int object, int quantity, PurchaseScope scope, String order, String buyer) {
    if (event.objects().isArea(object)) {
      int left = quantity;
      AreaState area = event.area(object);
      for (int place : scope.allotmentsInOrder(event, area)) {
        int share = Math.min(left, area.freeCapacity(place));
        if (share > 0) {
          event.ownership().bookInArea(object, place, order, buyer, share);
          left -= share;
        }
      }
      requireNoneLeft(left);
    } else {
      event.ownership().bookFree(object, order, buyer);
    }
    changes.addObjectChange(event, object, Reason.BOOKED, EventView.FREE, quantity, 0, order);
  }

  void releaseHeld(EventState event, int object, int quantity, int slot, Reason reason) {
    requireKnownToken(slot);
    int people = event.objects().isArea(object) ? quantity : event.quantityFor(object);
    tokens.release(slot, event.number(), object, people);
    freeHeld(event, object, quantity, slot, reason);
  }

  void releaseBooked(EventState event, int object, int quantity, String order) {
    if (event.objects().isArea(object)) {
      event.ownership().takeFromOrderInArea(object, order, quantity);
    } else {
      event.ownership().takeFromOrder(object, EventView.FREE);
    }
    changes.addObjectChange(event, object, Reason.RELEASED, EventView.BOOKED, quantity, 0, order);
  }

  /** Removes an object from any owner and sets its status; not for areas. */
  void forceStatus(EventState event, int object, int status, Reason reason) {
    int previous = event.objects().status(object);
    long token = event.tokenOf(object);
    String order = event.orderOf(object);
    switch (previous) {
      case EventView.HELD -> {
        int slot = tokens.slotOf(token);
        requireKnownToken(slot);
        tokens.release(slot, event.number(), object, event.quantityFor(object));
        event.ownership().takeFromToken(object, token, tokens.buyer(slot), status);
      }
      case EventView.BOOKED -> event.ownership().takeFromOrder(object, status);
      default -> event.ownership().setStatus(object, status);
    }
    changes.addObjectChange(event, object, reason, previous, 1, token, order);
  }

  /**
   * Frees everything a token holds, in the order in which it was held, which ends its open orders.
   * Objects of a fenced event stay as they are, and an event that breaks here is fenced.
   *
   * @return how many objects became free
   */
  int releaseAll(int slot, Reason reason) {
    int freedCount = 0;
    for (int position = 0; position < tokens.holdingCount(slot); position++) {
      EventState event = state.event(tokens.holdingEvent(slot, position));
      if (event != null && !event.isFenced()) {
        int object = tokens.holdingObject(slot, position);
        try {
          boolean area = event.objects().isArea(object);
          freeHeld(event, object, area ? tokens.holdingQuantity(slot, position) : 1, slot, reason);
          freedCount++;
        } catch (RuntimeException e) {
          fence.fence(event, e);
        }
      }
    }
    tokens.releaseAll(slot);
    for (OrderView order : List.copyOf(state.orders().openOrdersOf(tokens.token(slot)))) {
      OrderView endedOrder = order.withState(OrderState.EXPIRED, state.wallMillis());
      state.orders().put(endedOrder);
      changes.addOrderChange(Objects.requireNonNull(state.event(order.event())), endedOrder);
    }
    return freedCount;
  }

  /**
   * Releases holds that returned to ended tokens, from a frozen group or with a group from another
   * shard. All tokens must be registered.
   */
  void releaseEnded(long[] cameBack) {
    for (long token : cameBack) {
      int slot = tokens.slotOf(token);
      if (tokens.isEnded(slot) && tokens.holdingCount(slot) > 0) {
        releaseAll(slot, Reason.RELEASED);
      }
    }
  }

  private void freeHeld(EventState event, int object, int quantity, int slot, Reason reason) {
    long token = tokens.token(slot);
    if (event.objects().isArea(object)) {
      event.ownership().takeFromTokenInArea(object, token, tokens.buyer(slot), quantity);
    } else {
      event.ownership().takeFromToken(object, token, tokens.buyer(slot), EventView.FREE);
    }
    changes.addObjectChange(event, object, reason, EventView.HELD, quantity, token, "");
  }

  private static void requireKnownToken(int slot) {
    if (slot == TokenTable.UNKNOWN) {
      throw new InvariantBrokenException("held objects have a token");
    }
  }

  private static void requireNoneLeft(int left) {
    if (left > 0) {
      throw new InvariantBrokenException("area has the room that was found");
    }
  }
}
