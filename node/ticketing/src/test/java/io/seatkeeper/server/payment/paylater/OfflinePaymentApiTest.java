package io.seatkeeper.server.payment.paylater;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.testsupport.Started;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Money that no provider takes, over HTTP: transfers, the counter, tills. */
class OfflinePaymentApiTest {
  private static final String TRANSFER =
      "\"transfer\":{\"days\":7,\"holder\":\"Theatre\",\"iban\":\"DE02120300000000202051\"}";

  @Started private static TestServer server;

  private static TestShop shop(String event, String ways) {
    TestShop shop = TestShop.open(server, event);
    put(shop.path("/payment-ways"), "{" + ways + "}");
    return shop;
  }

  private static void put(String path, String body) {
    succeeded(server.put(path, body));
  }

  private static String till(String name) {
    Response opened =
        server.post(
            "/v1/tills", "{\"name\":\"" + name + "\",\"currency\":\"EUR\",\"change\":10000}");
    return "/v1/tills/" + succeeded(opened).json("till");
  }

  private static Response pay(String till, String event, Opened order) {
    return server.post(
        till + "/payments",
        "{\"event\":\"%s\",\"order\":\"%s\",\"way\":\"cash\"}".formatted(event, order.order()));
  }

  private static Response chosen(TestShop shop, Opened order, String way) {
    return server.post(
        shop.path("/orders/" + order.order() + "/payment"),
        "{\"key\":\"%s\",\"way\":\"%s\"}".formatted(order.key(), way),
        server.publicKey());
  }

  private static long expected(String till) {
    for (Object item : server.get("/v1/tills").list("items")) {
      if (item instanceof Map<?, ?> one
          && till.endsWith(String.valueOf(one.get("till")))
          && one.get("expected") instanceof Number expected) {
        return expected.longValue();
      }
    }
    throw new AssertionError("there is no " + till);
  }

  @Test
  void shouldKeepTheFirstChoiceOnRepeatedRequests() {
    TestShop shop = shop("chosen", TRANSFER + ",\"counter\":{\"days\":3}");
    Opened order = shop.order("Stalls-A-1");

    Response first = succeeded(chosen(shop, order, "transfer"));
    Response second = succeeded(chosen(shop, order, "counter"));

    assertThat(first.json("state")).isEqualTo("confirmed");
    assertThat(second.json("awaited")).isEqualTo(first.json("awaited"));
  }

  @Test
  void shouldNotOfferATransferThatCouldComeAfterTheShow() {
    TestShop shop = shop("tonight", TRANSFER);
    Opened order = shop.order("Stalls-A-1");
    String soon = Instant.now().plusSeconds(7_200).toString();
    put(shop.path("/show"), "{\"startsAt\":\"" + soon + "\"}");

    assertThat(server.get(shop.path("/payment-ways")).list("offered")).hasSize(1);
    assertThat(chosen(shop, order, "transfer").code()).isEqualTo("VALUE_INVALID");
  }

  @Test
  void shouldRejectCardsWhenTheOrganiserDisablesThem() {
    TestShop shop = shop("no-cards", "\"card\":false," + TRANSFER);
    Opened order = shop.order("Stalls-A-1");

    Response paid =
        server.post(
            shop.path("/orders/" + order.order() + "/payment"),
            "{\"key\":\"%s\",\"card\":{\"number\":\"4242424242424242\"}}".formatted(order.key()),
            server.publicKey());

    assertThat(paid.code()).isEqualTo("VALUE_INVALID");
  }

  @Test
  void shouldShowTheBankAccountToTheBuyerOnly() {
    TestShop shop = shop("told", TRANSFER);
    Opened order = shop.order("Stalls-A-1");
    succeeded(chosen(shop, order, "transfer"));
    String path = shop.path("/orders/" + order.order() + "/payment");
    Map<String, String> none = Map.of();

    assertThat(server.send("GET", path, null, null, none).code()).isEqualTo("ORDER_KEY_NEEDED");
    assertThat(server.send("GET", shop.path("/payment-ways"), null, null, none).body())
        .doesNotContain("DE02");
    assertThat(server.send("GET", path + "?key=" + order.key(), null, null, none).json("iban"))
        .isEqualTo("DE02 1203 0000 0000 2020 51");
  }

  @Test
  void shouldCountAnOrderAtOneTillOnly() {
    TestShop shop = shop("counted", "\"counter\":{\"days\":3}");
    Opened order = shop.order("Stalls-A-1");
    succeeded(chosen(shop, order, "counter"));
    String foyer = till("Foyer");
    String court = till("Court");

    long total = succeeded(pay(foyer, "counted", order)).number("total");

    assertThat(pay(court, "counted", order).status()).isEqualTo(409);
    assertThat(expected(foyer)).isEqualTo(10_000 + total);
    assertThat(expected(court)).isEqualTo(10_000);
  }

  @Test
  void shouldCollectAndRefundOnceOnRepeatedRequests() {
    TestShop shop = shop("repeated", TRANSFER);
    Opened order = shop.order("Stalls-A-1");
    String till = till("Foyer");
    long total = succeeded(pay(till, "repeated", order)).number("total");
    succeeded(pay(till, "repeated", order));
    assertThat(expected(till)).isEqualTo(10_000 + total);

    succeeded(server.post(shop.path("/orders/" + order.order() + "/cancellation"), "{}"));
    String back =
        "{\"event\":\"repeated\",\"order\":\"%s\",\"way\":\"cash\"}".formatted(order.order());
    Map<String, String> sameKey = Map.of("Idempotency-Key", "refund-at-the-foyer");
    succeeded(server.send("POST", till + "/refunds", server.secretKey(), back, sameKey));
    succeeded(server.send("POST", till + "/refunds", server.secretKey(), back, sameKey));

    assertThat(expected(till)).isEqualTo(10_000);
  }

  @Test
  void shouldDeductOnlyThePartialRefundFromTheTill() {
    TestShop shop = shop("in-parts", TRANSFER);
    Opened order = shop.order("Stalls-A-1", "Stalls-A-2");
    String till = till("Foyer");
    long total = succeeded(pay(till, "in-parts", order)).number("total");

    String change = "{\"returned\":[{\"label\":\"Stalls-A-2\"}]}";
    String corrections = shop.path("/orders/" + order.order() + "/corrections");
    long due = succeeded(server.post(corrections, change)).number("refundDue");
    assertThat(due).isPositive();
    assertThat(expected(till)).isEqualTo(10_000 + total);

    String back =
        "{\"event\":\"in-parts\",\"order\":\"%s\",\"way\":\"cash\"}".formatted(order.order());
    succeeded(server.post(till + "/refunds", back));
    assertThat(expected(till)).isEqualTo(10_000 + total - due);
  }

  @Test
  void shouldKeepTheSumsOfAClosedTill() {
    TestShop shop = shop("closed", TRANSFER);
    String till = till("Foyer");
    long total = succeeded(pay(till, "closed", shop.order("Stalls-A-1"))).number("total");
    String delete = shop.path("?over=true");
    assertThat(server.delete(delete).code()).isEqualTo("TILL_OPEN");

    Response closed = succeeded(server.post(till + "/closing", "{\"counted\":10000}"));
    assertThat(closed.number("difference")).isEqualTo(-total);
    assertThat(pay(till, "closed", shop.order("Stalls-A-2")).code()).isEqualTo("TILL_CLOSED");
  }

  @Test
  void shouldFindOrdersByTheBankStatementText() {
    TestShop shop = shop("found", TRANSFER);
    Opened order = shop.order("Stalls-A-1");
    succeeded(chosen(shop, order, "transfer"));
    String typed = order.order().replace("-", "").toLowerCase(Locale.ROOT);

    List<Object> matches = server.get("/v1/payments-due?search=" + typed).list("items");

    assertThat(matches).hasSize(1);
    assertThat(matches.getFirst().toString()).contains(order.order());
    assertThat(server.get("/v1/payments-due?search=0.01").list("items")).isEmpty();
  }
}
