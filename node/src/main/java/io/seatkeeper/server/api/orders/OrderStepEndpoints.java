package io.seatkeeper.server.api.orders;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;

import io.seatkeeper.core.command.OrderCommand;
import io.seatkeeper.core.command.OrderCommand.ConfirmOrder;
import io.seatkeeper.core.command.OrderCommand.FailOrder;
import io.seatkeeper.core.command.OrderCommand.RecordPayment;
import io.seatkeeper.core.command.OrderCommand.RecordRefund;
import io.seatkeeper.core.command.OrderCommand.VoidOrder;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.Refused;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.server.api.ask.KnownEvent;
import io.seatkeeper.server.api.ask.Sender;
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
import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.json.JsonBody;
import io.seatkeeper.server.payment.OrderName;
import io.seatkeeper.server.payment.Payments;
import io.seatkeeper.server.problem.Problem;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The steps of an order for shops that take the money themselves: with the secret key, one each.
 */
public final class OrderStepEndpoints {
  private static final JsonBody<OwnPayment> PAYMENT = JsonBody.of(OwnPayment.class);
  private static final JsonBody<TakenPayment> TAKEN = JsonBody.of(TakenPayment.class);
  private static final JsonBody<OwnRefund> REFUND = JsonBody.of(OwnRefund.class);
  private static final JsonBody<Shown> SHOWN = JsonBody.of(Shown.class);

  private final OrderBook book;
  private final Payments payments;

  public OrderStepEndpoints(OrderBook book, Payments payments) {
    this.book = book;
    this.payments = payments;
  }

  /** Makes an order's command for where the order is, from the request's body. */
  @FunctionalInterface
  private interface Step<T> {
    OrderCommand of(int event, String order, T body);
  }

  public List<Route> routes() {
    return List.of(
        step(
            "confirmation",
            PAYMENT,
            (event, order, body) -> new ConfirmOrder(event, order, body.payment())),
        step("failure", SHOWN, (event, order, _) -> new FailOrder(event, order)),
        step("voiding", SHOWN, (event, order, _) -> new VoidOrder(event, order)),
        step(
            "payments",
            TAKEN,
            (event, order, body) ->
                new RecordPayment(
                    event,
                    order,
                    body.payment(),
                    true,
                    Objects.requireNonNullElse(body.amount(), 0L))),
        step(
            "refunds",
            REFUND,
            (event, order, body) ->
                new RecordRefund(
                    event,
                    order,
                    body.refund(),
                    Objects.requireNonNullElse(body.payment(), ""),
                    Objects.requireNonNullElse(body.amount(), 0L))));
  }

  private <T extends Record> Route step(String name, JsonBody<T> type, Step<T> step) {
    return Sale.route(
            "/v1/events/{event}/orders/{order}/" + name,
            Access.SECRET,
            Endpoint.blocking(
                exchange -> {
                  T body = exchange.body(type);
                  String reference = OrderEndpoints.reference(exchange);
                  String shown = body instanceof Shown asking ? asking.key() : null;
                  if (body instanceof TakenPayment taken) {
                    bookPaid(exchange, reference, taken);
                  }
                  return take(
                      exchange, reference, shown, at -> step.of(at.number(), reference, body));
                }))
        .allowing(BOX_OFFICE);
  }

  /**
   * Books an open order whose money was taken without a word before, as providers do that send the
   * buyer back only then. If its time has just ended, the money is due.
   */
  private void bookPaid(Exchange exchange, String reference, TakenPayment taken)
      throws InterruptedException {
    KnownEvent event = book.event(exchange, reference);
    book.permit(event, reference, exchange.credential(), null);
    OrderView order = book.find(event, reference).order();
    boolean full = taken.amount() == null || taken.amount() == order.total();
    if (order.state() != OrderState.OPEN || order.isFree() || !full) {
      return;
    }
    Outcome outcome =
        book.ask(
                event,
                reference,
                null,
                at -> new ConfirmOrder(at.number(), reference, taken.payment()))
            .outcome();
    // Somebody may have been quicker: the payment is recorded for what the order is by now.
    if (outcome instanceof Refused refused
        && refused.rejection() != Rejection.ORDER_ENDED
        && refused.rejection() != Rejection.PAYMENT_DIFFERS) {
      throw Problem.of(refused).thrown();
    }
  }

  private Answer take(
      Exchange exchange,
      String reference,
      @Nullable String shown,
      Function<KnownEvent, OrderCommand> step)
      throws InterruptedException {
    KnownEvent event = book.event(exchange, reference);
    book.permit(event, reference, exchange.credential(), shown);
    Reply reply = book.take(event, reference, exchange.requestKey(event.group(), null), step);
    OrderBook.Found found = book.find(event, reference);
    if (found.order().state() == OrderState.CAPTURED) {
      // The buyer may have begun to pay as well, and nobody asks about captured orders any more.
      payments.lookAfter(new OrderName(event.key(), reference));
    }
    return Sender.stamped(
        Answer.json(200, Json.type(Order.class), found.document(exchange, true)), reply);
  }
}
