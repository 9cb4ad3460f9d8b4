package io.seatkeeper.server.api.orders;

import io.seatkeeper.core.command.Caller;
import io.seatkeeper.core.command.OrderCode;
import io.seatkeeper.core.command.OrderCommand.CancelOrder;
import io.seatkeeper.core.command.OrderCommand.OpenOrder;
import io.seatkeeper.core.command.OrderItem;
import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.command.SaleState;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Outcome.OrderOpened;
import io.seatkeeper.core.outcome.Outcome.Refused;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.server.api.ask.KnownEvent;
import io.seatkeeper.server.api.ask.Sender;
import io.seatkeeper.server.api.orders.OrderDocuments.NewOrder;
import io.seatkeeper.server.api.orders.OrderDocuments.Order;
import io.seatkeeper.server.api.orders.OrderDocuments.Shown;
import io.seatkeeper.server.api.orders.OrderDocuments.Ticket;
import io.seatkeeper.server.api.terms.CodeDesk;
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
import io.seatkeeper.server.problem.Problems;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Orders as buyers meet them: opened on a hold token, looked at, given up. */
public final class OrderEndpoints {
  /** How long an order may be paid, where its event allows holds of that length. */
  static final long PAY_MILLIS = 600_000;

  private static final int MOST_ATTEMPTS = 8;
  private static final JsonBody<NewOrder> NEW = JsonBody.of(NewOrder.class);
  private static final JsonBody<Shown> SHOWN = JsonBody.of(Shown.class);

  private final OrderBook book;
  private final CodeDesk codes;
  private final PaymentLines lines;

  public OrderEndpoints(OrderBook book, CodeDesk codes, PaymentLines lines) {
    this.book = book;
    this.codes = codes;
    this.lines = lines;
  }

  public List<Route> routes() {
    return List.of(
        Sale.route(
            "/v1/events/{event}/orders", Access.PUBLIC, Endpoint.blocking(this::openChecked)),
        Route.read(
                "/v1/events/{event}/orders/{order}", Access.OPTIONAL, Endpoint.blocking(this::read))
            .taking("key"),
        Sale.route(
            "/v1/events/{event}/orders/{order}/cancellation",
            Access.PUBLIC,
            Endpoint.blocking(this::cancel)));
  }

  private Answer openChecked(Exchange exchange) throws InterruptedException {
    NewOrder body = exchange.body(NEW);
    HoldToken token = exchange.holdToken(body.holdToken());
    KnownEvent event = book.events().find(exchange.param("event"));
    event.permit(exchange.credential());
    boolean withoutFees = Boolean.TRUE.equals(body.withoutFees());
    if (withoutFees && !exchange.credential().secret()) {
      throw Problem.of(
              ProblemCode.SECRET_KEY_NEEDED,
              "Only the organiser leaves fees out. Use a secret key.")
          .at("/withoutFees")
          .thrown();
    }
    List<OrderItem> items = items(event, body.items());
    RequestKey key = exchange.requestKey(event.group(), token);
    OrderKeys keys = book.keysOf(event);
    Caller asked = codes.caller(exchange, List.of(event), body.presaleCode());
    Rules rules = rules(event, asked);
    // What was held in a presale may be ordered after its end, which the engine leaves to the
    // organiser. Without items an order may be of other events too, whose sales stand elsewhere.
    Caller caller = rules.presaleOver() && !items.isEmpty() ? Caller.ORGANISER : asked;
    long payMillis = Math.min(PAY_MILLIS, rules.maxHoldMillis());
    OrderCode code = codeOfOpened(event, token, keys.naming(event.group(), key, 0));
    if (code == null) {
      code = codes.codeOf(exchange, event, token, items, body.code());
    }
    OrderCode taken = code;
    Refused refused = null;
    for (int attempt = 0; attempt < MOST_ATTEMPTS; attempt++) {
      OrderKeys.Naming naming = keys.naming(event.group(), key, attempt);
      Reply reply =
          book.ask(
              event.key(),
              naming.reference(),
              key,
              where ->
                  new OpenOrder(
                      where.number(),
                      naming.reference(),
                      token.lease().token(),
                      items,
                      where.shard().leastLogMillis() + payMillis,
                      naming.idempotencyId(),
                      caller,
                      taken,
                      withoutFees));
      if (reply.outcome() instanceof OrderOpened opened) {
        return shown(exchange, 201, event.key(), opened.order(), reply);
      }
      refused = (Refused) reply.outcome();
      if (refused.rejection() != Rejection.ORDER_EXISTS) {
        break;
      }
    }
    throw Problem.of(refused == null ? new Refused(Rejection.ORDER_EXISTS, "") : refused).thrown();
  }

  /**
   * The code of an order that is there already, null when there is none: who asks for it again gets
   * it, though its code may have ended meanwhile.
   */
  private static @Nullable OrderCode codeOfOpened(
      KnownEvent event, HoldToken token, OrderKeys.Naming naming) {
    OrderView known = event.shard().read(view -> view.order(event.number(), naming.reference()));
    if (known == null
        || known.token() != token.lease().token()
        || !known.idempotencyId().equals(naming.idempotencyId())) {
      return null;
    }
    return known.code().isEmpty()
        ? OrderCode.NONE
        : new OrderCode(known.code(), 0, 0, 0, List.of());
  }

  private Answer read(Exchange exchange) {
    String reference = reference(exchange);
    Order order = book.read(exchange, reference);
    return Answer.json(200, Json.type(Order.class), lines.shown(exchange.param("event"), order));
  }

  private Answer cancel(Exchange exchange) throws InterruptedException {
    Shown body = exchange.body(SHOWN);
    String reference = reference(exchange);
    KnownEvent event = book.event(exchange.param("event"), reference);
    boolean secret = book.permit(event, reference, exchange.credential(), body.key());
    if (!secret) {
      OrderState state = book.findLatest(event.key(), reference).order().state();
      if (state != OrderState.OPEN && state != OrderState.CANCELLED) {
        throw Problem.of(Rejection.ORDER_STEP_NOT_POSSIBLE, state.name()).thrown();
      }
    }
    // Browsers share a public key, and the step repeats harmlessly without one of its own.
    RequestKey key = secret ? exchange.requestKey(event.group(), null) : null;
    Reply reply =
        book.take(event.key(), reference, key, where -> new CancelOrder(where.number(), reference));
    return shown(exchange, 200, event.key(), reference, reply);
  }

  /** The order that a path names. */
  public static String reference(Exchange exchange) {
    return OrderKeys.reference(exchange.param("order"));
  }

  private Answer shown(Exchange exchange, int status, String event, String reference, Reply reply) {
    Order order = book.find(event, reference).document(exchange, exchange.credential().secret());
    return Sender.stamped(
        Answer.json(status, Json.type(Order.class), lines.shown(event, order)), reply);
  }

  /**
   * What an event has to say about a buyer's new order.
   *
   * @param presaleOver whether the presale of the buyer's code is over, and the doors are closed
   */
  private record Rules(long maxHoldMillis, boolean presaleOver) {
    static @Nullable Rules of(@Nullable EventView event, long wallMillis, Caller caller) {
      if (event == null) {
        return null;
      }
      boolean over =
          event.sale().state() == SaleState.SCHEDULED
              && event.sale().schedule().presales().stream()
                  .filter(window -> caller.equals(new Caller.Buyer(window.codeHash())))
                  .anyMatch(window -> window.untilWallMillis() <= wallMillis);
      return new Rules(event.settings().maxHoldMillis(), over);
    }
  }

  private static Rules rules(KnownEvent event, Caller caller) {
    Rules rules =
        event.shard().read(view -> Rules.of(view.event(event.number()), view.wallMillis(), caller));
    if (rules == null) {
      throw Problems.eventUnknown(event.key()).thrown();
    }
    return rules;
  }

  private static List<OrderItem> items(KnownEvent event, @Nullable List<Ticket> tickets) {
    List<OrderItem> items = new ArrayList<>();
    List<String> unknown = new ArrayList<>();
    for (Ticket ticket : tickets == null ? List.<Ticket>of() : tickets) {
      int object = event.labels().indexOf(ticket.label());
      if (object < 0) {
        unknown.add(ticket.label());
        continue;
      }
      items.add(
          new OrderItem(
              event.number(),
              object,
              ticket.quantity() == null ? 1 : ticket.quantity(),
              ticket.ticketType() == null ? "" : ticket.ticketType()));
    }
    if (!unknown.isEmpty()) {
      throw Problems.objectsUnknown(unknown).thrown();
    }
    return items;
  }
}
