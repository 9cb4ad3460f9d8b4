package io.seatkeeper.server.accounting.ledger;

import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.ORDER;

import io.avaje.jsonb.Json;
import io.seatkeeper.core.command.KeyRole;
import io.seatkeeper.core.order.Movement;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.order.Stamp;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.server.accounting.ledger.OrderCashFlow.Share;
import io.seatkeeper.server.accounting.receipts.PaidOrders;
import io.seatkeeper.server.accounting.receipts.PaidOrders.Account;
import io.seatkeeper.server.accounting.receipts.ReceiptAmounts;
import io.seatkeeper.server.accounting.taxes.TaxedPriceComponent;
import io.seatkeeper.server.api.bodies.Currencies;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.FieldLimits;
import io.seatkeeper.server.json.ResponseSchema;
import io.seatkeeper.server.orders.OrderAccess;
import io.seatkeeper.server.orders.OrderBodies.Line;
import io.seatkeeper.server.orders.OrderMapper;
import io.seatkeeper.server.orders.OrderService;
import io.seatkeeper.server.payment.method.MovementMethod;
import io.seatkeeper.server.payment.method.NamedPaymentMethod;
import io.seatkeeper.server.payment.method.PaymentMethodName;
import io.seatkeeper.server.payment.tills.TillStore;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.state.events.EventMetadata;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Lists an order's ledger. */
public record MovementEndpoint(OrderService orders, PaidOrders paidOrders, TillStore tills) {
  @Json
  @ResponseSchema("An order's ledger.")
  public record Movements(
      @ApiDoc("The movements, earliest first.") List<MoneyMovement> items,
      @ApiDoc("The sum of their net amounts: what the organiser has, in minor units.") long net,
      @ApiDoc("By how much refunds and chargebacks exceed the payments, in minor units.")
          long returnedTwice,
      @ApiDoc("ISO 4217; empty if all tickets are free.") String currency,
      @ApiDoc("The currency's number of decimal places.") int currencyDigits) {}

  @Json
  @ResponseSchema
  public record MoneyMovement(
      @ApiDoc(
              value =
                  "A deposit left part of the price unpaid. A reversal is the money of a failed"
                      + " refund or a won chargeback coming back.",
              openEnum = true)
          Movement.Kind kind,
      @ApiDoc("In minor units.") long amount,
      @ApiDoc("The amount with its sign: negative if money left, and 0 for a retained fee.")
          long net,
      @ApiDoc("The reference of the payment, refund or chargeback; empty for a retained fee.")
          String reference,
      @ApiDoc("The payment that it is, or whose money it returns.") String payment,
      @ApiDoc("The payment method; absent for a retained fee.")
          @FieldLimits(allowed = {"cash", "terminal", "card", "transfer", "counter", "shop"})
          @Nullable String way,
      @Nullable NamedPaymentMethod paymentMethod,
      @ApiDoc("The till that counts it.") @Nullable String till,
      @ApiDoc(
              value = "When it was recorded; absent if that was before feature version 34.",
              format = "date-time")
          @Nullable String at,
      @ApiDoc("The key or member of staff that recorded it; absent for buyers and providers.")
          @Nullable String by,
      @ApiDoc("The tickets that it paid for, in whole or in part, or that were returned for it.")
          List<Line> lines) {}

  public Route route() {
    return Route.read("/v1/events/{event}/orders/{order}/movements", ORDER, SECRET)
        .allowing(KeyRole.READER, KeyRole.BOX_OFFICE)
        .returning(200, Movements.class)
        .handle(this::read);
  }

  private ApiResponse read(Exchange exchange) {
    String reference = OrderAccess.pathReference(exchange);
    EventMetadata event = orders.findEvent(exchange, reference);
    new OrderAccess(orders).authorise(event, reference, exchange.credential(), null);
    OrderView order = orders.find(event, reference).order();
    Account account = paidOrders.accountOf(event, order);
    List<List<Share>> shares = OrderCashFlow.sharesByChange(order, account.changes());
    List<MoneyMovement> items =
        order.movements().stream()
            .filter(movement -> movement.amount() > 0)
            .map(movement -> toBody(account, movement, linesOf(account, shares, movement)))
            .toList();
    return ApiResponse.json(
        200,
        new Movements(
            items,
            items.stream().mapToLong(MoneyMovement::net).sum(),
            order.overdraft(),
            order.currency(),
            Currencies.decimals(order.currency())));
  }

  private MoneyMovement toBody(Account account, Movement movement, List<OrderLine> lines) {
    MovementMethod method = tills.methodOf(account.order(), movement);
    Stamp stamp = movement.stamp();
    return new MoneyMovement(
        movement.kind(),
        movement.amount(),
        movement.net(),
        movement.reference(),
        movement.payment(),
        method.name().isEmpty() ? null : PaymentMethodName.wayOf(method.name()),
        PaymentMethodName.detailOf(method.name()),
        method.till(),
        stamp == null ? null : OrderMapper.formatTime(stamp.wallMillis()),
        stamp == null || stamp.actor().isEmpty() ? null : stamp.actor(),
        lines.stream().map(account.lines()).toList());
  }

  /** The tickets that the changes of a payment added, or that those of any other returned. */
  private static List<OrderLine> linesOf(
      Account account, List<List<Share>> shares, Movement movement) {
    if (OrderCashFlow.isOfDuplicate(account.order(), movement)) {
      return List.of();
    }
    if (shares.isEmpty()) {
      return account.order().lines();
    }
    Map<OrderLine, Integer> quantities = new LinkedHashMap<>();
    for (int at = 0; at < shares.size(); at++) {
      ReceiptAmounts change = account.changes().get(at);
      if (retains(change, movement)
          || shares.get(at).stream().anyMatch(share -> share.movement().equals(movement))) {
        for (TaxedPriceComponent charge : change.charges()) {
          if (charge.line() != null) {
            int quantity = movement.isPayment() ? charge.quantity() : -charge.quantity();
            quantities.merge(charge.line(), quantity, Integer::sum);
          }
        }
      }
    }
    return quantities.entrySet().stream()
        .filter(line -> line.getValue() > 0)
        .map(line -> line.getKey().withQuantity(line.getValue()))
        .toList();
  }

  private static boolean retains(ReceiptAmounts change, Movement movement) {
    return movement.kind() == Movement.Kind.RETAINED_FEE
        && movement.stamp() != null
        && movement.stamp().wallMillis() == change.wallMillis()
        && change.charges().stream()
            .anyMatch(charge -> charge.kind() == TaxedPriceComponent.Kind.KEPT);
  }
}
