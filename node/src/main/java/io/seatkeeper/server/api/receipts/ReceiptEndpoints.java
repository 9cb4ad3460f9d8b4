package io.seatkeeper.server.api.receipts;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;

import io.seatkeeper.server.api.ask.KnownEvent;
import io.seatkeeper.server.api.orders.BuyerTimes;
import io.seatkeeper.server.api.orders.OrderBook;
import io.seatkeeper.server.api.orders.OrderBook.Found;
import io.seatkeeper.server.api.orders.OrderEndpoints;
import io.seatkeeper.server.exchange.Access;
import io.seatkeeper.server.exchange.Answer;
import io.seatkeeper.server.exchange.Endpoint;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.exchange.Route;
import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.json.JsonBody;
import io.seatkeeper.server.page.PageTexts;
import io.seatkeeper.server.page.ReceiptWords;
import io.seatkeeper.server.people.PeopleBook;
import io.seatkeeper.server.people.PeopleBook.Kept;
import io.seatkeeper.server.people.RecipientBook;
import io.seatkeeper.server.people.RecipientBook.KeptRecipient;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.receipt.ReceiptDocuments.Receipt;
import io.seatkeeper.server.receipt.ReceiptDocuments.Receipts;
import io.seatkeeper.server.receipt.ReceiptPaper;
import io.seatkeeper.server.receipt.TaxRequests.NewRecipient;
import io.seatkeeper.server.text.TypedText;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Receipts for who has the order's key, and to whom they are made out. */
public final class ReceiptEndpoints {
  private static final String PATH = "/v1/events/{event}/orders/{order}/receipt";
  private static final String CORRECTION = "correction";
  private static final int MOST_CORRECTIONS = 1000;
  private static final JsonBody<NewRecipient> RECIPIENT = JsonBody.of(NewRecipient.class);

  private final OrderBook orders;
  private final ReceiptBook receipts;
  private final PeopleBook people;
  private final RecipientBook recipients;
  private final BuyerTimes times;
  private final PageTexts texts;

  /**
   * @param texts what is printed on receipts besides names and figures
   */
  public ReceiptEndpoints(
      OrderBook orders,
      ReceiptBook receipts,
      PeopleBook people,
      BuyerTimes times,
      PageTexts texts) {
    this.orders = orders;
    this.receipts = receipts;
    this.people = people;
    this.recipients = new RecipientBook(people);
    this.times = times;
    this.texts = texts;
  }

  public List<Route> routes() {
    return List.of(
        Route.read(PATH, Access.OPTIONAL, Endpoint.blocking(this::read))
            .allowing(BOX_OFFICE)
            .taking("key"),
        Route.read(PATH + ".pdf", Access.OPTIONAL, Endpoint.blocking(this::print))
            .allowing(BOX_OFFICE)
            .taking("key", CORRECTION, "lang"),
        Route.put(PATH + "/recipient", Access.OPTIONAL, Endpoint.blocking(this::makeOutTo))
            .allowing(BOX_OFFICE));
  }

  private Answer read(Exchange exchange) {
    return Answer.json(200, Json.type(Receipts.class), find(exchange));
  }

  private Receipts find(Exchange exchange) {
    return receipts.of(
        orders.show(exchange, OrderEndpoints.reference(exchange)), exchange.buyersOrigin());
  }

  private Answer print(Exchange exchange) {
    int correction = (int) exchange.query(CORRECTION, 0, MOST_CORRECTIONS, 0);
    Receipts found = find(exchange);
    if (correction >= found.receipts().size()) {
      throw Problem.of(ProblemCode.RECEIPT_NOT_READY, missing(found)).thrown();
    }
    String language = Objects.requireNonNullElse(exchange.query("lang"), "en");
    Receipt receipt = found.receipts().get(correction);
    byte[] paper = new ReceiptPaper(new ReceiptWords(texts, language)).print(found, receipt);
    String name = receipt.number().replace('/', '-');
    return Answer.of(200, "application/pdf", paper)
        .with("content-disposition", "inline; filename=\"" + name + ".pdf\"");
  }

  private static String missing(Receipts found) {
    return switch (found.state()) {
      case "unpaid" ->
          "Order %s is not paid yet. There is a receipt as soon as the money has come."
              .formatted(found.order());
      case "none" -> "Nothing was paid for order %s.".formatted(found.order());
      default ->
          "Order %s has %d receipts with its corrections."
              .formatted(found.order(), found.receipts().size());
    };
  }

  private Answer makeOutTo(Exchange exchange) throws InterruptedException {
    NewRecipient body = exchange.body(RECIPIENT);
    String order = OrderEndpoints.reference(exchange);
    KnownEvent event = orders.event(exchange, order);
    orders.permit(event, order, exchange, body.key());
    Found found = orders.find(event, order);
    String name = TypedText.clean(body.name());
    if (name.isEmpty()) {
      recipients.forget(event.workspace(), event.group(), order);
    } else {
      keep(event, found, name, body);
    }
    return Answer.empty(204);
  }

  private void keep(KnownEvent event, Found found, String name, NewRecipient body)
      throws InterruptedException {
    String order = found.order().reference();
    if (!found.isBought()) {
      throw Problem.of(
              ProblemCode.RECEIPT_NOT_READY,
              "Nothing is booked under order %s, so it will have no receipt.".formatted(order))
          .thrown();
    }
    Kept buyer = people.buyer(event.workspace(), event.group(), order);
    recipients.keep(
        event.workspace(),
        event.group(),
        times.endWallMillis(event.workspace(), event.key(), true),
        new KeptRecipient(
            event.key(),
            order,
            buyer == null ? "" : buyer.buyer().mail(),
            name,
            text(body.address()),
            text(body.vatNumber())));
  }

  private static String text(@Nullable String text) {
    return Objects.requireNonNullElse(text, "").strip();
  }
}
