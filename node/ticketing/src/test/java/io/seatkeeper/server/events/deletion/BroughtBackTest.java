package io.seatkeeper.server.events.deletion;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.testsupport.Started;
import io.seatkeeper.testsupport.Until;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nobody deletes an event in mid-sale, and what was deleted by mistake comes back. */
@Tag("integration")
class BroughtBackTest {
  private static final String BOOKING = "{\"objects\":[\"Stalls-A-1\"]}";

  @Started private static TestServer server;

  private static void show(TestShop shop, Instant begins) {
    succeeded(
        server.put(shop.path("/show"), "{\"startsAt\":\"%s\",\"text\":\"Own\"}".formatted(begins)));
  }

  /** The events that can come back and had a key, the last deleted one first. */
  private static List<Map<?, ?>> deleted(String key) {
    return server.get("/v1/deleted-events").list("items").stream()
        .<Map<?, ?>>map(item -> (Map<?, ?>) item)
        .filter(item -> key.equals(item.get("key")))
        .toList();
  }

  private static Response bringBack(String event) {
    return server.put("/v1/deleted-events/" + event, "{\"deleted\":false}");
  }

  @Test
  void shouldKeepSellingAfterARejectedDeletion() {
    TestShop shop = TestShop.open(server, "refused");
    shop.buy("Stalls-A-1");

    assertThat(server.delete(shop.path("")).code()).isEqualTo("ORDERS_PAID");

    assertThat(server.get(shop.path("")).json("saleState")).isEqualTo("on-sale");
  }

  @Test
  void shouldKeepALiveEventWithHoldsOrBookings(@TempDir Path other) {
    try (TestServer live =
        TestServer.start(TestServer.config(other).withWorkspace("main", Mode.LIVE))) {
      live.createEvent("held");
      succeeded(new TestShop(live, "held", 0).hold(live.token(), "Stalls-A-1"));
      live.createEvent("booked");
      succeeded(live.post("/v1/events/booked/bookings", BOOKING));

      for (String api : List.of("/v1", "/seatsio")) {
        assertThat(live.delete(api + "/events/held").status()).isBetween(400, 409);
        assertThat(live.delete(api + "/events/booked").status()).isBetween(400, 409);
      }
      assertThat(live.delete("/v1/events/held?over=true").code()).isEqualTo("PLACES_HELD");
      assertThat(live.delete("/v1/events/booked?over=true").code()).isEqualTo("EVENT_SELLS");
      assertThat(live.get("/v1/events/booked").json("saleState")).isEqualTo("on-sale");
    }
  }

  @Test
  void shouldKeepABookedSeatsioEventUntilItsDateHasPassed(@TempDir Path other) {
    try (TestServer live =
        TestServer.start(TestServer.config(other).withWorkspace("main", Mode.LIVE))) {
      live.createEvent("charted");
      String event = "{\"chartKey\":\"house\",\"eventKey\":\"gala\",\"date\":\"2099-03-05\"}";
      succeeded(live.post("/seatsio/events", event));
      succeeded(live.post("/seatsio/events/gala/actions/book", BOOKING));
      assertThat(live.delete("/seatsio/events/gala").status()).isBetween(400, 409);

      succeeded(live.post("/seatsio/events/gala", "{\"date\":\"2020-03-05\"}"));

      assertThat(live.delete("/seatsio/events/gala").status()).isEqualTo(204);
    }
  }

  @Test
  void shouldRejectADeletionInMidSale() {
    TestShop shop = TestShop.open(server, "selling");
    shop.buy("Stalls-A-1");

    Response rejected = server.delete(shop.path("?over=true"));

    assertThat(rejected.code()).isEqualTo("EVENT_SELLS");
    assertThat(rejected.status()).isEqualTo(409);
  }

  @ParameterizedTest
  @ValueSource(ints = {-1, 24})
  void shouldRejectDeletingAPaidShowThatHasNotEnded(int startsInHours) {
    TestShop shop = TestShop.open(server, "in" + startsInHours);
    shop.buy("Stalls-A-1");
    show(shop, Instant.now().plus(Duration.ofHours(startsInHours)));
    shop.pause();

    assertThat(server.delete(shop.path("?over=true")).code()).isEqualTo("SHOW_TO_COME");
  }

  @Test
  void shouldDeleteAnEventWhoseShowIsOverAlthoughItsSaleWasNeverClosed() {
    TestShop shop = TestShop.open(server, "yesterday");
    shop.buy("Stalls-A-1");
    show(shop, Instant.now().minus(Duration.ofDays(1)));
    Map<String, String> formerOptIn = Map.of("Seatkeeper-Strict", "true");

    succeeded(
        server.send("DELETE", shop.path("?over=true"), server.secretKey(), null, formerOptIn));

    assertThat(server.get(shop.path("")).code()).isEqualTo("EVENT_UNKNOWN");
  }

  @Test
  void shouldUndeleteAnEventWithItsOrdersAndDetails() {
    TestShop shop = TestShop.open(server, "mistaken");
    Opened order = shop.buy("Stalls-A-1");
    show(shop, Instant.now().minus(Duration.ofDays(1)));
    String document = shop.getAsBuyer(order).body();
    shop.delete();
    assertThat(server.get(shop.path("/show")).code()).isEqualTo("EVENT_UNKNOWN");

    assertThat(deleted("mistaken").getFirst().get("booked")).isEqualTo(1L);
    succeeded(bringBack("mistaken"));

    assertThat(shop.getAsBuyer(order).body()).isEqualTo(document);
    assertThat(shop.status("Stalls-A-1")).isEqualTo("booked");
    assertThat(server.get(shop.path("/show")).body()).contains("\"text\":\"Own\"");
    assertThat(server.get(shop.path("/sale")).json("state")).isEqualTo("paused");
    assertThat(deleted("mistaken")).isEmpty();
  }

  @Test
  void shouldListADeletedShowNowhereUntilItIsBack() {
    TestShop shop = TestShop.open(server, "listed");
    String begins = Instant.now().plus(Duration.ofDays(3)).toString();
    succeeded(
        server.put(shop.path("/show"), "{\"startsAt\":\"%s\",\"listed\":true}".formatted(begins)));
    Until.holds("it is listed", BroughtBackTest::isListed);

    succeeded(server.delete(shop.path("")));
    Until.holds("it is not listed", () -> !isListed());
    succeeded(bringBack("listed"));

    Until.holds("it is listed again", BroughtBackTest::isListed);
  }

  /** Whether the feed and the calendar of coming shows have it; both are some seconds old. */
  private static boolean isListed() {
    return Stream.of("/shows.atom", "/shows.ics")
        .map(path -> server.send("GET", path, null, null, Map.of()).body())
        .allMatch(told -> told.contains("/e/listed"));
  }

  @Test
  void shouldReportThatAnotherEventHasTheKey() {
    TestShop first = TestShop.open(server, "taken");
    Opened order = first.buy("Stalls-A-1");
    show(first, Instant.now().minus(Duration.ofDays(1)));
    first.delete();
    TestShop second = TestShop.open(server, "taken");
    String name = String.valueOf(deleted("taken").getFirst().get("event"));

    assertThat(server.get(second.path("/show")).body()).doesNotContain("Own");
    assertThat(deleted("taken").getFirst().get("keyTaken")).isEqualTo(true);
    assertThat(bringBack(name).code()).isEqualTo("EVENT_KEY_TAKEN");
    assertThat(first.state(order)).isEqualTo("captured");
    succeeded(server.delete(second.path("")));
    succeeded(bringBack(name));
    succeeded(bringBack(name));

    assertThat(server.get(first.path("/show")).body()).contains("\"text\":\"Own\"");
    assertThat(first.state(order)).isEqualTo("captured");
  }

  @Test
  void shouldReturnMoneyForAnEventThatIsDeleted() {
    TestShop shop = TestShop.open(server, "returned");
    Opened order = shop.buy("Stalls-A-1");
    shop.delete();

    succeeded(shop.step(order, "cancellation", "{}"));
    succeeded(shop.step(order, "refund", "{}"));

    assertThat(shop.state(order)).isEqualTo("refunded");
  }

  @Test
  void shouldReturnMoneyThatComesAfterTheDeletion() {
    TestShop shop = TestShop.open(server, "late");
    Opened order = shop.buy("Stalls-A-1");
    shop.delete();

    succeeded(shop.step(order, "payments", "{\"payment\":\"second\"}"));

    assertThat(server.get("/v1/refunds-due?limit=1000").body()).contains(order.order());
  }

  @Test
  void shouldFindADeletedEventWhoseKeyIsTakenByItsOwnName() {
    TestShop shop = TestShop.open(server, "renamed");
    Opened order = shop.buy("Stalls-A-1");
    shop.delete();
    TestShop.open(server, "renamed");
    String path = "/v1/events/" + deleted("renamed").getFirst().get("event");

    assertThat(server.get(shop.path("/orders")).list("items")).isEmpty();
    assertThat(server.get(path + "/orders").body()).contains(order.order());
    assertThat(server.get(path + "/orders/" + order.order()).json("state")).isEqualTo("captured");
    assertThat(server.get(path + "/audit").list("items")).isNotEmpty();
    assertThat(server.get(path).code()).isEqualTo("EVENT_UNKNOWN");
  }

  @Test
  void shouldShowTheHistoryOfADeletedEvent() {
    TestShop shop = TestShop.open(server, "history");
    shop.buy("Stalls-A-1");
    shop.delete();

    Response history = server.get(shop.path("/audit?direction=newest"));

    assertThat(history.list("items").getFirst().toString()).contains("deleted");
    assertThat(server.get(shop.path("/figures")).status()).isEqualTo(200);
  }

  @Test
  void shouldPurgeADeletedEventAtOnceOnRequest() {
    TestShop shop = TestShop.open(server, "forgotten");
    Opened order = shop.buy("Stalls-A-1");
    shop.delete();

    succeeded(server.delete("/v1/deleted-events/forgotten"));

    assertThat(deleted("forgotten")).isEmpty();
    assertThat(bringBack("forgotten").code()).isEqualTo("EVENT_UNKNOWN");
    assertThat(shop.state(order)).isEqualTo("captured");
  }
}
