package io.seatkeeper.server.payment.tills;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.core.command.KeyRole.READER;
import static io.seatkeeper.server.requests.CellRouting.Fixed.PRIMARY;
import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.WORKSPACE;
import static io.seatkeeper.server.route.RouteTrait.RETURNS_TOKEN;

import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.server.api.bodies.Currencies;
import io.seatkeeper.server.auth.OrderKeys;
import io.seatkeeper.server.orders.OrderBodies.Order;
import io.seatkeeper.server.orders.OrderService;
import io.seatkeeper.server.orders.OrderService.LoadedOrder;
import io.seatkeeper.server.orders.routes.OrderOperations;
import io.seatkeeper.server.payment.method.OfflinePayment;
import io.seatkeeper.server.payment.method.OfflinePayment.Way;
import io.seatkeeper.server.payment.method.OrderPayment;
import io.seatkeeper.server.payment.tills.TillRequests.NewTill;
import io.seatkeeper.server.payment.tills.TillRequests.Till;
import io.seatkeeper.server.payment.tills.TillRequests.TillClosing;
import io.seatkeeper.server.payment.tills.TillRequests.TillPage;
import io.seatkeeper.server.payment.tills.TillRequests.TillPayment;
import io.seatkeeper.server.payment.tills.TillRequests.TillRefund;
import io.seatkeeper.server.payment.tills.TillRequests.Tills;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.CellRouting;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.events.WorkspaceScope;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Endpoints that open a till with a float, record its payments, and close it with the counted cash.
 */
public record TillEndpoints(
    OrderService orderService, OrderOperations operations, TillStore tills) {
  private static final String PATH = "/v1/tills";
  private static final int ID = 8;
  private static final int PAGE = 100;
  private static final int MAX_PAGE_SIZE = 1000;

  public List<Route> routes() {
    return List.of(
        Route.read(PATH, WORKSPACE, SECRET)
            .routedTo(PRIMARY)
            .allowing(READER, BOX_OFFICE)
            .returning(200, Tills.class)
            .handle(this::list),
        listPage("/v1/open-tills", true),
        listPage("/v1/closed-tills", false),
        Route.post(PATH, WORKSPACE, SECRET)
            .routedTo(PRIMARY)
            .allowing(BOX_OFFICE)
            .accepting(NewTill.class)
            .returning(201, Till.class)
            .handle(this::open),
        Route.post(PATH + "/{till}/payments", WORKSPACE, SECRET)
            .routedTo(
                CellRouting.homeOf(exchange -> List.of(exchange.body(TillPayment.class).event())))
            .allowing(BOX_OFFICE)
            .with(RETURNS_TOKEN)
            .accepting(TillPayment.class)
            .returning(200, Order.class)
            .handle(this::pay),
        Route.post(PATH + "/{till}/refunds", WORKSPACE, SECRET)
            .routedTo(
                CellRouting.homeOf(exchange -> List.of(exchange.body(TillRefund.class).event())))
            .allowing(BOX_OFFICE)
            .with(RETURNS_TOKEN)
            .accepting(TillRefund.class)
            .returning(200, Order.class)
            .handle(this::refund),
        Route.post(PATH + "/{till}/closing", WORKSPACE, SECRET)
            .routedTo(PRIMARY)
            .allowing(BOX_OFFICE)
            .accepting(TillClosing.class)
            .returning(200, Till.class)
            .handle(this::close));
  }

  private Route listPage(String path, boolean open) {
    return Route.read(path, WORKSPACE, SECRET)
        .routedTo(PRIMARY)
        .allowing(READER, BOX_OFFICE)
        .query("after")
        .integerQuery("limit")
        .returning(200, TillPage.class)
        .handle(exchange -> listPage(exchange, open));
  }

  private ApiResponse listPage(Exchange exchange, boolean open) throws InterruptedException {
    String workspace = exchange.credential().workspace();
    int limit = (int) exchange.query("limit", 1, MAX_PAGE_SIZE, PAGE);
    TillPage page = tills.listPage(workspace, open, exchange.query(Route.AFTER), limit);
    return ApiResponse.json(200, page);
  }

  private ApiResponse list(Exchange exchange) throws InterruptedException {
    return ApiResponse.json(200, new Tills(tills.listAll(exchange.credential().workspace())));
  }

  private ApiResponse open(Exchange exchange) throws InterruptedException {
    NewTill body = exchange.body(NewTill.class);
    if (body.name().isBlank()) {
      throw Problems.invalidValue("/name", "Give the till a name.");
    }
    if (Currencies.decimals(body.currency()) < 0) {
      throw Problems.invalidValue(
          "/currency", "The currency must be an ISO 4217 code, such as EUR.");
    }
    // A retry with the same idempotency key gets the same till.
    long identity = exchange.keys().requestKey("tills", null).identityHigh();
    String digits = "0".repeat(ID) + Long.toString(identity >>> 1, Character.MAX_RADIX);
    String id = digits.substring(digits.length() - ID);
    return tillResponse(201, tills.open(exchange.credential().workspace(), id, body));
  }

  private static ApiResponse tillResponse(int status, Till till) {
    return ApiResponse.json(status, till);
  }

  private ApiResponse close(Exchange exchange) throws InterruptedException {
    TillClosing body = exchange.body(TillClosing.class);
    String workspace = exchange.credential().workspace();
    return tillResponse(200, tills.close(workspace, exchange.param("till"), body.counted()));
  }

  private ApiResponse pay(Exchange exchange) throws InterruptedException {
    TillPayment body = exchange.body(TillPayment.class);
    String till = exchange.param("till");
    String reference = OrderKeys.normaliseReference(body.order());
    EventMetadata metadata = findEvent(exchange, body.event(), reference);
    LoadedOrder loadedOrder = orderService.findLatest(metadata, reference);
    RequestKey key = exchange.keys().commandKey("");
    if (!OrderOperations.wasApplied(loadedOrder, key)) {
      tills.requireOpen(metadata.workspace(), till, loadedOrder.order().currency());
      Way way = Objects.requireNonNull(Way.fromApiName(body.way()));
      takePayment(loadedOrder, new OfflinePayment(way, till, reference), body.amount(), key);
    }
    return settleAndRespond(exchange, metadata, till, reference);
  }

  private void takePayment(
      LoadedOrder loadedOrder, OfflinePayment payment, @Nullable Long part, RequestKey key)
      throws InterruptedException {
    OrderView order = loadedOrder.order();
    boolean open = order.state() == OrderState.OPEN;
    long due = open ? order.total() : order.outstanding();
    long amount = Objects.requireNonNullElse(part, due);
    if (amount > due && (open || due > 0)) {
      throw Problems.invalidValue(
          "/amount", "Enter at most the amount that is still to be paid, without any change.");
    }
    if (open && order.isFree()) {
      operations.confirm(loadedOrder, "", key);
    } else if (open && amount == due) {
      // Unlike a shop, a clerk can still decline the money: an order that has ended is rejected.
      operations.confirm(loadedOrder, payment.reference(), null);
      operations.capture(reload(loadedOrder), payment.reference(), 0, key);
    } else if (open) {
      OrderService.requireLedger(loadedOrder.event());
      operations.confirm(loadedOrder, OfflinePayment.restAtCounter(order).reference(), null);
      operations.payPart(reload(loadedOrder), payment.referenceOfPart(key), amount, due, key);
    } else if (isOwnSale(order, payment) && (part == null || part == order.total())) {
      operations.capture(loadedOrder, order.payment(), 0, key);
    } else if (!OrderPayment.hasBalance(order)) {
      throw Problem.of(Rejection.ORDER_STEP_NOT_POSSIBLE, order.state().name()).toException();
    } else if (part != null || OrderService.hasLedger(loadedOrder.event())) {
      operations.payPart(loadedOrder, payment.referenceOfPart(key), amount, due, key);
    } else if (order.awaitsPayment()) {
      // Nodes of the previous release find a reservation's till only by this claim.
      tills.claimOrder(
          order.workspace(),
          TillTotals.claimName(order),
          payment.deadlineOrTill(),
          payment.method());
      operations.capture(loadedOrder, order.payment(), 0, key);
    } else {
      String next = payment.reference() + "/" + (order.ledger().furtherPayments().size() + 1);
      operations.capture(loadedOrder, next, due, key);
    }
  }

  /** Whether an earlier request has made this sale, and may have been interrupted. */
  private static boolean isOwnSale(OrderView order, OfflinePayment payment) {
    return payment.reference().equals(order.payment())
        && !order.isCorrected()
        && (order.isPaid() || !order.wasCaptured());
  }

  private LoadedOrder reload(LoadedOrder order) {
    return orderService.find(order.event(), order.order().reference());
  }

  private ApiResponse refund(Exchange exchange) throws InterruptedException {
    TillRefund body = exchange.body(TillRefund.class);
    String till = exchange.param("till");
    String reference = OrderKeys.normaliseReference(body.order());
    EventMetadata metadata = findEvent(exchange, body.event(), reference);
    LoadedOrder loadedOrder = orderService.findLatest(metadata, reference);
    OrderView order = loadedOrder.order();
    OfflinePayment payout =
        new OfflinePayment(Objects.requireNonNull(Way.fromApiName(body.way())), till, reference);
    // Each request has its own references, so the log rejects the second of two clerks.
    String name = payout.referenceOfPart(exchange.keys().commandKey(""));
    boolean done = order.refunds().stream().anyMatch(refund -> refund.reference().equals(name));
    // The retry of a refund that raced with the closing must still correct the sums.
    if (order.refundDue() > 0 || !done) {
      tills.requireOpen(metadata.workspace(), till, order.currency());
    }
    if (order.refundDue() == 0 && !done) {
      throw Problem.of(Rejection.REFUND_NOT_DUE, reference).toException();
    }
    operations.refundAll(loadedOrder, _ -> name, exchange.keys()::commandKey);
    return settleAndRespond(exchange, metadata, till, reference);
  }

  private EventMetadata findEvent(Exchange exchange, String key, String reference) {
    return orderService.findEvent(WorkspaceScope.of(exchange), key, reference);
  }

  /** If the till was closed meanwhile, its totals are updated to include this transaction. */
  private ApiResponse settleAndRespond(
      Exchange exchange, EventMetadata metadata, String till, String reference)
      throws InterruptedException {
    tills.storeTotalsIfClosed(metadata.workspace(), till);
    LoadedOrder order = orderService.find(metadata, reference);
    return CommandDispatcher.withCausalToken(
        ApiResponse.json(200, order.toBody(exchange, true)),
        order.event().shard().status().token());
  }
}
