package io.seatkeeper.server.payment.paylater;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.core.command.KeyRole.READER;
import static io.seatkeeper.server.route.RouteAccess.OPTIONAL;
import static io.seatkeeper.server.route.RouteScope.ORDER;
import static io.seatkeeper.server.route.RouteTrait.NEEDS_LINK_KEY;

import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.accounting.seller.SellerEndpoints;
import io.seatkeeper.server.auth.Credential;
import io.seatkeeper.server.orders.OrderAccess;
import io.seatkeeper.server.orders.OrderService;
import io.seatkeeper.server.payment.method.OfflinePayment;
import io.seatkeeper.server.payment.paylater.PaymentMethodRequests.BankTransfer;
import io.seatkeeper.server.payment.paylater.PaymentMethodRequests.Instructions;
import io.seatkeeper.server.payment.paylater.PaymentMethodRequests.KeptWays;
import io.seatkeeper.server.payment.paylater.PaymentMethodRequests.Ways;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.route.RouteAccess;
import io.seatkeeper.server.state.documents.DocumentEndpoint;
import io.seatkeeper.server.state.documents.DocumentStore.Versioned;
import io.seatkeeper.server.state.events.EventMetadata;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** The routes for events' payment methods, and for the instructions of a pending payment. */
public final class PaymentMethodEndpoints {

  private final TimeSource time;
  private final OrderService orderService;
  private final OrderAccess orderAccess;
  private final PaymentMethods methods;
  private final SellerEndpoints sellers;
  private final Predicate<EventMetadata> requiresMail;

  /**
   * @param requiresMail whether an event's page requires an email address
   */
  public PaymentMethodEndpoints(
      OrderService orderService,
      PaymentMethods methods,
      SellerEndpoints sellers,
      Predicate<EventMetadata> requiresMail,
      TimeSource time) {
    this.orderService = orderService;
    this.orderAccess = new OrderAccess(orderService);
    this.methods = methods;
    this.sellers = sellers;
    this.requiresMail = requiresMail;
    this.time = time;
  }

  public List<Route> routes() {
    List<Route> routes =
        new ArrayList<>(
            new DocumentEndpoint<>(
                    orderService.events(),
                    methods.store(),
                    (_, body) -> validate(body),
                    this::methodsResponse,
                    time)
                .routes("/v1/events/{event}/payment-ways", RouteAccess.OPTIONAL, KeptWays.class));
    routes.add(
        Route.read("/v1/events/{event}/orders/{order}/payment", ORDER, OPTIONAL)
            .allowing(READER, BOX_OFFICE)
            .with(NEEDS_LINK_KEY)
            .query("key")
            .returning(200, Instructions.class)
            .handle(this::readInstructions));
    return routes;
  }

  /** Only the secret key reveals the full settings. */
  private ApiResponse methodsResponse(
      Exchange exchange, EventMetadata metadata, Versioned<Ways> document) {
    Credential credential = exchange.credentialOrNull();
    boolean shop =
        credential != null
            && credential.secret()
            && credential.workspace().equals(metadata.workspace());
    return ApiResponse.json(
        200,
        new KeptWays(
            metadata.key(),
            methods.store().editionOf(document),
            methods.availableMethods(metadata, time.instant()),
            methods.timeZone(metadata),
            sellers.sellerOf(metadata.workspace()),
            requiresMail.test(metadata),
            shop ? document.record() : null));
  }

  private static Ways validate(Ways ways) {
    if (ways.counter() != null
        && ways.counter().hoursBefore() == null
        && ways.counter().days() == null) {
      throw Problems.invalidValue(
          "/counter", "Specify for how many days, or until when, the places are reserved.");
    }
    if (!ways.hasCard() && ways.transfer() == null && ways.counter() == null) {
      throw Problems.invalidValue("/card", "At least one payment method must be enabled.");
    }
    BankTransfer transfer = ways.transfer();
    return transfer == null ? ways : new Ways(ways.card(), validate(transfer), ways.counter());
  }

  private static BankTransfer validate(BankTransfer transfer) {
    String iban = transfer.iban() == null ? "" : Iban.normalise(transfer.iban());
    boolean other = transfer.account() != null && !transfer.account().isBlank();
    if (transfer.holder().isBlank()) {
      throw Problems.invalidValue("/transfer/holder", "Enter the account holder.");
    }
    if (iban.isEmpty() && !other) {
      throw Problems.invalidValue(
          "/transfer/iban", "Enter the account's IBAN, or other account details.");
    }
    if (!iban.isEmpty() && !Iban.isValid(iban)) {
      throw Problems.invalidValue(
          "/transfer/iban", "Invalid IBAN. Check for a wrong, missing or extra character.");
    }
    return new BankTransfer(
        transfer.days(),
        transfer.holder().strip(),
        iban.isEmpty() ? null : iban,
        transfer.bic() == null ? null : Iban.normalise(transfer.bic()),
        transfer.account(),
        transfer.text());
  }

  private ApiResponse readInstructions(Exchange exchange) {
    String reference = OrderAccess.pathReference(exchange);
    EventMetadata metadata = orderService.events().find(exchange);
    orderAccess.authorise(metadata, reference, exchange, exchange.linkKey());
    OrderView order = orderService.find(metadata, reference).order();
    OfflinePayment payment =
        order.state() == OrderState.CONFIRMED ? OfflinePayment.deferredOf(order) : null;
    if (payment == null) {
      throw Problem.of(Rejection.ORDER_STEP_NOT_POSSIBLE, order.state().name()).toException();
    }
    return ApiResponse.json(200, methods.instructions(metadata, order, payment));
  }
}
