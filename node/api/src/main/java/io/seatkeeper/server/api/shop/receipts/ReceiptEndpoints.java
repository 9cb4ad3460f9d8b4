package io.seatkeeper.server.api.shop.receipts;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.server.route.RouteAccess.OPTIONAL;
import static io.seatkeeper.server.route.RouteScope.ORDER;
import static io.seatkeeper.server.route.RouteTrait.NEEDS_LINK_KEY;

import io.seatkeeper.server.api.inventory.context.EventMetadata;
import io.seatkeeper.server.api.shop.orders.BuyerRetentionPolicy;
import io.seatkeeper.server.api.shop.orders.OrderEndpoints;
import io.seatkeeper.server.api.shop.orders.OrderService;
import io.seatkeeper.server.api.shop.orders.OrderService.Found;
import io.seatkeeper.server.exchange.ApiResponse;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.exchange.Route;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.route.Content;
import io.seatkeeper.server.text.NormalizedText;
import io.seatkeeper.server.ticketing.page.PageTexts;
import io.seatkeeper.server.ticketing.page.ReceiptTexts;
import io.seatkeeper.server.ticketing.personaldata.PersonalDataStore;
import io.seatkeeper.server.ticketing.personaldata.PersonalDataStore.Kept;
import io.seatkeeper.server.ticketing.personaldata.ReceiptRecipientStore;
import io.seatkeeper.server.ticketing.personaldata.ReceiptRecipientStore.KeptRecipient;
import io.seatkeeper.server.ticketing.receipt.ReceiptBodies.Receipt;
import io.seatkeeper.server.ticketing.receipt.ReceiptBodies.Receipts;
import io.seatkeeper.server.ticketing.receipt.ReceiptPdf;
import io.seatkeeper.server.ticketing.receipt.TaxRequests.NewRecipient;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Endpoints that serve an order's receipts and set their recipient, for holders of the order key.
 */
public final class ReceiptEndpoints {
  private static final String PATH = "/v1/events/{event}/orders/{order}/receipt";
  private static final String CORRECTION = "correction";
  private static final int MAX_CORRECTIONS = 1000;

  private final OrderService orders;
  private final ReceiptService receipts;
  private final PersonalDataStore people;
  private final ReceiptRecipientStore recipients;
  private final BuyerRetentionPolicy policy;
  private final PageTexts texts;

  public ReceiptEndpoints(
      OrderService orders,
      ReceiptService receipts,
      PersonalDataStore people,
      BuyerRetentionPolicy policy,
      PageTexts texts) {
    this.orders = orders;
    this.receipts = receipts;
    this.people = people;
    this.recipients = new ReceiptRecipientStore(people);
    this.policy = policy;
    this.texts = texts;
  }

  public List<Route> routes() {
    return List.of(
        Route.read(PATH, ORDER, OPTIONAL)
            .allowing(BOX_OFFICE)
            .with(NEEDS_LINK_KEY)
            .query("key")
            .returning(200, Receipts.class)
            .handle(this::read),
        Route.read(PATH + ".pdf", ORDER, OPTIONAL)
            .allowing(BOX_OFFICE)
            .with(NEEDS_LINK_KEY)
            .query("key")
            .integerQuery(CORRECTION)
            .query("lang")
            .returning(200, Content.PDF)
            .handle(this::print),
        Route.put(PATH + "/recipient", ORDER, OPTIONAL)
            .allowing(BOX_OFFICE)
            .with(NEEDS_LINK_KEY)
            .accepting(NewRecipient.class)
            .returning(204)
            .handle(this::makeOutTo));
  }

  private ApiResponse read(Exchange exchange) {
    return ApiResponse.json(200, find(exchange));
  }

  private Receipts find(Exchange exchange) {
    return receipts.of(
        orders.show(exchange, OrderEndpoints.reference(exchange)), exchange.buyersOrigin());
  }

  private ApiResponse print(Exchange exchange) {
    int correction = (int) exchange.query(CORRECTION, 0, MAX_CORRECTIONS, 0);
    Receipts found = find(exchange);
    if (correction >= found.receipts().size()) {
      throw Problem.of(ProblemCode.RECEIPT_NOT_READY, missing(found)).thrown();
    }
    String language = Objects.requireNonNullElse(exchange.query("lang"), "en");
    Receipt receipt = found.receipts().get(correction);
    byte[] paper = new ReceiptPdf(new ReceiptTexts(texts, language)).print(found, receipt);
    String name = receipt.number().replace('/', '-');
    return ApiResponse.of(200, "application/pdf", paper)
        .with("content-disposition", "inline; filename=\"" + name + ".pdf\"");
  }

  private static String missing(Receipts found) {
    return switch (found.state()) {
      case "unpaid" ->
          "Order %s is not paid yet. A receipt will be available once payment is received."
              .formatted(found.order());
      case "none" -> "Nothing was paid for order %s.".formatted(found.order());
      default ->
          "Order %s has %d receipts, including corrections."
              .formatted(found.order(), found.receipts().size());
    };
  }

  private ApiResponse makeOutTo(Exchange exchange) throws InterruptedException {
    NewRecipient body = exchange.body(NewRecipient.class);
    String order = OrderEndpoints.reference(exchange);
    EventMetadata metadata = orders.event(exchange, order);
    orders.permit(metadata, order, exchange, body.key());
    Found found = orders.find(metadata, order);
    String name = NormalizedText.clean(body.name());
    if (name.isEmpty()) {
      recipients.forget(metadata.workspace(), metadata.group(), order);
    } else {
      keep(metadata, found, name, body);
    }
    return ApiResponse.empty(204);
  }

  private void keep(EventMetadata metadata, Found found, String name, NewRecipient body)
      throws InterruptedException {
    String order = found.order().reference();
    if (!found.isBought()) {
      throw Problem.of(
              ProblemCode.RECEIPT_NOT_READY,
              "Nothing is booked under order %s, so it will have no receipt.".formatted(order))
          .thrown();
    }
    Kept buyer = people.buyer(metadata.workspace(), metadata.group(), order);
    recipients.keep(
        metadata.workspace(),
        metadata.group(),
        policy.endWallMillis(metadata.workspace(), metadata.key(), true),
        new KeptRecipient(
            metadata.key(),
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
