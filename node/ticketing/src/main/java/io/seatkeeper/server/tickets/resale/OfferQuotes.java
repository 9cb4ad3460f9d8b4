package io.seatkeeper.server.tickets.resale;

import io.seatkeeper.core.command.Caller;
import io.seatkeeper.core.command.OrderCommand.OpenOrder;
import io.seatkeeper.core.command.OrderItem;
import io.seatkeeper.core.command.Prices;
import io.seatkeeper.core.command.SaleState;
import io.seatkeeper.core.engine.Limits;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.order.TierStatus;
import io.seatkeeper.core.pricing.CheckoutPricer;
import io.seatkeeper.core.pricing.PublicCategories;
import io.seatkeeper.core.pricing.Quote;
import io.seatkeeper.core.pricing.TierBudget;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.state.TokenView;
import io.seatkeeper.core.waitinglist.WaitingListEntry;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Prices waiting list offers with the checkout's own pricer. Call under the shard's lock. */
record OfferQuotes(ShardView view, EventView event, long token) {

  /** One item without a type for each held object. */
  List<OrderItem> heldItems() {
    TokenView holds = view.token(token);
    return Stream.ofNullable(holds)
        .flatMap(tokenView -> tokenView.selections().stream())
        .filter(selection -> selection.event() == event.event())
        .flatMap(held ->
            IntStream.range(0, held.size())
                .mapToObj(i -> new OrderItem(held.event(), held.object(i), held.quantity(i), "")))
        .toList();
  }

  /** Whether the engine would take the places back if the offer were suspended. */
  boolean isRevoked() {
    TierBudget budget = new TierBudget(view, event, 0);
    return isWithdrawn()
        || heldItems().stream().anyMatch(place -> budget.isOverdrawn(place.object()));
  }

  /**
   * The next offer to end because the tiers have too few tickets for all: one to which its fan has
   * added places, or else the last. 0 for none.
   */
  static long nextOverdrawnOffer(ShardView view, EventView event) {
    TierBudget budget = new TierBudget(view, event, 0);
    long last = 0;
    for (WaitingListEntry entry :
        event.prices().hasTiers() ? event.waitingList().offers() : List.<WaitingListEntry>of()) {
      List<OrderItem> places = new OfferQuotes(view, event, entry.token()).heldItems();
      if (view.openOrders(entry.token()).isEmpty()
          && places.stream().anyMatch(place -> budget.isOverdrawn(place.object()))) {
        last = entry.token();
        if (places.stream().mapToInt(OrderItem::quantity).sum() > entry.demand().quantity()) {
          break;
        }
      }
    }
    return last;
  }

  private boolean isWithdrawn() {
    return heldItems().stream()
        .anyMatch(place ->
            !event.forSale(place.object())
                || !event.blockReason(place.object()).isEmpty()
                || !PublicCategories.includesObject(view, event, place.object()));
  }

  /**
   * The price with the first ticket types that are on sale; null if a fan cannot order the places.
   */
  @Nullable Quote quote() {
    List<OrderView> openOrders = view.openOrders(token);
    if (!openOrders.isEmpty()) {
      OrderView order = openOrders.getFirst();
      return new Quote(
          order.currency(), order.lines(), order.orderFee(), order.total(), order.discount());
    }
    if (event.sale().state() != SaleState.ON_SALE || isWithdrawn()) {
      return null;
    }
    Quote regularQuote = priceItems(heldItems());
    return regularQuote != null
            && regularQuote.lines().stream()
                .noneMatch(line -> isHiddenType(line.ticketType()) || isTierOver(line.ticketType()))
        ? regularQuote
        : quoteTicketByTicket();
  }

  private @Nullable Quote quoteTicketByTicket() {
    List<OrderItem> items = new ArrayList<>();
    for (OrderItem place : heldItems()) {
      for (int count = 0; count < place.quantity(); count++) {
        Optional<Quote> next =
            event.prices().ticketTypes().stream()
                .filter(type -> !isHiddenType(type.key()))
                .sorted(Comparator.comparing(type -> isTierOver(type.key())))
                .map(type -> new OrderItem(place.event(), place.object(), 1, type.key()))
                .flatMap(item ->
                    Stream.ofNullable(
                        priceItems(Stream.concat(items.stream(), Stream.of(item)).toList())))
                .findFirst();
        if (next.isEmpty()) {
          return null;
        }
        // A returned place may have got its seller's type instead.
        items.clear();
        for (OrderLine line : next.get().lines()) {
          items.addAll(
              Collections.nCopies(
                  line.quantity(),
                  new OrderItem(line.event(), line.object(), 1, line.ticketType())));
        }
      }
    }
    return priceItems(
        items.stream()
            .distinct()
            .map(item ->
                new OrderItem(
                    item.event(),
                    item.object(),
                    Collections.frequency(items, item),
                    item.ticketType()))
            .toList());
  }

  /**
   * The checkout proposes such a type only for a returned place, and only if no other is on sale.
   */
  private boolean isTierOver(String key) {
    Prices.TicketType type = event.prices().ticketType(key);
    return type != null
        && List.of(TierStatus.ENDED, TierStatus.SOLD_OUT)
            .contains(
                TierStatus.of(type, event.prices(), event::ticketsOrdered, view.wallMillis()));
  }

  private boolean isHiddenType(String type) {
    return event.waitingList().header().hiddenTypes().contains(type);
  }

  private @Nullable Quote priceItems(List<OrderItem> items) {
    CheckoutPricer pricer =
        new CheckoutPricer(
            view,
            (_, type) -> event.ticketsOrdered(type),
            new OpenOrder(event.event(), "", token, items, 0, "", Caller.ORGANISER),
            Limits.OBJECTS_PER_COMMAND);
    return pricer.price(items) == null ? pricer.quote() : null;
  }
}
