package io.seatkeeper.server.orders.routes;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.core.command.KeyRole.READER;
import static io.seatkeeper.server.route.RouteAccess.OPTIONAL;
import static io.seatkeeper.server.route.RouteAccess.PUBLIC;
import static io.seatkeeper.server.route.RouteScope.EVENT;
import static io.seatkeeper.server.route.RouteScope.ORDER;
import static io.seatkeeper.server.route.RouteTrait.NEEDS_LINK_KEY;
import static io.seatkeeper.server.route.RouteTrait.RETURNS_TOKEN;

import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Outcome.OrderOpened;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.server.auth.holdtokens.HoldToken;
import io.seatkeeper.server.orders.OrderAccess;
import io.seatkeeper.server.orders.OrderBodies.NewOrder;
import io.seatkeeper.server.orders.OrderBodies.Order;
import io.seatkeeper.server.orders.OrderBodies.PaymentResult;
import io.seatkeeper.server.orders.OrderBodies.Shown;
import io.seatkeeper.server.orders.OrderOpener;
import io.seatkeeper.server.orders.OrderService;
import io.seatkeeper.server.payment.method.OfflinePayment;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.route.KeyedLinks;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.events.WorkspaceScope;
import java.time.Duration;
import java.util.List;

/** The buyer's endpoints for orders: open one with a hold token, read it, or cancel it. */
public final class OrderEndpoints {
  /** A buyer may still be at the bank when the order's deadline passes. */
  private static final Duration RETURN_TOKEN_GRACE = Duration.ofHours(1);

  private final OrderService orderService;
  private final OrderAccess orderAccess;
  private final OrderOpener opener;
  private final OrderOperations operations;
  private final PaymentQueueStatus paymentQueueStatus;

  OrderEndpoints(
      OrderService orderService,
      OrderOpener opener,
      OrderOperations operations,
      PaymentQueueStatus paymentQueueStatus) {
    this.orderService = orderService;
    this.orderAccess = new OrderAccess(orderService);
    this.opener = opener;
    this.operations = operations;
    this.paymentQueueStatus = paymentQueueStatus;
  }

  public List<Route> routes() {
    return List.of(
        Route.post("/v1/events/{event}/orders", EVENT, PUBLIC)
            .allowing(BOX_OFFICE)
            .with(RETURNS_TOKEN)
            .replaying(Route.Replay.BY_ENDPOINT)
            .accepting(NewOrder.class)
            .returning(201, Order.class)
            .handle(this::open),
        Route.read("/v1/events/{event}/orders/{order}", ORDER, OPTIONAL)
            .allowing(READER, BOX_OFFICE)
            .with(NEEDS_LINK_KEY)
            .query("key")
            .returning(200, Order.class)
            .handle(this::read),
        Route.get("/v1/events/{event}/orders/{order}/result", ORDER, OPTIONAL)
            .allowing(READER, BOX_OFFICE)
            .with(NEEDS_LINK_KEY)
            .query("key")
            .returning(200, PaymentResult.class)
            .handle(this::readResult),
        Route.post("/v1/events/{event}/orders/{order}/cancellation", ORDER, PUBLIC)
            .allowing(BOX_OFFICE)
            .with(NEEDS_LINK_KEY, RETURNS_TOKEN)
            .accepting(Shown.class)
            .returning(200, Order.class)
            .handle(this::cancel),
        Route.post("/v1/events/{event}/orders/{order}/withdrawal", ORDER, PUBLIC)
            .allowing(BOX_OFFICE)
            .with(NEEDS_LINK_KEY, RETURNS_TOKEN)
            .accepting(Shown.class)
            .returning(200, Order.class)
            .handle(this::withdrawReservation));
  }

  private ApiResponse open(Exchange exchange) throws InterruptedException {
    NewOrder body = exchange.body(NewOrder.class);
    HoldToken token = exchange.verifyHoldToken(body.holdToken());
    String eventKey = exchange.param("event");
    RequestKey key = exchange.keys().requestKey(EventDirectory.groupOf(eventKey), token);
    EventMetadata metadata =
        orderService.events().findForChange(WorkspaceScope.of(exchange), eventKey, key);
    OrderOpener.OrderSpec spec = body.toSpec(exchange, metadata, token);
    CommandDispatcher.noteShard(exchange, metadata.shard());
    Reply reply = opener.open(exchange, metadata, token, spec, key);
    return orderResponse(exchange, 201, metadata, ((OrderOpened) reply.outcome()).order(), reply);
  }

  private ApiResponse read(Exchange exchange) {
    String reference = OrderAccess.pathReference(exchange);
    Order order =
        KeyedLinks.forCaller(
            exchange.request(), () -> orderAccess.readOrderBody(exchange, reference));
    operations.refreshPayment(order);
    return ApiResponse.json(200, paymentQueueStatus.withPosition(exchange.param("event"), order));
  }

  private ApiResponse readResult(Exchange exchange) {
    String reference = OrderAccess.pathReference(exchange);
    String token = exchange.linkKey();
    Order order =
        token == null
            ? orderAccess.readOrderBody(exchange, reference)
            : findByReturnToken(exchange, reference, token).toBody(exchange, false);
    operations.refreshPayment(order);
    return ApiResponse.json(
        200,
        new PaymentResult(
            order.order(), order.event(), order.eventName(), order.state(), order.paymentMethod()));
  }

  private OrderService.LoadedOrder findByReturnToken(
      Exchange exchange, String reference, String token) {
    EventMetadata event = orderService.findEvent(exchange, reference);
    OrderService.LoadedOrder loadedOrder =
        orderService.keysOf(event).isReturnToken(event.group(), reference, token)
            ? orderService.find(event, reference)
            : null;
    if (loadedOrder == null
        || loadedOrder.logMillis() - loadedOrder.order().payByLogMillis()
            > RETURN_TOKEN_GRACE.toMillis()) {
      throw Problem.of(
              ProblemCode.ORDER_KEY_NEEDED,
              "Send the order's returnToken, which ends an hour after the payment deadline. After"
                  + " that, read the order with its key.")
          .withField("key")
          .toException();
    }
    return loadedOrder;
  }

  private ApiResponse cancel(Exchange exchange) throws InterruptedException {
    Shown body = exchange.body(Shown.class);
    String reference = OrderAccess.pathReference(exchange);
    EventMetadata metadata = orderService.findEvent(exchange, reference);
    boolean secret = orderAccess.authorise(metadata, reference, exchange.credential(), body.key());
    if (!secret) {
      OrderState state = orderService.findLatest(metadata, reference).order().state();
      if (state != OrderState.OPEN && state != OrderState.CANCELLED) {
        throw Problem.of(Rejection.ORDER_STEP_NOT_POSSIBLE, state.name()).toException();
      }
    }
    // Browsers share a public key, and the step repeats harmlessly without one of its own.
    RequestKey key = secret ? exchange.keys().requestKey(metadata.group(), null) : null;
    Reply reply = operations.cancel(orderService.find(metadata, reference), key);
    return orderResponse(exchange, 200, metadata, reference, reply);
  }

  /** The engine voids only a confirmed order, so a payment that arrives first is kept. */
  private ApiResponse withdrawReservation(Exchange exchange) throws InterruptedException {
    Shown body = exchange.body(Shown.class);
    String reference = OrderAccess.pathReference(exchange);
    EventMetadata metadata = orderService.findEvent(exchange, reference);
    orderAccess.authorise(metadata, reference, exchange.credential(), body.key());
    OrderService.LoadedOrder loadedOrder = orderService.findLatest(metadata, reference);
    if (OfflinePayment.deferredOf(loadedOrder.order()) == null
        || loadedOrder.order().netPaid() > 0) {
      throw Problem.of(Rejection.ORDER_STEP_NOT_POSSIBLE, loadedOrder.order().state().name())
          .toException();
    }
    return orderResponse(
        exchange, 200, metadata, reference, operations.voidPayment(loadedOrder, null));
  }

  private ApiResponse orderResponse(
      Exchange exchange, int status, EventMetadata metadata, String reference, Reply reply) {
    Order order =
        orderService.find(metadata, reference).toBody(exchange, exchange.credential().secret());
    return CommandDispatcher.withCausalToken(
        ApiResponse.json(status, paymentQueueStatus.withPosition(metadata.key(), order)), reply);
  }
}
