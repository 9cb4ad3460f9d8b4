package io.seatkeeper.server.orders.routes;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.testsupport.Started;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Orders between a hold and a booking, over HTTP. */
class OrdersTest {
  @Started private static TestServer server;

  @Test
  void shouldFreezePricesWhenAnOrderIsOpened() {
    TestShop shop = TestShop.open(server, "frozen");
    String token = shop.holdToken("Stalls-A-1", "Stalls-A-2");
    String body =
        """
        {"holdToken":"%s","items":[{"label":"Stalls-A-1","ticketType":"child"}]}
        """
            .formatted(token);

    Response opened = server.post(shop.path("/orders"), body, server.publicKey());
    String dearer = TestShop.PRICES.replace("3000", "9900");
    succeeded(server.put(shop.path("/prices"), dearer));
    Response seen = shop.getAsBuyer(TestShop.opened(token, opened));

    assertThat(opened.status()).isEqualTo(201);
    assertThat(opened.header("Seatkeeper-Token")).isNotEmpty();
    assertThat(seen.json())
        .containsEntry("event", "frozen")
        .containsEntry("eventName", "Show")
        .containsEntry("state", "open")
        .containsEntry("currency", "EUR")
        .doesNotContainKeys("payment", "refund", "buyer", "idempotencyId");
    assertThat(seen.number("total")).isEqualTo(3000 + 150 + 100);
    assertThat(seen.number("orderFee")).isEqualTo(100);
    assertThat(seen.number("currencyDigits")).isEqualTo(2);
    assertThat(seen.number("remainingMillis")).isBetween(500_000L, 600_000L);
    assertThat(seen.list("lines")).hasSize(1);
    assertThat(TestShop.line(seen))
        .containsEntry("event", "frozen")
        .containsEntry("label", "Stalls-A-1")
        .containsEntry("kind", "seat")
        .containsEntry("section", "Stalls")
        .containsEntry("category", "1")
        .containsEntry("categoryName", "Best")
        .containsEntry("ticketType", "child")
        .containsEntry("ticketTypeName", "Child");
    assertThat(seen.json("link"))
        .isEqualTo("/o/frozen/" + seen.json("order") + "#key=" + seen.json("key"));
    assertThat(seen.json("url")).isEqualTo("http://localhost:" + server.port() + seen.json("link"));
  }

  @Test
  void shouldOrderAllThatATokenHoldsWhenNothingIsNamed() {
    TestShop shop = TestShop.open(server, "all");

    Response seen = shop.getAsBuyer(shop.order("Stalls-A-1", "Stalls-B-1"));

    assertThat(TestShop.labels(seen)).containsExactly("Stalls-A-1", "Stalls-B-1");
    assertThat(seen.number("total")).isEqualTo(6500 + 150 + 4000 + 150 + 100);
  }

  @Test
  void shouldReturnTheSameOrderForARepeatedRequest() {
    TestShop shop = TestShop.open(server, "again");
    String token = shop.holdToken("Stalls-A-1");
    String body = "{\"holdToken\":\"" + token + "\"}";
    Map<String, String> key = TestServer.freshKey();

    Response first = server.send("POST", shop.path("/orders"), server.publicKey(), body, key);
    Response second = server.send("POST", shop.path("/orders"), server.publicKey(), body, key);
    Response another = shop.requestOrder(token);

    assertThat(second.json("order")).isEqualTo(first.json("order"));
    assertThat(second.header("seatkeeper-repeated")).isEqualTo("true");
    assertThat(another.code()).isEqualTo("ORDER_STILL_OPEN");
  }

  @Test
  void shouldShowAnOrderOnlyWithItsKey() {
    TestShop shop = TestShop.open(server, "secret");
    Opened order = shop.order("Stalls-A-1");
    Opened other = shop.order("Stalls-A-2");
    String path = shop.path("/orders/" + order.order());

    Response keyless = server.send("GET", path, null, null, Map.of());
    Response browser = server.send("GET", path, server.publicKey(), null, Map.of());
    Response wrong = server.send("GET", path + "?key=" + other.key(), null, null, Map.of());
    Response typed =
        shop.getAsBuyer(
            new Opened("", order.order().replace("-", "").toLowerCase(Locale.ROOT), order.key()));
    Response known = shop.getAsShop(order);

    assertThat(List.of(keyless.status(), browser.status(), wrong.status())).containsOnly(403);
    assertThat(wrong.code()).isEqualTo("ORDER_KEY_NEEDED");
    assertThat(typed.json("order")).isEqualTo(order.order());
    assertThat(known.json()).containsKeys("payment", "refund", "buyer", "idempotencyId");
    assertThat(server.get(shop.path("/orders/AAAA-AAAA")).code()).isEqualTo("ORDER_UNKNOWN");
  }

  @Test
  void shouldReleaseThePlacesOfAnOrderThatItsBuyerCancels() {
    TestShop shop = TestShop.open(server, "given-up");
    Opened order = shop.order("Stalls-A-1");

    Response rejected =
        server.post(
            shop.path("/orders/" + order.order() + "/cancellation"), "{}", server.publicKey());
    Response cancelled = shop.buyerStep(order, "cancellation");
    Response again = shop.buyerStep(order, "cancellation");

    assertThat(rejected.code()).isEqualTo("ORDER_KEY_NEEDED");
    assertThat(cancelled.json("state")).isEqualTo("cancelled");
    assertThat(again.json("state")).isEqualTo("cancelled");
    assertThat(shop.status("Stalls-A-1")).isEqualTo("free");
  }

  @Test
  void shouldNameTheOrderThatKeepsASeat() {
    TestShop shop = TestShop.open(server, "kept");
    Opened order = shop.order("Stalls-A-1");
    succeeded(
        server.post(shop.path("/bookings"), "{\"objects\":[\"Stalls-A-2\"],\"order\":\"own\"}"));

    Response held = server.get(shop.path("/objects/Stalls-A-1"));
    succeeded(shop.step(order, "confirmation", "{\"payment\":\"own-1\"}"));
    Response booked = server.get(shop.path("/objects/Stalls-A-1"));
    Response plain = server.get(shop.path("/objects/Stalls-A-2"));

    assertThat(held.json()).containsEntry("keptByOrder", order.order()).doesNotContainKey("order");
    assertThat(booked.json("keptByOrder")).isEqualTo(order.order());
    assertThat(plain.json()).containsEntry("order", "own").doesNotContainKey("keptByOrder");
  }

  @Test
  void shouldLeaveAPaidOrderToTheShop() {
    TestShop shop = TestShop.open(server, "paid");
    Opened order = shop.order("Stalls-A-1");
    succeeded(shop.step(order, "confirmation", "{\"payment\":\"own-1\"}"));

    Response rejected = shop.buyerStep(order, "cancellation");

    assertThat(rejected.code()).isEqualTo("ORDER_STEP_NOT_POSSIBLE");
    assertThat(shop.orderOf("Stalls-A-1")).isEqualTo(order.order());
  }

  @Test
  void shouldTakeAnOrderThroughAPaymentOfTheShopsOwn() {
    TestShop shop = TestShop.open(server, "own");
    Opened order = shop.order("Stalls-A-1");

    Response unpaid = shop.step(order, "confirmation", "{\"payment\":\"\"}");
    Response confirmed = shop.step(order, "confirmation", "{\"payment\":\"own-1\"}");
    Response captured = shop.step(order, "payments", "{\"payment\":\"own-1\"}");
    Response other = shop.step(order, "payments", "{\"payment\":\"own-2\"}");
    Response due = shop.step(order, "cancellation", "{}");
    Response refunded = shop.step(order, "refunds", "{\"refund\":\"back-1\"}");

    assertThat(unpaid.code()).isEqualTo("PAYMENT_NEEDED");
    assertThat(confirmed.json("state")).isEqualTo("confirmed");
    assertThat(confirmed.number("remainingMillis")).isZero();
    assertThat(captured.json())
        .containsEntry("state", "captured")
        .containsEntry("payment", "own-1");
    assertThat(other.json("state")).isEqualTo("captured");
    assertThat(other.number("refundDue")).isEqualTo(other.number("total"));
    assertThat(due.json("state")).isEqualTo("refund-due");
    assertThat(shop.status("Stalls-A-1")).isEqualTo("free");
    assertThat(refunded.json())
        .containsEntry("state", "refunded")
        .containsEntry("refund", "back-1");
  }

  @Test
  void shouldBePaidByACaptureThatHasItsOwnReference() {
    TestShop shop = TestShop.open(server, "captures");
    Opened order = shop.order("Stalls-A-1");
    succeeded(shop.step(order, "confirmation", "{\"payment\":\"authorisation-1\"}"));

    Response captured = shop.step(order, "payments", "{\"payment\":\"capture-1\"}");
    Response again = shop.step(order, "payments", "{\"payment\":\"capture-1\"}");

    assertThat(captured.json())
        .containsEntry("state", "captured")
        .containsEntry("payment", "capture-1")
        .containsEntry("refundDue", 0L);
    assertThat(again.json()).containsEntry("refundDue", 0L);
  }

  @Test
  void shouldBookAnOpenOrderWhoseMoneyWasTaken() {
    TestShop shop = TestShop.open(server, "redirected");
    Opened order = shop.order("Stalls-A-1");
    Opened other = shop.order("Stalls-A-2");

    Response paid = shop.step(order, "payments", "{\"payment\":\"own-1\"}");
    Response part = shop.step(other, "payments", "{\"payment\":\"own-2\",\"amount\":100}");

    assertThat(paid.json()).containsEntry("state", "captured").containsEntry("refundDue", 0L);
    assertThat(shop.orderOf("Stalls-A-1")).isEqualTo(order.order());
    assertThat(part.code()).isEqualTo("ORDER_NOT_CONFIRMED");
    assertThat(shop.state(other)).isEqualTo("open");
  }

  @Test
  void shouldKeepAFailedOrdersSeatsHeldAndOweItsLatePayment() {
    TestShop shop = TestShop.open(server, "failed");
    Opened order = shop.order("Stalls-A-1");

    Response failed = shop.step(order, "failure", "{}");
    Response next = shop.requestOrder(order.token());
    Response late = shop.step(order, "payments", "{\"payment\":\"own-1\"}");

    assertThat(failed.json("state")).isEqualTo("failed");
    assertThat(next.json("order")).isNotEqualTo(order.order());
    assertThat(late.json("state")).isEqualTo("refund-due");
  }

  @Test
  void shouldReleaseThePlacesOfAVoidedPayment() {
    TestShop shop = TestShop.open(server, "void");
    Opened order = shop.order("Stalls-A-1");
    succeeded(shop.step(order, "confirmation", "{\"payment\":\"own-1\"}"));

    Response voided = shop.step(order, "voiding", "{}");

    assertThat(voided.json("state")).isEqualTo("voided");
    assertThat(shop.status("Stalls-A-1")).isEqualTo("free");
  }

  @Test
  void shouldOpenOrdersForTheShopOnlyWhileTheSaleIsPaused() {
    TestShop shop = TestShop.open(server, "pausing");
    String token = shop.holdToken("Stalls-A-1");
    String pause = "{\"state\":\"paused\"}";
    succeeded(server.put(shop.path("/sale/state"), pause));

    Response buyer = shop.requestOrder(token);
    Response organiser = server.post(shop.path("/orders"), "{\"holdToken\":\"" + token + "\"}");

    assertThat(buyer.code()).isEqualTo("SALE_PAUSED");
    assertThat(organiser.status()).isEqualTo(201);
  }

  @Test
  void shouldOpenOrdersForBuyersWithTheCodeOfAPresale() {
    server.createEvent("house-is-there");
    succeeded(server.post("/v1/events", "{\"key\":\"early\",\"chart\":\"house\",\"draft\":true}"));
    succeeded(server.put("/v1/events/early/prices", TestShop.PRICES));
    String schedule =
        """
        {"presales":[{"channel":"","code":"SESAME","from":"2020-01-01T00:00:00Z",
          "until":"2090-01-01T00:00:00Z"}]}
        """;
    succeeded(server.put("/v1/events/early/sale/schedule", schedule));
    TestShop shop = new TestShop(server, "early", 600_000);
    String token = server.token();
    String hold =
        """
        {"holdToken":"%s","objects":["Stalls-A-1"],"presaleCode":"sesame"}
        """
            .formatted(token);
    succeeded(server.post(shop.path("/holds"), hold, server.publicKey()));
    String coded = "{\"holdToken\":\"" + token + "\",\"presaleCode\":\" sesame \"}";

    Response codeless = shop.requestOrder(token);
    Response opened = server.post(shop.path("/orders"), coded, server.publicKey());

    assertThat(codeless.code()).isEqualTo("PRESALE_CODE_NEEDED");
    assertThat(opened.status()).isEqualTo(201);
    assertThat(opened.number("total")).isEqualTo(6500 + 150 + 100);
  }

  @Test
  void shouldOpenOrdersForHoldsFromAPresaleThatIsOver() {
    server.createEvent("house-of-the-late");
    succeeded(server.post("/v1/events", "{\"key\":\"late\",\"chart\":\"house\",\"draft\":true}"));
    String schedule =
        """
        {"presales":[{"channel":"","code":"SESAME","from":"2020-01-01T00:00:00Z","until":"%s"}]}
        """;
    String path = "/v1/events/late/sale/schedule";
    String running = schedule.formatted("2090-01-01T00:00:00Z");
    succeeded(server.put(path, running));
    String coded = "{\"holdToken\":\"" + server.token() + "\",\"presaleCode\":\"sesame\",%s}";
    String hold = coded.formatted("\"objects\":[\"Stalls-A-1\"]");
    succeeded(server.post("/v1/events/late/holds", hold, server.publicKey()));
    String over = schedule.formatted("2021-01-01T00:00:00Z");
    succeeded(server.put(path, over));

    Response more = server.post("/v1/events/late/holds", hold, server.publicKey());
    Response notHeld = order(coded, "Stalls-A-2");
    Response opened = order(coded, "Stalls-A-1");

    assertThat(more.code()).isEqualTo("NOT_ON_SALE_YET");
    assertThat(notHeld.code()).isEqualTo("NOT_HELD_BY_TOKEN");
    assertThat(opened.status()).isEqualTo(201);
  }

  private static Response order(String coded, String seat) {
    String body = coded.formatted("\"items\":[{\"label\":\"" + seat + "\"}]");
    return server.post("/v1/events/late/orders", body, server.publicKey());
  }

  @Test
  void shouldReportUnknownOrderedPlaces() {
    TestShop shop = TestShop.open(server, "unknown");
    String body =
        """
        {"holdToken":"%s","items":[{"label":"Stalls-A-1"},{"label":"Stalls-Z-1"}]}
        """
            .formatted(shop.holdToken("Stalls-A-1"));

    Response rejected = server.post(shop.path("/orders"), body, server.publicKey());

    assertThat(rejected.code()).isEqualTo("OBJECT_UNKNOWN");
    assertThat(rejected.list("objects")).containsExactly("Stalls-Z-1");
  }

  @Test
  void shouldGiveAnOpenPageOfTheLastReleaseLinksThatItCanParse() {
    TestShop shop = TestShop.open(server, "left-open");
    Opened order = shop.buy("Stalls-A-1");
    String path = shop.path("/orders/" + order.order());
    Map<String, String> browser = Map.of("user-agent", "Mozilla/5.0");
    Map<String, String> newPage =
        Map.of("user-agent", "Mozilla/5.0", "Seatkeeper-Order-Key", order.key());

    for (String part : List.of("", "/tickets")) {
      assertThat(
              server.send("GET", path + part + "?key=" + order.key(), null, null, browser).body())
          .contains("?key=")
          .doesNotContain("#key=");
      assertThat(server.send("GET", path + part, null, null, newPage).body())
          .contains("#key=")
          .doesNotContain("?key=");
    }
  }
}
