package io.seatkeeper.server.orders.routes;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.server.payment.TestProvider.TestCard;
import io.seatkeeper.testsupport.Started;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A purchase in two requests. */
class PurchaseApiTest {
  private static final String SEAT = "{'items':[{'label':'Stalls-A-1'}]}";
  private static final String PAIR = "{'bestAvailable':{'count':2}}";

  @TempDir static Path directory;

  @Started("startAdjustable")
  private static TestServer server;

  private static String json(String text) {
    return text.replace('\'', '"');
  }

  private static Response start(TestShop shop, String body) {
    return start(shop, body, UUID.randomUUID().toString());
  }

  private static Response start(TestShop shop, String body, String key) {
    return shop.server()
        .send(
            "POST",
            shop.path("/purchases"),
            shop.server().publicKey(),
            json(body),
            Map.of("Idempotency-Key", key));
  }

  private static Opened opened(Response response) {
    JsonObject body = new JsonObject(succeeded(response).body());
    JsonObject order = body.getJsonObject("order");
    return new Opened(
        body.getString("holdToken"), order.getString("order"), order.getString("key"));
  }

  private static Response pay(TestShop shop, Opened order, String buyer) {
    String body =
        "{'key':'%s','card':{'number':'%s'},'buyer':%s}"
            .formatted(order.key(), TestCard.SUCCEEDS.number(), buyer);
    return server.post(
        shop.path("/orders/" + order.order() + "/payment"), json(body), server.publicKey());
  }

  private static Response buyer(TestShop shop, Opened order) {
    return server.get(shop.path("/orders/" + order.order() + "/buyer"));
  }

  @Test
  void shouldSellInTwoRequests() {
    TestShop shop = TestShop.open(server, "two");
    Opened order = opened(start(shop, SEAT));

    assertThat(pay(shop, order, "{'mail':'ada@example.org'}").json("state")).isEqualTo("captured");
    assertThat(shop.orderOf("Stalls-A-1")).isEqualTo(order.order());
    assertThat(buyer(shop, order).json("mail")).isEqualTo("ada@example.org");
  }

  @Test
  void shouldGiveARetryTheSameOrder() {
    TestShop shop = TestShop.open(server, "retry");
    String key = UUID.randomUUID().toString();
    Opened first = opened(start(shop, PAIR, key));

    Opened again = opened(start(shop, PAIR, key));

    assertThat(again.order()).isEqualTo(first.order());
    assertThat(server.get("/v1/hold-tokens/" + again.token()).list("objects")).hasSize(2);
    assertThat(start(shop, SEAT, key).code()).isEqualTo("REQUEST_KEY_REUSED");
  }

  @Test
  void shouldRejectAGuessableIdempotencyKey() {
    assertThat(start(TestShop.open(server, "guess"), PAIR, "1").code())
        .isEqualTo("IDEMPOTENCY_KEY_INVALID");
  }

  @Test
  void shouldKeepTheSeatsForAnotherOrderAfterADecline() {
    TestShop shop = TestShop.open(server, "declined");
    Opened order = opened(start(shop, SEAT));
    shop.pay(order, TestCard.DECLINED);

    assertThat(TestShop.labels(succeeded(shop.requestOrder(order.token()))))
        .containsExactly("Stalls-A-1");
  }

  @Test
  void shouldFitTheTokenToAShortHoldLimit() {
    assertThat(start(TestShop.open(server, "short", 60_000), PAIR).status()).isEqualTo(201);
  }

  @Test
  void shouldNeedTheCodeOfAHiddenTicketType() {
    TestShop shop = TestShop.open(server, "hidden");
    succeeded(
        server.put(
            shop.path("/prices"),
            TestShop.PRICES.replace(json("'Child'"), json("'Child','needsCode':true"))));
    succeeded(server.put(shop.path("/codes/FAMILY"), json("{'opens':['child']}")));
    String body = "{'bestAvailable':{'count':2},'ticketType':'child'%s}";

    assertThat(start(shop, body.formatted("")).code()).isEqualTo("TICKET_TYPE_NEEDS_CODE");
    assertThat(start(shop, body.formatted(",'code':'family'")).status()).isEqualTo(201);
  }

  @Test
  void shouldApplyTheRulesOfTokensHoldsAndOrders() {
    TestShop shop = TestShop.open(server, "rules");
    Map.of(
            "'complimentary':true",
            "SECRET_KEY_NEEDED",
            "'ignoreChannels':true",
            "SECRET_KEY_NEEDED",
            "'bestAvailable':{'count':1}",
            "FIELDS_IN_CONFLICT",
            "'holdToken':'forged'",
            "HOLD_TOKEN_INVALID",
            "'code':'unknown'",
            "CODE_UNKNOWN",
            "'buyer':'unsigned'",
            server.post("/v1/hold-tokens", json("{'buyer':'unsigned'}"), server.publicKey()).code())
        .forEach((field, code) ->
            assertThat(start(shop, "{" + field + "," + SEAT.substring(1)).code())
                .as(field)
                .isEqualTo(code));

    assertThat(shop.status("Stalls-A-1")).isEqualTo("free");
  }

  @Test
  void shouldChargeNothingForAnInvalidBuyer() {
    TestShop shop = TestShop.open(server, "invalid");
    Opened order = opened(start(shop, SEAT));

    assertThat(pay(shop, order, "{'mail':'nowhere'}").json("pointer")).isEqualTo("/buyer/mail");
    assertThat(shop.state(order)).isEqualTo("open");
  }

  @Test
  void shouldNotBringBackAnErasedBuyerWithALateRetry() {
    TestShop shop = TestShop.open(server, "erased");
    Opened order = opened(start(shop, SEAT));
    succeeded(pay(shop, order, "{'name':'Ada'}"));
    succeeded(server.delete(shop.path("/orders/" + order.order() + "/buyer")));

    succeeded(pay(shop, order, "{'name':'Ada'}"));

    assertThat(buyer(shop, order).json("name")).isEqualTo("");
  }

  @Test
  void shouldKeepACorrectionWhenThePaymentOfAnOpenOrderIsRetried() {
    TestShop shop = TestShop.open(server, "corrected");
    Opened order = opened(start(shop, SEAT));
    String path = shop.path("/orders/" + order.order());
    Map<String, String> key = TestServer.freshKey();
    String withoutCard = json("{'buyer':{'name':'Adda'}}");
    server.send("POST", path + "/payment", server.secretKey(), withoutCard, key);
    succeeded(server.put(path + "/buyer", json("{'name':'Ada'}")));

    server.send("POST", path + "/payment", server.secretKey(), withoutCard, key);

    assertThat(buyer(shop, order).json("name")).isEqualTo("Ada");
  }

  @Test
  void shouldGiveARetryItsOrderAfterOnlineBookingHasClosed() {
    TestShop shop = TestShop.open(server, "closed");
    String key = UUID.randomUUID().toString();
    Opened first = opened(start(shop, PAIR, key));
    succeeded(server.put(shop.path("/checkout"), json("{'closesAfterEvent':true}")));
    succeeded(
        server.put(
            shop.path("/show"),
            json("{'startsAt':'2020-01-01T19:00:00Z','timeZone':'Europe/Berlin'}")));

    assertThat(opened(start(shop, PAIR, key)).order()).isEqualTo(first.order());
    assertThat(start(shop, PAIR).code()).isEqualTo("ONLINE_BOOKING_CLOSED");
  }

  @Test
  void shouldNotReviveAnExpiredTokenForARetry() {
    TestShop shop = TestShop.open(server, "expired", 20_000);
    String key = UUID.randomUUID().toString();
    succeeded(start(shop, PAIR, key));
    server.advance(Duration.ofSeconds(90));

    assertThat(shop.hold(opened(start(shop, PAIR, key)).token(), "Stalls-A-1").code())
        .isEqualTo("TOKEN_EXPIRED");
  }
}
