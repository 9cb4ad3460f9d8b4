package io.seatkeeper.server.accounting.settlements;

import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.EVENT;

import io.seatkeeper.core.command.KeyRole;
import io.seatkeeper.core.command.Prices;
import io.seatkeeper.core.command.Prices.TicketType;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.server.accounting.receipts.PaidOrders;
import io.seatkeeper.server.accounting.settlements.SettlementBodies.DailySales;
import io.seatkeeper.server.accounting.settlements.SettlementBodies.DayOfSales;
import io.seatkeeper.server.accounting.settlements.SettlementBodies.TicketTypeSales;
import io.seatkeeper.server.api.bodies.Currencies;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.EventMetadata;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Sums an event's booked tickets by the day of their order, by ticket type and by source. */
record DailySalesEndpoint(EventDirectory events, PaidOrders paidOrders) {
  Route route() {
    return Route.read("/v1/events/{event}/daily-sales", EVENT, SECRET)
        .allowing(KeyRole.READER, KeyRole.BOX_OFFICE)
        .query("timeZone")
        .returning(200, DailySales.class)
        .handle(this::read);
  }

  private ApiResponse read(Exchange exchange) {
    EventMetadata event = events.find(exchange);
    ZoneId zone =
        SettlementEndpoints.parseTimeZone(exchange).orElseGet(() -> paidOrders.zoneOf(event));
    Map<String, DayOfSales> days = new TreeMap<>();
    Map<String, TicketTypeSales> types = new TreeMap<>();
    SourceTotals sources = new SourceTotals();
    Prices prices = event.read((_, state) -> state.prices());
    for (OrderView order : event.shard().read(view -> view.orders(event.number()))) {
      String day =
          LocalDate.ofInstant(Instant.ofEpochMilli(order.openedWallMillis()), zone).toString();
      for (OrderLine line : order.lines()) {
        if (order.state().isBooked() && line.event() == event.number()) {
          DayOfSales sales =
              new DayOfSales(
                  day,
                  line.quantity(),
                  line.amount(),
                  order.currency(),
                  Currencies.decimals(order.currency()));
          sources.add(order, line);
          days.merge(day + order.currency(), sales, DailySalesEndpoint::sum);
          types.merge(
              line.ticketType() + " " + order.currency(),
              new TicketTypeSales(
                  line.ticketType(),
                  nameOf(line, prices),
                  sales.tickets(),
                  sales.amount(),
                  sales.currency(),
                  sales.currencyDigits()),
              DailySalesEndpoint::sum);
        }
      }
    }
    return ApiResponse.json(
        200,
        new DailySales(
            List.copyOf(days.values()),
            types.values().stream()
                .sorted(Comparator.comparingInt(TicketTypeSales::tickets).reversed())
                .toList(),
            sources.toList()));
  }

  private static String nameOf(OrderLine line, Prices prices) {
    TicketType current = prices.ticketType(line.ticketType());
    return current == null ? line.typeNameIn(prices) : current.name();
  }

  private static TicketTypeSales sum(TicketTypeSales first, TicketTypeSales other) {
    return new TicketTypeSales(
        first.ticketType(),
        first.name(),
        first.tickets() + other.tickets(),
        first.amount() + other.amount(),
        first.currency(),
        first.currencyDigits());
  }

  private static DayOfSales sum(DayOfSales first, DayOfSales other) {
    return new DayOfSales(
        first.day(),
        first.tickets() + other.tickets(),
        first.amount() + other.amount(),
        first.currency(),
        first.currencyDigits());
  }
}
