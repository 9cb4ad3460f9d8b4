package io.seatkeeper.server.api.shop.buyers;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.ORDER;

import io.seatkeeper.server.api.inventory.context.CommandDispatcher;
import io.seatkeeper.server.api.inventory.context.EventMetadata;
import io.seatkeeper.server.api.shop.orders.OrderAccess;
import io.seatkeeper.server.api.shop.orders.OrderService;
import io.seatkeeper.server.exchange.ApiResponse;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.exchange.Route;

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
