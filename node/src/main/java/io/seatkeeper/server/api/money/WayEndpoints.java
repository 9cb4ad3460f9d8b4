package io.seatkeeper.server.api.money;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.core.command.KeyRole.READER;

import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.api.ask.KnownEvent;
import io.seatkeeper.server.api.ask.PaperEndpoint;
import io.seatkeeper.server.api.ask.PaperFolder.Kept;
import io.seatkeeper.server.api.money.WayRequests.BankTransfer;
import io.seatkeeper.server.api.money.WayRequests.Instructions;
import io.seatkeeper.server.api.money.WayRequests.KeptWays;
import io.seatkeeper.server.api.money.WayRequests.Ways;
import io.seatkeeper.server.api.orders.OrderBook;
import io.seatkeeper.server.api.orders.OrderEndpoints;
import io.seatkeeper.server.api.receipts.SellerEndpoints;
import io.seatkeeper.server.auth.Credential;
import io.seatkeeper.server.exchange.Access;
import io.seatkeeper.server.exchange.Answer;
import io.seatkeeper.server.exchange.Endpoint;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.exchange.Route;
import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.payment.HousePayment;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** How events are paid, and what a buyer needs for a payment that is to come. */
public final class WayEndpoints {

  private final TimeSource time;
  private final OrderBook book;
  private final PaymentWays ways;
  private final SellerEndpoints sellers;
  private final Predicate<KnownEvent> asksMail;

  /**
   * @param asksMail whether an event's page sells only to who says a mail address
   */
  public WayEndpoints(
      OrderBook book,
      PaymentWays ways,
      SellerEndpoints sellers,
      Predicate<KnownEvent> asksMail,
      TimeSource time) {
    this.time = time;
    this.asksMail = asksMail;
    this.sellers = sellers;
    this.book = book;
    this.ways = ways;
  }

  public List<Route> routes() {
    List<Route> routes =
        new ArrayList<>(
            new PaperEndpoint<>(
                    book.events(),
                    ways.folder(),
                    Ways.class,
                    (_, typed) -> checked(typed),
                    this::shown,
                    time)
                .routes("/v1/events/{event}/payment-ways", Access.OPTIONAL));
    routes.add(
        Route.read(
                "/v1/events/{event}/orders/{order}/payment",
                Access.OPTIONAL,
                Endpoint.blocking(this::instructions))
            .allowing(READER, BOX_OFFICE)
            .taking("key"));
    return routes;
  }

  /** Only the shop reads all that it told. */
  private Answer shown(Exchange exchange, KnownEvent event, Kept<Ways> kept) {
    Credential credential = exchange.credentialOrNull();
    boolean shop =
        credential != null
            && credential.secret()
            && credential.workspace().equals(event.workspace());
    return Answer.json(
        200,
        Json.type(KeptWays.class),
        new KeptWays(
            event.key(),
            kept.revision(),
            ways.offered(event, time.instant()),
            ways.timeZone(event),
            sellers.of(event.workspace()),
            asksMail.test(event),
            shop ? kept.record() : null));
  }

  private static Ways checked(Ways wanted) {
    if (wanted.counter() != null
        && wanted.counter().hoursBefore() == null
        && wanted.counter().days() == null) {
      throw wrong("/counter", "Say for how many days the places are kept, or until when.");
    }
    if (!wanted.hasCard() && wanted.transfer() == null && wanted.counter() == null) {
      throw wrong("/card", "Nobody could pay. Leave one way at least.");
    }
    BankTransfer transfer = wanted.transfer();
    return transfer == null ? wanted : new Ways(wanted.card(), checked(transfer), wanted.counter());
  }

  private static BankTransfer checked(BankTransfer transfer) {
    String iban = transfer.iban() == null ? "" : Iban.plain(transfer.iban());
    boolean other = transfer.account() != null && !transfer.account().isBlank();
    if (transfer.holder().isBlank()) {
      throw wrong("/transfer/holder", "Say whose account it is.");
    }
    if (iban.isEmpty() && !other) {
      throw wrong("/transfer/iban", "Give the account's IBAN, or another account.");
    }
    if (!iban.isEmpty() && !Iban.isRight(iban)) {
      throw wrong(
          "/transfer/iban", "This is no IBAN: a sign is wrong, missing or too many. Compare it.");
    }
    return new BankTransfer(
        transfer.days(),
        transfer.holder().strip(),
        iban.isEmpty() ? null : iban,
        transfer.bic() == null ? null : Iban.plain(transfer.bic()),
        transfer.account(),
        transfer.text());
  }

  private static RuntimeException wrong(String place, String detail) {
    return Problem.of(ProblemCode.VALUE_INVALID, detail).at(place).thrown();
  }

  private Answer instructions(Exchange exchange) {
    String reference = OrderEndpoints.reference(exchange);
    KnownEvent event = book.events().find(exchange);
    book.permit(event, reference, exchange, exchange.query("key"));
    OrderView order = book.find(event, reference).order();
    HousePayment payment = order.state() == OrderState.CONFIRMED ? HousePayment.later(order) : null;
    if (payment == null) {
      throw Problem.of(Rejection.ORDER_STEP_NOT_POSSIBLE, order.state().name()).thrown();
    }
    return Answer.json(
        200, Json.type(Instructions.class), ways.instructions(event, order, payment));
  }
}
