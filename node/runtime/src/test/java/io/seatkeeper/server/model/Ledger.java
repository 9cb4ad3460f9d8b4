package io.seatkeeper.server.model;

import io.seatkeeper.server.model.Tills.Till;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What the node must say after a run, worked out from the requests alone. */
final class Ledger {
  static final int SEATS = 40;
  static final long TICKET_FEE = 150;
  static final long ORDER_FEE = 100;

  final List<Event> events = new ArrayList<>();
  final List<Order> orders = new ArrayList<>();
  final List<Basket> baskets = new ArrayList<>();
  final List<Cart> carts = new ArrayList<>();
  final List<Fan> fans = new ArrayList<>();

  /** The recipients of transfers who were not erased. */
  final List<Ticket.Friend> friends = new ArrayList<>();

  final List<Reissues.Withdrawn> withdrawn = new ArrayList<>();
  final Set<String> askedForLinks = new HashSet<>();
  final List<Till> tills = new ArrayList<>();
  final Map<Workspace, Till> openTills = new HashMap<>();

  /** The mail addresses that orders had before their buyers were erased. */
  final Map<Order, String> erased = new HashMap<>();

  /** The mail addresses whose marketing consent was withdrawn. */
  final Map<Order, String> unsubscribed = new HashMap<>();

  static final class Event {
    final Workspace workspace;
    final String key;

    /** Labels that are booked without an order. */
    final Set<String> bookings = new TreeSet<>();

    final Set<SaleConditions.Condition> conditions = EnumSet.noneOf(SaleConditions.Condition.class);

    long price;
    int capacity = Fixture.FLOOR_CAPACITY;
    boolean cancelled;
    boolean hasCode;
    boolean hasAdultTier;

    /** {@link Instant#MAX} without a date. */
    Instant starts = Instant.MAX;

    Event(Workspace workspace, String key, long price) {
      this.workspace = workspace;
      this.key = key;
      this.price = price;
    }

    boolean isPaused() {
      return conditions.contains(SaleConditions.Condition.PAUSED);
    }

    EventSettings settings() {
      return new EventSettings(
          price, capacity, cancelled, hasCode, hasAdultTier, starts, Set.copyOf(conditions));
    }

    void restore(EventSettings settings) {
      price = settings.price;
      capacity = settings.capacity;
      cancelled = settings.cancelled;
      hasCode = settings.hasCode;
      hasAdultTier = settings.hasAdultTier;
      starts = settings.starts;
      conditions.clear();
      conditions.addAll(settings.conditions);
    }

    /** The event that going live makes of it. */
    Event in(Workspace live) {
      Event copy = new Event(live, key, price);
      copy.restore(settings());
      copy.cancelled = false;
      return copy;
    }

    String group() {
      return key.substring(0, key.indexOf('.'));
    }
  }

  /** The part of an event that a restore takes back. */
  record EventSettings(
      long price,
      int capacity,
      boolean cancelled,
      boolean hasCode,
      boolean hasAdultTier,
      Instant starts,
      Set<SaleConditions.Condition> conditions) {}

  /** Held places that are not ordered yet, one label for each ticket. */
  record Cart(Event event, String token, List<String> labels) {}

  record Basket(String name, List<Order> orders) {}

  enum Stage {
    OPEN,
    AUTHORISED,
    RESERVED,
    BOOKED,
    ENDED
  }

  /** Test mode's events begin anew in the live workspace; its sales stay behind. */
  void goLive(Workspace trial, Workspace live) {
    events.replaceAll(event -> event.workspace.equals(trial) ? event.in(live) : event);
    orders.removeIf(order -> order.event.workspace.equals(trial));
    baskets.removeIf(basket -> !orders.containsAll(basket.orders()));
    erased.keySet().retainAll(orders);
    openTills.remove(trial);
    carts.clear();
    fans.clear();
  }

  /** The orders whose first date is among these. */
  List<Order> ordersOf(List<Event> dates) {
    return orders.stream().filter(order -> dates.contains(order.event)).toList();
  }

  Stream<Ticket> tickets(Predicate<Order> wanted) {
    return orders.stream().filter(wanted).flatMap(order -> order.seats.stream());
  }

  Stream<Ticket> validTickets() {
    return tickets(order -> order.is(Stage.BOOKED));
  }

  /** The labels of an event that an order or a booking has. */
  List<String> taken(Event event) {
    return Stream.concat(
            event.bookings.stream(),
            orders.stream()
                .filter(order -> order.stage != Stage.ENDED)
                .flatMap(order -> order.seats.stream())
                .filter(seat -> seat.event() == event)
                .map(Ticket::label))
        .toList();
  }

  /** The first free seats, so that seats are sold again as soon as they are returned. */
  List<Ticket> free(Event event, int count) {
    List<String> taken = new ArrayList<>(taken(event));
    carts.stream().filter(cart -> cart.event == event).forEach(cart -> taken.addAll(cart.labels));
    return IntStream.rangeClosed(1, SEATS)
        .mapToObj(number -> "A-" + number)
        .filter(label -> !taken.contains(label))
        .limit(count)
        .map(label -> new Ticket(event, label, event.price == 0 ? 0 : event.price + TICKET_FEE))
        .toList();
  }

  /** Frees the seats of cancelled events. An authorised order for other dates too is paid first. */
  boolean applyCancellations() {
    boolean changed = false;
    for (Order order : orders) {
      List<Ticket> lost = order.seats.stream().filter(seat -> seat.event().cancelled).toList();
      boolean waits = order.is(Stage.AUTHORISED) && lost.size() < order.seats.size();
      if (!order.is(Stage.ENDED) && !lost.isEmpty() && !waits) {
        if (order.is(Stage.BOOKED)) {
          lost.forEach(ticket -> order.cancelledWith.add(ticket.event()));
        }
        order.remove(order.is(Stage.OPEN) ? order.seats : lost);
        changed = true;
      }
    }
    return changed;
  }
}
