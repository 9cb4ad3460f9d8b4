package io.seatkeeper.core.engine;

import io.seatkeeper.core.command.OrderCommand.NewPlace;
import io.seatkeeper.core.command.OrderItem;
import io.seatkeeper.core.command.Prices;
import io.seatkeeper.core.command.Prices.Price;
import io.seatkeeper.core.command.Prices.TicketType;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.outcome.Outcome.Refused;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.pricing.OrderPricer;
import io.seatkeeper.core.state.EventState;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Prices a ticket that is added to an order: at the event's price, or at the given one. */
final class AddedSeatPricer {
  private final SelectionCheck selectionCheck;
  private final String currency;
  private @Nullable OrderLine line;

  AddedSeatPricer(SelectionCheck selectionCheck, String currency) {
    this.selectionCheck = selectionCheck;
    this.currency = currency;
  }

  /**
   * Prices the place that is taken for a returned one. It keeps that one's type, and its price
   * unless the list price differs.
   */
  @Nullable Refused refused(OrderItem item, long price, OrderLine returned) {
    EventState from = selectionCheck.event(returned.event());
    EventState to = selectionCheck.event(item.event());
    String type = returned.ticketType();
    Price before = listPrice(from, returned.object(), type);
    Price now = listPrice(to, item.object(), type);
    boolean sameCategory =
        returned.event() == item.event()
            && from.venue().object(returned.object()).category()
                == to.venue().object(item.object()).category();
    boolean samePrice =
        before != null
            && now != null
            && before.amount() == now.amount()
            && currency.equals(to.prices().currency());
    if (price == NewPlace.CURRENT && (sameCategory || samePrice)) {
      line =
          new OrderLine(
              item.event(),
              item.object(),
              item.quantity(),
              type,
              returned.price(),
              returned.fee(),
              returned.typeName());
      return null;
    }
    return refused(
        new NewPlace(
            new OrderItem(item.event(), item.object(), item.quantity(), now == null ? "" : type),
            price));
  }

  private static @Nullable Price listPrice(EventState event, int object, String type) {
    return event
        .prices()
        .price(event.venue().categories().get(event.venue().object(object).category()).key(), type);
  }

  /** Works the price out; null when the place can be had. */
  @Nullable Refused refused(NewPlace place) {
    OrderItem item = place.item();
    EventState event = selectionCheck.event(item.event());
    Prices prices = event.prices();
    if (!prices.isFree() && !currency.isEmpty() && !currency.equals(prices.currency())) {
      return new Refused(Rejection.CURRENCIES_DIFFER, event.key());
    }
    if (place.price() == NewPlace.CURRENT) {
      OrderPricer maker = new OrderPricer(selectionCheck.view());
      Refused refused = maker.add(List.of(item));
      line = refused == null ? maker.quote().lines().getFirst() : null;
      return refused;
    }
    List<String> types = prices.ticketTypes().stream().map(TicketType::key).toList();
    String type =
        item.ticketType().isEmpty() && !types.isEmpty() ? types.getFirst() : item.ticketType();
    if (!type.isEmpty() && !types.contains(type)) {
      return new Refused(
          Rejection.TICKET_TYPE_NOT_OFFERED, SelectionCheck.label(event, item.object()));
    }
    line =
        new OrderLine(
            item.event(),
            item.object(),
            item.quantity(),
            type,
            place.price(),
            0,
            OrderPricer.typeName(selectionCheck.view(), item.event(), type));
    return null;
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

  /** The line that an order gets for a place that was not refused. */
  OrderLine line() {
    if (line == null) {
      throw new IllegalStateException("the place has no price");
    }
    return line;
  }
}
