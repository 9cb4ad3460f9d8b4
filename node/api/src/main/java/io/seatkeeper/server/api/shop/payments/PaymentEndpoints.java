package io.seatkeeper.server.api.shop.payments;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.server.route.RouteAccess.PUBLIC;
import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.ORDER;
import static io.seatkeeper.server.route.RouteTrait.NEEDS_LINK_KEY;
import static io.seatkeeper.server.route.RouteTrait.RETURNS_TOKEN;

import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.server.api.inventory.context.CommandDispatcher;
import io.seatkeeper.server.api.inventory.context.EventMetadata;
import io.seatkeeper.server.api.inventory.context.PublicKeyRestrictions;
import io.seatkeeper.server.api.inventory.context.WorkspaceScope;
import io.seatkeeper.server.api.shop.checkout.CheckoutGuard;
import io.seatkeeper.server.api.shop.orders.OrderBodies.NewPayment;
import io.seatkeeper.server.api.shop.orders.OrderBodies.Order;
import io.seatkeeper.server.api.shop.orders.OrderBodies.PaymentLine;
import io.seatkeeper.server.api.shop.orders.OrderBodies.Shown;
import io.seatkeeper.server.api.shop.orders.OrderEndpoints;
import io.seatkeeper.server.api.shop.orders.OrderOperations;
import io.seatkeeper.server.api.shop.orders.OrderService;
import io.seatkeeper.server.api.shop.orders.PaymentQueueStatus;
import io.seatkeeper.server.api.shop.tickets.ResalePolicy;
import io.seatkeeper.server.exchange.ApiResponse;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.exchange.Route;
import io.seatkeeper.server.payment.Card;
import io.seatkeeper.server.payment.OfflinePayment.Way;
import io.seatkeeper.server.payment.OrderName;
import io.seatkeeper.server.payment.PaymentProcessor;
import io.seatkeeper.server.payment.PaymentProvider;
import io.seatkeeper.server.payment.PaymentQueuePosition;
import io.seatkeeper.server.payment.Providers;
import io.seatkeeper.server.payment.Standing;
import io.seatkeeper.server.payment.Standing.AwaitsBuyer;
import io.seatkeeper.server.payment.Standing.Declined;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.Problems;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Endpoints for buyers' payments and shops' refunds through the workspace's payment provider. */
public final class PaymentEndpoints {
  /** The maximum wait for a payment; after it, the buyer polls the order. */
  private static final long PATIENCE_MILLIS = 5_000;

  private final OrderService orderService;
  private final PaymentProcessor payments;
  private final Providers providers;
  private final PaymentMethods methods;
  private final PayLaterBooker later;
  private final PaymentQueueStatus status;
  private final CheckoutGuard checkout;

  public PaymentEndpoints(
      OrderService orderService,
      OrderOperations operations,
      PaymentProcessor payments,
      Providers providers,
      PaymentMethods methods,
      CheckoutGuard checkout,
      ResalePolicy resale) {
    this.orderService = orderService;
    this.payments = payments;
    this.providers = providers;
    this.methods = methods;
    this.checkout = checkout;
    this.later = new PayLaterBooker(operations, methods, payments, resale);
    this.status = new PaymentQueueStatus(payments);
  }

  /**
   * A payment in progress.
   *
   * @param ofDifference whether it pays the additional cost of a corrected order
   */
  private record Begun(
      String event,
      String reference,
      boolean ofDifference,
      CompletableFuture<Standing> flight,
      long patienceMillis) {}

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
        Route.post("/v1/events/{event}/orders/{order}/refund", ORDER, SECRET)
            .allowing(BOX_OFFICE)
            .with(RETURNS_TOKEN)
            .accepting(Shown.class)
            .returning(200, Order.class)
            .handle(this::refund));
  }

  private void pay(Exchange exchange) {
    exchange.offload(() -> begin(exchange), begun -> await(exchange, begun));
  }

  private Begun begin(Exchange exchange) throws InterruptedException {
    NewPayment body = exchange.body(NewPayment.class);
    String reference = OrderEndpoints.reference(exchange);
    EventMetadata event = orderService.event(exchange, reference);
    orderService.permit(event, reference, exchange.credential(), body.key());
    CommandDispatcher.noteShard(exchange, event.shard());
    OrderService.Found found = orderService.find(event, reference);
    Card card = body.card() == null ? null : new Card(body.card().number());
    OrderState state = found.order().state();
    boolean settled = state != OrderState.OPEN && state != OrderState.CONFIRMED;
    RequestKey key = exchange.keys().commandKey("payment");
    // A retry of a request that has paid does not pay what a later correction costs.
    boolean owes =
        found.order().owed() > 0 && card != null && !OrderOperations.wasApplied(found, key);
    if ((settled && !owes) || (state == OrderState.CONFIRMED && found.order().isFree())) {
      return done(event, reference);
    }
    if (!exchange.credential().secret() && !isPaidHere(event, found.order())) {
      PublicKeyRestrictions.requireTestMode(exchange.credential());
    }
    if (!exchange.credential().secret() && state == OrderState.OPEN) {
      checkout.admit(found);
    }
    if (body.way() != null && !owes) {
      later.book(found, Objects.requireNonNull(Way.named(body.way())), key);
      return done(event, reference);
    }
    if (!found.order().isFree()) {
      check(event, card);
      if (!exchange.credential().secret() && !methods.of(event).hasCard()) {
        throw Problems.invalidValue(
            "/card",
            "This event does not accept cards. Read its payment-ways for the available"
                + " methods.");
      }
    }
    OrderName name = new OrderName(event.key(), reference);
    if (state == OrderState.CONFIRMED && payments.isWaiting(name)) {
      return done(event, reference);
    }
    CompletableFuture<Standing> flight =
        payments.pay(name, card, Objects.requireNonNullElse(body.approval(), ""), key);
    return new Begun(event.key(), reference, owes, flight, patienceMillis(name));
  }

  /** If the queue is long, the buyer gets a response immediately. */
  private long patienceMillis(OrderName name) {
    PaymentQueuePosition line = payments.isWaiting(name) ? payments.ahead(name) : null;
    return line == null || line.waitMillis() < PATIENCE_MILLIS ? PATIENCE_MILLIS : 1;
  }

  private static Begun done(EventMetadata event, String reference) {
    return new Begun(
        event.key(),
        reference,
        false,
        CompletableFuture.completedFuture(new Standing.Unknown()),
        PATIENCE_MILLIS);
  }

  /**
   * Whether the order's total is all that the buyer has to pay. Tickets of an event without prices
   * are free here, but the shop may charge for them.
   */
  private boolean isPaidHere(EventMetadata event, OrderView order) {
    return (!order.isFree() || providers.of(event.mode()) != null || methods.isPaidLater(event))
        && order.lines().stream().noneMatch(line -> line.ticketType().isEmpty());
  }

  private void check(EventMetadata event, @Nullable Card card) {
    PaymentProvider provider = providers.of(event.mode());
    if (provider == null) {
      throw Providers.none().thrown();
    }
    if (card == null) {
      throw Problems.missingField("/card", "The order is not free. Provide a card to pay with.");
    }
    String fault = provider.fault(card);
    if (fault != null) {
      throw Problems.invalidValue("/card/number", fault);
    }
  }

  /** A timeout ends only the wait; the payment continues. */
  private void await(Exchange exchange, Begun begun) {
    var _ =
        begun
            .flight
            .copy()
            .orTimeout(begun.patienceMillis, TimeUnit.MILLISECONDS)
            .whenComplete(
                (standing, failure) ->
                    exchange.loop().post(() -> answer(exchange, begun, standing, failure)));
  }

  private void answer(
      Exchange exchange, Begun begun, @Nullable Standing standing, @Nullable Throwable failure) {
    if (begun.ofDifference && standing instanceof Declined) {
      // The order is unchanged, so its state cannot report the decline.
      exchange.refuse(
          Problem.of(
              ProblemCode.CARD_DECLINED,
              "The card was declined, and no money was taken. Try another card."));
    } else if (failure == null || failure instanceof TimeoutException) {
      String approval = standing instanceof AwaitsBuyer(String secret) ? secret : null;
      exchange.finish(() -> shown(exchange, begun, approval), exchange::answer);
    } else {
      exchange.refuse(halfWay(failure));
    }
  }

  /**
   * Reports unavailability as an unknown outcome, because earlier steps of the payment may have
   * succeeded.
   */
  static Problem halfWay(Throwable failure) {
    Problem problem = Problems.of(failure);
    return problem.status() == 503
        ? Problem.of(
            ProblemCode.OUTCOME_UNKNOWN,
            "The payment has stalled, and the card may or may not have been charged. Retry with the"
                + " same idempotency key; it will be charged only once.")
        : problem;
  }

  private ApiResponse shown(Exchange exchange, Begun begun, @Nullable String approval) {
    OrderService.Found found =
        orderService.find(WorkspaceScope.of(exchange), begun.event, begun.reference);
    boolean open =
        found.order().state() == OrderState.OPEN
            || (begun.ofDifference && found.order().owed() > 0);
    PaymentLine line = open ? status.before(begun.event, begun.reference) : null;
    Order order =
        found.document(exchange, exchange.credential().secret()).toApprove(approval).behind(line);
    ApiResponse response = ApiResponse.json(open ? 202 : 200, order);
    ApiResponse stamped =
        CommandDispatcher.stamped(response, found.event().shard().status().token());
    return open
        ? stamped.with("retry-after", String.valueOf(PaymentQueueStatus.pauseSeconds(line)))
        : stamped;
  }

  private ApiResponse refund(Exchange exchange) throws InterruptedException {
    Shown body = exchange.body(Shown.class);
    String reference = OrderEndpoints.reference(exchange);
    EventMetadata event = orderService.event(exchange, reference);
    orderService.permit(event, reference, exchange.credential(), body.key());
    payments.refund(new OrderName(event.key(), reference));
    OrderService.Found found = orderService.find(event, reference);
    return CommandDispatcher.stamped(
        ApiResponse.json(200, found.document(exchange, true)),
        found.event().shard().status().token());
  }
}
