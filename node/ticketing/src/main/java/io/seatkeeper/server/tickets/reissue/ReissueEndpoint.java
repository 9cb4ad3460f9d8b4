package io.seatkeeper.server.tickets.reissue;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.ORDER;

import io.seatkeeper.server.orders.OrderAccess;
import io.seatkeeper.server.orders.OrderService;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.events.EventMetadata;

/** Lets staff withdraw an order's link and tickets, for example after they reached a stranger. */
public record ReissueEndpoint(OrderService orders, OrderReissuer reissuer) {
  public Route route() {
    return Route.post("/v1/events/{event}/orders/{order}/reissue", ORDER, SECRET)
        .allowing(BOX_OFFICE)
        .returning(204)
        .handle(this::reissue);
  }

  private ApiResponse reissue(Exchange exchange) throws InterruptedException {
    String order = OrderAccess.pathReference(exchange);
    EventMetadata event = orders.findEvent(exchange, order);
    CommandDispatcher.noteShard(exchange, event.shard());
    reissuer.reissue(orders.findLatest(event, order));
    return ApiResponse.empty(204);
  }
}
