package io.seatkeeper.server.api.shop.orders;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.core.command.KeyRole.READER;
import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.WORKSPACE;

import io.avaje.jsonb.Json;
import io.seatkeeper.core.command.OrderCommand.ShopNote;
import io.seatkeeper.core.command.OrderItem;
import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.server.api.inventory.context.EventDirectory;
import io.seatkeeper.server.api.inventory.context.EventHomes;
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
import io.seatkeeper.server.api.shop.orders.OrderService.LoadedOrder;
import io.seatkeeper.server.auth.HoldToken;
import io.seatkeeper.server.cell.CellCall;
import io.seatkeeper.server.cell.Cells;
import io.seatkeeper.server.exchange.ApiResponse;
import io.seatkeeper.server.exchange.CellRouting;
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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Endpoints for a basket that spans several events, for shops that process payments themselves. */
final class BasketEndpoints {
  private static final String BASKET_PATH = "/v1/baskets/{basket}";

  /** Only one cell has the basket, so its response is complete. */
  private static final CellRouting CELL_OF_BASKET =
      new CellRouting.Merged(
          (_, responses) ->
              ApiResponse.json(200, responses.parseOnly(Basket.class, ProblemCode.BASKET_UNKNOWN)));

  private final ShardRouter shards;
  private final CellCall<Lookup, EventKeys> lookup;
  private final EventHomes homes;
  private final EventDirectory events;
  private final BasketService baskets;
  private final BasketOperations operations;
  private final OrderOpener opener;

  BasketEndpoints(
      ShardRouter shards,
      EventDirectory events,
      BasketService baskets,
      BasketOperations operations,
      OrderOpener opener,
      Cells cells,
      EventHomes homes) {
    this.homes = homes;
    this.shards = shards;
    this.events = events;
    this.baskets = baskets;
    this.operations = operations;
    this.opener = opener;
    this.lookup = cells.define("basket-events", Lookup.class, EventKeys.class, this::findEvents);
  }

  @FunctionalInterface
  private interface Step<T> {
    void apply(List<LoadedOrder> orders, T body, Exchange exchange) throws InterruptedException;
  }

  /** The items in one placement group. */
  private record Part(EventMetadata event, List<OrderItem> items) {}

  List<Route> routes() {
    return List.of(
        Route.post("/v1/baskets", WORKSPACE, SECRET)
            .routedTo((CellRouting.Chosen) this::chooseCell)
            .allowing(BOX_OFFICE)
            .replaying(Route.Replay.BY_ENDPOINT)
            .accepting(NewBasket.class)
            .returning(201, Basket.class)
            .handle(this::open),
        Route.get(BASKET_PATH, WORKSPACE, SECRET)
            .routedTo(CELL_OF_BASKET)
            .allowing(READER, BOX_OFFICE)
            .returning(200, Basket.class)
            .handle(
                exchange ->
                    basketResponse(exchange, 200, exchange.param("basket"), findOrders(exchange))),
        stepRoute(
            "confirmation",
            BasketPayment.class,
            (orders, body, _) -> operations.confirm(orders, body.payment())),
        stepRoute(
            "payments",
            BasketPayment.class,
            (orders, body, _) -> operations.capture(orders, body.payment())),
        stepRoute("failure", BasketStep.class, (orders, _, _) -> operations.rollBack(orders)),
        stepRoute("cancellation", BasketStep.class, (orders, _, _) -> operations.cancel(orders)),
        stepRoute(
            "refunds",
            BasketRefund.class,
            (orders, body, exchange) ->
                operations.refund(orders, body.refund(), exchange.keys()::commandKey)));
  }

  private <T extends Record> Route stepRoute(String name, Class<T> type, Step<T> step) {
    return Route.post(BASKET_PATH + "/" + name, WORKSPACE, SECRET)
        .routedTo(CELL_OF_BASKET)
        .allowing(BOX_OFFICE)
        .accepting(type)
        .returning(200, Basket.class)
        .handle(
            exchange -> {
              T body = exchange.body(type);
              step.apply(findOrders(exchange), body, exchange);
              String basket = exchange.param("basket");
              return basketResponse(
                  exchange,
                  200,
                  basket,
                  baskets.findOrders(exchange.credential().workspace(), basket));
            });
  }

  private List<LoadedOrder> findOrders(Exchange exchange) {
    baskets.catchUp();
    List<LoadedOrder> orders =
        baskets.findOrders(exchange.credential().workspace(), exchange.param("basket"));
    if (orders.isEmpty()) {
      throw Problem.of(
              ProblemCode.BASKET_UNKNOWN,
              "There is no such basket. Use the name from the response that created it.")
          .toException();
    }
    return orders;
  }

  private ApiResponse open(Exchange exchange) throws InterruptedException {
    NewBasket body = exchange.body(NewBasket.class);
    HoldToken token = exchange.verifyHoldToken(body.holdToken());
    String workspace = exchange.credential().workspace();
    String basket = nameInThisCell(BasketService.deriveName(exchange.keys().requestKey("", token)));
    ShopNote note = OrderMetadataMapper.toShopNote(body.reference(), body.metadata(), basket);
    baskets.catchUp();
    Collection<Part> parts = splitByGroup(exchange, body.items(), token);
    boolean fresh = baskets.findOrders(workspace, basket).isEmpty();
    try {
      for (Part part : parts) {
        OrderOpener.OrderSpec spec =
            new OrderOpener.OrderSpec(
                token, part.items, null, null, false, false, body.payMillis(), note);
        opener.open(exchange, part.event, spec, BasketService.referenceSeed(basket));
      }
      return basketResponse(
          exchange, 201, basket, requirePayableTogether(baskets.findOrders(workspace, basket)));
    } catch (ProblemException rejected) {
      // After a server error, the retry completes the basket; a key that was used for another
      // basket must not end it.
      if (rejected.problem().status() < 500
          && (fresh || !rejected.problem().is(Rejection.REQUEST_KEY_REUSED))) {
        operations.rollBack(
            baskets.findOrders(workspace, basket).stream()
                .filter(each -> each.order().state() == OrderState.OPEN)
                .toList());
      }
      throw rejected;
    }
  }

  private Collection<Part> splitByGroup(
      Exchange exchange, @Nullable List<BasketTicket> tickets, HoldToken token) {
    Map<String, Part> byGroup = new TreeMap<>();
    if (tickets == null) {
      HoldTokenState.readAll(shards, token.lease().token(), null).stream()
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
              OrderOpener.resolveItems(
                  event,
                  List.of(new Ticket(ticket.label(), ticket.quantity(), ticket.ticketType()))));
    }
    return byGroup.values();
  }

  /** Rejects a basket that one payment cannot pay: an empty one, or one with several currencies. */
  private static List<LoadedOrder> requirePayableTogether(List<LoadedOrder> orders) {
    if (orders.isEmpty()) {
      throw Problem.of(Rejection.NOTHING_SELECTED, "").toException();
    }
    for (LoadedOrder each : orders) {
      if (!each.order().isFree()
          && !each.order().currency().equals(orders.getFirst().order().currency())) {
        throw Problem.of(Rejection.CURRENCIES_DIFFER, each.event().key()).toException();
      }
    }
    return orders;
  }

  private static ApiResponse basketResponse(
      Exchange exchange, int status, String name, List<LoadedOrder> found) {
    List<Order> orders = found.stream().map(each -> each.toBody(exchange, true)).toList();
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

  @Json
  record Lookup(String workspace, String basket, long token) {}

  @Json
  record EventKeys(List<String> keys) {}

  /** A basket stays in one cell. A retry goes to the cell that has its orders. */
  private int chooseCell(Exchange exchange) throws InterruptedException {
    NewBasket body = exchange.body(NewBasket.class);
    List<BasketTicket> items = body.items();
    if (items != null) {
      return homes.findCommon(items.stream().map(BasketTicket::event).toList());
    }
    HoldToken token = exchange.verifyHoldToken(body.holdToken());
    String basket = BasketService.deriveName(exchange.keys().requestKey("", token));
    return homes.findCommon(
        lookup
            .onAll(new Lookup(exchange.credential().workspace(), basket, token.lease().token()))
            .stream()
            .flatMap(found -> found.keys.stream())
            .toList());
  }

  private EventKeys findEvents(Lookup request) {
    baskets.catchUp();
    Stream<String> held =
        HoldTokenState.readAll(shards, request.token, null).stream()
            .flatMap(state -> state.held().stream())
            .map(hold -> hold.event());
    return new EventKeys(
        Stream.concat(
                baskets.findOrders(request.workspace, nameInThisCell(request.basket)).stream()
                    .map(each -> each.event().key()),
                held)
            .toList());
  }

  /** An idempotency key that is reused in another cell must not give two baskets one name. */
  private String nameInThisCell(String basket) {
    RequestKey seed = BasketService.referenceSeed(basket);
    return BasketService.deriveName(
        new RequestKey(seed.identityHigh(), seed.identityLow() ^ shards.cells().self(), 0, 0));
  }
}
