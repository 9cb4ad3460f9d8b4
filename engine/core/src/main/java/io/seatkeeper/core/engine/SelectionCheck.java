package io.seatkeeper.core.engine;

import io.seatkeeper.core.command.Prices.TicketType;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.order.TicketCounts;
import io.seatkeeper.core.order.TierStatus;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.EventState;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.ShardState;
import io.seatkeeper.core.version.VersionedFeature;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The initial checks of every command about selected objects; each returns null on success. */
final class SelectionCheck {
  private final ShardState state;

  SelectionCheck(ShardState state) {
    this.state = state;
  }

  @Nullable Rejected checkFeature(VersionedFeature feature) {
    return checkFeature(state, feature);
  }

  static @Nullable Rejected checkFeature(ShardState state, VersionedFeature feature) {
    return feature.isEnabledAt(state.featureVersion())
        ? null
        : new Rejected(Rejection.BEHAVIOUR_TOO_OLD, Integer.toString(feature.sinceVersion()));
  }

  /** Checks the number of selected objects, and that their quantities are positive. */
  @Nullable Rejected checkShape(List<Selection> selections) {
    int objects = 0;
    for (int i = 0; i < selections.size(); i++) {
      objects += selections.get(i).size();
    }
    if (objects == 0) {
      return new Rejected(Rejection.NOTHING_SELECTED, "");
    }
    if (objects > Limits.OBJECTS_PER_COMMAND) {
      return new Rejected(Rejection.TOO_MANY_OBJECTS, Integer.toString(Limits.OBJECTS_PER_COMMAND));
    }
    for (int i = 0; i < selections.size(); i++) {
      Selection selection = selections.get(i);
      for (int position = 0; position < selection.size(); position++) {
        if (selection.quantity(position) < 1) {
          return new Rejected(
              Rejection.QUANTITY_INVALID, label(selection.event(), selection.object(position)));
        }
      }
    }
    return null;
  }

  /**
   * The events are on sale, belong to a workspace and to one placement group, and no object is
   * named twice.
   *
   * @param workspace the token's, or null when no token is concerned
   */
  @Nullable Rejected checkEvents(List<Selection> selections, @Nullable String workspace) {
    String group = "";
    for (int i = 0; i < selections.size(); i++) {
      Selection selection = selections.get(i);
      Rejected rejection = checkEvent(selection.event(), workspace);
      if (rejection != null) {
        return rejection;
      }
      EventState event = checkedEvent(selection);
      if (i == 0) {
        group = event.group();
      } else if (!event.group().equals(group)) {
        return new Rejected(Rejection.EVENTS_IN_DIFFERENT_GROUPS, event.key());
      }
      for (int position = 0; position < selection.size(); position++) {
        if (isDuplicate(selections, i, position)) {
          return new Rejected(
              Rejection.OBJECT_REPEATED, label(selection.event(), selection.object(position)));
        }
      }
    }
    return null;
  }

  /** The event exists, is neither frozen nor fenced, and belongs to a workspace (if given). */
  @Nullable Rejected checkEvent(int number, @Nullable String workspace) {
    Rejected rejection = checkActive(number);
    if (rejection != null) {
      return rejection;
    }
    EventState event = checkedEvent(number);
    if (event.isFenced()) {
      return new Rejected(Rejection.EVENT_FENCED, event.key());
    }
    if (workspace != null && !event.origin().workspace().equals(workspace)) {
      return new Rejected(Rejection.TOKEN_OF_ANOTHER_WORKSPACE, event.key());
    }
    return null;
  }

  /** The event exists, is not deleted, and its placement group does not move. */
  @Nullable Rejected checkActive(int number) {
    EventState event = state.event(number);
    return event != null && event.isDeleted()
        ? new Rejected(Rejection.EVENT_UNKNOWN, Integer.toString(number))
        : checkPresent(number);
  }

  /** The event exists, deleted or not, and its placement group does not move. */
  @Nullable Rejected checkPresent(int number) {
    EventState event = state.event(number);
    if (event == null && state.hasEvent(number)) {
      return ArchiveHandler.rejectionFor(state.archives().findByEvent(number));
    }
    if (event == null) {
      String movedWith = state.groups().groupOfMovedEvent(number);
      return movedWith == null
          ? new Rejected(Rejection.EVENT_UNKNOWN, Integer.toString(number))
          : new Rejected(Rejection.GROUP_MOVED, movedWith);
    }
    return event.isFrozen() ? new Rejected(Rejection.GROUP_FROZEN, event.group()) : null;
  }

  /** A placement group neither moves nor has moved, and is not archived. */
  @Nullable Rejected checkActive(String group) {
    return switch (state.groups().group(group).state()) {
      case ACTIVE -> ArchiveHandler.rejectionFor(state.archives().group(group));
      case FROZEN -> new Rejected(Rejection.GROUP_FROZEN, group);
      case MOVED -> new Rejected(Rejection.GROUP_MOVED, group);
    };
  }

  /** The event of a selection that passed {@link #checkEvents}. */
  EventState checkedEvent(Selection selection) {
    return checkedEvent(selection.event());
  }

  /** The event with a number that passed {@link #checkEvent(int, String)}. */
  EventState checkedEvent(int number) {
    EventState event = state.event(number);
    if (event == null) {
      throw new IllegalStateException("the event was not checked");
    }
    return event;
  }

  @Nullable Rejected checkObject(EventState event, int object, int quantity) {
    if (!isKnownObject(event, object)) {
      return new Rejected(Rejection.OBJECT_UNKNOWN, Integer.toString(object));
    }
    if (quantity != 1 && !event.objects().isArea(object)) {
      return new Rejected(Rejection.QUANTITY_INVALID, label(event, object));
    }
    return null;
  }

  /** The object is for sale and not blocked. */
  @Nullable Rejected checkForSale(EventState event, int object) {
    if (!event.objects().isForSale(object)) {
      return new Rejected(Rejection.OBJECT_NOT_FOR_SALE, label(event, object));
    }
    if (event.objects().isBlocked(object)) {
      return new Rejected(Rejection.OBJECT_BLOCKED, label(event, object));
    }
    return null;
  }

  /** Nobody has the object, and the caller may take it; an area has room for the quantity. */
  @Nullable Rejected checkAvailable(
      EventState event, int object, int quantity, PurchaseScope scope) {
    Rejected rejection = checkForSale(event, object);
    if (rejection != null) {
      return rejection;
    }
    if (event.objects().isArea(object)) {
      return scope.freeCapacity(event, event.area(object)) < quantity
          ? new Rejected(Rejection.AREA_FULL, label(event, object))
          : null;
    }
    if (!scope.includes(event, object)) {
      return new Rejected(Rejection.CHANNEL_NOT_ALLOWED, label(event, object));
    }
    return event.objects().status(object) == EventView.FREE
        ? null
        : new Rejected(Rejection.OBJECT_NOT_FREE, label(event, object));
  }

  /** The places can be booked without a checkout, which would pay for an offered ticket. */
  @Nullable Rejected checkBookable(
      EventState event, int object, int quantity, PurchaseScope scope) {
    Rejected rejection = checkAvailable(event, object, quantity, scope);
    return rejection != null
        ? rejection
        : checkReturnsCovered(
            event,
            object,
            event.objects().isArea(object)
                ? scope.generalQuantity(event, event.area(object), quantity)
                : 1);
  }

  /**
   * Checks that every offered ticket keeps its place if a quantity is taken; in an area, from its
   * general allotment.
   */
  @Nullable Rejected checkReturnsCovered(EventState event, int object, int takenCount) {
    int offeredCount =
        VersionedFeature.RETURN_CLAIMS.isEnabledAt(state.featureVersion())
            ? event.view().returnOffers(object, false).size()
            : 0;
    return offeredCount > 0
            && takenCount > 0
            && WaitingListAllocator.freeQuantity(event, object) - takenCount < offeredCount
        ? new Rejected(Rejection.PLACE_OFFERED, label(event, object))
        : null;
  }

  /** Checks that the tiers of some lines have room for the added tickets. */
  @Nullable Rejected checkTierQuantities(List<OrderLine> lines, TicketCounts addedTickets) {
    for (OrderLine line : lines) {
      TicketType type = checkedEvent(line.event()).prices().ticketType(line.ticketType());
      int orderedCount =
          state.orders().ticketsOrdered(line.event(), line.ticketType(), state.featureVersion());
      if (type != null
          && addedTickets.count(line.event(), type.key())
              > TierStatus.remaining(type.tier(), orderedCount)) {
        return new Rejected(Rejection.TICKET_TYPE_SOLD_OUT, line.ticketType());
      }
    }
    return null;
  }

  /** Checks that one more order may use a promo code; a limit of 0 is none. */
  @Nullable Rejected checkCodeLimit(int event, String code, int limit) {
    return limit > 0 && state.orders().codeUses(event, code) >= limit
        ? new Rejected(Rejection.CODE_USED_UP, code)
        : null;
  }

  /** Checks that a seat, table or booth belongs to no order. */
  @Nullable Rejected checkNotInOrder(EventState event, int object) {
    boolean kept =
        switch (event.objects().status(object)) {
          case EventView.HELD ->
              state.orders().quantityInOpenOrders(event.tokenOf(object), event.number(), object)
                  > 0;
          case EventView.BOOKED -> isOrderReference(event, event.orderOf(object));
          default -> false;
        };
    return kept ? new Rejected(Rejection.OBJECT_IN_ORDER, label(event, object)) : null;
  }

  /** Whether a reference is that of an order that was opened. */
  boolean isOrderReference(EventState event, String order) {
    return state.orders().find(event.group(), order) != null;
  }

  /** Checks that a token holds at least this quantity outside its open orders. */
  @Nullable Rejected checkNotInOpenOrder(EventState event, int object, int quantity, long token) {
    int orderedCount = state.orders().quantityInOpenOrders(token, event.number(), object);
    if (orderedCount == 0) {
      return null;
    }
    int heldCount = event.objects().isArea(object) ? event.area(object).heldBy(token) : 1;
    return heldCount - orderedCount < quantity
        ? new Rejected(Rejection.OBJECT_IN_ORDER, label(event, object))
        : null;
  }

  static boolean isKnownObject(EventState event, int object) {
    return object >= 0 && object < event.objects().size() && !event.objects().isRemoved(object);
  }

  static String label(EventState event, int object) {
    return event.venue().object(object).label();
  }

  /** The total quantity selected in one event; a whole table counts its chairs. */
  long quantityIn(List<Selection> selections, EventState event) {
    long quantity = 0;
    for (int i = 0; i < selections.size(); i++) {
      Selection selection = selections.get(i);
      if (selection.event() == event.number()) {
        for (int position = 0; position < selection.size(); position++) {
          int object = selection.object(position);
          quantity +=
              event.objects().isArea(object)
                  ? selection.quantity(position)
                  : event.quantityFor(object);
        }
      }
    }
    return quantity;
  }

  static int countObjects(List<Selection> selections) {
    int objects = 0;
    for (int i = 0; i < selections.size(); i++) {
      objects += selections.get(i).size();
    }
    return objects;
  }

  private static boolean isDuplicate(List<Selection> selections, int last, int position) {
    int event = selections.get(last).event();
    int object = selections.get(last).object(position);
    for (int i = 0; i <= last; i++) {
      Selection selection = selections.get(i);
      if (selection.event() == event) {
        int end = i == last ? position : selection.size();
        for (int earlier = 0; earlier < end; earlier++) {
          if (selection.object(earlier) == object) {
            return true;
          }
        }
      }
    }
    return false;
  }

  /** A place's label, or its number where there is none. */
  String label(int number, int object) {
    EventState event = state.event(number);
    return event != null && isKnownObject(event, object)
        ? label(event, object)
        : Integer.toString(object);
  }
}
