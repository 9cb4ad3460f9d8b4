package io.seatkeeper.simulation.check;

import io.seatkeeper.core.chart.ObjectKind;
import io.seatkeeper.core.chart.VenueObject;
import io.seatkeeper.core.command.OrderCommand.TicketAction;
import io.seatkeeper.core.command.SaleState;
import io.seatkeeper.core.command.WaitingListCommand.Mode;
import io.seatkeeper.core.outcome.ApplyResult;
import io.seatkeeper.core.outcome.Change;
import io.seatkeeper.core.outcome.Change.ObjectChanged;
import io.seatkeeper.core.outcome.Change.OrderChanged;
import io.seatkeeper.core.outcome.Change.Reason;
import io.seatkeeper.core.pricing.PublicCategories;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.EventView.AreaShareView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.waitinglist.WaitingListSnapshot.Header;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Checks returns and waiting lists in the events that a request has changed. */
final class ResaleInvariant {
  private ResaleInvariant() {}

  static void check(ApplyResult result, ShardView view, List<String> faults) {
    for (int number : result.changes().stream().map(Change::event).distinct().toList()) {
      EventView event = view.event(number);
      if (event != null) {
        event.returnOffers().stream()
            .map(offer -> offer.ticket().object())
            .distinct()
            .forEach(object -> checkTickets(event, object, view, faults));
        checkNothingWantedIsPublic(view, event, result, faults);
      }
    }
    for (Change change : result.changes()) {
      if (change instanceof OrderChanged update && update.action() == TicketAction.RESELL) {
        checkSeller(view.order(update.event(), update.order()), faults);
      }
    }
  }

  /** Valid tickets, offered ones included, never outnumber the places. */
  private static void checkTickets(
      EventView event, int object, ShardView view, List<String> faults) {
    boolean area = event.venue().areaOf(object) >= 0;
    int tickets =
        area ? event.areaBooked(object) : event.statusCode(object) > EventView.HELD ? 1 : 0;
    for (OrderView order : view.orders(event.event())) {
      tickets -= order.awaitsPayment() ? order.quantityOf(event.event(), object) : 0;
      tickets +=
          order.state().isBooked()
              ? order.annotations().tickets().offeredCount(event.event(), object)
              : 0;
    }
    int capacity = event.venue().object(object).capacity();
    if (tickets > (area ? capacity : Math.min(1, capacity))) {
      faults.add(
          "I8: %d valid tickets for object %d of event %d"
              .formatted(tickets, object, event.event()));
    }
  }

  /** The organiser keeps no more of a seller's money than the remaining tickets cost. */
  private static void checkSeller(@Nullable OrderView order, List<String> faults) {
    if (order != null) {
      long keeps = order.totalPaid() - order.refunded() - order.refundDue();
      if (keeps > (order.state().isBooked() ? order.total() : order.retained())) {
        faults.add("I8: a seller has neither the ticket nor a refund: " + order);
      }
    }
  }

  /** A released seat is not left on public sale while the list has less than it wants. */
  private static void checkNothingWantedIsPublic(
      ShardView view, EventView event, ApplyResult result, List<String> faults) {
    Header header = event.waitingList().header();
    if (header.mode() == Mode.CLOSED
        || event.sale().state() == SaleState.CLOSED
        || event.deleted()) {
      return;
    }
    for (Change change : result.changes()) {

      if (change instanceof ObjectChanged objectChange
          && objectChange.event() == event.event()
          && objectChange.reason() == Reason.RELEASED
          && !result.followUps().contains(change)) {
        VenueObject seat = event.venue().object(objectChange.object());
        boolean isPublic =
            seat.kind() == ObjectKind.SEAT
                && !seat.accessible()
                && !seat.companion()
                && event.stateByte(objectChange.object()) == EventView.FREE
                && event.channel(objectChange.object()).isEmpty()
                && PublicCategories.includes(view, event, seat.category());
        if (isPublic
            && countSetAsidePlaces(event, seat.category())
                < event
                    .waitingList()
                    .ticketsWanted(event.venue().categories().get(seat.category()).key())) {
          faults.add("I9: a seat that the waiting list wants is on public sale: " + objectChange);
        }
      }
    }
  }

  private static int countSetAsidePlaces(EventView event, int category) {
    long token = event.waitingList().header().holdToken();
    int places = 0;
    for (int object = 0; token != 0 && object < event.venue().objectCount(); object++) {
      if (event.venue().object(object).category() == category) {
        places +=
            event.venue().areaOf(object) < 0
                ? (event.token(object) == token ? 1 : 0)
                : event.areaShares(object).stream()
                    .filter(share -> share.token() == token)
                    .mapToInt(AreaShareView::quantity)
                    .sum();
      }
    }
    return places;
  }
}
