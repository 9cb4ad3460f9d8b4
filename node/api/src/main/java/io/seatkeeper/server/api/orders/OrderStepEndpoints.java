package io.seatkeeper.server.api.orders;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;

import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.server.api.context.CommandDispatcher;
import io.seatkeeper.server.api.context.EventMetadata;
import io.seatkeeper.server.api.orders.OrderBodies.Order;
import io.seatkeeper.server.api.orders.OrderBodies.OwnPayment;
import io.seatkeeper.server.api.orders.OrderBodies.OwnRefund;
import io.seatkeeper.server.api.orders.OrderBodies.ReservationExtension;
import io.seatkeeper.server.api.orders.OrderBodies.Shown;
import io.seatkeeper.server.api.orders.OrderBodies.TakenPayment;
import io.seatkeeper.server.api.orders.OrderService.Found;
import io.seatkeeper.server.api.salesrules.SaleRequestSupport;
import io.seatkeeper.server.api.salesrules.SaleScheduleBuilder;
import io.seatkeeper.server.exchange.ApiResponse;
import io.seatkeeper.server.exchange.Endpoint;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.exchange.Route;
import io.seatkeeper.server.exchange.Route.Replay;
import io.seatkeeper.server.route.RouteAccess;
import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.json.JsonBody;
import java.util.List;
import java.util.Objects;

/**
 * One endpoint per order step, for shops that process payments themselves. Requires the secret key.
 */
public final class OrderStepEndpoints {
  private static final JsonBody<OwnPayment> PAYMENT = JsonBody.of(OwnPayment.class);
  private static final JsonBody<TakenPayment> TAKEN = JsonBody.of(TakenPayment.class);
  private static final JsonBody<OwnRefund> REFUND = JsonBody.of(OwnRefund.class);
  private static final JsonBody<ReservationExtension> EXTENSION =
      JsonBody.of(ReservationExtension.class);
  private static final JsonBody<Shown> SHOWN = JsonBody.of(Shown.class);

  private final OrderService orderService;
  private final OrderOperations operations;

  OrderStepEndpoints(OrderService orderService, OrderOperations operations) {
    this.orderService = orderService;
    this.operations = operations;
  }

  @FunctionalInterface
  private interface Step<T> {
    Reply take(Found order, T body, RequestKey key) throws InterruptedException;
  }

  public List<Route> routes() {
    return List.of(
        step(
                "confirmation",
                PAYMENT,
                (order, body, key) -> operations.confirm(order, body.payment(), key))
            .replaying(Replay.BY_ENDPOINT),
        step("failure", SHOWN, (order, _, key) -> operations.fail(order, key))
            .replaying(Replay.BY_ENDPOINT),
        step("voiding", SHOWN, (order, _, key) -> operations.voidPayment(order, key))
            .replaying(Replay.BY_ENDPOINT),
        step(
                "payments",
                TAKEN,
                (order, body, key) ->
                    operations.capture(
                        order, body.payment(), Objects.requireNonNullElse(body.amount(), 0L), key))
            .replaying(Replay.BY_ENDPOINT),
        step(
            "extensions",
            EXTENSION,
            (order, body, key) ->
                operations.extend(order, SaleScheduleBuilder.millis(body.until(), "/until"), key)),
        step(
            "refunds",
            REFUND,
            (order, body, key) ->
                operations.refund(
                    order,
                    body.refund(),
                    Objects.requireNonNullElse(body.payment(), ""),
                    Objects.requireNonNullElse(body.amount(), 0L),
                    key)));
  }

  private <T extends Record> Route step(String name, JsonBody<T> type, Step<T> step) {
    return SaleRequestSupport.route(
            "/v1/events/{event}/orders/{order}/" + name,
            RouteAccess.SECRET,
            Endpoint.blocking(exchange -> take(exchange, exchange.body(type), step)))
        .allowing(BOX_OFFICE);
  }

  private <T> ApiResponse take(Exchange exchange, T body, Step<T> step)
      throws InterruptedException {
    String reference = OrderEndpoints.reference(exchange);
    EventMetadata metadata = orderService.event(exchange, reference);
    orderService.permit(
        metadata,
        reference,
        exchange.credential(),
        body instanceof Shown shown ? shown.key() : null);
    Reply reply =
        step.take(
            orderService.find(metadata, reference),
            body,
            exchange.requestKey(metadata.group(), null));
    Order order = orderService.find(metadata, reference).document(exchange, true);
    return CommandDispatcher.stamped(ApiResponse.json(200, Json.type(Order.class), order), reply);
  }
}
