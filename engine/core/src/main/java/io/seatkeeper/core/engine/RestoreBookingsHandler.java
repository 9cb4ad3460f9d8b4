package io.seatkeeper.core.engine;

import io.seatkeeper.core.codec.OrderCodec;
import io.seatkeeper.core.codec.format.UnreadableException;
import io.seatkeeper.core.command.Command.RestoreBookings;
import io.seatkeeper.core.command.Command.RestoredAllocation;
import io.seatkeeper.core.command.Command.RestoredBooking;
import io.seatkeeper.core.command.Command.RestoredOrder;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Outcome.StatusChanged;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.EventState;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.InvariantBrokenException;
import io.seatkeeper.core.state.OrderInvariants;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardState;
import io.seatkeeper.core.version.VersionedFeature;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Sets orders and bookings to the states that they had before a restore. The command names target
 * states, so a retry changes nothing. All releases precede all bookings, so orders can swap seats.
 */
final class RestoreBookingsHandler implements Handler<RestoreBookings> {
  private final ShardState state;
  private final SelectionCheck selectionCheck;
  private final OwnershipChanges transfers;
  private final OrderTransitions orders;

  RestoreBookingsHandler(
      ShardState state,
      SelectionCheck selectionCheck,
      OwnershipChanges transfers,
      OrderTransitions orders) {
    this.state = state;
    this.selectionCheck = selectionCheck;
    this.transfers = transfers;
    this.orders = orders;
  }

  private record Claim(int event, int object, String reference) {
    static Comparator<Claim> byPlace() {
      return Comparator.comparingInt(Claim::event)
          .thenComparingInt(Claim::object)
          .thenComparing(Claim::reference);
    }
  }

  /** The validated changes of one command. */
  private static final class Plan {
    final List<OrderView> orders = new ArrayList<>();
    final Map<String, String> buyers = new TreeMap<>();
    final Map<Claim, Integer> quantities = new TreeMap<>(Claim.byPlace());
    final Set<String> receipts = new TreeSet<>();
    int newOrders;
  }

  @Override
  public @Nullable Outcome check(RestoreBookings command) {
    Rejected rejection =
        selectionCheck.checkFeature(
            command.allocations().isEmpty()
                ? VersionedFeature.RESTORING
                : VersionedFeature.RESTORED_ALLOCATIONS);
    if (rejection != null) {
      return rejection;
    }
    if (Math.max(command.orders().size() + command.bookings().size(), command.allocations().size())
        > Limits.RESTORED_PER_COMMAND) {
      return new Rejected(
          Rejection.TOO_MANY_OBJECTS, Integer.toString(Limits.RESTORED_PER_COMMAND));
    }
    Plan plan = new Plan();
    rejection = selectionCheck.checkPresent(command.event());
    rejection = rejection == null ? buildPlan(plan, command) : rejection;
    rejection =
        rejection == null
            ? checkPlaces(plan, selectionCheck.checkedEvent(command.event()))
            : rejection;
    rejection = rejection == null ? checkCapacity(plan) : rejection;
    if (rejection != null) {
      return rejection;
    }
    boolean same =
        plan.quantities.keySet().stream().allMatch(claim -> quantityDelta(plan, claim) == 0);
    return same && plan.orders.isEmpty() ? new StatusChanged(0) : null;
  }

  private @Nullable Rejected buildPlan(Plan plan, RestoreBookings command) {
    EventState home = selectionCheck.checkedEvent(command.event());
    for (RestoredOrder restoredOrder : command.orders()) {
      OrderView order = decodeOrder(restoredOrder);
      if (order == null
          || !isRestorableIn(home, order)
          || plan.buyers.put(order.reference(), order.buyer()) != null) {
        return new Rejected(Rejection.MALFORMED_COMMAND, "order");
      }
      Rejected rejection =
          planOrder(plan, withLatestLink(order), restoredOrder.replacesWallMillis());
      if (rejection != null) {
        return rejection;
      }
    }
    for (RestoredBooking booking : command.bookings()) {
      String reference = booking.reference();
      if (!isValidReference(reference) || booking.quantity() < 0) {
        return new Rejected(Rejection.MALFORMED_COMMAND, "booking");
      }
      if (plan.buyers.containsKey(reference) || selectionCheck.isOrderReference(home, reference)) {
        return new Rejected(Rejection.ORDER_EXISTS, reference);
      }
      plan.quantities.put(
          new Claim(booking.event(), booking.object(), reference), booking.quantity());
    }
    return command.allocations().stream().anyMatch(allocation -> allocation.quantity() < 1)
        ? new Rejected(Rejection.MALFORMED_COMMAND, "allocation")
        : null;
  }

  /** Null when it is not a valid order. Its deadline was in another log's time, and is over. */
  private @Nullable OrderView decodeOrder(RestoredOrder restoredOrder) {
    try {
      OrderView order = OrderCodec.decode(restoredOrder.order());
      OrderInvariants.checkAmounts(order);
      return order.withDeadline(state.logMillis());
    } catch (UnreadableException | InvariantBrokenException _) {
      return null;
    }
  }

  /** A restored state never revives a link that has been withdrawn since. */
  private OrderView withLatestLink(OrderView order) {
    OrderView current = state.orders().find(order.group(), order.reference());
    return current != null && current.link().supersedes(order.link())
        ? order.withAnnotations(order.annotations().withLink(current.link()))
        : order;
  }

  /** Whether money may still arrive for an order that has ended. */
  private boolean hasEndedWithAttempt(OrderView order) {
    return VersionedFeature.PAYMENT_ATTEMPTS.isEnabledAt(state.featureVersion())
        && order.state() != OrderState.OPEN
        && !order.annotations().attempt().isNone();
  }

  private boolean isRestorableIn(EventState home, OrderView order) {
    return (order.state().isPastCheckout() || hasEndedWithAttempt(order))
        && isValidReference(order.reference())
        && order.group().equals(home.group())
        && order.workspace().equals(home.origin().workspace());
  }

  private static boolean isValidReference(String text) {
    return !text.isEmpty() && text.length() <= Limits.ORDER_CHARACTERS;
  }

  private @Nullable Rejected planOrder(Plan plan, OrderView order, long replacesWallMillis) {
    OrderView before = state.orders().find(order.group(), order.reference());
    if (before != null && before.hasSameStateAs(order)) {
      return null;
    }
    boolean expected =
        before == null
            ? replacesWallMillis == 0
            : before.state() != OrderState.OPEN && before.changedWallMillis() == replacesWallMillis;
    if (!expected) {
      return new Rejected(Rejection.ORDER_CORRECTED, order.reference());
    }
    Rejected rejection = checkEvents(order);
    if (rejection != null) {
      return rejection;
    }
    if (!keepsReceipts(plan, before, order)) {
      return new Rejected(Rejection.MALFORMED_COMMAND, "receipt");
    }
    plan.newOrders += before == null ? 1 : 0;
    if (state.orders().size() + plan.newOrders > Limits.ORDERS) {
      return new Rejected(Rejection.TOO_MUCH_STATE, "orders");
    }
    plan.orders.add(order);
    for (Claim claim : before == null ? List.<Claim>of() : claimsOf(before)) {
      plan.quantities.put(claim, 0);
    }
    for (Claim claim : claimsOf(order)) {
      int offeredCount = order.annotations().tickets().offeredCount(claim.event, claim.object);
      plan.quantities.put(claim, order.quantityOf(claim.event, claim.object) - offeredCount);
    }
    return null;
  }

  /** An order may outlive some of its events, but not all. */
  private @Nullable Rejected checkEvents(OrderView order) {
    for (int event : order.events()) {
      Rejected rejection = ArchiveHandler.rejectionFor(state.archives().findByEvent(event));
      if (rejection != null) {
        return rejection;
      }
    }
    List<EventState> left =
        order.events().stream().map(state::event).filter(Objects::nonNull).toList();
    if (left.isEmpty()) {
      return new Rejected(Rejection.EVENT_UNKNOWN, Integer.toString(order.event()));
    }
    return left.stream().allMatch(event -> event.group().equals(order.group()))
        ? null
        : new Rejected(Rejection.EVENTS_IN_DIFFERENT_GROUPS, order.reference());
  }

  /** No receipt is withdrawn, and none gets a number that is or will be another's. */
  private boolean keepsReceipts(Plan plan, @Nullable OrderView before, OrderView order) {
    if (before != null && before.receipt() > 0) {
      return receiptKey(before).equals(receiptKey(order));
    }
    return order.receipt() == 0
        || (order.annotations().receiptSeries() != state.receiptSeries()
            && (state.event(order.event()) == null || !state.orders().receipts().isUsed(order))
            && plan.receipts.add(receiptKey(order)));
  }

  private static String receiptKey(OrderView order) {
    return order.event() + "/" + order.annotations().receiptSeries() + "/" + order.receipt();
  }

  private List<Claim> claimsOf(OrderView order) {
    List<Claim> claims = new ArrayList<>();
    for (OrderLine line : order.lines()) {
      if (order.state().isBooked() && state.event(line.event()) != null) {
        claims.add(new Claim(line.event(), line.object(), order.reference()));
      }
    }
    return claims;
  }

  private @Nullable Rejected checkPlaces(Plan plan, EventState home) {
    for (Map.Entry<Claim, Integer> entry : plan.quantities.entrySet()) {
      Claim claim = entry.getKey();
      EventState event = state.event(claim.event);
      if (event == null) {
        return state.hasEvent(claim.event)
            ? selectionCheck.checkPresent(claim.event)
            : new Rejected(Rejection.EVENT_UNKNOWN, Integer.toString(claim.event));
      }
      if (!event.group().equals(home.group())) {
        return new Rejected(Rejection.EVENTS_IN_DIFFERENT_GROUPS, event.key());
      }
      if (event.isFenced()) {
        return new Rejected(Rejection.EVENT_FENCED, event.key());
      }
      Rejected rejection =
          selectionCheck.checkObject(event, claim.object, Math.max(1, entry.getValue()));
      if (rejection != null) {
        return rejection;
      }
    }
    return null;
  }

  private @Nullable Rejected checkCapacity(Plan plan) {
    Map<Claim, Long> demand = new TreeMap<>(Claim.byPlace());
    for (Claim claim : plan.quantities.keySet()) {
      demand.merge(
          new Claim(claim.event, claim.object, ""), (long) quantityDelta(plan, claim), Long::sum);
    }
    for (Map.Entry<Claim, Long> place : demand.entrySet()) {
      EventState event = selectionCheck.checkedEvent(place.getKey().event);
      int object = place.getKey().object;
      boolean area = event.objects().isArea(object);
      int room =
          area
              ? PurchaseScope.EVERY.freeCapacity(event, event.area(object))
              : event.objects().status(object) == EventView.FREE ? 1 : 0;
      if (place.getValue() > room) {
        return new Rejected(
            area ? Rejection.AREA_FULL : Rejection.OBJECT_NOT_FREE,
            SelectionCheck.label(event, object));
      }
    }
    return null;
  }

  /** The target quantity minus the booked quantity; negative for a release. */
  private int quantityDelta(Plan plan, Claim claim) {
    EventState event = selectionCheck.checkedEvent(claim.event);
    int bookedCount = event.bookedBy(claim.object, claim.reference);
    return plan.quantities.getOrDefault(claim, 0) - bookedCount;
  }

  @Override
  public Outcome apply(RestoreBookings command) {
    Plan plan = new Plan();
    if (buildPlan(plan, command) != null) {
      throw new IllegalStateException("the command was not checked");
    }
    int changeCount = 0;
    for (Claim claim : plan.quantities.keySet()) {
      int delta = quantityDelta(plan, claim);
      if (delta < 0) {
        transfers.releaseBooked(
            selectionCheck.checkedEvent(claim.event), claim.object, -delta, claim.reference);
        changeCount++;
      }
    }
    for (RestoredAllocation allocation : command.allocations()) {
      changeCount += bookInChannel(plan, allocation);
    }
    for (Claim claim : plan.quantities.keySet()) {
      changeCount += book(plan, claim, quantityDelta(plan, claim), PurchaseScope.EVERY);
    }
    plan.orders.forEach(orders::restoreAndPublish);
    return new StatusChanged(changeCount);
  }

  /** A retry has no claims, so an allocation without one is ignored. */
  private int bookInChannel(Plan plan, RestoredAllocation allocation) {
    Claim claim = new Claim(allocation.event(), allocation.object(), allocation.reference());
    EventState event = plan.quantities.containsKey(claim) ? state.event(claim.event) : null;
    if (event == null || !event.objects().isArea(claim.object)) {
      return 0;
    }
    PurchaseScope channel = new PurchaseScope(false, false, List.of(allocation.channel()));
    int room = channel.freeCapacity(event, event.area(claim.object));
    int quantity = Math.min(allocation.quantity(), quantityDelta(plan, claim));
    return book(plan, claim, Math.min(quantity, room), channel);
  }

  /** Returns the number of changes. */
  private int book(Plan plan, Claim claim, int quantity, PurchaseScope scope) {
    if (quantity <= 0) {
      return 0;
    }
    transfers.bookFree(
        selectionCheck.checkedEvent(claim.event),
        claim.object,
        quantity,
        scope,
        claim.reference,
        plan.buyers.getOrDefault(claim.reference, ""));
    return 1;
  }
}
