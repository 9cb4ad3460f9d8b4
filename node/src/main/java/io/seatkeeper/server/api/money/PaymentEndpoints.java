package io.seatkeeper.server.api.money;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;

import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.server.api.ask.KnownEvent;
import io.seatkeeper.server.api.ask.PublicKeys;
import io.seatkeeper.server.api.ask.Scope;
import io.seatkeeper.server.api.ask.Sender;
import io.seatkeeper.server.api.orders.OrderBook;
import io.seatkeeper.server.api.orders.OrderDocuments.NewPayment;
import io.seatkeeper.server.api.orders.OrderDocuments.Order;
import io.seatkeeper.server.api.orders.OrderDocuments.PaymentLine;
import io.seatkeeper.server.api.orders.OrderDocuments.Shown;
import io.seatkeeper.server.api.orders.OrderEndpoints;
import io.seatkeeper.server.api.orders.OrderOperations;
import io.seatkeeper.server.api.orders.PaymentLines;
import io.seatkeeper.server.api.terms.Sale;
import io.seatkeeper.server.exchange.Access;
import io.seatkeeper.server.exchange.Answer;
import io.seatkeeper.server.exchange.Endpoint;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.exchange.Route;
import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.json.JsonBody;
import io.seatkeeper.server.payment.Card;
import io.seatkeeper.server.payment.HousePayment.Way;
import io.seatkeeper.server.payment.LineAhead;
import io.seatkeeper.server.payment.OrderName;
import io.seatkeeper.server.payment.PaymentProvider;
import io.seatkeeper.server.payment.Payments;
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

/** Orders' money by way of the workspace's provider: paid by buyers, returned by the shop. */
public final class PaymentEndpoints {
  /** How long a buyer's request waits for the payment; then the buyer looks at the order. */
  private static final long PATIENCE_MILLIS = 5_000;

  private static final JsonBody<NewPayment> PAY = JsonBody.of(NewPayment.class);
  private static final JsonBody<Shown> SHOWN = JsonBody.of(Shown.class);

  private final OrderBook book;
  private final Payments payments;
  private final Providers providers;
  private final PaymentWays ways;
  private final LaterPayments later;
  private final PaymentLines lines;

  public PaymentEndpoints(
      OrderBook book,
      OrderOperations operations,
      Payments payments,
      Providers providers,
      PaymentWays ways) {
    this.book = book;
    this.payments = payments;
    this.providers = providers;
    this.ways = ways;
    this.later = new LaterPayments(operations, ways, payments);
    this.lines = new PaymentLines(payments);
  }

  /**
   * A payment under way.
   *
   * @param ofDifference whether it pays what a changed order costs more
   * @param patienceMillis how long to wait for it
   */
  private record Begun(
      String event,
      String reference,
      boolean ofDifference,
      CompletableFuture<Standing> flight,
      long patienceMillis) {}

  public List<Route> routes() {
    return List.of(
        Sale.route("/v1/events/{event}/orders/{order}/payment", Access.PUBLIC, this::pay)
            .allowing(BOX_OFFICE)
            .replaying(Route.Replay.BY_ENDPOINT),
        Sale.route(
                "/v1/events/{event}/orders/{order}/refund",
                Access.SECRET,
                Endpoint.blocking(this::refund))
            .allowing(BOX_OFFICE));
  }

  private void pay(Exchange exchange) {
    exchange.offload(() -> begin(exchange), begun -> await(exchange, begun));
  }

  private Begun begin(Exchange exchange) throws InterruptedException {
    NewPayment body = exchange.body(PAY);
    String reference = OrderEndpoints.reference(exchange);
    KnownEvent event = book.event(exchange, reference);
    book.permit(event, reference, exchange.credential(), body.key());
    OrderBook.Found found = book.find(event, reference);
    Card card = body.card() == null ? null : new Card(body.card().number());
    OrderState state = found.order().state();
    boolean settled = state != OrderState.OPEN && state != OrderState.CONFIRMED;
    RequestKey key = exchange.commandKey("payment");
    // A retry of a request that has paid does not pay what a later correction costs.
    boolean owes =
        found.order().owed() > 0 && card != null && !OrderOperations.wasApplied(found, key);
    if ((settled && !owes) || (state == OrderState.CONFIRMED && found.order().isFree())) {
      return done(event, reference);
    }
    if (!exchange.credential().secret() && !isPaidHere(event, found.order())) {
      PublicKeys.requireTestMode(exchange.credential());
    }
    if (body.way() != null && !owes) {
      later.book(found, Objects.requireNonNull(Way.named(body.way())), key);
      return done(event, reference);
    }
    if (!found.order().isFree()) {
      check(event, card);
      if (!exchange.credential().secret() && !ways.of(event).hasCard()) {
        throw Problem.of(
                ProblemCode.VALUE_INVALID,
                "This event is not paid by card. Read its payment-ways for those that can be"
                    + " chosen.")
            .at("/card")
            .thrown();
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

  /** In a long line, a buyer hears of it at once. */
  private long patienceMillis(OrderName name) {
    LineAhead line = payments.isWaiting(name) ? payments.ahead(name) : null;
    return line == null || line.waitMillis() < PATIENCE_MILLIS ? PATIENCE_MILLIS : 1;
  }

  private static Begun done(KnownEvent event, String reference) {
    return new Begun(
        event.key(),
        reference,
        false,
        CompletableFuture.completedFuture(new Standing.Unknown()),
        PATIENCE_MILLIS);
  }

  /**
   * Whether the order's total is all that a buyer has to pay. What is of an event without prices
   * costs nothing here, and may cost a lot in the shop.
   */
  private boolean isPaidHere(KnownEvent event, OrderView order) {
    return (!order.isFree() || providers.of(event.mode()) != null || ways.isPaidLater(event))
        && order.lines().stream().noneMatch(line -> line.ticketType().isEmpty());
  }

  private void check(KnownEvent event, @Nullable Card card) {
    PaymentProvider provider = providers.of(event.mode());
    if (provider == null) {
      throw Providers.none().thrown();
    }
    if (card == null) {
      throw Problem.of(
              ProblemCode.FIELD_MISSING, "The order costs money. Say which card pays for it.")
          .at("/card")
          .thrown();
    }
    String fault = provider.fault(card);
    if (fault != null) {
      throw Problem.of(ProblemCode.VALUE_INVALID, fault).at("/card/number").thrown();
    }
  }

  /** The payment goes on when the buyer's patience ends: only the waiting is over. */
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
      // The order stays as it is, so that it cannot tell this.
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

  /** What a buyer is told of a payment that stopped: no failure of one step speaks for them all. */
  static Problem halfWay(Throwable failure) {
    Problem problem = Problems.of(failure);
    return problem.status() == 503
        ? Problem.of(
            ProblemCode.OUTCOME_UNKNOWN,
            "The payment stands still: the money may have been taken, or not. Ask again with the"
                + " same idempotency key: it is taken once.")
        : problem;
  }

  private Answer shown(Exchange exchange, Begun begun, @Nullable String approval) {
    OrderBook.Found found = book.find(Scope.of(exchange), begun.event, begun.reference);
    boolean open =
        found.order().state() == OrderState.OPEN
            || (begun.ofDifference && found.order().owed() > 0);
    PaymentLine line = open ? lines.before(begun.event, begun.reference) : null;
    Order order =
        found.document(exchange, exchange.credential().secret()).toApprove(approval).behind(line);
    Answer answer = Answer.json(open ? 202 : 200, Json.type(Order.class), order);
    Answer stamped = Sender.stamped(answer, found.event().shard().status().token());
    return open
        ? stamped.with("retry-after", String.valueOf(PaymentLines.pauseSeconds(line)))
        : stamped;
  }

  private Answer refund(Exchange exchange) throws InterruptedException {
    Shown body = exchange.body(SHOWN);
    String reference = OrderEndpoints.reference(exchange);
    KnownEvent event = book.event(exchange, reference);
    book.permit(event, reference, exchange.credential(), body.key());
    payments.refund(new OrderName(event.key(), reference));
    OrderBook.Found found = book.find(event, reference);
    return Sender.stamped(
        Answer.json(200, Json.type(Order.class), found.document(exchange, true)),
        found.event().shard().status().token());
  }
}
