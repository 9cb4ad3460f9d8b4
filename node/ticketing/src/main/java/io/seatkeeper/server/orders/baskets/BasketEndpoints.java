package io.seatkeeper.server.orders.baskets;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.core.command.KeyRole.READER;
import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.WORKSPACE;

import io.seatkeeper.server.json.ApiNames;
import io.seatkeeper.server.orders.OrderBodies.Order;
import io.seatkeeper.server.orders.baskets.BasketBodies.Basket;
import io.seatkeeper.server.orders.baskets.BasketBodies.BasketPayment;
import io.seatkeeper.server.orders.baskets.BasketBodies.BasketRefund;
import io.seatkeeper.server.orders.baskets.BasketBodies.BasketStep;
import io.seatkeeper.server.orders.baskets.BasketBodies.BasketTicket;
import io.seatkeeper.server.orders.baskets.BasketBodies.NewBasket;
import io.seatkeeper.server.orders.baskets.BasketMessages.Member;
import io.seatkeeper.server.orders.baskets.BasketMessages.Requester;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.CellRouting;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.placement.EventHomes;
import io.seatkeeper.server.state.placement.LookedUpHome;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/** Endpoints for a basket that spans several events, for shops that process payments themselves. */
record BasketEndpoints(
    BasketService baskets,
    BasketOperations operations,
    BasketOpener opener,
    EventHomes homes,
    CommandDispatcher dispatcher) {
  private static final String BASKET_PATH = "/v1/baskets/{basket}";

  @FunctionalInterface
  private interface Step<T> {
    void apply(List<Member> orders, T body, Exchange exchange) throws InterruptedException;
  }

  List<Route> routes() {
    return List.of(
        Route.post("/v1/baskets", WORKSPACE, SECRET)
            .routedTo(new CellRouting.Conditional(BasketEndpoints::routeOpening))
            .allowing(BOX_OFFICE)
            .replaying(Route.Replay.BY_ENDPOINT)
            .accepting(NewBasket.class)
            .returning(201, Basket.class)
            .handle(exchange -> basketResponse(201, opener.open(exchange))),
        Route.get(BASKET_PATH, WORKSPACE, SECRET)
            .routedTo(CellRouting.anyCell())
            .allowing(READER, BOX_OFFICE)
            .returning(200, Basket.class)
            .handle(exchange ->
                basketResponse(200, dispatcher.retryWhileMoving(() -> findOrders(exchange)))),
        stepRoute(
            "confirmation",
            BasketPayment.class,
            (orders, body, exchange) ->
                operations.confirm(Requester.of(exchange), orders, body.payment())),
        stepRoute(
            "payments",
            BasketPayment.class,
            (orders, body, exchange) ->
                operations.capture(Requester.of(exchange), orders, body.payment())),
        stepRoute(
            "failure",
            BasketStep.class,
            (orders, _, exchange) -> operations.rollBack(Requester.of(exchange), orders)),
        stepRoute(
            "cancellation",
            BasketStep.class,
            (orders, _, exchange) -> operations.cancel(Requester.of(exchange), orders)),
        stepRoute(
            "refunds",
            BasketRefund.class,
            (orders, body, exchange) ->
                operations.refund(
                    Requester.of(exchange), orders, body.refund(), exchange.keys()::commandKey)));
  }

  private <T extends Record> Route stepRoute(String name, Class<T> type, Step<T> step) {
    return Route.post(BASKET_PATH + "/" + name, WORKSPACE, SECRET)
        .routedTo(new LookedUpHome(homes, this::findFirstEvent))
        .allowing(BOX_OFFICE)
        .accepting(type)
        .returning(200, Basket.class)
        .handle(exchange -> {
          T body = exchange.body(type);
          step.apply(findOrders(exchange), body, exchange);
          return basketResponse(
              200, baskets.findCurrent(Requester.of(exchange), exchange.param("basket")));
        });
  }

  private List<Member> findOrders(Exchange exchange) throws InterruptedException {
    List<Member> orders = baskets.findLatest(Requester.of(exchange), exchange.param("basket"));
    if (orders.isEmpty()) {
      throw Problem.of(
              ProblemCode.BASKET_UNKNOWN,
              "There is no such basket. Use the name from the response that created it.")
          .toException();
    }
    return orders;
  }

  private static ApiResponse basketResponse(int status, List<Member> members) {
    List<Order> orders = members.stream().map(Member::body).toList();
    Order first = orders.getFirst();
    boolean alike =
        orders.stream()
            .allMatch(order ->
                order.state() == first.state() || (order.total() == 0 && first.total() > 0));
    return ApiResponse.json(
        status,
        new Basket(
            Objects.requireNonNull(first.basket()),
            alike ? ApiNames.of(first.state()) : "mixed",
            orders.stream().mapToLong(Order::total).sum(),
            first.currency(),
            first.currencyDigits(),
            orders.stream().mapToLong(Order::remainingMillis).min().orElse(0),
            orders.stream().mapToLong(Order::refundDue).sum(),
            orders));
  }

  /** Any cell can open a basket, but the home of its items needs the fewest round trips. */
  private static CellRouting routeOpening(Exchange exchange) {
    List<BasketTicket> items = exchange.body(NewBasket.class).items();
    return items == null
        ? CellRouting.Fixed.LOCAL
        : CellRouting.homeOf(_ -> List.of(items.getFirst().event()));
  }

  /**
   * A step runs at the home of the basket's first group. Its response is cached there, so retries
   * find it, and the shop's metadata stays in a cell that already has it.
   */
  private String findFirstEvent(Exchange exchange) throws InterruptedException {
    return baskets.findCurrent(Requester.of(exchange), exchange.param("basket")).stream()
        .min(Comparator.comparing(Member::group))
        .map(Member::event)
        .orElse("");
  }
}
