package io.seatkeeper.core.engine;

import io.seatkeeper.core.command.OrderCode;
import io.seatkeeper.core.command.OrderCommand.NewPlace;
import io.seatkeeper.core.command.OrderItem;
import io.seatkeeper.core.command.Prices;
import io.seatkeeper.core.command.Prices.Price;
import io.seatkeeper.core.command.Prices.TicketType;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.order.TicketCounts;
import io.seatkeeper.core.order.TierAllocation;
import io.seatkeeper.core.order.TierStatus;
import io.seatkeeper.core.outcome.Outcome.Refused;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.pricing.OrderPricer;
import io.seatkeeper.core.state.EventState;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardState;
import io.seatkeeper.core.version.VersionedFeature;
import java.util.ArrayList;
import java.util.List;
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
      ShardState state, SelectionCheck selectionCheck, OrderView order, List<OrderLine> returned) {
    this.state = state;
    this.selectionCheck = selectionCheck;
    this.order = order;
    this.keepsTerms = VersionedFeature.EXCHANGE_TERMS.isIn(state.behaviourVersion());
    this.unpaired = new ArrayList<>(keepsTerms ? returned : List.of());
    added.subtract(returned);
  }

  List<OrderLine> lines() {
    return lines;
  }

  /**
   * Prices places; null if they can be had. Each replaces a returned ticket of the same place, or
   * else the next one, as its holder does.
   */
  @Nullable Refused price(List<NewPlace> places) {
    List<List<OrderLine>> replaced = new ArrayList<>();
    for (NewPlace place : places) {
      OrderItem item = place.item();
      replaced.add(new ArrayList<>());
      pair(
          item,
          replaced.getLast(),
          old -> old.event() == item.event() && old.object() == item.object());
    }

    Refused refused = null;
    for (int at = 0; at < places.size() && refused == null; at++) {
      NewPlace place = places.get(at);
      int more = pair(place.item(), replaced.get(at), _ -> true);
      for (OrderLine old : replaced.get(at)) {
        refused = refused == null ? replace(old, place) : refused;
      }
      refused = refused == null && more > 0 ? add(place, more, place.item().ticketType()) : refused;
    }
    return refused;
  }

  /** Moves matching returned tickets to an item, and returns how many it still lacks. */
  private int pair(OrderItem item, List<OrderLine> paired, Predicate<OrderLine> matches) {
    int missing = item.quantity() - paired.stream().mapToInt(OrderLine::quantity).sum();
    for (int at = 0; at < unpaired.size(); at++) {
      OrderLine old = unpaired.get(at);
      int quantity = matches.test(old) ? Math.min(missing, old.quantity()) : 0;
      if (quantity > 0) {
        paired.add(old.of(quantity));
        unpaired.set(at, old.of(old.quantity() - quantity));
        missing -= quantity;
      }
    }
    return missing;
  }

  /** Keeps the type that staff have not changed, and the price unless the list price differs. */
  private @Nullable Refused replace(OrderLine old, NewPlace place) {
    OrderItem item = place.item();
    if (!item.ticketType().isEmpty()) {
      return add(place, old.quantity(), item.ticketType());
    }

    EventState from = selectionCheck.event(old.event());
    EventState to = selectionCheck.event(item.event());
    Price before = listPrice(from, old.object(), old.ticketType());
    Price now = listPrice(to, item.object(), old.ticketType());
    boolean sameCategory =
        old.event() == item.event()
            && from.venue().object(old.object()).category()
                == to.venue().object(item.object()).category();
    boolean samePrice =
        before != null
            && now != null
            && before.amount() == now.amount()
            && order.currency().equals(to.prices().currency());
    if (place.price() != NewPlace.CURRENT || !(sameCategory || samePrice)) {
      return add(place, old.quantity(), now == null ? "" : old.ticketType());
    }

    append(
        new OrderLine(
            item.event(),
            item.object(),
            old.quantity(),
            old.ticketType(),
            old.price(),
            old.fee(),
            old.typeName()));
    return null;
  }

  /** Tickets without a type get the current tier, as in the checkout. */
  private @Nullable Refused add(NewPlace place, int quantity, String type) {
    EventState event = selectionCheck.event(place.item().event());
    Prices prices = event.prices();
    if (!prices.isFree()
        && !order.currency().isEmpty()
        && !order.currency().equals(prices.currency())) {
      return new Refused(Rejection.CURRENCIES_DIFFER, event.key());
    }

    List<OrderItem> items =
        List.of(new OrderItem(event.number(), place.item().object(), quantity, type));
    if (keepsTerms && !isComplimentary()) {
      items =
          new TierAllocation(
                  items,
                  _ -> prices,
                  (number, key) -> ordered(number, key) + added.of(number, key),
                  state.wallMillis())
              .items();
    }
    return place.price() == NewPlace.CURRENT
        ? atListPrices(items)
        : atPrice(event, items, place.price());
  }

  private @Nullable Refused atListPrices(List<OrderItem> items) {
    OrderPricer pricer = new OrderPricer(state.view());
    Refused refused = pricer.add(items);
    pricer.quote().lines().forEach(this::append);
    return refused;
  }

  private @Nullable Refused atPrice(EventState event, List<OrderItem> items, long price) {
    List<String> types = event.prices().ticketTypes().stream().map(TicketType::key).toList();
    for (OrderItem item : items) {
      String type =
          item.ticketType().isEmpty() && !types.isEmpty() ? types.getFirst() : item.ticketType();
      if (!type.isEmpty() && !types.contains(type)) {
        return new Refused(
            Rejection.TICKET_TYPE_NOT_OFFERED, SelectionCheck.label(event, item.object()));
      }
      String name = OrderPricer.typeName(state.view(), item.event(), type);
      append(new OrderLine(item.event(), item.object(), item.quantity(), type, price, 0, name));
    }
    return null;
  }

  private void append(OrderLine line) {
    line.appendTo(lines);
    added.add(List.of(line));
  }

  /** Staff may exchange a ticket after its tier has ended, but not exceed a tier's quantity. */
  @Nullable Refused checkTiers() {
    for (OrderLine line : isComplimentary() ? List.<OrderLine>of() : lines) {
      TicketType type = selectionCheck.event(line.event()).prices().ticketType(line.ticketType());
      if (type != null
          && added.of(line.event(), type.key())
              > TierStatus.remaining(type.tier(), ordered(line.event(), type.key()))) {
        return new Refused(Rejection.TICKET_TYPE_SOLD_OUT, type.key());
      }
    }
    return null;
  }

  private int ordered(int event, String type) {
    return state.orders().ticketsOrdered(event, type, state.behaviourVersion());
  }

  private boolean isComplimentary() {
    return order.code().equals(OrderCode.COMPLIMENTARY.code());
  }

  private static @Nullable Price listPrice(EventState event, int object, String type) {
    return event
        .prices()
        .price(event.venue().categories().get(event.venue().object(object).category()).key(), type);
  }

  /** How much less a line cost than its places cost now: where prices stayed, by its code. */
  static long savedBy(OrderLine line, EventState event) {
    Prices prices = event.prices();
    Price price = listPrice(event, line.object(), line.ticketType());
    if (price == null || price.amount() == 0) {
      return 0;
    }
    long now = line.quantity() * (price.amount() + prices.feePerTicket());
    return Math.max(0, now - line.amount());
  }
}
