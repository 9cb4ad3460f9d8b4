package io.seatkeeper.simulation.check;

import io.seatkeeper.core.codec.OrderCodec;
import io.seatkeeper.core.command.Command.BookObjects;
import io.seatkeeper.core.command.Command.ChangeObjectStatus;
import io.seatkeeper.core.command.Command.ChangePlaces;
import io.seatkeeper.core.command.Command.ReleaseObjects;
import io.seatkeeper.core.command.Command.RestoreBookings;
import io.seatkeeper.core.command.Command.RestoredBooking;
import io.seatkeeper.core.command.Command.RestoredOrder;
import io.seatkeeper.core.command.ObjectStatusStep;
import io.seatkeeper.core.command.OrderCommand;
import io.seatkeeper.core.command.OrderCommand.CancelOrder;
import io.seatkeeper.core.command.OrderCommand.ConfirmOrder;
import io.seatkeeper.core.command.OrderCommand.CorrectOrder;
import io.seatkeeper.core.command.OrderCommand.TicketAction;
import io.seatkeeper.core.command.OrderCommand.VoidOrder;
import io.seatkeeper.core.command.OrderItem;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.outcome.ApplyResult;
import io.seatkeeper.core.outcome.Change.ObjectChanged;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.ObjectsBooked;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.EventView.AreaShareView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The bookings acknowledged to callers, recorded from requests and responses only. Checks I3:
 * nothing acknowledged is lost and nothing is applied twice.
 */
final class AcknowledgedBookings {
  private final Map<HeldObjectRef, Map<String, Integer>> booked = new LinkedHashMap<>();
  private final Set<HeldObjectRef> touched = new LinkedHashSet<>();

  /** Records the bookings that a response adds or removes. Not for repeated responses. */
  void recordResponse(Request request, ApplyResult result, ShardView view, List<String> faults) {
    if (request.command() instanceof BookObjects book
        && result.outcome() instanceof ObjectsBooked booking) {
      recordBooking(book, booking, view, faults);
    } else if (result.outcome() instanceof Outcome.Done) {
      switch (request.command()) {
        case ReleaseObjects release -> recordRelease(release);
        case ChangeObjectStatus status -> recordStatusChange(status);
        case ChangePlaces change -> change.steps().forEach(step -> recordStep(step, view));
        case RestoreBookings restore -> recordRestore(restore, view);
        case ConfirmOrder confirm -> {
          if (IdempotencyInvariant.orderChanged(result)) {
            recordOrder(confirm, 1, view);
          }
        }
        case OrderCommand.ConfirmExpiredOrder confirmation -> {
          if (IdempotencyInvariant.orderChanged(result)) {
            recordOrder(confirmation, 1, view);
          }
        }
        case OrderCommand.ChangeTicket ticket -> {
          if (result.outcome() instanceof Outcome.OrderConfirmed outcome && outcome.objects() > 0) {
            add(
                new HeldObjectRef(ticket.event(), ticket.object()),
                ticket.order(),
                ticket.action() == TicketAction.OFFER_RETURN ? -1 : 1);
          }
        }
        case CancelOrder cancel -> recordOrderEnd(cancel, result, view);
        case OrderCommand.RecordProviderRefund refund
            when result.outcome() instanceof Outcome.OrderCancelled ->
            recordOrderEnd(refund, result, view);
        case VoidOrder voidOrder -> recordOrderEnd(voidOrder, result, view);
        case CorrectOrder correct -> {
          correct.returned().forEach(item -> add(item, correct, -1));
          correct.taken().forEach(place -> add(place.item(), correct, 1));
        }
        default -> {
          // Takes no booking from anybody.
        }
      }
    }
  }

  void removeEvent(int event) {
    booked.keySet().removeIf(place -> place.event() == event);
  }

  private int bookedQuantity(HeldObjectRef place, String order) {
    return booked.getOrDefault(place, Map.of()).getOrDefault(order, 0);
  }

  private void add(HeldObjectRef place, String order, int quantity) {
    touched.add(place);
    Map<String, Integer> owners = booked.computeIfAbsent(place, unknown -> new TreeMap<>());
    if (owners.merge(order, quantity, Integer::sum) <= 0) {
      owners.remove(order);
    }
    if (owners.isEmpty()) {
      booked.remove(place);
    }
  }

  private void add(OrderItem item, CorrectOrder correct, int sign) {
    add(new HeldObjectRef(item.event(), item.object()), correct.order(), sign * item.quantity());
  }

  private void removeBookings(HeldObjectRef place) {
    touched.add(place);
    booked.remove(place);
  }

  /** An order that was not booked had nothing to lose. */
  private void recordOrderEnd(OrderCommand command, ApplyResult result, ShardView view) {
    boolean wasBooked =
        result.changes().stream()
            .anyMatch(change ->
                change instanceof ObjectChanged object && object.order().equals(command.order()));
    if (wasBooked) {
      recordOrder(command, -1, view);
    }
  }

  /** Adds ({@code sign} 1) or removes ({@code sign} -1) the bookings of an order's lines. */
  private void recordOrder(OrderCommand command, int sign, ShardView view) {
    OrderView order = view.order(command.event(), command.order());
    for (OrderLine line : order == null ? List.<OrderLine>of() : order.lines()) {
      if (view.event(line.event()) != null) {
        add(
            new HeldObjectRef(line.event(), line.object()),
            command.order(),
            sign * line.quantity());
      }
    }
  }

  private void recordRestore(RestoreBookings command, ShardView view) {
    for (RestoredOrder restoredOrder : command.orders()) {
      OrderView order = OrderCodec.decode(restoredOrder.order());
      for (HeldObjectRef place : List.copyOf(booked.keySet())) {
        EventView event = view.event(place.event());
        if (event != null && event.group().equals(order.group())) {
          add(place, order.reference(), -bookedQuantity(place, order.reference()));
        }
      }
      for (OrderLine line : order.annotations().tickets().withoutOffered(order.lines())) {
        if (order.state().isBooked() && view.event(line.event()) != null) {
          add(new HeldObjectRef(line.event(), line.object()), order.reference(), line.quantity());
        }
      }
    }
    for (RestoredBooking booking : command.bookings()) {
      HeldObjectRef place = new HeldObjectRef(booking.event(), booking.object());
      add(
          place,
          booking.reference(),
          booking.quantity() - bookedQuantity(place, booking.reference()));
    }
  }

  private void recordBooking(
      BookObjects book, ObjectsBooked booking, ShardView view, List<String> faults) {
    boolean allHad = true;
    int selectedCount = 0;
    for (Selection selection : book.selections()) {
      for (int position = 0; position < selection.size(); position++) {
        selectedCount++;
        HeldObjectRef place = new HeldObjectRef(selection.event(), selection.object(position));
        int quantity = isArea(place, view) ? selection.quantity(position) : 1;
        allHad &= bookedQuantity(place, book.order()) >= quantity;
        if (booking.objects() > 0) {
          add(place, book.order(), quantity);
        }
      }
    }
    if (allHad != (booking.objects() == 0)) {
      faults.add("I3: order " + book.order() + " was booked twice, or not at all: " + booking);
    }
    if (booking.objects() != 0 && booking.objects() != selectedCount) {
      faults.add("I5: only some of the objects were booked: " + booking);
    }
  }

  private static boolean isArea(HeldObjectRef place, ShardView view) {
    EventView event = view.event(place.event());
    return event != null && event.venue().areaOf(place.object()) >= 0;
  }

  private void recordRelease(ReleaseObjects release) {
    if (release.token() != 0) {
      return;
    }
    for (Selection selection : release.selections()) {
      for (int position = 0; position < selection.size(); position++) {
        HeldObjectRef place = new HeldObjectRef(selection.event(), selection.object(position));
        if (release.order().isEmpty()) {
          removeBookings(place);
        } else {
          add(place, release.order(), -selection.quantity(position));
        }
      }
    }
  }

  private void recordStatusChange(ChangeObjectStatus command) {
    for (Selection selection : command.selections()) {
      for (int position = 0; position < selection.size(); position++) {
        removeBookings(new HeldObjectRef(selection.event(), selection.object(position)));
      }
    }
  }

  private void recordStep(ObjectStatusStep step, ShardView view) {
    HeldObjectRef place = new HeldObjectRef(step.event(), step.object());
    if (!isArea(place, view)) {
      removeBookings(place);
    } else if (step.isRelease() && step.token() == 0) {
      add(place, step.order(), -step.quantity());
    }
    if (step.isBooking()) {
      add(place, step.order(), step.quantity());
    }
  }

  /** Compares only the objects recorded since the last call. */
  void compareTouched(ShardView view, List<String> faults) {
    for (HeldObjectRef place : touched) {
      EventView event = view.event(place.event());
      Map<String, Integer> actual = new TreeMap<>();
      if (event != null) {
        addBookings(event, place.object(), actual);
      }
      compare(place, actual, faults);
    }
    touched.clear();
  }

  /** Adds to {@code faults} every acknowledged booking that is not there, or there twice. */
  void compare(Iterable<EventView> events, List<String> faults) {
    Map<HeldObjectRef, Map<String, Integer>> actual = new HashMap<>();
    for (EventView event : events) {
      for (int object = 0; object < event.venue().objectCount(); object++) {
        Map<String, Integer> owners = new TreeMap<>();
        addBookings(event, object, owners);
        if (!owners.isEmpty()) {
          actual.put(new HeldObjectRef(event.event(), object), owners);
        }
      }
    }
    if (!actual.equals(booked)) {
      booked.keySet().forEach(place -> compare(place, actual.get(place), faults));
      actual.forEach((place, owners) -> compare(place, owners, faults));
    }
  }

  private void compare(
      HeldObjectRef place, @Nullable Map<String, Integer> actual, List<String> faults) {
    Map<String, Integer> expected = booked.getOrDefault(place, Map.of());
    if (!expected.equals(actual == null ? Map.of() : actual)) {
      faults.add("I3: acknowledged of " + place + ": " + expected + ", there is " + actual);
    }
  }

  private static void addBookings(EventView event, int object, Map<String, Integer> actual) {
    if (event.venue().areaOf(object) < 0) {
      if (!event.order(object).isEmpty()) {
        actual.put(event.order(object), 1);
      }
      return;
    }
    for (AreaShareView share : event.areaShares(object)) {
      if (!share.order().isEmpty()) {
        actual.merge(share.order(), share.quantity(), Integer::sum);
      }
    }
  }

  Map<HeldObjectRef, Map<String, Integer>> extractEvents(Set<Integer> events) {
    Map<HeldObjectRef, Map<String, Integer>> result = new LinkedHashMap<>(booked);
    result.keySet().removeIf(place -> !events.contains(place.event()));
    booked.keySet().removeAll(result.keySet());
    return result;
  }

  void importBookings(Map<HeldObjectRef, Map<String, Integer>> notes) {
    booked.putAll(notes);
  }
}
