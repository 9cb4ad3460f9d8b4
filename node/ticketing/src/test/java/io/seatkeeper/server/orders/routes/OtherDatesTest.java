package io.seatkeeper.server.orders.routes;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.testsupport.Started;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Buyers are moved from date to date. */
class OtherDatesTest {
  @Started private static TestServer server;

  private static Response put(String path, String body) {
    return succeeded(server.put(path, body));
  }

  private static void begin(String event, String at) {
    put("/v1/events/" + event + "/show", "{\"startsAt\":\"" + at + "\"}");
  }

  private static List<String> hindrances(TestShop shop, Opened order) {
    return succeeded(server.get(shop.path("/orders/" + order.order() + "/other-dates")))
        .list("items")
        .stream()
        .map(item -> (Map<?, ?>) item)
        .map(item -> item.get("event") + " " + item.get("hindrance"))
        .toList();
  }

  @Test
  void shouldMakeDatesBetweenWhichBuyersCanBeMoved() {
    TestShop shop = TestShop.open(server, "run");
    begin("run", "2099-03-05T19:30:00Z");
    Opened order = shop.buy("Stalls-A-1");
    String apart = "{\"dates\":[{\"startsAt\":\"2099-03-08T19:30:00Z\"}]}";
    String together =
        """
        {"dates":[{"startsAt":"2099-03-07T13:00:00Z"},{"startsAt":"2099-03-07T19:00:00Z"},
          {"startsAt":"2099-03-06T19:30:00Z"}],"sameGroup":true}
        """;

    succeeded(server.post(shop.path("/copies"), apart));
    succeeded(server.post(shop.path("/copies"), together));

    assertThat(hindrances(shop, order))
        .containsExactly(
            "run.2099-03-06 null",
            "run.2099-03-07 null",
            "run.2099-03-07-1900 null",
            "run-2099-03-08 other-group");
  }

  @Test
  void shouldExplainWhyABuyerCannotBeMovedSomewhere() {
    TestShop shop = TestShop.open(server, "festival.first");
    Opened order = shop.buy("Stalls-A-1");
    server.createEvent("festival.free");
    server.createEvent("elsewhere");
    TestShop.open(server, "festival.francs");
    put("/v1/events/festival.francs/prices", TestShop.PRICES.replace("EUR", "CHF"));
    server.createEvent("festival.stopped");
    put("/v1/events/festival.stopped/sale/state", "{\"state\":\"stopped\"}");
    server.createEvent("festival.off");
    put("/v1/events/festival.off/calling-off", "{\"note\":\"\"}");
    server.createEvent("festival.past");
    begin("festival.past", Instant.now().minus(2, ChronoUnit.DAYS).toString());

    assertThat(hindrances(shop, order))
        .containsExactlyInAnyOrder(
            "festival.free null",
            "festival.francs other-currency",
            "festival.stopped stopped",
            "festival.off called-off",
            "festival.past over");
  }

  @Test
  void shouldBaseAMovedBuyersRetentionOnTheNewDate() {
    TestShop shop = TestShop.open(server, "moving");
    TestShop later = TestShop.open(server, "moving.later");
    begin("moving", Instant.now().plus(1, ChronoUnit.DAYS).toString());
    Instant then = Instant.now().plus(200, ChronoUnit.DAYS);
    begin("moving.later", then.toString());
    Opened order = shop.buy("Stalls-A-1");
    put(shop.path("/orders/" + order.order() + "/buyer"), "{\"name\":\"Ada\"}");

    String moved =
        """
        {"returned":[{"label":"Stalls-A-1"}],
         "taken":[{"label":"Stalls-A-3","event":"moving.later"}]}
        """;
    succeeded(server.post(shop.path("/orders/" + order.order() + "/corrections"), moved));

    Response buyer = succeeded(server.get(later.path("/orders/" + order.order() + "/buyer")));
    assertThat(buyer.json("name")).isEqualTo("Ada");
    assertThat(Instant.parse(String.valueOf(buyer.json("keptUntil")))).isAfter(then);
    assertThat(server.post("/v1/people/search", "{\"text\":\"Ada\"}").body())
        .contains("moving.later");
  }
}
