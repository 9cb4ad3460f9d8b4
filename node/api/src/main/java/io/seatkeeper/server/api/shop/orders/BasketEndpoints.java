package io.seatkeeper.server.api.shop.orders;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.core.command.KeyRole.READER;
import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.WORKSPACE;

import io.seatkeeper.core.command.OrderCommand.ShopNote;
import io.seatkeeper.core.command.OrderItem;
import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.server.api.inventory.context.EventDirectory;
import io.seatkeeper.server.api.inventory.context.EventMetadata;
import io.seatkeeper.server.api.inventory.context.HoldTokenState;
import io.seatkeeper.server.api.inventory.context.WorkspaceScope;
import io.seatkeeper.server.api.shop.orders.BasketBodies.Basket;
import io.seatkeeper.server.api.shop.orders.BasketBodies.BasketPayment;
import io.seatkeeper.server.api.shop.orders.BasketBodies.BasketRefund;
import io.seatkeeper.server.api.shop.orders.BasketBodies.BasketStep;
import io.seatkeeper.server.api.shop.orders.BasketBodies.BasketTicket;
import io.seatkeeper.server.api.shop.orders.BasketBodies.NewBasket;
import io.seatkeeper.server.api.shop.orders.OrderBodies.Order;
import io.seatkeeper.server.api.shop.orders.OrderBodies.Ticket;
import io.seatkeeper.server.api.shop.orders.OrderService.Found;
import io.seatkeeper.server.auth.HoldToken;
import io.seatkeeper.server.exchange.ApiResponse;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.exchange.Route;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.ProblemException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Endpoints for a basket that spans several events, for shops that process payments themselves. */
final class BasketEndpoints {
  private static final String ONE = "/v1/baskets/{basket}";

  private final ShardRouter shards;
  private final EventDirectory events;
  private final BasketService baskets;
  private final BasketOperations operations;
  private final OrderOpener opener;

  BasketEndpoints(
      ShardRouter shards,
      EventDirectory events,
      BasketService baskets,
      BasketOperations operations,
      OrderOpener opener) {
    this.shards = shards;
    this.events = events;
    this.baskets = baskets;
    this.operations = operations;
    this.opener = opener;
  }

  @FunctionalInterface
  private interface Step<T> {
    void take(List<Found> orders, T body, Exchange exchange) throws InterruptedException;
  }

  /** The items in one placement group. */
  private record Part(EventMetadata event, List<OrderItem> items) {}

  List<Route> routes() {
    return List.of(
        Route.post("/v1/baskets", WORKSPACE, SECRET)
            .allowing(BOX_OFFICE)
            .replaying(Route.Replay.BY_ENDPOINT)
            .accepting(NewBasket.class)
            .returning(201, Basket.class)
            .handle(this::open),
        Route.get(ONE, WORKSPACE, SECRET)
            .allowing(READER, BOX_OFFICE)
            .returning(200, Basket.class)
            .handle(exchange -> shown(exchange, 200, exchange.param("basket"), find(exchange))),
        step(
            "confirmation",
            BasketPayment.class,
            (orders, body, _) -> operations.confirm(orders, body.payment())),
        step(
            "payments",
            BasketPayment.class,
            (orders, body, _) -> operations.capture(orders, body.payment())),
        step("failure", BasketStep.class, (orders, _, _) -> operations.undo(orders)),
        step("cancellation", BasketStep.class, (orders, _, _) -> operations.cancel(orders)),
        step(
            "refunds",
            BasketRefund.class,
            (orders, body, exchange) ->
                operations.refund(orders, body.refund(), exchange.keys()::commandKey)));
  }

  private <T extends Record> Route step(String name, Class<T> type, Step<T> step) {
    return Route.post(ONE + "/" + name, WORKSPACE, SECRET)
        .allowing(BOX_OFFICE)
        .accepting(type)
        .returning(200, Basket.class)
        .handle(
            exchange -> {
              T asked = exchange.body(type);
              step.take(find(exchange), asked, exchange);
              String basket = exchange.param("basket");
              return shown(
                  exchange, 200, basket, baskets.orders(exchange.credential().workspace(), basket));
            });
  }

  private List<Found> find(Exchange exchange) {
    baskets.catchUp();
    List<Found> orders =
        baskets.orders(exchange.credential().workspace(), exchange.param("basket"));
    if (orders.isEmpty()) {
      throw Problem.of(
              ProblemCode.BASKET_UNKNOWN,
              "There is no such basket. Use the name from the response that created it.")
          .thrown();
    }
    return orders;
  }

  private ApiResponse open(Exchange exchange) throws InterruptedException {
    NewBasket body = exchange.body(NewBasket.class);
    HoldToken token = exchange.holdToken(body.holdToken());
    String workspace = exchange.credential().workspace();
    String basket = BasketService.name(exchange.keys().requestKey("", token));
    ShopNote note = OrderMetadataMapper.of(body.reference(), body.metadata(), basket);
    baskets.catchUp();
    Collection<Part> parts = parts(exchange, body.items(), token);
    boolean fresh = baskets.orders(workspace, basket).isEmpty();
    try {
      for (Part part : parts) {
        OrderOpener.Wish wish =
            new OrderOpener.Wish(
                token, part.items, null, null, false, false, body.payMillis(), note);
        opener.open(exchange, part.event, wish, BasketService.naming(basket));
      }
      return shown(exchange, 201, basket, whole(baskets.orders(workspace, basket)));
    } catch (ProblemException refused) {
      // After a server error, the retry completes the basket; a key that was used for another
      // basket must not end it.
      if (refused.problem().status() < 500
          && (fresh || !refused.problem().is(Rejection.REQUEST_KEY_REUSED))) {
        operations.undo(
            baskets.orders(workspace, basket).stream()
                .filter(each -> each.order().state() == OrderState.OPEN)
                .toList());
      }
      throw refused;
    }
  }

  private Collection<Part> parts(
      Exchange exchange, @Nullable List<BasketTicket> tickets, HoldToken token) {
    Map<String, Part> byGroup = new TreeMap<>();
    if (tickets == null) {
      HoldTokenState.of(shards, token.lease().token(), null).stream()
          .flatMap(life -> life.held().stream())
          .map(held -> events.find(WorkspaceScope.of(exchange), held.event()))
          .forEach(event -> byGroup.putIfAbsent(event.group(), new Part(event, List.of())));
      return byGroup.values();
    }
    for (BasketTicket ticket : tickets) {
      RequestKey key = exchange.keys().requestKey(EventDirectory.groupOf(ticket.event()), token);
      EventMetadata event = events.findForChange(WorkspaceScope.of(exchange), ticket.event(), key);
      byGroup
          .computeIfAbsent(event.group(), _ -> new Part(event, new ArrayList<>()))
          .items
          .addAll(
              OrderOpener.items(
                  event,
                  List.of(new Ticket(ticket.label(), ticket.quantity(), ticket.ticketType()))));
    }
    return byGroup.values();
  }

  /** Rejects a basket that one payment cannot pay: an empty one, or one with several currencies. */
  private static List<Found> whole(List<Found> orders) {
    if (orders.isEmpty()) {
      throw Problem.of(Rejection.NOTHING_SELECTED, "").thrown();
    }
    for (Found each : orders) {
      if (!each.order().isFree()
          && !each.order().currency().equals(orders.getFirst().order().currency())) {
        throw Problem.of(Rejection.CURRENCIES_DIFFER, each.event().key()).thrown();
      }
    }
    return orders;
  }

  private static ApiResponse shown(Exchange exchange, int status, String name, List<Found> found) {
    List<Order> orders = found.stream().map(each -> each.document(exchange, true)).toList();
    Order first = orders.getFirst();
    boolean alike =
        orders.stream()
            .allMatch(
                each ->
                    each.state().equals(first.state()) || (each.total() == 0 && first.total() > 0));
    return ApiResponse.json(
        status,
        new Basket(
            name,
            alike ? first.state() : "mixed",
            orders.stream().mapToLong(Order::total).sum(),
            first.currency(),
            first.currencyDigits(),
            orders.stream().mapToLong(Order::remainingMillis).min().orElse(0),
            orders.stream().mapToLong(Order::refundDue).sum(),
            orders));
  }
}
