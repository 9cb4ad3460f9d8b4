package io.seatkeeper.server.api.orders;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.core.command.KeyRole.READER;

import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Outcome.OrderOpened;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.server.api.ask.EventDirectory;
import io.seatkeeper.server.api.ask.KnownEvent;
import io.seatkeeper.server.api.ask.Scope;
import io.seatkeeper.server.api.ask.Sender;
import io.seatkeeper.server.api.orders.OrderDocuments.NewOrder;
import io.seatkeeper.server.api.orders.OrderDocuments.Order;
import io.seatkeeper.server.api.orders.OrderDocuments.Shown;
import io.seatkeeper.server.api.terms.Sale;
import io.seatkeeper.server.auth.HoldToken;
import io.seatkeeper.server.auth.OrderKeys;
import io.seatkeeper.server.exchange.Access;
import io.seatkeeper.server.exchange.Answer;
import io.seatkeeper.server.exchange.Endpoint;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.exchange.Route;
import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.json.JsonBody;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import java.util.List;

/** Orders as buyers meet them: opened on a hold token, looked at, given up. */
public final class OrderEndpoints {
  private static final JsonBody<NewOrder> NEW = JsonBody.of(NewOrder.class);
  private static final JsonBody<Shown> SHOWN = JsonBody.of(Shown.class);

  private final OrderBook book;
  private final OrderOpener opener;
  private final OrderOperations operations;
  private final PaymentLines lines;

  OrderEndpoints(
      OrderBook book, OrderOpener opener, OrderOperations operations, PaymentLines lines) {
    this.operations = operations;
    this.book = book;
    this.opener = opener;
    this.lines = lines;
  }

  public List<Route> routes() {
    return List.of(
        Sale.route("/v1/events/{event}/orders", Access.PUBLIC, Endpoint.blocking(this::open))
            .allowing(BOX_OFFICE)
            .replaying(Route.Replay.BY_ENDPOINT),
        Route.read(
                "/v1/events/{event}/orders/{order}", Access.OPTIONAL, Endpoint.blocking(this::read))
            .allowing(READER, BOX_OFFICE)
            .taking("key"),
        Sale.route(
                "/v1/events/{event}/orders/{order}/cancellation",
                Access.PUBLIC,
                Endpoint.blocking(this::cancel))
            .allowing(BOX_OFFICE));
  }

  private Answer open(Exchange exchange) throws InterruptedException {
    NewOrder body = exchange.body(NEW);
    HoldToken token = exchange.holdToken(body.holdToken());
    String eventKey = exchange.param("event");
    RequestKey key = exchange.requestKey(EventDirectory.groupOf(eventKey), token);
    KnownEvent event = book.events().findForChange(Scope.of(exchange), eventKey, key);
    boolean withoutFees = Boolean.TRUE.equals(body.withoutFees());
    requireSecret(exchange, "withoutFees", withoutFees);
    requireSecret(exchange, "payMillis", body.payMillis() != null);
    requireSecret(exchange, "reference", body.reference() != null);
    requireSecret(exchange, "metadata", body.metadata() != null);
    OrderOpener.Wish wish =
        new OrderOpener.Wish(
            token,
            OrderOpener.items(event, body.items()),
            body.presaleCode(),
            body.code(),
            withoutFees,
            body.payMillis(),
            ShopNotes.of(body.reference(), body.metadata(), ""));
    Reply reply = opener.open(exchange, event, wish, key);
    return shown(exchange, 201, event, ((OrderOpened) reply.outcome()).order(), reply);
  }

  private static void requireSecret(Exchange exchange, String field, boolean given) {
    if (given && !exchange.credential().secret()) {
      throw Problem.of(
              ProblemCode.SECRET_KEY_NEEDED,
              "Only the organiser decides on " + field + ". Use a secret key, or leave it out.")
          .at("/" + field)
          .thrown();
    }
  }

  private Answer read(Exchange exchange) {
    String reference = reference(exchange);
    Order order = book.read(exchange, reference);
    return Answer.json(200, Json.type(Order.class), lines.shown(exchange.param("event"), order));
  }

  private Answer cancel(Exchange exchange) throws InterruptedException {
    Shown body = exchange.body(SHOWN);
    String reference = reference(exchange);
    KnownEvent event = book.event(exchange, reference);
    boolean secret = book.permit(event, reference, exchange.credential(), body.key());
    if (!secret) {
      OrderState state = book.findLatest(event, reference).order().state();
      if (state != OrderState.OPEN && state != OrderState.CANCELLED) {
        throw Problem.of(Rejection.ORDER_STEP_NOT_POSSIBLE, state.name()).thrown();
      }
    }
    // Browsers share a public key, and the step repeats harmlessly without one of its own.
    RequestKey key = secret ? exchange.requestKey(event.group(), null) : null;
    Reply reply = operations.cancel(book.find(event, reference), key);
    return shown(exchange, 200, event, reference, reply);
  }

  /** The order that a path names. */
  public static String reference(Exchange exchange) {
    return OrderKeys.reference(exchange.param("order"));
  }

  private Answer shown(
      Exchange exchange, int status, KnownEvent event, String reference, Reply reply) {
    Order order = book.find(event, reference).document(exchange, exchange.credential().secret());
    return Sender.stamped(
        Answer.json(status, Json.type(Order.class), lines.shown(event.key(), order)), reply);
  }
}
