package io.seatkeeper.server.events.deletion;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.server.payment.TestProvider.TestCard;
import io.seatkeeper.testsupport.Started;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Events go, orders stay. */
class DeletedEventTest {
  @Started private static TestServer server;

  @Test
  void shouldKeepAnEventWithPaidOrdersUntilItIsOver() {
    TestShop shop = TestShop.open(server, "cancelled");
    Opened order = shop.buy("Stalls-A-1");

    Response rejected = server.delete(shop.path(""));
    Response unclear = server.delete(shop.path("?over=perhaps"));

    assertThat(rejected.code()).isEqualTo("ORDERS_PAID");
    assertThat(unclear.code()).isEqualTo("QUERY_INVALID");
    assertThat(shop.state(order)).isEqualTo("captured");
    shop.delete();
    assertThat(server.get(shop.path("")).code()).isEqualTo("EVENT_UNKNOWN");
  }

  @Test
  void shouldShowOrdersAndTablesOfAnEventThatIsOver() {
    TestShop shop = TestShop.open(server, "over");
    Opened order = shop.buy("Stalls-A-1", "Stalls-B-1");
    String document = shop.getAsBuyer(order).body();
    String list = server.get(shop.path("/orders")).body();
    String table = server.get(shop.path("/orders.csv")).body();
    String report = server.get(shop.path("/report.csv")).body();

    shop.delete();

    assertThat(shop.getAsBuyer(order).body()).isEqualTo(document);
    assertThat(server.get(shop.path("/orders")).body()).isEqualTo(list);
    assertThat(server.get(shop.path("/orders.csv")).body()).isEqualTo(table);
    assertThat(server.get(shop.path("/report.csv")).body()).isEqualTo(report);
    assertThat(server.get(shop.path("/orders.xlsx")).status()).isEqualTo(200);
  }

  @Test
  void shouldShowAnOrderOfADeletedEventOnlyWithItsKey() {
    TestShop shop = TestShop.open(server, "private");
    Opened order = shop.buy("Stalls-A-1");
    shop.delete();
    String path = shop.path("/orders/" + order.order());

    assertThat(server.send("GET", path, null, null, Map.of()).status()).isEqualTo(404);
    assertThat(server.send("GET", path + "?key=wrong", null, null, Map.of()).status())
        .isEqualTo(404);
  }

  @Test
  void shouldNameBothEventsOfAPassWhenOneIsOver() {
    TestShop friday = TestShop.open(server, "pass.friday");
    TestShop saturday = TestShop.open(server, "pass.saturday");
    String token = friday.holdToken("Stalls-A-1");
    succeeded(saturday.hold(token, "Stalls-A-2"));
    Opened order = TestShop.opened(token, succeeded(friday.requestOrder(token)));
    succeeded(friday.pay(order, TestCard.SUCCEEDS));

    friday.delete();
    assertThat(TestShop.labels(friday.getAsBuyer(order)))
        .containsExactly("Stalls-A-1", "Stalls-A-2");
    succeeded(saturday.step(order, "cancellation", "{}"));

    assertThat(friday.state(order)).isEqualTo("refund-due");
    assertThat(TestShop.labels(saturday.getAsBuyer(order)))
        .containsExactlyInAnyOrder("Stalls-A-1", "Stalls-A-2");
  }

  @Test
  void shouldDeleteAnEventWithoutPaidOrdersAtOnce() {
    TestShop shop = TestShop.open(server, "unsold");

    succeeded(server.delete(shop.path("")));

    assertThat(server.get(shop.path("")).code()).isEqualTo("EVENT_UNKNOWN");
  }

  @Test
  void shouldKeepTheRefundOfAPassAfterAllItsDatesArePurged() {
    TestShop friday = TestShop.open(server, "purged.friday");
    TestShop saturday = TestShop.open(server, "purged.saturday");
    String token = friday.holdToken("Stalls-A-1");
    succeeded(saturday.hold(token, "Stalls-A-2"));
    Opened order = TestShop.opened(token, succeeded(friday.requestOrder(token)));
    succeeded(friday.pay(order, TestCard.SUCCEEDS));
    purge(friday);
    succeeded(saturday.step(order, "cancellation", "{}"));
    succeeded(saturday.step(order, "refunds", "{\"refund\":\"r1\"}"));

    purge(saturday);

    assertThat(friday.state(order)).isEqualTo("refunded");
    assertThat(server.get(friday.path("/orders")).body()).contains("\"state\":\"refunded\"");
    assertThat(server.get("/v1/receipts.csv").body()).containsOnlyOnce("PURGED.FRIDAY-000001-1");
  }

  @Test
  void shouldKeepShortNumbersForReceiptsThatNobodyHasSeen() {
    TestShop shop = TestShop.open(server, "short");
    succeeded(server.put(shop.path("/checkout"), "{\"shortReceiptNumbers\":true}"));
    Opened order = shop.buy("Stalls-A-1");

    purge(shop);

    assertThat(server.get(shop.path("/orders/" + order.order() + "/receipt")).body())
        .contains("E1/0001");
  }

  private static void purge(TestShop shop) {
    shop.delete();
    succeeded(server.delete("/v1/deleted-events/" + shop.event()));
  }
}
