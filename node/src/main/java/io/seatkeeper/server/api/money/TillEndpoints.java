package io.seatkeeper.server.api.money;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.core.command.KeyRole.READER;

import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.OrderCorrections.FurtherPayment;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.server.api.ask.KnownEvent;
import io.seatkeeper.server.api.ask.Scope;
import io.seatkeeper.server.api.ask.Sender;
import io.seatkeeper.server.api.money.TillRequests.NewTill;
import io.seatkeeper.server.api.money.TillRequests.Till;
import io.seatkeeper.server.api.money.TillRequests.TillClosing;
import io.seatkeeper.server.api.money.TillRequests.TillPayment;
import io.seatkeeper.server.api.money.TillRequests.TillRefund;
import io.seatkeeper.server.api.money.TillRequests.Tills;
import io.seatkeeper.server.api.orders.OrderBook;
import io.seatkeeper.server.api.orders.OrderBook.Found;
import io.seatkeeper.server.api.orders.OrderDocuments.Order;
import io.seatkeeper.server.api.orders.OrderOperations;
import io.seatkeeper.server.api.terms.PriceDocuments;
import io.seatkeeper.server.api.terms.Sale;
import io.seatkeeper.server.auth.OrderKeys;
import io.seatkeeper.server.exchange.Access;
import io.seatkeeper.server.exchange.Answer;
import io.seatkeeper.server.exchange.Endpoint;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.exchange.Route;
import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.json.JsonBody;
import io.seatkeeper.server.payment.HousePayment;
import io.seatkeeper.server.payment.HousePayment.Way;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import java.util.List;
import java.util.Objects;

/** Tills: opened with change in them, paid at, and closed with what was counted. */
public final class TillEndpoints {
  private static final String PATH = "/v1/tills";
  private static final int ID = 8;
  private static final JsonBody<NewTill> NEW = JsonBody.of(NewTill.class);
  private static final JsonBody<TillPayment> PAYMENT = JsonBody.of(TillPayment.class);
  private static final JsonBody<TillRefund> REFUND = JsonBody.of(TillRefund.class);
  private static final JsonBody<TillClosing> CLOSING = JsonBody.of(TillClosing.class);

  private final OrderBook book;
  private final OrderOperations operations;
  private final TillBook tills;

  public TillEndpoints(OrderBook book, OrderOperations operations, TillBook tills) {
    this.operations = operations;
    this.book = book;
    this.tills = tills;
  }

  public List<Route> routes() {
    return List.of(
        Route.read(PATH, Access.SECRET, Endpoint.blocking(this::list)).allowing(READER, BOX_OFFICE),
        Sale.route(PATH, Access.SECRET, Endpoint.blocking(this::open)).allowing(BOX_OFFICE),
        Sale.route(PATH + "/{till}/payments", Access.SECRET, Endpoint.blocking(this::pay))
            .allowing(BOX_OFFICE),
        Sale.route(PATH + "/{till}/refunds", Access.SECRET, Endpoint.blocking(this::refund))
            .allowing(BOX_OFFICE),
        Sale.route(PATH + "/{till}/closing", Access.SECRET, Endpoint.blocking(this::close))
            .allowing(BOX_OFFICE));
  }

  private Answer list(Exchange exchange) {
    return Answer.json(
        200, Json.type(Tills.class), new Tills(tills.all(exchange.credential().workspace())));
  }

  private Answer open(Exchange exchange) throws InterruptedException {
    NewTill body = exchange.body(NEW);
    if (body.name().isBlank()) {
      throw Problem.of(ProblemCode.VALUE_INVALID, "Give the till a name.").at("/name").thrown();
    }
    if (PriceDocuments.digits(body.currency()) < 0) {
      throw Problem.of(
              ProblemCode.VALUE_INVALID, "Give the currency as ISO 4217 has it, such as EUR.")
          .at("/currency")
          .thrown();
    }
    // Who asks again under the same key gets the till that was opened then.
    long named = exchange.requestKey("tills", null).identityHigh();
    String digits = "0".repeat(ID) + Long.toString(named >>> 1, Character.MAX_RADIX);
    String id = digits.substring(digits.length() - ID);
    return answer(201, tills.open(exchange.credential().workspace(), id, body));
  }

  private static Answer answer(int status, Till till) {
    return Answer.json(status, Json.type(Till.class), till);
  }

  private Answer close(Exchange exchange) throws InterruptedException {
    TillClosing body = exchange.body(CLOSING);
    String workspace = exchange.credential().workspace();
    return answer(200, tills.close(workspace, exchange.param("till"), body.counted()));
  }

  private Answer pay(Exchange exchange) throws InterruptedException {
    TillPayment body = exchange.body(PAYMENT);
    String till = exchange.param("till");
    String reference = OrderKeys.reference(body.order());
    KnownEvent event = event(exchange, body.event(), reference);
    Found found = book.findLatest(event, reference);
    RequestKey key = exchange.commandKey("");
    if (!OrderOperations.wasApplied(found, key)) {
      tills.requireOpen(event.workspace(), till, found.order().currency());
      Way way = Objects.requireNonNull(Way.named(body.way()));
      take(found, new HousePayment(way, till, reference), key);
    }
    return shown(exchange, event, till, reference);
  }

  private void take(Found found, HousePayment wanted, RequestKey key) throws InterruptedException {
    OrderView order = found.order();
    if (order.state() == OrderState.OPEN && order.isFree()) {
      operations.confirm(found, "", key);
    } else if (order.state() == OrderState.OPEN) {
      // Unlike a shop, a clerk can still decline the money: an order that has ended is refused.
      operations.confirm(found, wanted.reference(), null);
      Found confirmed = book.find(found.event(), order.reference());
      operations.capture(confirmed, wanted.reference(), 0, key);
    } else if (order.state() == OrderState.CONFIRMED && HousePayment.later(order) != null) {
      tills.collect(order.workspace(), TillCount.name(order), wanted.about(), wanted.way());
      operations.capture(found, order.payment(), 0, key);
    } else if (order.owed() > 0) {
      String payment = wanted.reference() + "/" + (order.corrections().payments().size() + 1);
      operations.capture(found, payment, order.owed(), key);
    } else if (wanted.equals(HousePayment.of(order))) {
      operations.capture(found, order.payment(), 0, key);
    } else if (!isLastPaidAt(order, wanted)) {
      throw Problem.of(Rejection.ORDER_STEP_NOT_POSSIBLE, order.state().name()).thrown();
    }
  }

  /** Whoever asks again finds the difference paid. */
  private static boolean isLastPaidAt(OrderView order, HousePayment wanted) {
    List<FurtherPayment> further = order.corrections().payments();
    return !further.isEmpty() && further.getLast().payment().startsWith(wanted.reference() + "/");
  }

  private Answer refund(Exchange exchange) throws InterruptedException {
    TillRefund body = exchange.body(REFUND);
    String till = exchange.param("till");
    String reference = OrderKeys.reference(body.order());
    KnownEvent event = event(exchange, body.event(), reference);
    Found found = book.findLatest(event, reference);
    OrderView order = found.order();
    tills.requireOpen(event.workspace(), till, order.currency());
    String start = body.way() + "/" + till + "/" + reference + "/";
    boolean done =
        !order.refunds().isEmpty() && order.refunds().getLast().refund().startsWith(start);
    if (order.refundDue() == 0 && !done) {
      throw Problem.of(Rejection.REFUND_NOT_DUE, reference).thrown();
    }
    operations.refundAll(
        found,
        payment -> start + (order.refunds().size() + order.paymentsDue().indexOf(payment) + 1),
        exchange::commandKey);
    return shown(exchange, event, till, reference);
  }

  private KnownEvent event(Exchange exchange, String key, String reference) {
    return book.event(Scope.of(exchange), key, reference);
  }

  /** The till may have been closed meanwhile: it is counted with this money, too. */
  private Answer shown(Exchange exchange, KnownEvent event, String till, String reference)
      throws InterruptedException {
    tills.settle(event.workspace(), till);
    Found found = book.find(event, reference);
    return Sender.stamped(
        Answer.json(200, Json.type(Order.class), found.document(exchange, true)),
        found.event().shard().status().token());
  }
}
