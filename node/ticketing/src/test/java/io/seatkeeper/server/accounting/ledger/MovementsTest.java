package io.seatkeeper.server.accounting.ledger;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.OrderCommand;
import io.seatkeeper.core.command.OrderCommand.RecordProviderRefund;
import io.seatkeeper.core.command.OrderCommand.RecordRefundFailure;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.testsupport.Started;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.function.IntFunction;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The ledger of an order of 134.00 for two seats, and the figures that follow from it. */
class MovementsTest {
  private static final String RETURN = "{\"returned\":[{\"label\":\"Stalls-A-2\"}],\"kept\":200}";

  @Started private static TestServer server;
  private static int events;

  private TestShop shop;
  private Opened order;

  @BeforeEach
  void sell() {
    shop = TestShop.open(server, "ledger" + ++events);
    order = shop.order("Stalls-A-1", "Stalls-A-2");
    succeeded(shop.step(order, "payments", "{\"payment\":\"paid\"}"));
  }

  private List<JsonObject> read(String path, String list) {
    return objects(new JsonObject(succeeded(server.get(path)).body()), list);
  }

  private static List<JsonObject> objects(JsonObject parent, String list) {
    return parent.getJsonArray(list).stream().map(JsonObject.class::cast).toList();
  }

  private List<JsonObject> movements() {
    return read(shop.path(order, "/movements"), "items");
  }

  private List<Long> receiptTotals() {
    return read(shop.path(order, "/receipt"), "receipts").stream()
        .map(receipt -> receipt.getLong("total"))
        .toList();
  }

  private void report(IntFunction<OrderCommand> command) {
    int event =
        server
            .shard()
            .read(view ->
                view.events(view.workspaces().getFirst().workspace()).stream()
                    .filter(each -> each.key().equals(shop.event()))
                    .findFirst()
                    .orElseThrow()
                    .event());
    server.shard().submit(Request.unkeyed(command.apply(event))).join();
  }

  private void returnAtProvider(String reference, long amount) {
    report(
        event -> new RecordProviderRefund(event, order.order(), reference, "paid", amount, false));
  }

  private void reverse(String reference) {
    report(event -> new RecordRefundFailure(event, order.order(), reference));
  }

  /**
   * The ledger, the event's revenue and its settlement all have this amount, and nothing is open.
   */
  private void assertEverywhere(long amount) {
    JsonObject sheet = read(shop.path("/settlement"), "sheets").getFirst();
    JsonObject figures = new JsonObject(server.get(shop.path("/figures")).body());
    assertThat(
            List.of(
                server.get(shop.path(order, "/movements")).number("net"),
                figures.getJsonObject("money").getLong("revenue"),
                sheet.getJsonObject("sums").getLong("total"),
                objects(sheet, "money").stream()
                    .mapToLong(row -> row.getLong("taken") - row.getLong("returned"))
                    .sum()))
        .containsOnly(amount);
    assertThat(List.of(sheet.getLong("toPay"), sheet.getLong("toReturn"))).containsOnly(0L);
  }

  @Test
  void shouldNameTheTicketsOfEachMovement() {
    succeeded(shop.step(order, "corrections", RETURN));
    succeeded(shop.step(order, "refunds", "{\"refund\":\"back\"}"));

    assertThat(movements())
        .map(movement ->
            "%s %d %s"
                .formatted(
                    movement.getString("kind"),
                    movement.getLong("net"),
                    objects(movement, "lines").stream()
                        .map(line -> line.getString("label"))
                        .toList()))
        .containsExactly(
            "payment 13400 [Stalls-A-1, Stalls-A-2]",
            "retained-fee 0 [Stalls-A-2]",
            "refund -6450 [Stalls-A-2]");
    assertEverywhere(6950);
  }

  @Test
  void shouldSayHowWhenAndByWhomMoneyMoved() {
    JsonObject payment = movements().getFirst();

    assertThat(payment.getString("way")).isEqualTo("shop");
    assertThat(payment.getString("at")).isEqualTo(shop.getAsShop(order).json("changedAt"));
    assertThat(payment.getString("by")).isNotBlank();
  }

  @Test
  void shouldUndoTheCreditOfAChargebackThatIsWonLate() {
    returnAtProvider("dispute/1", 3000);
    assertEverywhere(10_400);

    reverse("dispute/1");

    assertEverywhere(13_400);
    assertThat(receiptTotals()).containsExactly(13_400L, -3000L, 3000L);
  }

  @Test
  void shouldCreditARetainedFeeThatIsRefundedLaterWithoutChangingAReceipt() {
    succeeded(shop.step(order, "corrections", RETURN));
    succeeded(shop.step(order, "cancellation", "{}"));
    succeeded(shop.step(order, "refunds", "{\"refund\":\"back\"}"));
    assertThat(receiptTotals()).containsExactly(13_400L, -6450L, -6750L);

    returnAtProvider("fee", 200);

    assertEverywhere(0);
    assertThat(receiptTotals()).containsExactly(13_400L, -6450L, -6750L, -200L);
  }

  @Test
  void shouldNotChargeAFeeAgainThatWasRefundedBeforeTheCancellation() {
    succeeded(shop.step(order, "corrections", RETURN));
    returnAtProvider("most", 13_350);

    succeeded(shop.step(order, "cancellation", "{}"));

    assertEverywhere(50);
    assertThat(receiptTotals()).containsExactly(13_400L, -6450L, -6900L);
    returnAtProvider("rest", 50);
    assertEverywhere(0);
  }

  @Test
  void shouldShowAFailedRefundAndItsReplacement() {
    succeeded(shop.step(order, "cancellation", "{}"));
    succeeded(shop.step(order, "refunds", "{\"refund\":\"first\"}"));
    reverse("first");
    succeeded(shop.step(order, "refunds", "{\"refund\":\"second\"}"));

    assertThat(movements())
        .map(movement -> movement.getString("kind"))
        .containsExactly("payment", "refund", "reversal", "refund");
    assertEverywhere(0);
  }
}
