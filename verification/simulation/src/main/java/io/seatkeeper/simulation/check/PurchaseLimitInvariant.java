package io.seatkeeper.simulation.check;

import io.seatkeeper.core.chart.ObjectKind;
import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.codec.OrderCodec;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.BookObjects;
import io.seatkeeper.core.command.Command.HoldBestAvailable;
import io.seatkeeper.core.command.Command.HoldObjects;
import io.seatkeeper.core.command.Command.RestoreBookings;
import io.seatkeeper.core.command.Command.RestoredOrder;
import io.seatkeeper.core.command.OrderCommand;
import io.seatkeeper.core.command.OrderCommand.ConfirmExpiredOrder;
import io.seatkeeper.core.command.OrderCommand.CorrectOrder;
import io.seatkeeper.core.command.OrderCommand.StartPurchase;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.command.TokenLease;
import io.seatkeeper.core.outcome.ApplyResult;
import io.seatkeeper.core.outcome.Change.ObjectChanged;
import io.seatkeeper.core.outcome.Change.Reason;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.ObjectsBooked;
import io.seatkeeper.core.outcome.Outcome.ObjectsHeld;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/**
 * Counts each buyer's places from requests and changes only. Checks I7: no buyer exceeds a purchase
 * limit.
 *
 * <p>An order may contain several buyers' places in one area, and a change does not say whose are
 * released first. For such an event the counts are no longer compared, but the limits are still
 * checked.
 */
final class PurchaseLimitInvariant {
  private final Map<Long, String> buyerOfToken = new LinkedHashMap<>();
  private final Map<Place, String> buyerOfPlace = new LinkedHashMap<>();
  private final Map<OrderKey, String> buyerOfOrder = new LinkedHashMap<>();
  private final Map<Integer, Map<String, Integer>> quantities = new TreeMap<>();
  private final Map<Integer, Boolean> uncertain = new TreeMap<>();
  private final Set<BuyerKey> touched = new LinkedHashSet<>();
  private final Map<String, String> restoredBuyers = new TreeMap<>();
  private String buyerInRequest = "";

  /** An order's share of an object; for a seat the order is empty. */
  record Place(int event, int object, String order) {}

  record OrderKey(int event, String order) {}

  /** A buyer's places of one event. */
  private record BuyerKey(int event, String buyer) {}

  /** The state for the events of a moving group. */
  record MovedState(
      Map<Integer, Map<String, Integer>> quantities,
      Set<Integer> uncertain,
      Map<Place, String> buyerOfPlace,
      Map<OrderKey, String> buyerOfOrder) {}

  /** Must be called before the request's changes are applied. */
  void recordRequestBuyer(Request request, ApplyResult result, ShardView view) {
    restoredBuyers.clear();
    if (request.command() instanceof RestoreBookings restore
        && result.outcome() instanceof Outcome.Done) {
      for (RestoredOrder restoredOrder : restore.orders()) {
        OrderView order = OrderCodec.decode(restoredOrder.order());
        restoredBuyers.put(order.reference(), order.buyer());
        for (int event : order.events()) {
          buyerOfOrder.put(new OrderKey(event, order.reference()), order.buyer());
        }
      }
    }
    if (request.command() instanceof Command.SetTokenDeadline(TokenLease lease)
        && result.outcome() instanceof Outcome.TokenExtended
        && !result.repeated()) {
      registerToken(lease.token(), lease.buyer());
    }
    buyerInRequest =
        switch (request.command()) {
          case Command.HoldCommand hold -> hold.lease().buyer();
          case StartPurchase start -> start.hold().lease().buyer();
          case BookObjects book -> book.buyer();
          case ConfirmExpiredOrder command when isBooking(result) -> orderOf(command, view).buyer();
          case CorrectOrder correct ->
              buyerOfOrder.getOrDefault(new OrderKey(correct.event(), correct.order()), "");
          case OrderCommand.ChangeTicket ticket ->
              buyerOfOrder.getOrDefault(new OrderKey(ticket.event(), ticket.order()), "");
          default -> "";
        };
  }

  /** A token keeps the buyer of its first hold or deadline for as long as it lives. */
  void registerToken(long token, String buyer) {
    buyerOfToken.putIfAbsent(token, buyer);
  }

  /** Removes expired tokens. */
  void stopTracking(Set<Long> tokens) {
    buyerOfToken.keySet().removeAll(tokens);
  }

  String buyerOf(long token) {
    return buyerOfToken.getOrDefault(token, "");
  }

  void trackChange(ObjectChanged change, Venue venue) {
    boolean area = venue.object(change.object()).kind() == ObjectKind.AREA;
    int size = area ? change.quantity() : venue.object(change.object()).capacity();
    Place place = new Place(change.event(), change.object(), area ? change.order() : "");
    if (change.reason() == Reason.HELD) {
      registerToken(change.token(), buyerInRequest);
    }
    String holder = buyerOfToken.getOrDefault(change.token(), "");
    switch (change.reason()) {
      case HELD -> addQuantity(change.event(), holder, size);
      case EXPIRED -> addQuantity(change.event(), holder, -size);
      case BOOKED -> {
        String buyer =
            change.token() == 0
                ? restoredBuyers.getOrDefault(change.order(), buyerInRequest)
                : holder;
        String other = buyerOfPlace.put(place, buyer);
        buyerOfOrder.put(new OrderKey(change.event(), change.order()), buyer);
        if (area && other != null && !other.equals(buyer)) {
          uncertain.put(change.event(), true);
        }
        addQuantity(change.event(), buyer, change.token() == 0 ? size : 0);
      }
      case RELEASED, STATUS_CHANGED -> {
        if (change.token() != 0) {
          addQuantity(change.event(), holder, -size);
        } else if (!change.order().isEmpty()) {
          addQuantity(change.event(), buyerOfPlace.getOrDefault(place, ""), -size);
        }
      }
      case UPDATED -> {
        // Nobody comes or goes.
      }
    }
  }

  private void addQuantity(int event, String buyer, int size) {
    if (!buyer.isEmpty()) {
      touched.add(new BuyerKey(event, buyer));
      Map<String, Integer> counts = quantities.computeIfAbsent(event, unknown -> new TreeMap<>());
      if (counts.merge(buyer, size, Integer::sum) == 0) {
        counts.remove(buyer);
      }
    }
  }

  void stopTracking(int event) {
    quantities.remove(event);
    uncertain.remove(event);
    buyerOfPlace.keySet().removeIf(place -> place.event() == event);
    buyerOfOrder.keySet().removeIf(order -> order.event() == event);
  }

  /** Checks the counts that just changed, and the limit of a buyer who held or booked. */
  void check(Request request, ApplyResult result, ShardView view, List<String> faults) {
    for (BuyerKey count : touched) {
      compareBuyerCount(view, count.event(), count.buyer(), faults);
    }
    touched.clear();
    boolean took =
        result.outcome() instanceof ObjectsHeld
            || DeadlineInvariant.hasOpenedOrder(result)
            || isBooking(result)
            || (result.outcome() instanceof ObjectsBooked booking && booking.objects() > 0);
    if (took && !result.repeated()) {
      checkLimits(request.command(), view, faults);
    }
  }

  void checkAll(ShardView view, List<String> faults) {
    quantities.forEach((number, counts) ->
        counts.keySet().forEach(buyer -> compareBuyerCount(view, number, buyer, faults)));
  }

  private void compareBuyerCount(ShardView view, int number, String buyer, List<String> faults) {
    EventView event = view.event(number);
    if (event == null || uncertain.containsKey(number)) {
      return;
    }
    int count = quantities.getOrDefault(number, Map.of()).getOrDefault(buyer, 0);
    if (event.quantityOf(buyer) != count) {
      faults.add(
          "I7: %s has %d places of event %d, the engine counts %d"
              .formatted(buyer, count, event.event(), event.quantityOf(buyer)));
    }
  }

  MovedState extractEvents(Set<Integer> events) {
    Map<Integer, Map<String, Integer>> result = new TreeMap<>(quantities);
    result.keySet().retainAll(events);
    Set<Integer> unclearEvents = new LinkedHashSet<>(uncertain.keySet());
    unclearEvents.retainAll(events);
    Map<Place, String> places = new LinkedHashMap<>(buyerOfPlace);
    places.keySet().removeIf(place -> !events.contains(place.event()));
    quantities.keySet().removeAll(events);
    uncertain.keySet().removeAll(events);
    buyerOfPlace.keySet().removeAll(places.keySet());
    Map<OrderKey, String> orders = new LinkedHashMap<>(buyerOfOrder);
    orders.keySet().removeIf(order -> !events.contains(order.event()));
    buyerOfOrder.keySet().removeAll(orders.keySet());
    return new MovedState(result, unclearEvents, places, orders);
  }

  void importState(MovedState part) {
    quantities.putAll(part.quantities());
    part.uncertain().forEach(event -> uncertain.put(event, true));
    buyerOfPlace.putAll(part.buyerOfPlace());
    buyerOfOrder.putAll(part.buyerOfOrder());
  }

  private void checkLimits(Command command, ShardView view, List<String> faults) {
    switch (command) {
      case HoldObjects hold -> {
        String buyer = buyerOfToken.getOrDefault(hold.lease().token(), "");
        for (Selection selection : hold.selections()) {
          checkLimit(selection.event(), buyer, view, faults);
        }
      }
      case HoldBestAvailable hold -> {
        String buyer = buyerOfToken.getOrDefault(hold.lease().token(), "");
        checkLimit(hold.event(), buyer, view, faults);
      }
      case StartPurchase start -> checkLimits(start.hold(), view, faults);
      case ConfirmExpiredOrder confirmation ->
          orderOf(confirmation, view)
              .events()
              .forEach(event -> checkLimit(event, buyerInRequest, view, faults));
      case BookObjects book when book.token() == 0 -> {
        for (Selection selection : book.selections()) {
          checkLimit(selection.event(), book.buyer(), view, faults);
        }
      }
      default -> {
        // Takes nothing that was not counted before.
      }
    }
  }

  private static void checkLimit(int number, String buyer, ShardView view, List<String> faults) {
    EventView event = view.event(number);
    if (event == null || buyer.isEmpty()) {
      return;
    }
    int limit = event.settings().purchaseLimit();
    if (limit > 0 && event.quantityOf(buyer) > limit) {
      faults.add(
          "I7: %s has %d places of event %d, the limit is %d"
              .formatted(buyer, event.quantityOf(buyer), number, limit));
    }
  }

  private static boolean isBooking(ApplyResult result) {
    return !result.repeated()
        && result.outcome() instanceof Outcome.OrderConfirmed confirmation
        && confirmation.objects() > 0;
  }

  private static OrderView orderOf(OrderCommand command, ShardView view) {
    return Objects.requireNonNull(view.order(command.event(), command.order()));
  }
}
