package io.seatkeeper.server.api.idempotency;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.state.StoredDocument;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.payment.TestProvider.TestCard;
import io.seatkeeper.testsupport.Started;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * What the idempotency cache replays, to whom, and for how long. ApiModelTest replays each route.
 */
class IdempotencyCacheTest {
  private static final String SELLER = "/v1/seller";

  @Started("startAdjustable")
  private static TestServer server;

  private final Map<String, String> once = TestServer.freshKey();

  private static Response name(String name, Map<String, String> headers) {
    return succeeded(
        server.send("PUT", SELLER, server.secretKey(), "{\"name\":\"" + name + "\"}", headers));
  }

  private static List<StoredDocument> cached() {
    return server.shard().read(view -> view.documents("main", "response/"));
  }

  @Test
  void shouldNotUndoALaterChange() {
    name("First", once);
    name("Second", Map.of());

    Response again = name("First", once);

    assertThat(again.header("seatkeeper-repeated")).isEqualTo("true");
    assertThat(again.json("name")).isEqualTo("First");
    assertThat(server.get(SELLER).json("name")).isEqualTo("Second");
  }

  @Test
  void shouldTreatAnotherBodyUnderTheSameKeyAsANewRequest() {
    name("First", once);

    name("Second", once);

    assertThat(server.get(SELLER).json("name")).isEqualTo("Second");
  }

  @Test
  void shouldNotRememberARejection() {
    String path = "/v1/events/later/sale/state";
    String paused = "{\"state\":\"paused\"}";
    assertThat(server.send("PUT", path, server.secretKey(), paused, once).status()).isEqualTo(404);
    server.createEvent("later");

    assertThat(server.send("PUT", path, server.secretKey(), paused, once).json("state"))
        .isEqualTo("paused");
  }

  @Test
  void shouldEvictResponsesAfterTheRetryWindow() {
    name("First", once);
    name("Second", Map.of());

    server.advance(Duration.ofHours(25));

    assertThat(cached()).isEmpty();
    name("First", once);
    assertThat(server.get(SELLER).json("name")).isEqualTo("First");
  }

  @Test
  void shouldNeitherRestoreNorShowABuyerWhoWasErased() {
    TestShop shop = TestShop.open(server, "erased");
    String path = shop.path("/orders/" + shop.order("Stalls-A-1").order() + "/buyer");
    String buyer = "{\"name\":\"Ada\",\"mail\":\"ada@example.org\"}";
    succeeded(server.send("PUT", path, server.secretKey(), buyer, once));
    succeeded(server.post("/v1/people/removal", "{\"mail\":\"ada@example.org\"}"));

    Response again = succeeded(server.send("PUT", path, server.secretKey(), buyer, once));

    assertThat(again.body()).doesNotContain("Ada");
    assertThat(server.get(path).body()).doesNotContain("Ada");
  }

  @Test
  void shouldReplayAnOrdersMetadataOnlyUntilItIsErased() {
    TestShop shop = TestShop.open(server, "noted");
    String opening = withMetadata(shop.holdToken("Stalls-A-1"));
    String order =
        shop.path("/orders/" + succeeded(server.post(shop.path("/orders"), opening)).json("order"));

    assertReplaysMetadataUntilErased(order + "/cancellation", order);
  }

  @Test
  void shouldReplayABasketsMetadataOnlyUntilItIsErased() {
    TestShop shop = TestShop.open(server, "basket");
    Response opened =
        succeeded(server.post("/v1/baskets", withMetadata(shop.holdToken("Stalls-A-1"))));
    String basket = "/v1/baskets/" + opened.json("basket");
    succeeded(server.post(basket + "/payments", "{\"payment\":\"p\"}"));

    assertReplaysMetadataUntilErased(
        basket + "/cancellation", shop.path("/orders/" + shop.orderOf("Stalls-A-1")));
  }

  private static String withMetadata(String token) {
    return "{\"holdToken\":\"%s\",\"metadata\":{\"customer\":\"Ada\"}}".formatted(token);
  }

  private void assertReplaysMetadataUntilErased(String step, String order) {
    Response first = succeeded(server.send("POST", step, server.secretKey(), "{}", once));
    assertThat(first.body()).contains("Ada");
    assertThat(server.send("POST", step, server.secretKey(), "{}", once).body())
        .isEqualTo(first.body());

    succeeded(server.delete(order + "/buyer"));

    Response again = succeeded(server.send("POST", step, server.secretKey(), "{}", once));
    assertThat(again.header("seatkeeper-repeated")).isEqualTo("true");
    assertThat(again.body())
        .isEqualTo(first.body().replace(",\"metadata\":{\"customer\":\"Ada\"}", ""));
  }

  @Test
  void shouldNotKeepTheRowsOfAnImportedList() {
    String list = TestShop.open(server, "members").path("/code-lists/members");
    succeeded(server.put(list, "{\"name\":\"Members\",\"codes\":0,\"terms\":{\"percent\":10}}"));
    Map<String, String> headers = new HashMap<>(once);
    headers.put("Content-Type", "text/csv");
    String rows = "Code,Name\nM-1001,Ada\nM-1001,Ada Again\n,Ada Without";
    assertThat(server.send("PUT", list + "/codes", server.secretKey(), rows, headers).body())
        .contains("Ada");

    Response again = server.send("PUT", list + "/codes", server.secretKey(), rows, headers);

    assertThat(again.header("seatkeeper-repeated")).isEqualTo("true");
    assertThat(again.number("names")).isEqualTo(1);
    assertThat(again.body()).doesNotContain("Ada");
  }

  @Test
  void shouldRecordABasketsRefundOnceUnderItsReference() {
    TestShop one = TestShop.open(server, "one");
    TestShop other = TestShop.open(server, "other");
    String token = one.holdToken("Stalls-A-1");
    succeeded(other.hold(token, "Stalls-A-1"));
    String basket =
        "/v1/baskets/"
            + succeeded(server.post("/v1/baskets", "{\"holdToken\":\"" + token + "\"}"))
                .json("basket");
    succeeded(server.post(basket + "/payments", "{\"payment\":\"p\"}"));

    for (TestShop shop : List.of(one, other)) {
      succeeded(
          server.post(shop.path("/orders/" + shop.orderOf("Stalls-A-1") + "/cancellation"), "{}"));
      succeeded(server.post(basket + "/refunds", "{\"refund\":\"back\"}"));
    }

    assertThat(server.get(basket).number("refundDue")).isEqualTo(6750);
  }

  @Test
  void shouldMarkAReplayedResponseForASeatsioClient() {
    server.createEvent("imported");
    String path = "/seatsio/events/imported/actions/book";
    String seat = "{\"objects\":[\"Stalls-A-1\"]}";

    assertThat(List.of(1, 2))
        .extracting(_ ->
            server
                .send("POST", path, server.secretKey(), seat, once)
                .headers()
                .get("idempotency-key-status"))
        .containsExactly(List.of("executed"), List.of("replayed"));
  }

  @Test
  void shouldNotPayALaterDifferenceWithARetriedCardPayment() {
    TestShop shop = TestShop.open(server, "exchanged");
    TestShop.Opened order = shop.order("Stalls-A-1");
    String path = shop.path("/orders/" + order.order() + "/payment");
    String card =
        "{\"key\":\"%s\",\"card\":{\"number\":\"%s\"}}"
            .formatted(order.key(), TestCard.SUCCEEDS.number());
    Map<String, String> difference = TestServer.freshKey();
    succeeded(server.send("POST", path, server.publicKey(), card, once));
    succeeded(shop.step(order, "corrections", "{\"taken\":[{\"label\":\"Stalls-A-2\"}]}"));
    succeeded(server.send("POST", path, server.publicKey(), card, difference));
    succeeded(shop.step(order, "corrections", "{\"taken\":[{\"label\":\"Stalls-A-3\"}]}"));
    Object owing = shop.getAsShop(order).json("corrected");

    succeeded(server.send("POST", path, server.publicKey(), card, once));
    succeeded(server.send("POST", path, server.publicKey(), card, difference));

    assertThat(shop.getAsShop(order).json("corrected")).isEqualTo(owing);
    assertThat(server.get(shop.path("/figures")).body()).contains("\"owed\":6650");
  }

  @Test
  void shouldReplayABookingOfAnEventThatWasDeletedSince() {
    TestShop shop = TestShop.open(server, "deleted");
    String seat = "{\"objects\":[\"Stalls-A-1\"]}";
    Response first =
        succeeded(server.send("POST", shop.path("/bookings"), server.secretKey(), seat, once));
    succeeded(server.delete(shop.path("?over=true")));

    assertThat(server.send("POST", shop.path("/bookings"), server.secretKey(), seat, once).body())
        .isEqualTo(first.body());
    assertThat(server.post(shop.path("/bookings"), seat).code()).isEqualTo("EVENT_UNKNOWN");
  }
}
