package io.seatkeeper.server.orders.baskets;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.MovingNode;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.testsupport.Started;
import io.seatkeeper.testsupport.Until;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One basket over shows in several logs, and what a shop says of its orders. */
@Tag("integration")
class BasketTest {
  private static final String PAID = "{\"payment\":\"pay-1\"}";

  @Started private MovingNode node;
  private TestServer server;

  /** Three placement groups on two shards: two of them share a log. */
  private List<TestShop> shows;

  private String token;

  @BeforeEach
  void start() throws IOException {
    server = node.server();
    shows = Stream.of("a", "b", "c").map(event -> TestShop.open(server, event)).toList();
    token = server.token();
    shows.forEach(show -> succeeded(show.hold(token, "Stalls-A-1")));
  }

  private Response open(String more) {
    return server.post("/v1/baskets", "{\"holdToken\":\"" + token + "\"" + more + "}");
  }

  private Response step(Response basket, String step, String body) {
    return server.post("/v1/baskets/" + basket.json("basket") + "/" + step, body);
  }

  private List<String> seats() {
    return shows.stream().map(show -> show.status("Stalls-A-1")).toList();
  }

  private void endLastOrder(Response basket) {
    JsonObject last = new JsonObject(basket.body()).getJsonArray("orders").getJsonObject(2);
    succeeded(
        server.post("/v1/events/c/orders/" + last.getString("order") + "/cancellation", "{}"));
  }

  private List<String> found(String query) {
    return new JsonObject(succeeded(server.get("/v1/orders?" + query)).body())
        .getJsonArray("items").stream()
            .map(order -> ((JsonObject) order).getString("event"))
            .toList();
  }

  @Test
  void shouldOpenPayAndRefundAllOrdersAsOne() {
    Response basket = succeeded(open(",\"reference\":\"cart-17\""));
    assertThat(basket.number("total")).isEqualTo(3 * 6750);

    assertThat(succeeded(step(basket, "payments", PAID)).json("state")).isEqualTo("captured");
    assertThat(succeeded(step(basket, "payments", PAID)).number("refundDue")).isZero();
    assertThat(seats()).containsOnly("booked");
    assertThat(succeeded(step(basket, "cancellation", "{}")).number("refundDue"))
        .isEqualTo(3 * 6750);
    assertThat(succeeded(step(basket, "refunds", "{\"refund\":\"r\"}")).json("state"))
        .isEqualTo("refunded");
    assertThat(seats()).containsOnly("free");
  }

  @Test
  void shouldBookNothingAndOweAllWhenOneOrderHasEnded() {
    Response basket = succeeded(open(""));
    endLastOrder(basket);

    Response paid = succeeded(step(basket, "payments", PAID));

    assertThat(paid.json("state")).isEqualTo("refund-due");
    assertThat(paid.number("refundDue")).isEqualTo(3 * 6750);
    assertThat(seats()).containsOnly("free");
  }

  @Test
  void shouldRejectConfirmingWhenOneOrderHasEnded() {
    Response basket = succeeded(open(""));
    endLastOrder(basket);

    assertThat(step(basket, "confirmation", PAID).code()).isEqualTo("ORDER_ENDED");

    assertThat(seats()).containsOnly("free");
  }

  @Test
  void shouldFinishABasketThatALostNodeBookedInPart() {
    Response basket = succeeded(open(""));
    String first =
        new JsonObject(basket.body()).getJsonArray("orders").getJsonObject(0).getString("order");
    succeeded(server.post("/v1/events/a/orders/" + first + "/confirmation", PAID));

    assertThat(succeeded(step(basket, "payments", PAID)).json("state")).isEqualTo("captured");
  }

  @Test
  void shouldOpenNothingWhenOneShowRejects() {
    String items =
        ",\"items\":[{\"event\":\"a\",\"label\":\"Stalls-A-1\"},{\"event\":\"c\",\"label\":\"Stalls-A-2\"}]";

    assertThat(open(items).code()).isEqualTo("NOT_HELD_BY_TOKEN");

    assertThat(found("state=open")).isEmpty();
    assertThat(succeeded(open("")).list("orders")).hasSize(3);
  }

  @Test
  void shouldGiveTheSameBasketToARetry() {
    String body = "{\"holdToken\":\"" + token + "\"}";
    Map<String, String> key = TestServer.freshKey();
    Response first = succeeded(server.send("POST", "/v1/baskets", server.secretKey(), body, key));

    Response again = succeeded(server.send("POST", "/v1/baskets", server.secretKey(), body, key));

    assertThat(again.json("basket")).isEqualTo(first.json("basket"));
    assertThat(found("")).hasSize(3);
  }

  @Test
  void shouldKeepThePlacesForAChangedBasket() {
    Response basket = succeeded(open(""));
    succeeded(shows.getFirst().hold(token, "Stalls-A-2"));
    assertThat(open("").code()).isEqualTo("ORDER_STILL_OPEN");

    succeeded(step(basket, "failure", "{}"));

    assertThat(succeeded(open("")).number("total")).isEqualTo(3 * 6750 + 6650);
  }

  @Test
  void shouldFindOrdersByShopReferenceAlsoAfterAMove() throws InterruptedException {
    TestShop show = shows.getFirst();
    String said =
        "{\"holdToken\":\"%s\",\"reference\":\"cart-17\",\"metadata\":{\"customer\":\"\\u00fc47:11\"}}"
            .formatted(show.holdToken("Stalls-B-1"));
    Opened order = TestShop.opened("", succeeded(server.post(show.path("/orders"), said)));
    shows.getLast().order("Stalls-B-1");

    node.move("a", node.placement("b").shard());

    assertThat(found("reference=cart-17")).containsExactly("a");
    assertThat(found("metadata=customer:%C3%BC47:11")).containsExactly("a");
    assertThat(show.getAsShop(order).json("metadata")).isEqualTo(Map.of("customer", "ü47:11"));
    assertThat(show.getAsBuyer(order).body())
        .as("what the buyer sees")
        .doesNotContain("cart-17", "47:11");
    assertThat(server.get(show.path("/orders.csv")).body()).contains("cart-17");
  }

  @Test
  void shouldListOrdersByTheirLastChange() {
    List<Opened> orders = shows.stream().map(show -> show.order("Stalls-B-1")).toList();
    Instant last =
        Instant.parse((String) shows.getLast().getAsShop(orders.getLast()).json("changedAt"));
    Until.holds("the clock has gone on", () -> Instant.now().isAfter(last.plusMillis(20)));

    Response paid = succeeded(shows.getFirst().step(orders.getFirst(), "payments", PAID));

    assertThat(found("changedSince=" + paid.json("changedAt"))).containsExactly("a");
    assertThat(found("after=" + server.get("/v1/orders?limit=2").json("next")))
        .containsExactly("a");
  }

  @Test
  void shouldLetOnlyTheShopChooseTheTimeToPayWithinTheEventsBounds() {
    String path = shows.getFirst().path("/orders");
    String body = "{\"holdToken\":\"" + token + "\",\"payMillis\":%d}";

    assertThat(server.post(path, body.formatted(3_600_000), server.publicKey()).code())
        .isEqualTo("SECRET_KEY_NEEDED");
    assertThat(server.post(path, body.formatted(90_000_000)).body()).contains("maxHoldMillis");
    assertThat(succeeded(server.post(path, body.formatted(3_600_000))).number("remainingMillis"))
        .isBetween(3_500_000L, 3_600_000L);
  }

  @Test
  void shouldKeepTheSourceWithEveryOrder() {
    Response basket = succeeded(open(",\"source\":{\"ref\":\"poster\"}"));

    assertThat(new JsonObject(basket.body()).getJsonArray("orders"))
        .hasSize(3)
        .allMatch(order ->
            JsonObject.of("ref", "poster").equals(((JsonObject) order).getJsonObject("source")));
  }
}
