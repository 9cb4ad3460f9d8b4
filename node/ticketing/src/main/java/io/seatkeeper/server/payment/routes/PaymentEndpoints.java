package io.seatkeeper.server.payment.routes;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.server.route.RouteAccess.PUBLIC;
import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.ORDER;
import static io.seatkeeper.server.route.RouteTrait.NEEDS_LINK_KEY;
import static io.seatkeeper.server.route.RouteTrait.RETURNS_TOKEN;

import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.replication.time.CoarseTimeouts;
import io.seatkeeper.server.orders.OrderAccess;
import io.seatkeeper.server.orders.OrderBodies.NewPayment;
import io.seatkeeper.server.orders.OrderBodies.Order;
import io.seatkeeper.server.orders.OrderBodies.PaymentLine;
import io.seatkeeper.server.orders.OrderBodies.Shown;
import io.seatkeeper.server.orders.OrderService;
import io.seatkeeper.server.orders.OrderService.LoadedOrder;
import io.seatkeeper.server.orders.checkout.CheckoutGuard;
import io.seatkeeper.server.orders.routes.OrderOperations;
import io.seatkeeper.server.orders.routes.PaymentQueueStatus;
import io.seatkeeper.server.payment.Card;
import io.seatkeeper.server.payment.OrderName;
import io.seatkeeper.server.payment.PaymentProvider;
import io.seatkeeper.server.payment.Providers;
import io.seatkeeper.server.payment.Standing;
import io.seatkeeper.server.payment.Standing.AwaitsBuyer;
import io.seatkeeper.server.payment.Standing.Declined;
import io.seatkeeper.server.payment.method.OfflinePayment.Way;
import io.seatkeeper.server.payment.method.OrderPayment;
import io.seatkeeper.server.payment.method.PaymentMethod;
import io.seatkeeper.server.payment.paylater.PayLaterBooker;
import io.seatkeeper.server.payment.paylater.PaymentMethods;
import io.seatkeeper.server.payment.processing.PaymentProcessor;
import io.seatkeeper.server.payment.processing.PaymentQueuePosition;
import io.seatkeeper.server.payment.refundretries.RequestedRefunds;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.sales.seats.PublicKeyRestrictions;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.events.WorkspaceScope;
import io.seatkeeper.server.tickets.ResalePolicy;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Endpoints for buyers' payments and shops' refunds through the workspace's payment provider. */
public final class PaymentEndpoints {
  /** The maximum wait for a payment; after it, the buyer polls the order. */
  private static final long TIMEOUT_MILLIS = 5_000;

  private final OrderService orderService;
  private final OrderAccess orderAccess;
  private final PaymentProcessor payments;
  private final RequestedRefunds refunds;
  private final Providers providers;
  private final PaymentMethods methods;
  private final PayLaterBooker payLater;
  private final PaymentQueueStatus queueStatus;
  private final CheckoutGuard checkout;
  private final CoarseTimeouts timeouts = new CoarseTimeouts();

  public PaymentEndpoints(
      OrderService orderService,
      OrderOperations operations,
      PaymentProcessor payments,
      RequestedRefunds refunds,
      Providers providers,
      PaymentMethods methods,
      CheckoutGuard checkout,
      ResalePolicy resale) {
    this.orderService = orderService;
    this.orderAccess = new OrderAccess(orderService);
    this.payments = payments;
    this.refunds = refunds;
    this.providers = providers;
    this.methods = methods;
    this.checkout = checkout;
    this.payLater = new PayLaterBooker(operations, methods, payments, resale);
    this.queueStatus = new PaymentQueueStatus(payments);
  }

  /**
   * A payment in progress.
   *
   * @param paysDifference whether it pays a reservation, or the additional cost of a corrected
   *     order
   */
  private record PendingPayment(
      String event,
      String reference,
      boolean paysDifference,
      CompletableFuture<Standing> result,
      long timeoutMillis) {}

  /** A payment request, classified by the current state of its order. */
  private sealed interface PaymentRequest {}

  /** The order is paid, has ended, or is free and booked. The response only reports its state. */
  private record NothingToPay() implements PaymentRequest {}

  /** The order is booked now, and paid by bank transfer or at the counter. */
  private record PayLater(Way way) implements PaymentRequest {}

  /** The buyer is back from a bank's or wallet's page, and the recorded attempt continues. */
  private record ResumeAttempt() implements PaymentRequest {}

  /** The order's total is paid online, or a free order is booked. */
  private record PayOrder(@Nullable Card card) implements PaymentRequest {}

  /** A reservation, or the difference that a correction has added, is paid online. */
  private record PayBalance(Card card) implements PaymentRequest {}

  public List<Route> routes() {
    return List.of(
        Route.post("/v1/events/{event}/orders/{order}/payment", ORDER, PUBLIC)
            .allowing(BOX_OFFICE)
            .with(NEEDS_LINK_KEY, RETURNS_TOKEN)
            .replaying(Route.Replay.BY_ENDPOINT)
            .accepting(NewPayment.class)
            .returning(200, Order.class)
            .returning(202, Order.class)
            .handleOnLoop(this::pay),
        Route.post("/v1/events/{event}/orders/{order}/payment/cancellation", ORDER, PUBLIC)
            .allowing(BOX_OFFICE)
            .with(NEEDS_LINK_KEY, RETURNS_TOKEN)
            .accepting(Shown.class)
            .returning(200, Order.class)
            .handle(exchange -> act(exchange, payments::abandon)),
        Route.post("/v1/events/{event}/orders/{order}/refund", ORDER, SECRET)
            .allowing(BOX_OFFICE)
            .with(RETURNS_TOKEN)
            .accepting(Shown.class)
            .returning(200, Order.class)
            .handle(exchange -> act(exchange, refunds::refund)));
  }

  private void pay(Exchange exchange) {
    // Payments come in bursts, which must hold back new purchases instead of being rejected.
    exchange.offloadUnlimited(
        () -> beginPayment(exchange), payment -> awaitPayment(exchange, payment));
  }

  private PendingPayment beginPayment(Exchange exchange) throws InterruptedException {
    NewPayment body = exchange.body(NewPayment.class);
    String reference = OrderAccess.pathReference(exchange);
    EventMetadata event = orderService.findEvent(exchange, reference);
    orderAccess.authorise(event, reference, exchange.credential(), body.key());
    CommandDispatcher.noteShard(exchange, event.shard());
    LoadedOrder loadedOrder = orderService.find(event, reference);
    RequestKey key = paymentKey(exchange, body);
    PaymentRequest request = classify(loadedOrder, body, key);
    if (!(request instanceof NothingToPay)) {
      admitBuyer(exchange, loadedOrder, body, key);
    }
    return switch (request) {
      case NothingToPay _ -> completedPayment(loadedOrder);
      case PayLater(Way way) -> {
        payLater.book(loadedOrder, way, key);
        yield completedPayment(loadedOrder);
      }
      case ResumeAttempt _ -> startOrJoin(loadedOrder, body, null, key, false);
      case PayOrder(Card card) ->
          startOrJoin(loadedOrder, body, acceptedCard(exchange, loadedOrder, card), key, false);
      case PayBalance(Card card) ->
          startOrJoin(loadedOrder, body, acceptedCard(exchange, loadedOrder, card), key, true);
    };
  }

  private static PaymentRequest classify(LoadedOrder loadedOrder, NewPayment body, RequestKey key) {
    OrderView order = loadedOrder.order();
    if (order.state() == OrderState.CONFIRMED && order.isFree()) {
      return new NothingToPay();
    }
    Card card = body.card() == null ? null : new Card(body.card().number());
    // A retry of the request that paid the order must not pay for a later correction as well.
    if (card != null
        && OrderPayment.hasBalance(order)
        && !OrderOperations.wasApplied(loadedOrder, key)) {
      if (order.awaitsPayment()) {
        // A node of the previous release would take this payment for a mistake, and cancel it.
        OrderService.requireLedger(loadedOrder.event());
      }
      if (body.amount() != null && body.amount() != order.outstanding()) {
        throw Problem.of(Rejection.ORDER_CORRECTED, order.reference()).toException();
      }
      return new PayBalance(card);
    }
    if (order.state() != OrderState.OPEN && order.state() != OrderState.CONFIRMED) {
      return new NothingToPay();
    }
    if (body.way() != null) {
      return new PayLater(Objects.requireNonNull(Way.fromApiName(body.way())));
    }
    boolean resumes = card == null && !order.annotations().attempt().isNone();
    return resumes ? new ResumeAttempt() : new PayOrder(card);
  }

  /** Stores the buyer of an open order, and applies the checks that only public keys must pass. */
  private void admitBuyer(
      Exchange exchange, LoadedOrder loadedOrder, NewPayment body, RequestKey key)
      throws InterruptedException {
    boolean publicKey = !exchange.credential().secret();
    if (publicKey && !isPaidHere(loadedOrder.event(), loadedOrder.order())) {
      PublicKeyRestrictions.requireTestMode(exchange.credential());
    }
    if (loadedOrder.order().state() != OrderState.OPEN) {
      return;
    }
    if (body.buyer() != null) {
      checkout.saveBuyer(exchange, key, loadedOrder, body.buyer());
    }
    if (publicKey) {
      checkout.admitToPayment(loadedOrder);
    }
  }

  private PendingPayment startOrJoin(
      LoadedOrder loadedOrder,
      NewPayment body,
      @Nullable Card card,
      RequestKey key,
      boolean paysDifference) {
    OrderName name = new OrderName(loadedOrder.event().key(), loadedOrder.order().reference());
    if (!paysDifference
        && loadedOrder.order().state() == OrderState.CONFIRMED
        && payments.isQueued(name)) {
      // The places are booked already, so the buyer need not wait for the queued capture.
      return completedPayment(loadedOrder);
    }
    String approval = Objects.requireNonNullElse(body.approval(), "");
    CompletableFuture<Standing> result =
        payments.pay(name, card, offeredMethods(loadedOrder, body), approval, key);
    return new PendingPayment(
        loadedOrder.event().key(),
        loadedOrder.order().reference(),
        paysDifference,
        result,
        timeoutMillis(name));
  }

  /** A payment that has started continues, even if its method has been disabled since. */
  private List<PaymentMethod> offeredMethods(LoadedOrder loadedOrder, NewPayment body) {
    OrderView order = loadedOrder.order();
    List<String> names = body.card() == null ? null : body.card().methods();
    boolean starts =
        order.state() == OrderState.OPEN
            && body.approval() == null
            && order.annotations().attempt().isNone();
    return names == null || !starts
        ? List.of()
        : methods.requireOffered(loadedOrder.event(), order, names);
  }

  /** The sales log is never erased, so it gets no unsalted digest of a buyer's details. */
  private static RequestKey paymentKey(Exchange exchange, NewPayment body) {
    RequestKey key = exchange.keys().commandKey("payment");
    return body.buyer() == null ? key : new RequestKey(key.identityHigh(), key.identityLow(), 0, 0);
  }

  /** If the queue is long, the buyer gets a response immediately. */
  private long timeoutMillis(OrderName name) {
    PaymentQueuePosition position = payments.isQueued(name) ? payments.queuePosition(name) : null;
    return position == null || position.waitMillis() < TIMEOUT_MILLIS ? TIMEOUT_MILLIS : 1;
  }

  private static PendingPayment completedPayment(LoadedOrder loadedOrder) {
    return new PendingPayment(
        loadedOrder.event().key(),
        loadedOrder.order().reference(),
        false,
        CompletableFuture.completedFuture(new Standing.Unknown()),
        TIMEOUT_MILLIS);
  }

  /**
   * Whether the order's total is all that the buyer has to pay. Tickets of an event without prices
   * are free here, but the shop may charge for them.
   */
  private boolean isPaidHere(EventMetadata event, OrderView order) {
    return (!order.isFree() || providers.of(event.mode()) != null || methods.allowsPayLater(event))
        && order.lines().stream().noneMatch(position -> position.ticketType().isEmpty());
  }

  /** Returns the card if it can pay for the order. A free order needs none, so any will do. */
  private @Nullable Card acceptedCard(
      Exchange exchange, LoadedOrder loadedOrder, @Nullable Card card) {
    if (loadedOrder.order().isFree()) {
      return card;
    }
    PaymentProvider provider = providers.of(loadedOrder.event().mode());
    if (provider == null) {
      throw Providers.noProviderProblem().toException();
    }
    if (card == null) {
      throw Problems.missingField("/card", "The order is not free. Provide a card to pay with.");
    }
    String fault = provider.fault(card);
    if (fault != null) {
      throw Problems.invalidValue("/card/number", fault);
    }
    if (!exchange.credential().secret() && !methods.settingsOf(loadedOrder.event()).hasCard()) {
      throw Problems.invalidValue(
          "/card",
          "This event does not accept cards. Read its payment-ways for the available methods.");
    }
    return card;
  }

  /** A timeout ends only the wait; the payment continues. */
  private void awaitPayment(Exchange exchange, PendingPayment payment) {
    var _ =
        timeouts
            .orTimeout(payment.result.copy(), payment.timeoutMillis)
            .whenComplete((standing, failure) -> respond(exchange, payment, standing, failure));
  }

  private void respond(
      Exchange exchange,
      PendingPayment payment,
      @Nullable Standing standing,
      @Nullable Throwable failure) {
    if (payment.paysDifference && standing instanceof Declined) {
      // The order is unchanged, so its state cannot report the decline.
      Problem problem =
          Problem.of(
              ProblemCode.CARD_DECLINED,
              "The card was declined, and no money was taken. Try another card.");
      exchange.loop().post(() -> exchange.reject(problem));
    } else if (failure == null || failure instanceof TimeoutException) {
      String approval = standing instanceof AwaitsBuyer(String secret) ? secret : null;
      exchange.offloadUnlimited(
          () -> paymentResponse(exchange, payment, approval), exchange::respond);
    } else {
      exchange.loop().post(() -> exchange.reject(toPaymentProblem(failure)));
    }
  }

  /**
   * Reports unavailability as an unknown outcome, because earlier steps of the payment may have
   * succeeded.
   */
  static Problem toPaymentProblem(Throwable failure) {
    Problem problem = Problems.of(failure);
    return problem.status() == 503
        ? Problem.of(
            ProblemCode.OUTCOME_UNKNOWN,
            "The payment has stalled, and the card may or may not have been charged. Retry with the"
                + " same idempotency key; it will be charged only once.")
        : problem;
  }

  private ApiResponse paymentResponse(
      Exchange exchange, PendingPayment payment, @Nullable String approval) {
    LoadedOrder loadedOrder =
        orderService.find(WorkspaceScope.of(exchange), payment.event, payment.reference);
    boolean open =
        loadedOrder.order().state() == OrderState.OPEN
            || (payment.paysDifference && OrderPayment.hasBalance(loadedOrder.order()));
    PaymentLine position = open ? queueStatus.positionOf(payment.event, payment.reference) : null;
    Order order =
        loadedOrder
            .toBody(exchange, exchange.credential().secret())
            .withApproval(approval)
            .withQueuePosition(position);
    ApiResponse response = ApiResponse.json(open ? 202 : 200, order);
    ApiResponse stampedResponse =
        CommandDispatcher.withCausalToken(response, loadedOrder.event().shard().status().token());
    return open
        ? stampedResponse.withHeader(
            "retry-after", String.valueOf(PaymentQueueStatus.retryAfterSeconds(position)))
        : stampedResponse;
  }

  @FunctionalInterface
  private interface PaymentAction {
    void run(OrderName order) throws InterruptedException;
  }

  private ApiResponse act(Exchange exchange, PaymentAction action) throws InterruptedException {
    Shown body = exchange.body(Shown.class);
    String reference = OrderAccess.pathReference(exchange);
    EventMetadata event = orderService.findEvent(exchange, reference);
    orderAccess.authorise(event, reference, exchange.credential(), body.key());
    action.run(new OrderName(event.key(), reference));
    LoadedOrder loadedOrder = orderService.find(event, reference);
    return CommandDispatcher.withCausalToken(
        ApiResponse.json(200, loadedOrder.toBody(exchange, exchange.credential().secret())),
        loadedOrder.event().shard().status().token());
  }
}
