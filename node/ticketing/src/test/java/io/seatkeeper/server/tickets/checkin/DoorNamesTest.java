package io.seatkeeper.server.tickets.checkin;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.testsupport.Started;
import io.seatkeeper.testsupport.Until;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Phones at an entrance know what buyers are called, on the night of the show. */
class DoorNamesTest {
  private static final Duration SOON = Duration.ofHours(2);

  @Started("startAdjustable")
  private static TestServer server;

  /** A show with one buyer, that begins in a while. */
  private static TestShop show(String event, Duration begins, String name) {
    TestShop shop = TestShop.open(server, event);
    Opened order = shop.buy("Stalls-A-1", "Stalls-A-2");
    String body = "{\"name\":\"%s\",\"mail\":\"%s@example.org\"}".formatted(name, event);
    succeeded(server.put(shop.path("/orders/" + order.order() + "/buyer"), body));
    begin(shop, begins);
    return shop;
  }

  private static void begin(TestShop shop, Duration from) {
    succeeded(
        server.put(
            shop.path("/show"), "{\"startsAt\":\"" + server.time().instant().plus(from) + "\"}"));
  }

  private static String scannerCode(String event) {
    String until = server.time().instant().plus(Duration.ofDays(20)).toString();
    String body =
        "{\"events\":[\"%s\"],\"entrance\":\"North\",\"until\":\"%s\"}".formatted(event, until);
    return (String) succeeded(server.post("/v1/door-passes", body)).json("pass");
  }

  private static Response places(String scannerCode, String event) {
    String body = "{\"pass\":\"%s\",\"event\":\"%s\"}".formatted(scannerCode, event);
    return succeeded(server.send("POST", "/v1/door/places", null, body, Map.of()));
  }

  private static List<Object> names(Response places) {
    return places.list("parts").stream()
        .map(part -> ((Map<?, ?>) part).get("names"))
        .filter(names -> names != null)
        .<Object>flatMap(names -> ((List<?>) names).stream())
        .toList();
  }

  @Test
  void shouldListBuyerNamesShortlyBeforeTheShow() {
    show("tonight", SOON, "Jürg Müller");

    Response places = places(scannerCode("tonight"), "tonight");

    assertThat(names(places)).containsExactly("Jürg Müller", "Jürg Müller");
    assertThat(Instant.parse(String.valueOf(places.json("namesUntil"))))
        .isBetween(server.time().instant(), server.time().instant().plus(Duration.ofDays(1)));
  }

  @Test
  void shouldOmitBuyerNamesAWeekBeforeTheShow() {
    show("next-week", Duration.ofDays(7), "Ada");

    Response places = places(scannerCode("next-week"), "next-week");

    assertThat(places.number("people")).isEqualTo(2);
    assertThat(names(places)).isEmpty();
    assertThat(places.json()).doesNotContainKey("namesUntil");
  }

  @Test
  void shouldOmitBuyerNamesOnceTheShowIsLongOver() {
    TestShop shop = show("over", SOON, "Ada");
    String scannerCode = scannerCode("over");
    assertThat(names(places(scannerCode, "over"))).isNotEmpty();

    begin(shop, Duration.ofHours(-11));

    server.advance(Duration.ofSeconds(2));
    Until.holds("the names are gone", () -> names(places(scannerCode, "over")).isEmpty());
  }

  @Test
  void shouldRemoveTheNameOfAnErasedBuyer() {
    show("forgotten", SOON, "Ada");
    String scannerCode = scannerCode("forgotten");
    assertThat(names(places(scannerCode, "forgotten"))).isNotEmpty();

    succeeded(server.post("/v1/people/removal", "{\"mail\":\"forgotten@example.org\"}"));

    server.advance(Duration.ofSeconds(2));
    Until.holds("the name is gone", () -> names(places(scannerCode, "forgotten")).isEmpty());
  }
}
