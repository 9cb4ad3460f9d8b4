package io.seatkeeper.server.model;

import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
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

  static final class Till {
    final String id;
    long cash;

    Till(String id) {
      this.id = id;
    }
  }

  enum Stage {
    OPEN,
    AUTHORISED,
    RESERVED,
    BOOKED,
    ENDED
  }

  static final class Order {
    final Event event;
    final String reference;
    String key;
    final String token;
    final List<Ticket> seats;
    final Set<Event> events = new LinkedHashSet<>();

    /** The events whose cancellation took tickets from it. */
    final Set<Event> cancelledWith = new HashSet<>();

    /** The events from which staff moved a paid ticket. */
    final Set<Event> movedFrom = new HashSet<>();

    final boolean free;
    final long fee;
    Stage stage = Stage.OPEN;

    /** Where its buyer gets mail; empty when no mail is expected. */
    String mail = "";

    /** How it was to be paid later; empty if it never was. */
    String way = "";

    String payment = "";
    boolean byCard;
    boolean answered;

    /** Whether it counts towards the limit by address while it is still open. */
    boolean counted;

    /** The file that it was imported from; otherwise empty. */
    String guestList = "";

    /** What the first payment took; 0 before that. */
    long charged;

    long taken;
    long refunded;

    /** What is left of the payments that count towards its price. */
    long balance;

    long duplicatesDue;

    /** The total that its buyer was first asked to pay later. */
    long reservedTotal;

    /** What had been refunded when it ended. */
    long refundedBeforeEnd;

    Order(String reference, String key, String token, List<Ticket> seats) {
      this.event = seats.getFirst().event();
      this.reference = reference;
      this.key = key;
      this.token = token;
      this.seats = new ArrayList<>(seats);
      this.free = seats.stream().allMatch(seat -> seat.amount() == 0);
      this.fee = free ? 0 : ORDER_FEE;
      seats.forEach(seat -> events.add(seat.event()));
    }

    boolean is(Stage... stages) {
      return List.of(stages).contains(stage);
    }

    long total() {
      return fee + seats.stream().mapToLong(Ticket::amount).sum();
    }

    /** What the organiser may keep. */
    long worth() {
      return stage == Stage.BOOKED ? total() : 0;
    }

    long due() {
      return Math.max(0, balance - worth()) + duplicatesDue;
    }

    long owed() {
      return Math.max(0, worth() - balance);
    }

    void authorise(String reference) {
      stage = free ? Stage.BOOKED : Stage.AUTHORISED;
      payment = reference;
    }

    /** The price is paid: for the first time, too late, or once more by mistake. */
    void pay(String reference) {
      if (charged > 0) {
        duplicatesDue += charged;
        taken += charged;
        return;
      }
      payFirst(reference, total());
    }

    void payFirst(String reference, long amount) {
      payment = reference;
      charged = amount;
      payMore(charged);
      stage = stage == Stage.ENDED ? Stage.ENDED : Stage.BOOKED;
    }

    void payMore(long amount) {
      taken += amount;
      balance += amount;
    }

    /** Refunds all that is due, and returns the amount. */
    long refund() {
      long due = due();
      refunded += due;
      balance = Math.min(balance, worth());
      duplicatesDue = 0;
      return due;
    }

    void remove(List<Ticket> returned) {
      if (returned.size() == seats.size()) {
        end();
      } else {
        seats.removeAll(returned);
      }
    }

    /** Returns the refund for the ticket. Among equal tickets, that is the price of the first. */
    long resell(Ticket ticket) {
      Ticket first = seats.stream().filter(ticket::isLike).findFirst().orElseThrow();
      long refund = first.amount();
      first.moveTo(first.event(), first.label(), ticket.amount());
      remove(List.of(ticket));
      return refund;
    }

    boolean hasOffer(Event in) {
      return seats.stream().anyMatch(ticket -> ticket.offered && ticket.event() == in);
    }

    void end() {
      stage = Stage.ENDED;
      refundedBeforeEnd = refunded;
    }

    /** The states in which the API may show it. */
    List<String> states() {
      return switch (stage) {
        case OPEN -> List.of("open");
        case AUTHORISED, RESERVED -> List.of("confirmed");
        case BOOKED -> List.of(free ? "confirmed" : "captured");
        case ENDED ->
            charged == 0
                ? List.of("cancelled", "failed", "voided", "expired")
                : List.of(balance > 0 ? "refund-due" : "refunded");
      };
    }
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
