package io.seatkeeper.server.api.shop.baskets;

import io.seatkeeper.server.api.inventory.wiring.ApiContext;
import io.seatkeeper.server.api.inventory.wiring.ApiFeature;
import io.seatkeeper.server.api.inventory.wiring.HomeCalls;
import io.seatkeeper.server.api.shop.orders.OrderOpener;
import io.seatkeeper.server.api.shop.orders.OrderOperations;
import io.seatkeeper.server.api.shop.orders.OrderService;

/** The routes for baskets. */
public final class BasketsFeature extends ApiFeature {

  public BasketsFeature(
      ApiContext context,
      OrderService orders,
      OrderOperations orderOperations,
      OrderOpener opener) {
    HomeCalls calls = new HomeCalls(context.cells(), context.homes());
    BasketService baskets =
        new BasketService(
            calls,
            new LocalBasketOrders(
                context.shards(), orders, orderOperations, opener, context.homes()),
            workspace -> orders.keysOf(workspace));
    BasketOperations operations = new BasketOperations(baskets);
    addRoutes(
        new BasketEndpoints(
                baskets,
                operations,
                new BasketOpener(calls, baskets, operations),
                calls,
                context.dispatcher())
            .routes());
  }
}
