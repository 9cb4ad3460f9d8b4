package io.seatkeeper.server.api.money;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.core.command.KeyRole.READER;

import io.seatkeeper.core.command.OrderCommand.ConfirmOrder;
import io.seatkeeper.core.command.OrderCommand.RecordPayment;
import io.seatkeeper.core.command.OrderCommand.RecordRefund;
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
import io.seatkeeper.server.api.orders.OrderDocuments.Order;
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
  private final TillBook tills;

  public TillEndpoints(OrderBook book, TillBook tills) {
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
    OrderView order = book.findLatest(event, reference).order();
    tills.requireOpen(event.workspace(), till, order.currency());
    Way way = Objects.requireNonNull(Way.named(body.way()));
    HousePayment wanted = new HousePayment(way, till, reference);
    HousePayment its = HousePayment.of(order);
    if (order.state() == OrderState.OPEN) {
      sell(event, order, wanted);
    } else if (order.state() == OrderState.CONFIRMED && HousePayment.later(order) != null) {
      tills.collect(event.workspace(), TillCount.name(order), till, way);
      record(event, order, order.payment());
    } else if (order.owed() > 0 || isLastPaidAt(order, wanted)) {
      takeDifference(event, order, wanted);
    } else if (wanted.equals(its)) {
      record(event, order, order.payment());
    } else {
      throw Problem.of(Rejection.ORDER_STEP_NOT_POSSIBLE, order.state().name()).thrown();
    }
    return shown(exchange, event, till, reference);
  }

  /** Whoever asks again finds the difference paid. */
  private static boolean isLastPaidAt(OrderView order, HousePayment wanted) {
    List<FurtherPayment> further = order.corrections().payments();
    return !further.isEmpty() && further.getLast().payment().startsWith(wanted.reference() + "/");
  }

  /** What an order costs more since it was changed. */
  private void takeDifference(KnownEvent event, OrderView order, HousePayment wanted)
      throws InterruptedException {
    String payment = wanted.reference() + "/" + (order.corrections().payments().size() + 1);
    if (order.owed() > 0) {
      book.take(
          event,
          order.reference(),
          null,
          where ->
              new RecordPayment(where.number(), order.reference(), payment, true, order.owed()));
    }
  }

  /** If the node dies in between, the settler has the log hear of the money. */
  private void sell(KnownEvent event, OrderView order, HousePayment payment)
      throws InterruptedException {
    String name = order.isFree() ? "" : payment.reference();
    book.take(
        event,
        order.reference(),
        null,
        where -> new ConfirmOrder(where.number(), order.reference(), name));
    if (!order.isFree()) {
      record(event, order, name);
    }
  }

  private void record(KnownEvent event, OrderView order, String payment)
      throws InterruptedException {
    book.take(
        event,
        order.reference(),
        null,
        where -> new RecordPayment(where.number(), order.reference(), payment));
  }

  private Answer refund(Exchange exchange) throws InterruptedException {
    TillRefund body = exchange.body(REFUND);
    String till = exchange.param("till");
    String reference = OrderKeys.reference(body.order());
    KnownEvent event = event(exchange, body.event(), reference);
    OrderView order = book.findLatest(event, reference).order();
    tills.requireOpen(event.workspace(), till, order.currency());
    String start = body.way() + "/" + till + "/" + reference + "/";
    boolean done =
        !order.refunds().isEmpty() && order.refunds().getLast().refund().startsWith(start);
    if (order.refundDue() == 0 && !done) {
      throw Problem.of(Rejection.REFUND_NOT_DUE, reference).thrown();
    }
    if (order.refundDue() > 0) {
      int number = order.refunds().size();
      for (String payment : order.paymentsDue()) {
        String refund = start + ++number;
        book.take(
            event,
            reference,
            null,
            where -> new RecordRefund(where.number(), reference, refund, payment, 0));
      }
    }
    return shown(exchange, event, till, reference);
  }

  private KnownEvent event(Exchange exchange, String key, String reference) {
    return book.event(Scope.of(exchange), key, reference);
  }

  /** The till may have been closed meanwhile: it is counted with this money, too. */
  private Answer shown(Exchange exchange, KnownEvent event, String till, String reference)
      throws InterruptedException {
    tills.settle(event.workspace(), till);
    OrderBook.Found found = book.find(event, reference);
    return Sender.stamped(
        Answer.json(200, Json.type(Order.class), found.document(exchange, true)),
        found.event().shard().status().token());
  }
}
