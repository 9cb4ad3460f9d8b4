package io.seatkeeper.server.model;

import static io.seatkeeper.server.model.Run.objects;

import io.seatkeeper.server.model.Books.Kind;
import io.seatkeeper.server.model.Books.Method;
import io.seatkeeper.server.model.Books.Movement;
import io.seatkeeper.server.model.Books.Payment;
import io.seatkeeper.server.model.Ledger.Stage;
import io.seatkeeper.server.payment.MadeRefund;
import io.vertx.core.json.JsonObject;
import java.util.List;

/** An order and its list of movements agree with its books. */
final class MovementChecks {
  private MovementChecks() {}

  /** The amounts of an order's body, wherever a route shows it. */
  static void amounts(Order order, JsonObject shown) {
    // An order that was never changed shows no corrections, and has been paid what its books say.
    JsonObject corrected =
        shown.getJsonObject("corrected", JsonObject.of("paid", order.books.taken()));
    Fault.require(
        "an order has its total, refund due and refunded amount",
        new Figures()
            .addFields(shown, "total", "orderFee", "refundDue", "refunded")
            .addFields(corrected, "paid", "kept", "allowance", "owed")
            .addFields(shown.getJsonObject("awaited", new JsonObject()), "amount")
            .equals(expected(order)),
        "expected " + expected(order) + " but was " + shown);
    Fault.requireEqual(
        "earlier payments are refunded first",
        amountsOf(shown, "paymentsDue"),
        List.copyOf(order.dueByPayment().values()));
    Fault.requireEqual(
        "an order lists the refunds that stand",
        amountsOf(shown, "refunds"),
        order.books.refunds().stream().map(refund -> refund.amount).toList());
  }

  private static Figures expected(Order order) {
    return new Figures()
        .add("total", order.total())
        .add("orderFee", order.fee)
        .add("refundDue", order.due())
        .add("refunded", order.books.refunded())
        .add("paid", order.books.taken())
        .add("kept", order.retained())
        .add("allowance", order.adjustments.goodwill())
        .add("owed", order.owed())
        .add("amount", order.is(Stage.RESERVED) ? order.outstanding() : 0);
  }

  private static List<Long> amountsOf(JsonObject shown, String list) {
    return objects(shown, list).stream().map(item -> item.getLong("amount")).toList();
  }

  static void all(Run run) {
    run.ledger.orders.stream().filter(order -> !order.free).forEach(order -> list(run, order));
  }

  static void list(Run run, Order order) {
    JsonObject shown = run.read(order.event.workspace.reader(), Run.path(order) + "/movements");
    List<JsonObject> items = objects(shown, "items");
    List<String> payments =
        items.stream()
            .map(item -> item.getString("payment"))
            .filter(payment -> !payment.isEmpty())
            .distinct()
            .toList();
    List<Movement> movements = order.books.movements();
    Fault.requireEqual(
        "an order lists its movements",
        items.stream()
            .map(item ->
                row(
                        item.getString("kind"),
                        item.getLong("amount"),
                        item.getLong("net"),
                        new Method(methodOf(item), item.getString("till", "")))
                    + " of "
                    + payments.indexOf(item.getString("payment")))
            .toList(),
        movements.stream()
            .map(each -> row(each) + " of " + (each.payment == null ? -1 : each.payment.number()))
            .toList());
    for (int at = 0; at < items.size(); at++) {
      String reference = movements.get(at).reference;
      Fault.require(
          "a movement has its reference and a time",
          (reference.isEmpty() || reference.equals(items.get(at).getString("reference")))
              && items.get(at).getString("at") != null,
          items.get(at));
    }
    Fault.requireEqual("movements add up", shown.getLong("net"), order.books.net());
    Fault.requireEqual(
        "an order shows its overdraft", shown.getLong("returnedTwice"), order.books.overdraft());
    for (Payment payment : order.books.payments()) {
      Fault.requireEqual(
          "the provider has refunded what the books say",
          run.node.provider.refunds.of(payment.reference()).stream()
              .map(MadeRefund::amount)
              .toList(),
          movements.stream()
              .filter(
                  each -> each.is(Kind.REFUND) && each.atProvider && payment.equals(each.payment))
              .map(refund -> refund.amount)
              .toList());
    }
  }

  /** The provider's methods all have the way {@code card}, and their name beside it. */
  static String methodOf(JsonObject shown) {
    return shown
        .getJsonObject("paymentMethod", new JsonObject())
        .getString("method", shown.getString("way", ""));
  }

  static String row(Movement movement) {
    return row(movement.kind.apiName(), movement.amount, movement.net(), movement.method);
  }

  private static String row(String kind, long amount, long net, Method method) {
    return "%s %d %d %s %s".formatted(kind, amount, net, method.name(), method.till());
  }
}
