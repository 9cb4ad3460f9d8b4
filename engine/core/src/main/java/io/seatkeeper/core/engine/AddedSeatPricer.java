package io.seatkeeper.core.engine;

import io.seatkeeper.core.command.OrderCode;
import io.seatkeeper.core.command.OrderCommand.NewPlace;
import io.seatkeeper.core.command.OrderItem;
import io.seatkeeper.core.command.Prices;
import io.seatkeeper.core.command.Prices.Price;
import io.seatkeeper.core.command.Prices.TicketType;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.order.ReturnIndex;
import io.seatkeeper.core.order.TicketChange;
import io.seatkeeper.core.order.TicketCounts;
import io.seatkeeper.core.order.TierAllocation;
import io.seatkeeper.core.order.TierStatus;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.pricing.OrderPricer;
import io.seatkeeper.core.pricing.TierBudget;
import io.seatkeeper.core.state.EventState;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardState;
import io.seatkeeper.core.version.VersionedFeature;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Prices the tickets that one correction adds to an order. */
final class AddedSeatPricer {
  private final ShardState state;
  private final SelectionCheck selectionCheck;
  private final OrderView order;
  private final boolean keepsTerms;

  private final List<OrderLine> unpaired;
  private final List<OrderLine> lines = new ArrayList<>();
  private final TicketCounts added = new TicketCounts();

  AddedSeatPricer(
      ShardState state, SelectionCheck selectionCheck, OrderView order, List<OrderLine> returns) {
    this.state = state;
    this.selectionCheck = selectionCheck;
    this.order = order;
    this.keepsTerms = VersionedFeature.EXCHANGE_TERMS.isEnabledAt(state.featureVersion());

    this.unpaired = new ArrayList<>(keepsTerms ? returns : List.of());
    added.subtract(returns);
  }

  List<OrderLine> lines() {
    return lines;
  }

  /**
   * Prices places; returns null on success. Each replaces a returned ticket of the same place, or
   * else the next one, as its holder does.
   */
  @Nullable Rejected price(List<NewPlace> places) {
    countLostClaims(places);
    List<List<OrderLine>> replacedLines = new ArrayList<>();
    for (NewPlace place : places) {
      OrderItem item = place.item();
      replacedLines.add(new ArrayList<>());
      pairWithReturned(
          item,
          replacedLines.getLast(),
          old -> old.event() == item.event() && old.object() == item.object());
    }

    List<Part> parts = new ArrayList<>();
    for (int i = 0; i < places.size(); i++) {
      NewPlace place = places.get(i);
      int unpairedCount = pairWithReturned(place.item(), replacedLines.get(i), _ -> true);
      replacedLines.get(i).forEach(old -> parts.add(replacementFor(old, place)));
      if (unpairedCount > 0) {
        parts.add(new Part(place, unpairedCount, place.item().ticketType(), null));
      }
    }

    // Tickets without a type get the tiers that the others leave.
    parts.forEach(part -> added.add(part.place.item().event(), part.type, part.quantity));
    Rejected rejection = null;
    for (Part part : parts) {
      rejection = rejection == null ? pricePart(part) : rejection;
    }
    return rejection;
  }

  /**
   * Some tickets of a place.
   *
   * @param kept the returned line whose price they keep; otherwise null
   */
  private record Part(NewPlace place, int quantity, String type, @Nullable OrderLine kept) {}

  /** Moves matching returned tickets to an item, and returns how many it still lacks. */
  private int pairWithReturned(
      OrderItem item, List<OrderLine> pairedLines, Predicate<OrderLine> matches) {
    int shortfall = item.quantity() - pairedLines.stream().mapToInt(OrderLine::quantity).sum();
    for (int i = 0; i < unpaired.size(); i++) {
      OrderLine old = unpaired.get(i);
      int quantity = matches.test(old) ? Math.min(shortfall, old.quantity()) : 0;
      if (quantity > 0) {
        pairedLines.add(old.withQuantity(quantity));
        unpaired.set(i, old.withQuantity(old.quantity() - quantity));
        shortfall -= quantity;
      }
    }
    return shortfall;
  }

  /** Keeps the type that staff have not changed, and the price unless the list price differs. */
  private Part replacementFor(OrderLine old, NewPlace place) {
    OrderItem item = place.item();
    if (!item.ticketType().isEmpty()) {
      return new Part(place, old.quantity(), item.ticketType(), null);
    }

    EventState from = selectionCheck.checkedEvent(old.event());
    EventState to = selectionCheck.checkedEvent(item.event());
    Price before = OrderPricer.listPrice(from.view(), old.object(), old.ticketType());
    Price now = OrderPricer.listPrice(to.view(), item.object(), old.ticketType());
    boolean sameCategory =
        old.event() == item.event()
            && from.venue().object(old.object()).category()
                == to.venue().object(item.object()).category();
    boolean samePrice =
        before != null
            && now != null
            && before.amount() == now.amount()
            && order.currency().equals(to.prices().currency());
    return place.price() == NewPlace.CURRENT && (sameCategory || samePrice)
        ? new Part(place, old.quantity(), old.ticketType(), old)
        : new Part(place, old.quantity(), now == null ? "" : old.ticketType(), null);
  }

  private @Nullable Rejected pricePart(Part part) {
    EventState event = selectionCheck.checkedEvent(part.place.item().event());
    int object = part.place.item().object();
    OrderLine keptLine = part.kept;
    if (keptLine != null) {
      new OrderLine(
              event.number(),
              object,
              part.quantity,
              part.type,
              keptLine.price(),
              keptLine.fee(),
              keptLine.typeName())
          .appendTo(lines);
      return null;
    }

    Prices prices = event.prices();
    if (!prices.isFree()
        && !order.currency().isEmpty()
        && !order.currency().equals(prices.currency())) {
      return new Rejected(Rejection.CURRENCIES_DIFFER, event.key());
    }

    List<OrderItem> items =
        List.of(new OrderItem(event.number(), object, part.quantity, part.type));
    long price = part.place.price();
    if (part.type.isEmpty() && prices.hasTiers() && keepsTerms && !isComplimentary()) {
      items =
          new TierAllocation(
                  items,
                  _ -> prices,
                  (number, key) -> ticketsOrdered(number, key) + added.count(number, key),
                  state.wallMillis())
              .items();
      items.forEach(item -> added.add(item.event(), item.ticketType(), item.quantity()));
      if (price == NewPlace.CURRENT && hasTierEnded(event, items.getLast())) {
        return Objects.requireNonNullElse(
            addAtListPrices(items.subList(0, items.size() - 1)),
            new Rejected(Rejection.TICKET_TYPE_NOT_ON_SALE, items.getLast().ticketType()));
      }
    } else if (part.type.isEmpty() && prices.hasTiers()) {
      added.add(event.number(), prices.ticketTypes().getFirst().key(), part.quantity);
    }
    return price == NewPlace.CURRENT ? addAtListPrices(items) : addAtPrice(event, items, price);
  }

  /** Whether a default tier has ended while other types have not. Staff then choose one. */
  private boolean hasTierEnded(EventState event, OrderItem item) {
    List<String> current =
        event.prices().ticketTypes().stream()
            .filter(type -> !TierStatus.hasEnded(type.tier(), state.wallMillis()))
            .map(TicketType::key)
            .toList();
    return !current.contains(item.ticketType())
        && current.stream()
            .anyMatch(type -> OrderPricer.listPrice(event.view(), item.object(), type) != null);
  }

  private @Nullable Rejected addAtListPrices(List<OrderItem> items) {
    OrderPricer pricer = new OrderPricer(state.view());
    Rejected rejection = pricer.addItems(items);
    pricer.quote().lines().forEach(line -> line.appendTo(lines));
    return rejection;
  }

  private @Nullable Rejected addAtPrice(EventState event, List<OrderItem> items, long price) {
    List<String> types = event.prices().ticketTypes().stream().map(TicketType::key).toList();
    for (OrderItem item : items) {
      String type =
          item.ticketType().isEmpty() && !types.isEmpty() ? types.getFirst() : item.ticketType();
      if (!type.isEmpty() && !types.contains(type)) {
        return new Rejected(
            Rejection.TICKET_TYPE_NOT_OFFERED, SelectionCheck.label(event, item.object()));
      }
      String name = OrderPricer.typeName(state.view(), item.event(), type);
      new OrderLine(item.event(), item.object(), item.quantity(), type, price, 0, name)
          .appendTo(lines);
    }
    return null;
  }

  /**
   * Staff may exchange a ticket after its tier has ended, but not exceed its quantity or take an
   * offer's ticket.
   */
  @Nullable Rejected checkTiers() {
    if (isComplimentary()) {
      return null;
    }
    Rejected rejection = selectionCheck.checkTierQuantities(lines, added);
    return rejection == null && keepsTerms
        ? TierBudget.checkOffers(state.view(), 0, lines, added)
        : rejection;
  }

  /** An unpaid order has a seller's room in a tier only together with that seller's place. */
  private void countLostClaims(List<NewPlace> places) {
    for (ReturnIndex.Offer claim : state.view().returnsClaimedBy(order)) {
      TicketChange ticket = claim.ticket();
      if (unpaired.stream().anyMatch(ticket::matchesLine)
          && places.stream()
              .map(NewPlace::item)
              .noneMatch(
                  item -> item.event() == ticket.event() && item.object() == ticket.object())) {
        added.add(ticket.event(), ticket.ticketType(), 1);
      }
    }
  }

  private int ticketsOrdered(int event, String type) {
    return state.orders().ticketsOrdered(event, type, state.featureVersion());
  }

  private boolean isComplimentary() {
    return order.code().equals(OrderCode.COMPLIMENTARY.code());
  }

  /** A line's discount against current prices, which is its promo code's if they are unchanged. */
  static long discountOf(OrderLine line, EventState event) {
    Prices prices = event.prices();
    Price price = OrderPricer.listPrice(event.view(), line.object(), line.ticketType());
    if (price == null || price.amount() == 0) {
      return 0;
    }
    long now = line.quantity() * (price.amount() + prices.feePerTicket());
    return Math.max(0, now - line.amount());
  }
}
