package io.seatkeeper.server.sales.codes;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.server.http.Watching;
import io.seatkeeper.server.payment.TestProvider.TestCard;
import io.seatkeeper.testsupport.Started;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Codes that open ticket types and make tickets cheaper, over HTTP. */
class CodesTest {
  private static final String MEMBERS =
      """
      {"currency":"EUR","feePerTicket":150,"feePerOrder":100,
       "ticketTypes":[{"key":"adult","name":"Adult"},
        {"key":"member","name":"Members","needsCode":true}],
       "prices":[{"category":"1","ticketType":"adult","amount":6500},
        {"category":"1","ticketType":"member","amount":4999},
        {"category":"2","ticketType":"adult","amount":4000}]}
      """;

  @Started private static TestServer server;

  private static TestShop shop(String event) {
    TestShop shop = TestShop.open(server, event);
    succeeded(put(shop, "/prices", MEMBERS));
    return shop;
  }

  private static Response put(TestShop shop, String path, String body) {
    return server.put(shop.path(path), body);
  }

  /** Asks what a buyer with a code pays. */
  private static Response prices(TestShop shop, String code) {
    String body = "{\"code\":\"" + code + "\"}";
    return server.send("POST", shop.path("/prices"), null, body, Map.of());
  }

  private static Response order(TestShop shop, String token, String code, String type) {
    String body =
        """
        {"holdToken":"%s","code":"%s","items":[{"label":"Stalls-A-1","ticketType":"%s"}]}
        """
            .formatted(token, code, type);
    return server.post(shop.path("/orders"), body, server.publicKey());
  }

  private static Response orderAll(TestShop shop, String token, String code) {
    String body = "{\"holdToken\":\"%s\",\"code\":\"%s\"}".formatted(token, code);
    return server.post(shop.path("/orders"), body, server.publicKey());
  }

  private static String first(Response codes, String field) {
    return codes.list("items").getFirst().toString().replaceFirst(".*\\b" + field + "=", "");
  }

  @Test
  void shouldShowAHiddenTicketTypeOnlyWithItsCode() {
    TestShop shop = shop("members");
    succeeded(put(shop, "/codes/Club%2026", "{\"opens\":[\"member\"]}"));
    String token = shop.holdToken("Stalls-A-1");

    Response everybody = server.send("GET", shop.path("/prices"), null, null, Map.of());
    Response organiser = server.get(shop.path("/prices"));
    Response member = prices(shop, "club-26");
    Response rejected =
        server.post(
            shop.path("/orders"),
            """
            {"holdToken":"%s","items":[{"label":"Stalls-A-1","ticketType":"member"}]}
            """
                .formatted(token),
            server.publicKey());
    Response ordered = succeeded(order(shop, token, " CLUB26 ", "member"));

    assertThat(everybody.body()).doesNotContain("member", "4999").contains("\"takesCodes\":true");
    assertThat(organiser.body()).contains("\"name\":\"Members\",\"needsCode\":true");
    assertThat(member.body()).contains("\"opens\":[\"member\"]", "4999");
    assertThat(rejected.code()).isEqualTo("TICKET_TYPE_NEEDS_CODE");
    assertThat(ordered.number("total")).isEqualTo(4999 + 150 + 100);
    assertThat(ordered.json("code")).isEqualTo("Club 26");
  }

  @Test
  void shouldNotLetOneMembersNumberReplaceAnothers() {
    TestShop shop = shop("numbers");
    succeeded(put(shop, "/codes/M-1-23", "{\"percent\":10}"));

    Response other = put(shop, "/codes/M-12-3", "{\"percent\":20}");

    assertThat(other.status()).isEqualTo(400);
    assertThat(other.json("detail").toString()).contains("M-1-23");
    succeeded(put(shop, "/codes/m%201%2023", "{\"percent\":30}"));
  }

  @Test
  void shouldChargeTheQuotedPrice() {
    TestShop shop = shop("told");
    succeeded(put(shop, "/codes/SUMMER", "{\"percent\":15,\"opens\":[\"member\"]}"));
    String token = shop.holdToken("Stalls-A-1");

    Response pricesResponse = prices(shop, "summer");
    Response ordered = succeeded(order(shop, token, "summer", "member"));

    // 15 per cent off 49.99 are 42.4915.
    assertThat(pricesResponse.list("prices"))
        .contains(Map.of("category", "1", "ticketType", "member", "amount", 4249L));
    assertThat(pricesResponse.list("fullPrices"))
        .contains(Map.of("category", "1", "ticketType", "member", "amount", 4999L));
    assertThat(ordered.number("total")).isEqualTo(4249 + 150 + 100);
    assertThat(ordered.number("saved")).isEqualTo(750);
  }

  @Test
  void shouldGiveTheLastUseToOneOfTwoBuyers() throws Exception {
    TestShop shop = shop("last");
    succeeded(put(shop, "/codes/ONCE", "{\"percent\":50,\"mostOrders\":1}"));
    List<String> tokens = List.of(shop.holdToken("Stalls-A-1"), shop.holdToken("Stalls-A-2"));

    List<Response> answers = new ArrayList<>();
    try (ExecutorService buyers = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Future<Response>> pendingResponses =
          tokens.stream().map(token -> buyers.submit(() -> orderAll(shop, token, "once"))).toList();
      for (Future<Response> pendingResponse : pendingResponses) {
        answers.add(pendingResponse.get());
      }
    }

    assertThat(answers).extracting(Response::status).containsExactlyInAnyOrder(201, 409);
    String loser = tokens.get(answers.getFirst().status() == 201 ? 1 : 0);
    assertThat(answers.get(tokens.indexOf(loser)).code()).isEqualTo("CODE_USED_UP");
    assertThat(prices(shop, "once").code()).isEqualTo("CODE_USED_UP");
    assertThat(succeeded(shop.requestOrder(loser)).number("total")).isEqualTo(6500 + 150 + 100);
  }

  @Test
  void shouldCountTheOrdersThatUseACodeAndWhatTheySave() {
    TestShop shop = shop("counted");
    succeeded(put(shop, "/codes/FRIEND", "{\"amount\":500,\"ticketTypes\":[\"adult\"]}"));
    String token = shop.holdToken("Stalls-A-1", "Stalls-A-2");
    Opened paid = TestShop.opened(token, succeeded(orderAll(shop, token, "friend")));
    succeeded(shop.pay(paid, TestCard.SUCCEEDS));
    String other = shop.holdToken("Stalls-A-3");
    Opened given = TestShop.opened(other, succeeded(orderAll(shop, other, "friend")));

    Response both = server.get(shop.path("/codes"));
    succeeded(shop.buyerStep(given, "cancellation"));
    Response one = server.get(shop.path("/codes"));

    assertThat(first(both, "orders")).startsWith("2,");
    assertThat(first(both, "saved")).startsWith("1500,");
    assertThat(first(one, "orders")).startsWith("1,");
    assertThat(first(one, "saved")).startsWith("1000,");
  }

  @Test
  void shouldReportWhyACodeIsRejected() {
    TestShop shop = shop("why");
    Instant now = Instant.now();
    String later = "{\"percent\":5,\"from\":\"%s\"}".formatted(now.plusSeconds(3600));
    String over = "{\"percent\":5,\"until\":\"%s\"}".formatted(now.minusSeconds(1));
    succeeded(put(shop, "/codes/LATER", later));
    succeeded(put(shop, "/codes/OVER", over));
    succeeded(put(shop, "/codes/ENDED", "{\"percent\":5}"));
    succeeded(server.delete(shop.path("/codes/ended")));
    String token = shop.holdToken("Stalls-A-1");

    assertThat(orderAll(shop, token, "later").code()).isEqualTo("CODE_NOT_YET");
    assertThat(orderAll(shop, token, "over").code()).isEqualTo("CODE_ENDED");
    assertThat(orderAll(shop, token, "ended").code()).isEqualTo("CODE_ENDED");
    assertThat(orderAll(shop, token, "guessed").code()).isEqualTo("CODE_UNKNOWN");
    assertThat(prices(shop, "guessed").status()).isEqualTo(404);
    succeeded(put(shop, "/codes/ENDED", "{\"percent\":5}"));
    assertThat(orderAll(shop, token, "ended").status()).isEqualTo(201);
  }

  @Test
  void shouldMakeAListOfCodesForOneOrderEach() {
    TestShop shop = shop("friends");
    String list = "{\"name\":\"Friends\",\"codes\":%d,\"terms\":{\"percent\":20}}";
    succeeded(put(shop, "/code-lists/first", list.formatted(30)));
    succeeded(put(shop, "/code-lists/second", list.formatted(500)));
    succeeded(put(shop, "/code-lists/second", list.formatted(500)));
    List<String> rows =
        server.get(shop.path("/code-lists/second/codes.csv")).body().lines().toList();
    String code = rows.get(499).split(",", 2)[0];
    String typed = code.replace("-", " ").toLowerCase(Locale.ROOT);

    Response used = succeeded(orderAll(shop, shop.holdToken("Stalls-A-1"), typed));
    Response again = orderAll(shop, shop.holdToken("Stalls-A-2"), code);
    Response wrong = prices(shop, code.substring(0, 13) + "A");

    assertThat(rows).hasSize(501).doesNotHaveDuplicates();
    assertThat(rows.get(1)).contains("/e/friends?code=");
    assertThat(used.json("code")).isEqualTo(code);
    assertThat(again.code()).isEqualTo("CODE_USED_UP");
    assertThat(wrong.code()).isIn("CODE_UNKNOWN", "CODE_USED_UP");
    assertThat(server.get(shop.path("/codes")).list("lists").toString())
        .contains("name=Friends, codes=500", "used=1");
    assertThat(put(shop, "/code-lists/second", list.formatted(501)).code())
        .isEqualTo("VALUE_INVALID");
  }

  @Test
  void shouldNotUseUpACodeThatChangesNothing() {
    TestShop shop = shop("unused");
    succeeded(put(shop, "/codes/CLUB", "{\"opens\":[\"member\"],\"mostOrders\":1}"));

    Response adult = succeeded(order(shop, shop.holdToken("Stalls-A-1"), "club", "adult"));

    assertThat(adult.json()).doesNotContainKey("code");
    assertThat(prices(shop, "club").status()).isEqualTo(200);
  }

  @Test
  void shouldRejectMoreTicketsThanACodeIsFor() {
    TestShop shop = shop("two");
    succeeded(put(shop, "/codes/PAIR", "{\"percent\":10,\"mostTickets\":2}"));
    String token = shop.holdToken("Stalls-A-1", "Stalls-A-2", "Stalls-A-3");

    assertThat(orderAll(shop, token, "pair").code()).isEqualTo("CODE_FOR_FEWER_TICKETS");
    assertThat(orderAll(shop, shop.holdToken("Stalls-B-1", "Stalls-B-2"), "pair").status())
        .isEqualTo(201);
  }

  @Test
  void shouldKeepTicketTypesHiddenWhenAnOlderClientSetsPrices() {
    TestShop shop = shop("earlier");

    succeeded(put(shop, "/prices", MEMBERS.replace(",\"needsCode\":true", "")));
    String everybodys = server.send("GET", shop.path("/prices"), null, null, Map.of()).body();
    succeeded(put(shop, "/prices", MEMBERS.replace("true", "false")));

    assertThat(everybodys).doesNotContain("member");
    assertThat(server.send("GET", shop.path("/prices"), null, null, Map.of()).body())
        .contains("member");
  }

  @Test
  @Timeout(180)
  void shouldNotifyWatchersOfPublicTicketTypesOnly() throws Exception {
    TestShop shop = TestShop.open(server, "watched");
    try (Watching watching = new Watching(server, "watched")) {
      assertThat(watching.next("prices").toString()).contains("child");

      succeeded(put(shop, "/prices", MEMBERS));
      assertThat(watching.next("prices").toString()).contains("adult").doesNotContain("member");

      succeeded(put(shop, "/prices", MEMBERS.replace("true", "false")));
      String message = "";
      while (!message.contains("member")) {
        message = watching.next("prices").toString();
      }
      assertThat(message).contains("4999");
    }
  }

  @Test
  void shouldKeepTicketTypesHiddenOnFurtherDates() {
    TestShop shop = shop("tour");
    succeeded(put(shop, "/codes/CLUB", "{\"opens\":[\"member\"]}"));
    String copies =
        """
        {"dates":[{"startsAt":"2099-03-06T19:30:00Z","key":"%s"}],"sameSale":%s}
        """;

    succeeded(server.post(shop.path("/copies"), copies.formatted("tour-two", "false")));
    succeeded(server.post(shop.path("/copies"), copies.formatted("tour-three", "true")));

    assertThat(server.send("GET", "/v1/events/tour-two/prices", null, null, Map.of()).body())
        .doesNotContain("member");
    assertThat(server.get("/v1/events/tour-two/codes").list("items")).isEmpty();
    assertThat(server.get("/v1/events/tour-three/codes").list("items")).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "{}; VALUE_INVALID; /opens",
        "{\"percent\":10,\"amount\":100}; FIELDS_IN_CONFLICT; /percent",
        "{\"percent\":101}; OUT_OF_RANGE; /percent",
        "{\"opens\":[\"vip\"]}; VALUE_INVALID; /opens/0",
        "{\"percent\":10,\"ticketTypes\":[\"adult\",\"vip\"]}; VALUE_INVALID; /ticketTypes/1",
        "{\"percent\":10,\"until\":\"tomorrow\"}; VALUE_INVALID; /until",
        "{\"percent\":10,\"from\":\"2030-01-02T00:00:00Z\",\"until\":\"2030-01-01T00:00:00Z\"};"
            + " VALUE_INVALID; /until"
      })
  void shouldRejectInvalidCodes(String terms, String code, String pointer) {
    TestShop shop = shop("senseless-" + Integer.toUnsignedString(terms.hashCode()));

    Response rejected = put(shop, "/codes/SENSE", terms);

    assertThat(rejected.code()).isEqualTo(code);
    assertThat(rejected.json("pointer")).isEqualTo(pointer);
    assertThat(server.get(shop.path("/codes")).list("items")).isEmpty();
  }

  @Test
  void shouldRateLimitCodeGuessing(@TempDir Path own) {
    try (TestServer guessed = TestServer.start(own)) {
      TestShop shop = TestShop.open(guessed, "guessed");
      String path = shop.path("/prices");
      List<String> codes = new ArrayList<>();
      for (int guess = 0; guess <= 30; guess++) {
        String body = "{\"code\":\"GUESS" + guess + "\"}";
        codes.add(guessed.send("POST", path, null, body, Map.of()).code());
      }

      assertThat(codes.subList(0, 30)).containsOnly("CODE_UNKNOWN");
      assertThat(codes.getLast()).isEqualTo("TOO_MANY_REQUESTS");
      assertThat(
              guessed
                  .send("POST", path, guessed.secretKey(), "{\"code\":\"GUESS\"}", Map.of())
                  .code())
          .isEqualTo("CODE_UNKNOWN");
    }
  }

  @Test
  void shouldNotMoveABuyerWithoutItsCodeIntoAHiddenTier() {
    TestShop shop = shop("following");
    succeeded(
        put(
            shop,
            "/prices",
            MEMBERS
                .replace("\"Adult\"", "\"Adult\",\"tier\":{\"quantity\":1}")
                .replace("true", "true,\"tier\":{\"after\":\"adult\"}")));
    String body = "{\"holdToken\":\"%s\"}".formatted(shop.holdToken("Stalls-A-1", "Stalls-A-2"));

    assertThat(server.post(shop.path("/orders"), body, server.publicKey()).code())
        .isEqualTo("TICKET_TYPE_NEEDS_CODE");
  }
}
