package io.seatkeeper.server.api.orders;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;

import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.server.api.ask.KnownEvent;
import io.seatkeeper.server.api.ask.Sender;
import io.seatkeeper.server.api.orders.OrderBook.Found;
import io.seatkeeper.server.api.orders.OrderDocuments.Order;
import io.seatkeeper.server.api.orders.OrderDocuments.OwnPayment;
import io.seatkeeper.server.api.orders.OrderDocuments.OwnRefund;
import io.seatkeeper.server.api.orders.OrderDocuments.Shown;
import io.seatkeeper.server.api.orders.OrderDocuments.TakenPayment;
import io.seatkeeper.server.api.terms.Sale;
import io.seatkeeper.server.exchange.Access;
import io.seatkeeper.server.exchange.Answer;
import io.seatkeeper.server.exchange.Endpoint;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.exchange.Route;
import io.seatkeeper.server.exchange.Route.Replay;
import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.json.JsonBody;
import java.util.List;
import java.util.Objects;

/**
 * The steps of an order for shops that take the money themselves: with the secret key, one each.
 */
public final class OrderStepEndpoints {
  private static final JsonBody<OwnPayment> PAYMENT = JsonBody.of(OwnPayment.class);
  private static final JsonBody<TakenPayment> TAKEN = JsonBody.of(TakenPayment.class);
  private static final JsonBody<OwnRefund> REFUND = JsonBody.of(OwnRefund.class);
  private static final JsonBody<Shown> SHOWN = JsonBody.of(Shown.class);

  private final OrderBook book;
  private final OrderOperations operations;

  OrderStepEndpoints(OrderBook book, OrderOperations operations) {
    this.book = book;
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
    return Sale.route(
            "/v1/events/{event}/orders/{order}/" + name,
            Access.SECRET,
            Endpoint.blocking(exchange -> take(exchange, exchange.body(type), step)))
        .allowing(BOX_OFFICE);
  }

  private <T> Answer take(Exchange exchange, T body, Step<T> step) throws InterruptedException {
    String reference = OrderEndpoints.reference(exchange);
    KnownEvent event = book.event(exchange, reference);
    book.permit(
        event, reference, exchange.credential(), body instanceof Shown shown ? shown.key() : null);
    Reply reply =
        step.take(book.find(event, reference), body, exchange.requestKey(event.group(), null));
    Order order = book.find(event, reference).document(exchange, true);
    return Sender.stamped(Answer.json(200, Json.type(Order.class), order), reply);
  }
}
