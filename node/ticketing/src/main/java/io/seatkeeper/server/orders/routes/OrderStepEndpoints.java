package io.seatkeeper.server.orders.routes;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.core.command.KeyRole.READER;
import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.ORDER;
import static io.seatkeeper.server.route.RouteTrait.RETURNS_TOKEN;

import io.avaje.jsonb.Json;
import io.seatkeeper.core.command.OrderCommand.RecordPartPayment;
import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.order.Movement;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.server.api.bodies.ApiTimes;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.ResponseSchema;
import io.seatkeeper.server.orders.OrderAccess;
import io.seatkeeper.server.orders.OrderBodies.Order;
import io.seatkeeper.server.orders.OrderBodies.OwnPayment;
import io.seatkeeper.server.orders.OrderBodies.OwnRefund;
import io.seatkeeper.server.orders.OrderBodies.ReservationExtension;
import io.seatkeeper.server.orders.OrderBodies.Shown;
import io.seatkeeper.server.orders.OrderBodies.TakenPayment;
import io.seatkeeper.server.orders.OrderService;
import io.seatkeeper.server.orders.OrderService.LoadedOrder;
import io.seatkeeper.server.payment.method.Chargebacks;
import io.seatkeeper.server.payment.method.OfflinePayment;
import io.seatkeeper.server.payment.method.OrderPayment;
import io.seatkeeper.server.payment.method.RefundObstacle;
import io.seatkeeper.server.payment.method.RefundProgress;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.requests.Route.Replay;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.events.EventMetadata;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One endpoint per order step, for shops that process payments themselves. Requires the secret key.
 */
public final class OrderStepEndpoints {

  private final OrderService orderService;
  private final OrderAccess orderAccess;
  private final OrderOperations operations;

  OrderStepEndpoints(OrderService orderService, OrderOperations operations) {
    this.orderService = orderService;
    this.orderAccess = new OrderAccess(orderService);
    this.operations = operations;
  }

  @FunctionalInterface
  private interface Step<T> {
    Reply apply(LoadedOrder order, T body, RequestKey key) throws InterruptedException;
  }

  /** Who must make an order's refund. */
  @Json
  @ResponseSchema
  public record RefundStatus(
      @ApiDoc(
              "Whether the provider can refund some of what is due or, with nothing due, the next"
                  + " refund. False once a refund has failed.")
          boolean automatic,
      @ApiDoc("The error code that a refund would get, such as REFUND_PERIOD_ENDED.")
          @Nullable String obstacle,
      @ApiDoc("In minor units, including underWay.") long refundDue,
      @ApiDoc(
              "The amount that is pending at the provider, which you must not repay; absent if the"
                  + " provider did not respond.")
          @Nullable Long underWay,
      @ApiDoc(
              "The payments, in the order in which a refund uses them up. Duplicates come first,"
                  + " because they are always due in full.")
          List<RefundablePayment> payments) {}

  @Json
  @ResponseSchema
  public record RefundablePayment(
      @ApiDoc("What is left of it after refunds, in minor units.") long left,
      @ApiDoc("Whether the provider can refund it.") boolean automatic) {}

  public List<Route> routes() {
    return List.of(
        Route.read("/v1/events/{event}/orders/{order}/refund", ORDER, SECRET)
            .allowing(READER, BOX_OFFICE)
            .returning(200, RefundStatus.class)
            .handle(this::readRefundStatus),
        stepRoute(
            "confirmation",
            Replay.BY_ENDPOINT,
            OwnPayment.class,
            (order, body, key) -> operations.confirm(order, body.payment(), key)),
        stepRoute(
            "failure",
            Replay.BY_ENDPOINT,
            Shown.class,
            (order, _, key) -> operations.fail(order, key)),
        stepRoute(
            "voiding",
            Replay.BY_ENDPOINT,
            Shown.class,
            (order, _, key) -> operations.voidPayment(order, key)),
        stepRoute("payments", Replay.BY_ENDPOINT, TakenPayment.class, this::recordPayment),
        stepRoute(
            "extensions",
            Replay.CACHED,
            ReservationExtension.class,
            (order, body, key) ->
                operations.extendReservation(
                    order, ApiTimes.parseMillis(body.until(), "/until"), key)),
        stepRoute(
            "refunds",
            Replay.CACHED,
            OwnRefund.class,
            (order, body, key) ->
                operations.refund(
                    order,
                    body.refund(),
                    Objects.requireNonNullElse(body.payment(), ""),
                    Objects.requireNonNullElse(body.amount(), 0L),
                    key)));
  }

  private Reply recordPayment(LoadedOrder order, TakenPayment body, RequestKey key)
      throws InterruptedException {
    boolean part = Boolean.TRUE.equals(body.part());
    if (body.amount() == null && part) {
      throw Problems.missingField("/amount", "A part payment needs its amount.");
    }
    long amount =
        Objects.requireNonNullElse(body.amount(), lateRest(order.order(), body.payment()));
    // After a deposit, too small a payment must not release the tickets.
    boolean hasDeposit = order.order().awaitsPayment() && order.order().totalPaid() > 0;
    String payment =
        part ? partReference(order.order(), body.payment(), amount, key) : body.payment();
    return amount > 0 && (part || hasDeposit)
        ? operations.payPart(order, payment, amount, RecordPartPayment.ANY, key)
        : operations.capture(order, payment, amount, key);
  }

  /** What a new payment brings by default if its reservation ended after a deposit; otherwise 0. */
  private static long lateRest(OrderView order, String payment) {
    return OrderPayment.endedPartlyPaid(order) && order.amountOf(payment) == 0
        ? Math.max(0, order.total() - order.totalPaid())
        : 0;
  }

  /**
   * A deposit under the reference that a reservation waits for gets one of its own, with the same
   * method. The last part keeps that reference, so that sending it again changes nothing.
   */
  private static String partReference(
      OrderView order, String payment, long amount, RequestKey key) {
    OfflinePayment awaited = OfflinePayment.of(payment, order.reference());
    if (awaited == null || !awaited.method().isDeferred() || !awaited.reference().equals(payment)) {
      return payment;
    }
    String ofDeposit = awaited.referenceOfPart(key);
    return amount < order.outstanding() || order.amountOf(ofDeposit) > 0 ? ofDeposit : payment;
  }

  private <T extends Record> Route stepRoute(
      String name, Replay replay, Class<T> type, Step<T> step) {
    return Route.post("/v1/events/{event}/orders/{order}/" + name, ORDER, SECRET)
        .allowing(BOX_OFFICE)
        .with(RETURNS_TOKEN)
        .replaying(replay)
        .accepting(type)
        .returning(200, Order.class)
        .handle(exchange -> handleStep(exchange, exchange.body(type), step));
  }

  private <T> ApiResponse handleStep(Exchange exchange, T body, Step<T> step)
      throws InterruptedException {
    String reference = OrderAccess.pathReference(exchange);
    EventMetadata metadata = orderService.findEvent(exchange, reference);
    orderAccess.authorise(
        metadata,
        reference,
        exchange.credential(),
        body instanceof Shown shown ? shown.key() : null);
    Reply reply =
        step.apply(
            orderService.find(metadata, reference),
            body,
            exchange.keys().requestKey(metadata.group(), null));
    Order order = orderService.find(metadata, reference).toBody(exchange, true);
    return CommandDispatcher.withCausalToken(ApiResponse.json(200, order), reply);
  }

  private ApiResponse readRefundStatus(Exchange exchange) throws InterruptedException {
    String reference = OrderAccess.pathReference(exchange);
    EventMetadata event = orderService.findEvent(exchange, reference);
    orderAccess.authorise(event, reference, exchange.credential(), null);
    RefundProgress progress = operations.refundProgress(orderService.find(event, reference));
    RefundObstacle obstacle = progress.obstacle();
    OrderView order = progress.order();
    boolean neverFailed = Chargebacks.failedRefundsOf(order).isEmpty();
    List<RefundablePayment> payments =
        Stream.concat(
                order.ledger().duplicatePayments().stream(),
                order.payments().stream().map(Movement::payment))
            .map(payment ->
                new RefundablePayment(
                    order.leftOf(payment),
                    neverFailed && progress.automaticPayments().contains(payment)))
            .toList();
    return ApiResponse.json(
        200,
        new RefundStatus(
            obstacle == null && neverFailed,
            obstacle == null ? null : obstacle.code().name(),
            order.refundDue(),
            progress.underWay(),
            payments));
  }
}
