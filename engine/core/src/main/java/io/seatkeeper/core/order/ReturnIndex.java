package io.seatkeeper.core.order;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The tickets offered for return, by event and object, oldest first. Derived from the orders. */
public final class ReturnIndex {
  private final TreeMap<Integer, TreeMap<Integer, Offers>> events = new TreeMap<>();
  private final TreeMap<String, List<TicketChange>> sellers = new TreeMap<>();

  /** An offered ticket, with the reference of the seller's order. */
  public record Offer(String order, TicketChange ticket) {
    /** Tickets for the same object are resold in this order. */
    public static Comparator<Offer> oldestFirst() {
      return Comparator.comparingLong((Offer offer) -> offer.ticket.wallMillis())
          .thenComparing(Offer::order)
          .thenComparingInt(offer -> offer.ticket.ordinal());
    }
  }

  /**
   * The offered tickets of one object. Callers must not modify the sets.
   *
   * @param unbooked those that no order has claimed
   * @param booked those that an open or unpaid order has claimed
   */
  public record Offers(NavigableSet<Offer> unbooked, NavigableSet<Offer> booked) {
    private NavigableSet<Offer> setFor(TicketChange ticket) {
      return ticket.buyerOrder().isEmpty() ? unbooked : booked;
    }
  }

  public boolean isEmpty() {
    return events.isEmpty();
  }

  public boolean hasOffers(int event) {
    return !isEmpty() && events.containsKey(event);
  }

  /** Null if no ticket for the object is offered. */
  public @Nullable Offers offersOf(int event, int object) {
    TreeMap<Integer, Offers> objects = events.get(event);
    return objects == null ? null : objects.get(object);
  }

  /** All offered tickets of an event, by object. */
  public List<Offer> offersOf(int event) {
    TreeMap<Integer, Offers> objects = events.get(event);
    return objects == null
        ? List.of()
        : objects.values().stream()
            .flatMap(offers ->
                Stream.concat(offers.unbooked.stream(), offers.booked.stream())
                    .sorted(Offer.oldestFirst()))
            .toList();
  }

  /** The tickets that a buyer offers, in no particular order. Callers must not modify the list. */
  public List<TicketChange> offeredBy(String buyer) {
    return sellers.getOrDefault(buyer, List.of());
  }

  public void add(String order, String buyer, TicketHistory history) {
    for (TicketChange ticket : history.offeredTickets()) {
      sellers.computeIfAbsent(buyer, _ -> new ArrayList<>()).add(ticket);
      events
          .computeIfAbsent(ticket.event(), _ -> new TreeMap<>())
          .computeIfAbsent(
              ticket.object(),
              _ ->
                  new Offers(
                      new TreeSet<>(Offer.oldestFirst()), new TreeSet<>(Offer.oldestFirst())))
          .setFor(ticket)
          .add(new Offer(order, ticket));
    }
  }

  public void remove(String order, String buyer, TicketHistory history) {
    for (TicketChange ticket : history.offeredTickets()) {
      sellers.computeIfPresent(
          buyer, (_, tickets) -> tickets.remove(ticket) && tickets.isEmpty() ? null : tickets);
      TreeMap<Integer, Offers> objects = events.get(ticket.event());
      Offers offers = objects == null ? null : objects.get(ticket.object());
      if (objects != null && offers != null) {
        offers.setFor(ticket).remove(new Offer(order, ticket));
        if (offers.unbooked.isEmpty() && offers.booked.isEmpty()) {
          objects.remove(ticket.object());
        }
        if (objects.isEmpty()) {
          events.remove(ticket.event());
        }
      }
    }
  }
}
