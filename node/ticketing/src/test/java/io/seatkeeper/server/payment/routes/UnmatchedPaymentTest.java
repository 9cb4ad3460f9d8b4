package io.seatkeeper.server.payment.routes;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.server.payment.OrderName;
import io.seatkeeper.testsupport.Until;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The provider reports captured money that no order can record. */
class UnmatchedPaymentTest {
  private static final String LIST = "/v1/unmatched-payments";
  private static final ScriptedBank BANK = new ScriptedBank();

  @TempDir private static Path directory;
  @AutoClose private static TestServer server;
  private static int events;

  private TestShop shop;

  @BeforeAll
  static void start() {
    server = TestServer.start(TestServer.adjustableConfig(directory), BANK.settings());
  }

  @BeforeEach
  void open() {
    shop = TestShop.open(server, "show" + ++events);
  }

  private OrderName nameOf(Opened order) {
    return new OrderName(shop.event(), order.order());
  }

  private void purge() {
    shop.delete();
    succeeded(server.delete("/v1/deleted-events/" + shop.event()));
  }

  private Opened buy() {
    Opened order = shop.order("Stalls-A-1");
    JsonObject card = JsonObject.of("number", ScriptedBank.QUICK);
    succeeded(shop.step(order, "payment", JsonObject.of("card", card).encode()));
    return order;
  }

  private static List<JsonObject> listed(OrderName order) {
    return new JsonObject(succeeded(server.get(LIST)).body())
        .getJsonArray("items").stream()
            .map(JsonObject.class::cast)
            .filter(item -> item.getString("order").equals(order.reference()))
            .toList();
  }

  private static Map<String, Object> arriveAndAwait(OrderName order) {
    BANK.arrive(order);
    Until.holds("it is listed", () -> !listed(order).isEmpty());
    return listed(order).getFirst().getMap();
  }

  /** Reports a payment, and waits until one that is reported after it has been listed. */
  private void arriveBeforeAnother(OrderName order) {
    BANK.arrive(order);
    arriveAndAwait(new OrderName(shop.event(), "LATER-" + events));
  }

  @Test
  void shouldListThePaymentOfAPurgedOrderWithItsAmount() {
    Opened order = shop.order("Stalls-A-1");
    succeeded(shop.step(order, "cancellation", "{}"));
    purge();

    assertThat(arriveAndAwait(nameOf(order)))
        .containsEntry("payment", "pi_" + order.order())
        .containsEntry("event", shop.event())
        .containsEntry("purged", true)
        .containsEntry("amount", 6750)
        .containsEntry("currency", "EUR");
  }

  @Test
  void shouldListThePaymentOfAnUnknownOrder() {
    assertThat(arriveAndAwait(new OrderName(shop.event(), "LOST-1")))
        .containsEntry("payment", "pi_LOST-1")
        .containsEntry("purged", false)
        .doesNotContainKey("amount");
  }

  @Test
  void shouldListThePaymentOfAnUnknownEvent() {
    assertThat(arriveAndAwait(new OrderName("never-here", "LOST-2")))
        .containsEntry("event", "never-here");
  }

  @Test
  void shouldNotListAPaymentThatThePurgedOrderHasRecorded() {
    OrderName order = nameOf(buy());
    purge();

    arriveBeforeAnother(order);

    assertThat(listed(order)).isEmpty();
  }

  @Test
  void shouldNotListThePaymentOfAnOrderThatExists() {
    OrderName order = nameOf(buy());

    arriveBeforeAnother(order);

    assertThat(listed(order)).isEmpty();
  }

  @Test
  void shouldNotListADismissedPaymentThatIsReportedAgain() {
    OrderName order = new OrderName(shop.event(), "LOST-3");
    arriveAndAwait(order);
    assertThat(server.delete(LIST + "/pi_LOST-3").status()).isEqualTo(204);

    arriveBeforeAnother(order);

    assertThat(listed(order)).isEmpty();
  }

  @Test
  void shouldRejectTheDismissalOfAPaymentThatWasNeverListed() {
    assertThat(server.delete(LIST + "/pi_typo").code()).isEqualTo("PAYMENT_UNKNOWN");
  }

  @Test
  void shouldLeaveTheDecisionToRefundToStaff() {
    OrderName order = new OrderName(shop.event(), "LOST-4");

    arriveAndAwait(order);

    assertThat(BANK.refundAttempts(order)).isZero();
  }
}
