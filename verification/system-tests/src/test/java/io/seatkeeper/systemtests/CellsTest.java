package io.seatkeeper.systemtests;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static io.seatkeeper.systemtests.TwoCells.buy;
import static io.seatkeeper.systemtests.TwoCells.column;
import static io.seatkeeper.systemtests.TwoCells.createIn;
import static io.seatkeeper.systemtests.TwoCells.open;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.seatkeeper.replication.cluster.ClusterSetup;
import io.seatkeeper.replication.cluster.PeerStatus;
import io.seatkeeper.replication.placement.Cell;
import io.seatkeeper.server.http.GeneratedVenue;
import io.seatkeeper.server.http.TestCertificates;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.server.http.Watching;
import io.seatkeeper.server.requests.CellRouting;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.testsupport.Until;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Two cells, with two shards each and TLS between them, behave as one cluster. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("integration")
class CellsTest {
  @AutoClose private TwoCells cells;
  private TestServer eu;
  private TestServer us;

  @BeforeAll
  void start(@TempDir Path folder) throws Exception {
    cells = new TwoCells(folder, 2, TestCertificates.in(folder.resolve("tls")));
    eu = cells.eu;
    us = cells.us;
  }

  @Test
  void shouldStoreAnEventOnlyInItsRegion() {
    assertThat(succeeded(createIn(eu, "west", "america")).json("cell")).isEqualTo("us");
    assertThat(succeeded(createIn(us, "east", "europe")).json("cell")).isEqualTo("default");

    assertThat(eu.router().shardWithEvent("west")).isNull();
    assertThat(us.router().shardWithEvent("east")).isNull();
    assertThat(us.get("/v1/events/early").json("cell")).isEqualTo("default");
    assertThat(us.get("/v1/events/none").code()).isEqualTo("EVENT_UNKNOWN");
  }

  @Test
  void shouldPlaceAnEventWithoutARegionInTheEmptierCell() {
    for (int at = 0; at < 3; at++) {
      List<String> homes = column(eu.get("/v1/events"), "cell");
      String emptier =
          Collections.frequency(homes, "us") < Collections.frequency(homes, "default")
              ? "us"
              : "default";

      us.createEvent("anywhere" + at);

      assertThat(eu.get("/v1/events/anywhere" + at).json("cell")).isEqualTo(emptier);
    }
  }

  @Test
  void shouldShowTheVenuesColorInEveryCell() {
    succeeded(us.put("/v1/appearance", "{\"color\":\"#7a1fa2\"}"));

    Until.holds(
        "both cells show it",
        () -> Stream.of(eu, us).allMatch(cell -> cell.get("/orders").body().contains("#7a1fa2")));
  }

  @Test
  void shouldEmbedAnEventOfAnotherCell() {
    succeeded(createIn(eu, "embedded", "america"));
    succeeded(us.put("/v1/embed-sites", "{\"sites\":[\"venue.example\"]}"));
    String path = "/e/embedded/embed?site=https://venue.example";

    Until.holds("its cell allows the site", () -> eu.get(path).status() == 200);
    assertThat(eu.get(path).header("content-security-policy")).endsWith("https://venue.example");
  }

  @Test
  void shouldKeepAGroupInOneCell() {
    succeeded(createIn(eu, "run.one", "america"));

    assertThat(createIn(eu, "run.two", "europe").json("pointer")).isEqualTo("/region");
    assertThat(createIn(us, "run.one", "europe").code()).isEqualTo("EVENT_EXISTS");
    assertThat(createIn(us, "lost", "asia").body()).contains("america, europe");
  }

  @Test
  void shouldStoreABuyerOnlyAtTheEventsHome() throws IOException {
    buy(open(eu, "resident", "america"), "Stalls-A-1", "resident@example.org");
    cells.awaitEmail("resident@example.org");

    assertThat(column(eu.post("/v1/people/search", "{\"text\":\"resident@example.org\"}"), "event"))
        .containsExactly("resident");
    assertThat(cells.filesWith("us1", "resident@example.org")).isNotEmpty();
    assertThat(cells.filesWith("eu1", "resident@example.org")).isEmpty();
    cells.backUp(eu, "eu-backup");
    assertThat(cells.filesWith("eu-backup", "resident@example.org")).isEmpty();
  }

  @Test
  void shouldEraseAPersonInNoCellWhileOneOwesThemMoney() {
    String person = "{\"mail\":\"owed@example.org\"}";
    TestShop west = open(us, "owed-us", "america");
    TestShop.Opened cancelled = buy(west, "Stalls-A-1", "owed@example.org");
    buy(open(us, "owed-eu", "europe"), "Stalls-A-1", "owed@example.org");
    succeeded(west.step(cancelled, "cancellation", "{}"));

    assertThat(eu.post("/v1/people/removal", person).code()).isEqualTo("BUYER_UNSETTLED");

    assertThat(column(eu.post("/v1/people/search", "{\"text\":\"owed@example.org\"}"), "event"))
        .containsExactlyInAnyOrder("owed-us", "owed-eu");
    succeeded(west.step(cancelled, "refunds", "{\"refund\":\"back-1\"}"));
    succeeded(eu.post("/v1/people/removal", person));
  }

  @Test
  void shouldEraseAPersonInEveryCell() {
    String person = "{\"mail\":\"both@example.org\"}";
    buy(open(us, "erase-us", "america"), "Stalls-A-1", "both@example.org");
    buy(open(us, "erase-eu", "europe"), "Stalls-A-1", "both@example.org");
    assertThat(us.post("/v1/people/copy", person).list("orders")).hasSize(2);

    succeeded(us.post("/v1/people/removal", person));

    assertThat(eu.post("/v1/people/copy", person).list("items")).isEmpty();
  }

  @Test
  void shouldUseOneHoldTokenInBothCells() {
    TestShop west = open(eu, "token-us", "america");
    TestShop east = open(us, "token-eu", "europe");
    String token = west.holdToken("Stalls-A-1");
    String path = "/v1/hold-tokens/" + token;
    succeeded(east.hold(token, "Stalls-A-1"));

    assertThat(us.get(path).list("objects")).hasSize(2);
    assertThat(us.post(path + "/extensions", "{\"extendMillis\":100000}").number("remainingMillis"))
        .isBetween(650_000L, 702_000L);

    succeeded(eu.delete(path));
    assertThat(List.of(west.status("Stalls-A-1"), east.status("Stalls-A-1"))).containsOnly("free");
  }

  @Test
  void shouldExpireAHoldTokenOfAnotherCell() {
    TestShop shop = open(eu, "expiry", "america");
    String token = (String) eu.post("/v1/hold-tokens", "{\"holdMillis\":30000}").json("holdToken");

    eu.advance(Duration.ofSeconds(31));

    assertThat(shop.hold(token, "Stalls-A-1").code()).isEqualTo("TOKEN_EXPIRED");
  }

  @Test
  void shouldPayABasketInAnotherCell() {
    String token = open(eu, "basket", "america").holdToken("Stalls-A-1");
    Object basket =
        succeeded(eu.post("/v1/baskets", JsonObject.of("holdToken", token).encode()))
            .json("basket");

    assertThat(eu.post("/v1/baskets/" + basket + "/payments", "{\"payment\":\"p1\"}").json("state"))
        .isEqualTo("captured");
  }

  @ParameterizedTest
  @CsvSource({"events,key", "upcoming-events,key", "orders,event"})
  void shouldPageThroughAListOfBothCells(String list, String field) {
    List<String> keys = List.of(list + "-a", list + "-b", list + "-c");
    keys.forEach(key -> open(eu, key, key.endsWith("b") ? "europe" : "america").buy("Stalls-A-1"));

    List<String> paged = new ArrayList<>();
    for (String after = ""; after != null; ) {
      Response page = us.get("/v1/" + list + "?limit=2" + after);
      paged.addAll(column(page, field));
      after = page.json().get("next") instanceof String next ? "&after=" + next : null;
    }

    assertThat(paged).containsSubsequence(keys).isEqualTo(column(eu.get("/v1/" + list), field));
  }

  @Test
  void shouldHideSecretsFromAReaderInEveryCell() {
    Opened order = open(eu, "hidden", "america").buy("Stalls-A-1");
    String reader =
        (String) us.post("/v1/keys", "{\"name\":\"reader\",\"role\":\"reader\"}").json("key");

    Response found =
        succeeded(eu.send("GET", "/v1/orders/" + order.order(), reader, null, Map.of()));

    assertThat(found.body()).contains(order.order()).doesNotContain(order.key());
  }

  @Test
  void shouldRevokeAKeyEverywhereBeforeItResponds() {
    String key = (String) eu.post("/v1/keys", "{\"name\":\"brief\"}").json("key");
    succeeded(us.post("/v1/hold-tokens", "{}", key));

    succeeded(eu.delete("/v1/keys/brief"));

    assertThat(us.post("/v1/hold-tokens", "{}", key).status()).isEqualTo(401);
  }

  @Test
  void shouldAddUpTheSettlementsOfBothCells() {
    String days = "?from=2020-01-01&until=2099-01-01";
    TestShop east = open(eu, "books-eu", "europe");
    long price = east.getAsShop(east.buy("Stalls-A-1")).number("total");
    long before = totalOf(eu.get("/v1/settlement" + days));

    east.buy("Stalls-A-2");
    open(eu, "books-us", "america").buy("Stalls-A-1");

    assertThat(totalOf(us.get("/v1/settlement" + days))).isEqualTo(before + 2 * price);
    assertThat(us.get("/v1/settlement.xlsx" + days).body()).startsWith("PK");
  }

  private static long totalOf(Response settlement) {
    return new JsonObject(succeeded(settlement).body())
        .getJsonArray("sheets")
        .getJsonObject(0)
        .getJsonObject("sums")
        .getLong("total");
  }

  @Test
  void shouldContinueTheChangeFeedFromACursorOfOneCell() {
    Opened west = open(eu, "feed-us", "america").buy("Stalls-A-1");
    Opened east = open(eu, "feed-eu", "europe").buy("Stalls-A-1");
    StringBuilder read = new StringBuilder();
    AtomicReference<Object> cursor = new AtomicReference<>(cells.earlyCursor);

    Until.holds(
        "both orders are in the feed",
        () -> {
          Response page =
              succeeded(us.get("/v1/changes?types=order.paid&limit=1&after=" + cursor.get()));
          cursor.set(page.json("cursor"));
          read.append(page.body());
          return read.indexOf(west.order()) >= 0 && read.indexOf(east.order()) >= 0;
        });

    assertThat(eu.get("/v1/changes?types=order.paid&after=" + cursor.get()).list("items"))
        .isEmpty();
  }

  @Test
  void shouldDeliverEachCellsChangesToAWebhook() throws IOException {
    Queue<String> received = new ConcurrentLinkedQueue<>();
    HttpServer shop =
        HttpServer.create(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            0,
            "/",
            exchange -> {
              received.add(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
              exchange.sendResponseHeaders(204, -1);
              exchange.close();
            });
    shop.start();
    try {
      succeeded(
          us.put(
              "/v1/webhooks/shop",
              JsonObject.of(
                      "url",
                      "http://127.0.0.1:" + shop.getAddress().getPort(),
                      "types",
                      List.of("order.paid"))
                  .encode()));
      List<String> orders =
          Stream.of("america", "europe")
              .map(region -> open(eu, "hook-" + region, region).buy("Stalls-A-1").order())
              .toList();

      Until.holds(
          "both deliveries are listed",
          () -> orders.stream().allMatch(eu.get("/v1/webhooks").body()::contains));

      assertThat(received).hasSize(2);
    } finally {
      eu.delete("/v1/webhooks/shop");
      shop.stop(0);
    }
  }

  @Test
  void shouldServeThePagesAndLiveMapOfAnotherCell() throws Exception {
    TestShop shop = open(eu, "public", "america");
    succeeded(
        eu.put(
            shop.path("/show"),
            "{\"listed\":true,\"subtitle\":\"Far"
                + " away\",\"startsAt\":\"2090-01-01T20:00:00Z\",\"timeZone\":\"America/Chicago\"}"));

    assertThat(eu.get("/e/public").body()).contains("pk_test_");
    assertThat(eu.get("/").body()).contains("Far away");
    try (Watching map = new Watching(eu, "public")) {
      assertThat(map.nextSale()).containsEntry("state", "on-sale");
      shop.pause();
      assertThat(map.nextSale()).containsEntry("state", "paused");
    }
  }

  @Test
  void shouldCheckInThroughAnotherCell() {
    open(eu, "door", "america");

    succeeded(TestShop.uploadScans(eu, "door", 0, 1));

    assertThat(us.get("/v1/events/door/door").number("inside")).isEqualTo(1);
    assertThat(us.shard().<Boolean>read(view -> view.document("main", "issued/scanners") != null))
        .as("a restore can revoke the token")
        .isTrue();
  }

  @Test
  void shouldCopyALargePictureToEveryCell() throws Exception {
    byte[] picture = Arrays.copyOf("RIFF0000WEBP".getBytes(UTF_8), 1_000_000);

    try (InputStream copy = us.download("/v1/pictures/" + us.sendPicture(picture))) {
      assertThat(copy).hasBinaryContent(picture);
    }
  }

  @Test
  void shouldShareTheVersionThatALargeChartChangeDerives() {
    succeeded(
        us.post(
            "/v1/charts/arena",
            new String(new GeneratedVenue(200, 100, 0, 0, 0).drawing(), UTF_8)));
    List<String> keys = List.of("arena-a", "arena-b");
    keys.forEach(key ->
        succeeded(
            us.post(
                "/v1/events",
                JsonObject.of("key", key, "chart", "arena", "region", "america").encode())));
    succeeded(
        us.post(
            "/v1/charts/arena",
            new String(new GeneratedVenue(200, 101, 0, 0, 0).drawing(), UTF_8)));

    assertThat(keys)
        .map(key ->
            succeeded(eu.patch("/v1/events/" + key, "{\"chartVersion\":2}")).number("chartVersion"))
        .containsExactly(3L, 3L);
  }

  @Test
  void shouldServeEveryRouteAcrossCells() {
    assertThat(eu.allRoutes())
        .filteredOn(route -> route.cells() == CellRouting.Fixed.UNDIVIDED)
        .map(Route::template)
        .isEmpty();
  }

  @Test
  void shouldRemoveOnlyACellWithoutEvents() throws IOException {
    succeeded(createIn(eu, "anchor", "america"));
    try (ClusterSetup admin = new ClusterSetup(cells.join("typo1", "asia", "typo").node())) {
      admin.removeCell("typo", false);

      assertThatThrownBy(() -> admin.removeCell("us", false))
          .hasMessageContaining("is the home of events");
    }
    assertThat(eu.router().cells().all()).extracting(Cell::name).containsExactly("default", "us");
  }

  @Test
  void shouldDirectAdminCommandsAtTheConfiguredCell() {
    assertThat(us.<List<PeerStatus>>admin(ClusterSetup::hellos))
        .extracting(PeerStatus::name)
        .containsExactly("us1");
  }
}
