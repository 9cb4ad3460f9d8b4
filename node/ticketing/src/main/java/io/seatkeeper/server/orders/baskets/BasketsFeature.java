package io.seatkeeper.server.orders.baskets;

import io.seatkeeper.server.api.feature.ApiContext;
import io.seatkeeper.server.api.feature.ApiFeature;
import io.seatkeeper.server.orders.OrderBodies.Order;
import io.seatkeeper.server.orders.baskets.BasketMessages.Member;
import io.seatkeeper.server.orders.baskets.BasketMessages.Requester;
import io.seatkeeper.server.orders.routes.OrdersFeature;
import io.seatkeeper.server.requests.Exchange;
import java.util.List;

/** The routes for baskets. */
public final class BasketsFeature extends ApiFeature {

  private final BasketService baskets;

  public BasketsFeature(ApiContext context, OrdersFeature orders) {
    baskets =
        new BasketService(
            context.cells(),
            new LocalBasketOrders(
                context.shards(),
                orders.service(),
                orders.operations(),
                orders.opener(),
                context.cells(),
                context.homes()),
            workspace -> orders.service().keysOf(workspace));
    BasketOperations operations = new BasketOperations(baskets);
    addRoutes(
        new BasketEndpoints(
                baskets,
                operations,
                new BasketOpener(context.cells(), context.homes(), baskets, operations),
                context.homes(),
                context.dispatcher())
            .routes());
  }

  /** The orders of the basket that a request's path names. */
  public List<Order> ordersOf(Exchange exchange) throws InterruptedException {
    return baskets.findCurrent(Requester.of(exchange), exchange.param("basket")).stream()
        .map(Member::body)
        .toList();
  }
}
