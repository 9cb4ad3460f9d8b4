package io.seatkeeper.server.orders.conversion;

import io.seatkeeper.core.command.OrderCommand.TicketAction;
import io.seatkeeper.core.order.IssuedFacts;
import io.seatkeeper.core.order.IssuedTicket;
import io.seatkeeper.core.order.IssuedTicket.FormerPlace;
import io.seatkeeper.core.order.IssuedTicket.State;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.order.Statement;
import io.seatkeeper.core.order.TicketChange;
import io.seatkeeper.core.order.TicketHistory;
import io.seatkeeper.core.order.TicketPlace;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.server.orders.conversion.TicketPlaces.Areas;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Works out what an order issued before feature version 33, exactly as those releases did whenever
 * they showed its tickets or receipts.
 */
final class LegacyOrderReplay {
  private final OrderView order;
  private final TicketHistory history;
  private final List<Statement> statements;
  private final TicketPlaces places;

  private LegacyOrderReplay(OrderView order, List<OrderRevision> revisions, Areas areas) {
    this.order = order;
    this.history = order.annotations().tickets();
    this.statements =
        revisions.isEmpty() ? List.of() : OrderRevisions.statementsOf(order, revisions);
    this.places = replayTickets(areas);
  }

  /**
   * @param revisions since the order got its tickets, oldest first
   */
  static IssuedFacts factsOf(OrderView order, List<OrderRevision> revisions, Areas areas) {
    if (revisions.isEmpty() && !order.hasTickets()) {
      return IssuedFacts.NOTHING;
    }
    LegacyOrderReplay replay = new LegacyOrderReplay(order, revisions, areas);
    long endedWallMillis =
        revisions.stream()
            .filter(revision -> !revision.booked())
            .mapToLong(OrderRevision::wallMillis)
            .findFirst()
            .orElse(0);
    return new IssuedFacts(
        replay.currentTickets(), replay.removedTickets(), replay.statements, endedWallMillis);
  }

  private TicketPlaces replayTickets(Areas areas) {
    if (!order.hasChangedTickets()) {
      return TicketPlaces.of(order.lines());
    }
    List<Statement> exchanges = statements.stream().skip(1).toList();
    // The correction that ends an order is no exchange.
    int corrections = order.state().isBooked() ? order.corrections().count() : exchanges.size();
    List<OrderLine> paidLines =
        statements.isEmpty() ? order.lines() : statements.getFirst().added();
    return TicketPlaces.of(paidLines, exchanges, order.lines(), areas, history, corrections);
  }

  private List<IssuedTicket> currentTickets() {
    Map<TicketPlace, List<FormerPlace>> formerPlaces =
        places.former().stream()
            .collect(
                Collectors.groupingBy(
                    IssuedFacts.FormerTicket::replacement,
                    Collectors.mapping(
                        former -> new FormerPlace(former.ticket(), former.reusedWallMillis()),
                        Collectors.toList())));
    State state =
        order.hasTickets() ? State.VALID : isEndedByResale() ? State.RESOLD : State.CANCELLED;
    List<IssuedTicket> tickets = new ArrayList<>();
    for (IssuedTicket ofLine : IssuedTicket.of(order.lines())) {
      TicketPlace place = places.places().get(tickets.size());
      tickets.add(
          new IssuedTicket(
              places.numbers().get(tickets.size()),
              ofLine.line(),
              place.ordinal(),
              state,
              formerPlaces.getOrDefault(place, List.of())));
    }
    return tickets;
  }

  /** The ticket whose resale ended its order is still in the lines. */
  private boolean isEndedByResale() {
    return !order.hasTickets()
        && history.changesOf(TicketAction.RESELL).stream()
            .anyMatch(resale ->
                resale.corrections() == order.corrections().count() - 1
                    && places.places().equals(List.of(resale.place())));
  }

  private List<IssuedTicket> removedTickets() {
    List<IssuedTicket> tickets = new ArrayList<>();
    places
        .returned()
        .forEach((number, place) -> tickets.add(removed(number, place, State.CANCELLED)));
    List<TicketChange> resales = history.changesOf(TicketAction.RESELL);
    for (TicketChange resale : resales.subList(0, resales.size() - (isEndedByResale() ? 1 : 0))) {
      int number = places.resold().getOrDefault(resale.corrections(), 0);
      tickets.add(removed(number, resale.place(), State.RESOLD));
    }
    return tickets;
  }

  /** Those releases did not record which of equal tickets had which price. */
  private IssuedTicket removed(int number, TicketPlace place, State state) {
    OrderLine unpriced = new OrderLine(place.event(), place.object(), 1, place.ticketType(), 0, 0);
    OrderLine line =
        order.corrections().returned().reversed().stream()
            .filter(returned ->
                returned.objectKey() == unpriced.objectKey()
                    && returned.ticketType().equals(place.ticketType()))
            .findFirst()
            .orElse(unpriced);
    return new IssuedTicket(number, line.withQuantity(1), place.ordinal(), state, List.of());
  }
}
