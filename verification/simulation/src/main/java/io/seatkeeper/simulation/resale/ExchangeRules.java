package io.seatkeeper.simulation.resale;

import io.seatkeeper.core.command.OrderCommand.NewPlace;
import io.seatkeeper.core.command.OrderItem;
import io.seatkeeper.core.command.Prices;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.ShardView;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

/**
 * Model rules for the types and prices of exchanged tickets, one ticket at a time.
 *
 * @param pricer prices a place that replaces none, or throws the rejection
 */
public record ExchangeRules(ShardView view, String currency, Function<NewPlace, OrderLine> pricer) {

  public List<OrderLine> taken(List<NewPlace> places, List<OrderLine> returned) {
    Iterator<OrderLine> old =
        returned.stream()
            .filter(_ -> view.behaviourVersion() >= 24)
            .flatMap(line -> Collections.nCopies(line.quantity(), line).stream())
            .iterator();
    List<OrderLine> taken = new ArrayList<>();
    for (NewPlace place : places) {
      for (int ticket = 0; ticket < place.item().quantity(); ticket++) {
        OrderLine replaced = old.hasNext() ? old.next() : null;
        (replaced == null || !place.item().ticketType().isEmpty()
                ? pricer.apply(place)
                : replacing(replaced, place))
            .of(1)
            .appendTo(taken);
      }
    }
    return taken;
  }

  private OrderLine replacing(OrderLine old, NewPlace place) {
    OrderItem item = place.item();
    EventView from = Objects.requireNonNull(view.event(old.event()));
    EventView to = Objects.requireNonNull(view.event(item.event()));
    Prices.Price before = from.prices().price(category(from, old.object()), old.ticketType());
    Prices.Price now = to.prices().price(category(to, item.object()), old.ticketType());
    boolean alike =
        (old.event() == item.event()
                && category(from, old.object()).equals(category(to, item.object())))
            || (before != null
                && now != null
                && before.amount() == now.amount()
                && to.prices().currency().equals(currency));
    return alike && place.price() == -1
        ? new OrderLine(
            item.event(),
            item.object(),
            1,
            old.ticketType(),
            old.price(),
            old.fee(),
            old.typeName())
        : pricer.apply(
            new NewPlace(
                new OrderItem(item.event(), item.object(), 1, now == null ? "" : old.ticketType()),
                place.price()));
  }

  private static String category(EventView event, int object) {
    return event.venue().categories().get(event.venue().object(object).category()).key();
  }
}
