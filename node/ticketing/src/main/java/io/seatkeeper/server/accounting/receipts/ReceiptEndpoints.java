package io.seatkeeper.server.accounting.receipts;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.server.route.RouteAccess.OPTIONAL;
import static io.seatkeeper.server.route.RouteScope.ORDER;
import static io.seatkeeper.server.route.RouteTrait.NEEDS_LINK_KEY;

import io.seatkeeper.server.accounting.receipts.ReceiptBodies.Receipt;
import io.seatkeeper.server.accounting.receipts.ReceiptBodies.Receipts;
import io.seatkeeper.server.accounting.taxes.TaxRequests.NewRecipient;
import io.seatkeeper.server.auth.Credential;
import io.seatkeeper.server.orders.OrderAccess;
import io.seatkeeper.server.orders.OrderAccess.AuthorisedOrder;
import io.seatkeeper.server.orders.OrderService;
import io.seatkeeper.server.orders.OrderService.LoadedOrder;
import io.seatkeeper.server.personaldata.retention.policy.BuyerRetentionPolicy;
import io.seatkeeper.server.personaldata.store.PersonalDataStore;
import io.seatkeeper.server.personaldata.store.PersonalDataStore.StoredBuyer;
import io.seatkeeper.server.personaldata.store.ReceiptRecipientStore;
import io.seatkeeper.server.personaldata.store.ReceiptRecipientStore.KeptRecipient;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.route.Content;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.text.NormalizedText;
import io.seatkeeper.server.translations.PageTexts;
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
  private final OrderAccess orderAccess;
  private final ReceiptService receipts;
  private final PersonalDataStore personalData;
  private final ReceiptRecipientStore recipients;
  private final BuyerRetentionPolicy retention;
  private final PageTexts texts;

  public ReceiptEndpoints(
      OrderService orders,
      ReceiptService receipts,
      PersonalDataStore personalData,
      BuyerRetentionPolicy retention,
      PageTexts texts) {
    this.orders = orders;
    this.orderAccess = new OrderAccess(orders);
    this.receipts = receipts;
    this.personalData = personalData;
    this.recipients = new ReceiptRecipientStore(personalData);
    this.retention = retention;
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
            .handle(this::renderPdf),
        Route.put(PATH + "/recipient", ORDER, OPTIONAL)
            .allowing(BOX_OFFICE)
            .with(NEEDS_LINK_KEY)
            .accepting(NewRecipient.class)
            .returning(204)
            .handle(this::setRecipient));
  }

  private ApiResponse read(Exchange exchange) {
    return ApiResponse.json(200, findReceipts(exchange));
  }

  private Receipts findReceipts(Exchange exchange) {
    return receipts.receiptsOf(
        orderAccess.findAuthorised(exchange, OrderAccess.pathReference(exchange)),
        exchange.buyersOrigin());
  }

  private ApiResponse renderPdf(Exchange exchange) {
    int correction = (int) exchange.query(CORRECTION, 0, MAX_CORRECTIONS, 0);
    Receipts result = findReceipts(exchange);
    if (correction >= result.receipts().size()) {
      throw Problem.of(ProblemCode.RECEIPT_NOT_READY, missingReceiptMessage(result)).toException();
    }
    String language = Objects.requireNonNullElse(exchange.query("lang"), "en");
    Receipt receipt = result.receipts().get(correction);
    byte[] pdf = new ReceiptPdf(new ReceiptTexts(texts, language)).print(result, receipt);
    String name = receipt.number().replace('/', '-');
    return ApiResponse.of(200, "application/pdf", pdf)
        .withHeader("content-disposition", "inline; filename=\"" + name + ".pdf\"");
  }

  private static String missingReceiptMessage(Receipts receipts) {
    return switch (receipts.state()) {
      case UNPAID ->
          "Order %s is not paid yet. A receipt will be available once payment is received."
              .formatted(receipts.order());
      case DEFERRED ->
          "The receipt of order %s will be issued once the seller's details are entered."
              .formatted(receipts.order());
      case NONE -> "Order %s has no receipt.".formatted(receipts.order());
      case PAID ->
          "Order %s has %d receipts, including corrections."
              .formatted(receipts.order(), receipts.receipts().size());
    };
  }

  private ApiResponse setRecipient(Exchange exchange) throws InterruptedException {
    NewRecipient body = exchange.body(NewRecipient.class);
    String order = OrderAccess.pathReference(exchange);
    String name = NormalizedText.stripInvisible(body.name());
    Credential credential = exchange.credentialOrNull();
    if (name.isEmpty() && body.key() == null && credential != null && credential.secret()) {
      // An invoice outlives its event.
      AuthorisedOrder authorisedOrder = orderAccess.findAuthorised(exchange, order);
      recipients.erase(authorisedOrder.workspace(), authorisedOrder.order().group(), order);
      return ApiResponse.empty(204);
    }
    EventMetadata metadata = orders.findEvent(exchange, order);
    boolean secret = orderAccess.authorise(metadata, order, exchange, body.key());
    LoadedOrder loadedOrder = orders.find(metadata, order);
    if (!secret && recipients.findKept(metadata.workspace(), metadata.group(), order) != null) {
      throw Problem.of(
              ProblemCode.SECRET_KEY_NEEDED,
              "This invoice is kept for the seller's books. Ask the seller to change its"
                  + " recipient.")
          .toException();
    }
    if (name.isEmpty()) {
      recipients.erase(metadata.workspace(), metadata.group(), order);
    } else {
      storeRecipient(metadata, loadedOrder, name, body);
    }
    return ApiResponse.empty(204);
  }

  private void storeRecipient(
      EventMetadata metadata, LoadedOrder loadedOrder, String name, NewRecipient body)
      throws InterruptedException {
    String order = loadedOrder.order().reference();
    if (!loadedOrder.isBought()) {
      throw Problem.of(
              ProblemCode.RECEIPT_NOT_READY,
              "Nothing is booked under order %s, so it will have no receipt.".formatted(order))
          .toException();
    }
    StoredBuyer buyer = personalData.buyer(metadata.workspace(), metadata.group(), order);
    recipients.save(
        metadata.workspace(),
        metadata.group(),
        retention.endWallMillis(metadata.workspace(), metadata.key(), true),
        new KeptRecipient(
            metadata.key(),
            order,
            buyer == null ? "" : buyer.buyer().mail(),
            name,
            stripOrEmpty(body.address()),
            stripOrEmpty(body.vatNumber())));
  }

  private static String stripOrEmpty(@Nullable String text) {
    return Objects.requireNonNullElse(text, "").strip();
  }
}
