package io.seatkeeper.simulation.resale;

import io.seatkeeper.core.command.OrderCommand.NewPlace;
import io.seatkeeper.core.command.OrderItem;
import io.seatkeeper.core.command.Prices;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.ShardView;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Model rules for the types and prices of exchanged tickets, one ticket at a time.
 *
 * @param pricer prices a place that replaces none, beside the tickets that have their types, or
 *     throws the rejection
 */
public record ExchangeRules(
    ShardView view, String currency, BiFunction<NewPlace, List<OrderLine>, OrderLine> pricer) {
  public List<OrderLine> priceNewPlaces(List<NewPlace> places, List<OrderLine> returnedLines) {
    List<OrderLine> movingLines = new ArrayList<>();
    if (view.featureVersion() >= 24) {
      returnedLines.forEach(line -> movingLines.addAll(Collections.nCopies(line.quantity(), line)));
    }
    Map<NewPlace, List<OrderLine>> stayingLines = new HashMap<>();
    for (NewPlace place : places) {
      OrderItem item = place.item();
      List<OrderLine> placeLines =
          movingLines.stream()
              .filter(line -> line.event() == item.event() && line.object() == item.object())
              .limit(item.quantity())
              .toList();
      placeLines.forEach(movingLines::remove);
      stayingLines.put(place, placeLines);
    }

    List<Ticket> tickets = new ArrayList<>();
    for (NewPlace place : places) {
      movingLines.addAll(0, stayingLines.getOrDefault(place, List.of()));
      for (int ticket = 0; ticket < place.item().quantity(); ticket++) {
        OrderLine replacedLine = movingLines.isEmpty() ? null : movingLines.removeFirst();
        tickets.add(
            replacedLine == null || !place.item().ticketType().isEmpty()
                ? new Ticket(place, null)
                : replacementTicket(replacedLine, place));
      }
    }
    return priceTickets(tickets);
  }

  /** One ticket, with its line if it keeps its price. */
  private record Ticket(NewPlace place, @Nullable OrderLine kept) {
    String type() {
      return kept == null ? place.item().ticketType() : kept.ticketType();
    }
  }

  private List<OrderLine> priceTickets(List<Ticket> tickets) {
    List<OrderLine> lines = new ArrayList<>();
    tickets.forEach(
        entry -> lines.add(new OrderLine(entry.place.item().event(), 0, 1, entry.type(), 0, 0)));
    List<OrderLine> takenLines = new ArrayList<>();
    for (int i = 0; i < tickets.size(); i++) {
      Ticket ticket = tickets.get(i);
      lines.set(
          i, ticket.kept == null ? pricer.apply(ticket.place, lines).withQuantity(1) : ticket.kept);
      lines.get(i).appendTo(takenLines);
    }
    return takenLines;
  }

  private Ticket replacementTicket(OrderLine old, NewPlace place) {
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
        ? new Ticket(
            place,
            new OrderLine(
                item.event(),
                item.object(),
                1,
                old.ticketType(),
                old.price(),
                old.fee(),
                old.typeName()))
        : new Ticket(
            new NewPlace(
                new OrderItem(item.event(), item.object(), 1, now == null ? "" : old.ticketType()),
                place.price()),
            null);
  }

  static String category(EventView event, int object) {
    return event.venue().categories().get(event.venue().object(object).category()).key();
  }
}
