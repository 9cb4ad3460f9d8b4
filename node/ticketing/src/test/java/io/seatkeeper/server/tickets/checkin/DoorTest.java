package io.seatkeeper.server.tickets.checkin;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.server.tickets.TicketCode;
import io.seatkeeper.server.tickets.checkin.Scan.Step;
import io.seatkeeper.testsupport.Started;
import io.seatkeeper.testsupport.Until;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Entrances as phones and the box office meet them. */
class DoorTest {
  private static final String PHONE = "4f1c09ab37de";
  private static final String OTHER = "9f04c1d2a37b";

  @Started("startAdjustable")
  private static TestServer server;

  private static String scannerCode(String event, String entrance) {
    String body = "{\"events\":[\"%s\"],\"entrance\":\"%s\"}".formatted(event, entrance);
    return (String) succeeded(server.post("/v1/door-passes", body)).json("pass");
  }

  private static Response ask(String path, String scannerCode, String more) {
    String body = "{\"pass\":\"" + scannerCode + "\"" + more + "}";
    return server.send("POST", "/v1/door" + path, null, body, Map.of());
  }

  private static Response places(String scannerCode, String event) {
    return succeeded(ask("/places", scannerCode, ",\"event\":\"" + event + "\""));
  }

  private static Response scans(
      String scannerCode, String event, String phone, int from, Scan... scans) {
    List<String> texts = Stream.of(scans).map(scan -> '"' + scan.toBase64() + '"').toList();
    return ask(
        "/scans",
        scannerCode,
        ",\"event\":\"%s\",\"phone\":\"%s\",\"from\":%d,\"scans\":[%s],\"heard\":[]"
            .formatted(event, phone, from, String.join(",", texts)));
  }

  private static Scan scan(int object, long seconds) {
    return new Scan(object, 0, 7, seconds, Step.IN, false, false);
  }

  /** The orders with places on a list, as tickets name them. */
  private static List<Long> orders(Response places) {
    JsonArray parts = new JsonObject(places.body()).getJsonArray("parts");
    return IntStream.range(0, parts.size())
        .mapToObj(at -> parts.getJsonObject(at).getJsonArray("orders"))
        .flatMap(orders -> IntStream.range(0, orders.size()).mapToObj(orders::getLong))
        .sorted()
        .toList();
  }

  @Test
  void shouldListValidTickets() {
    TestShop shop = TestShop.open(server, "listed");
    Opened paid = shop.buy("Stalls-A-1", "Stalls-A-2");
    shop.order("Stalls-B-1");
    server.post(
        shop.path("/bookings"),
        "{\"order\":\"own-1\",\"objects\":[\"Stalls-B-3\",{\"label\":\"Floor\",\"quantity\":3}]}");

    Response places = places(scannerCode("listed", "North"), "listed");

    long own = TicketCode.orderNumber("own-1");
    long order = TicketCode.orderNumber(paid.order());
    assertThat(orders(places))
        .containsExactlyElementsOf(Stream.of(own, own, order, order).sorted().toList());
    assertThat(places.number("people")).isEqualTo(6);
    assertThat(places.json("house").toString()).contains("Stalls-A-1", "entrance=North");
  }

  @Test
  void shouldRevokeAllScannerCodesOfAnEvent() {
    server.createEvent("lost");
    server.createEvent("other");
    String both =
        (String)
            succeeded(
                    server.post(
                        "/v1/door-passes", "{\"events\":[\"other\",\"lost\"],\"entrance\":\"N\"}"))
                .json("pass");
    String other = scannerCode("other", "North");

    Response ended = server.delete("/v1/events/lost/door-passes");

    assertThat(ended.status()).isEqualTo(204);
    assertThat(ask("", both, "").code()).isEqualTo("DOOR_PASS_OVER");
    assertThat(ask("", other, "").status()).isEqualTo(200);
    assertThat(ask("", scannerCode("lost", "North"), "").status()).isEqualTo(200);
  }

  @Test
  void shouldRevokeScannerCodesWithTheirKey() {
    server.createEvent("guarded");
    String key =
        (String)
            succeeded(server.post("/v1/keys", "{\"name\":\"tonight\",\"role\":\"door\"}"))
                .json("key");
    String wish = "{\"events\":[\"guarded\"],\"entrance\":\"North\"}";
    String scannerCode =
        (String)
            succeeded(server.send("POST", "/v1/door-passes", key, wish, Map.of())).json("pass");
    String kept = scannerCode("guarded", "North");
    assertThat(ask("", scannerCode, "").status()).isEqualTo(200);

    server.delete("/v1/keys/tonight");

    assertThat(ask("", scannerCode, "").code()).isEqualTo("DOOR_PASS_OVER");
    assertThat(ask("", kept, "").status()).isEqualTo(200);
  }

  @Test
  void shouldSendOnlyChanges() {
    TestShop shop = TestShop.open(server, "changing");
    Opened order = shop.buy("Stalls-A-1");
    String scannerCode = scannerCode("changing", "North");
    List<String> versions =
        places(scannerCode, "changing").list("parts").stream()
            .map(part -> '"' + (String) ((Map<?, ?>) part).get("version") + '"')
            .toList();
    String known = ",\"event\":\"changing\",\"chartVersion\":1,\"versions\":" + versions;

    Response same = succeeded(ask("/places", scannerCode, known));
    succeeded(server.post(shop.path("/orders/" + order.order() + "/cancellation"), "{}"));
    server.advance(Duration.ofSeconds(2));
    Until.holds(
        "the list is read again",
        () -> !ask("/places", scannerCode, known).list("parts").isEmpty());
    Response changed = ask("/places", scannerCode, known);

    assertThat(same.list("parts")).isEmpty();
    assertThat(same.json()).doesNotContainKey("house");
    assertThat(changed.list("parts")).hasSize(1);
    assertThat(orders(changed)).isEmpty();
  }

  @Test
  void shouldKeepEachScanOnce() {
    server.createEvent("scanned");
    String north = scannerCode("scanned", "North");
    String south = scannerCode("scanned", "South");

    Response first = scans(north, "scanned", PHONE, 0, scan(1, 100), scan(2, 101));
    Response again = scans(north, "scanned", PHONE, 0, scan(1, 100), scan(2, 101), scan(3, 102));
    Response ahead = scans(north, "scanned", PHONE, 9, scan(4, 103));
    Response other = scans(south, "scanned", OTHER, 0, scan(1, 90));

    assertThat(first.number("kept")).isEqualTo(2);
    assertThat(again.number("kept")).isEqualTo(3);
    assertThat(ahead.number("kept")).as("what is missing comes first").isEqualTo(3);
    assertThat(other.list("others"))
        .singleElement()
        .isEqualTo(
            Map.of(
                "phone",
                PHONE,
                "entrance",
                "North",
                "from",
                0L,
                "scans",
                Stream.of(scan(1, 100), scan(2, 101), scan(3, 102)).map(Scan::toBase64).toList()));
    Response figures = server.get("/v1/events/scanned/door");
    assertThat(figures.number("inside")).isEqualTo(3);
    assertThat(figures.list("entrances")).hasSize(2);
    assertThat(figures.list("twice").toString())
        .contains("first={entrance=South", "second={entrance=North");
  }

  @Test
  void shouldPurgeTheScansOfADeletedEvent() {
    server.createEvent("passing");
    succeeded(scans(scannerCode("passing", "North"), "passing", PHONE, 0, scan(1, 100)));

    succeeded(server.delete("/v1/events/passing"));
    server.createEvent("passing");

    assertThat(server.get("/v1/events/passing/door").number("inside")).isZero();
    assertThat(
            server.shard().<Object>read(view -> view.documents("main", "scan/passing")).toString())
        .isEqualTo("[]");
  }

  @Test
  void shouldLimitAScannerCodeToItsOwnEventsCheckIn() {
    server.createEvent("mine");
    server.createEvent("theirs");
    String scannerCode = scannerCode("mine", "North");

    assertThat(ask("/places", scannerCode, ",\"event\":\"theirs\"").code())
        .isEqualTo("EVENT_UNKNOWN");
    assertThat(scans(scannerCode, "theirs", PHONE, 0).code()).isEqualTo("EVENT_UNKNOWN");
    assertThat(ask("", scannerCode + "A", "").code()).isEqualTo("DOOR_PASS_INVALID");
    assertThat(server.send("GET", "/v1/events/mine/door", scannerCode, null, Map.of()).status())
        .isEqualTo(401);
  }

  @Test
  void shouldReportWhyAScannerCodeIsInvalid() {
    server.createEvent("timed");
    String body =
        "{\"events\":[\"timed\"],\"entrance\":\"North\",\"until\":\"2020-01-01T00:00:00Z\"}";

    assertThat(server.post("/v1/door-passes", body).json("detail"))
        .isEqualTo("A scanner token must expire in the future, within two years.");
    assertThat(server.post("/v1/door-passes", body, server.publicKey()).code())
        .isEqualTo("SECRET_KEY_NEEDED");
  }
}
