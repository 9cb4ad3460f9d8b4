package io.seatkeeper.systemtests;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static io.seatkeeper.systemtests.TwoCells.column;
import static io.seatkeeper.systemtests.TwoCells.createIn;
import static io.seatkeeper.systemtests.TwoCells.open;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.seatkeeper.core.state.ChartView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.personaldata.PersonalDataChange;
import io.seatkeeper.server.http.GeneratedVenue;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.server.payment.TestProvider.TestCard;
import io.seatkeeper.server.state.readmodel.Sql;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Exports, the Seats.io API, chart versions and going live cover the events of two cells. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("integration")
class WorkspaceAcrossCellsTest {
  private static final String SEAT = "Stalls-A-1";

  @AutoClose private TwoCells cells;
  private TestServer eu;
  private TestServer us;

  @BeforeAll
  void start(@TempDir Path folder) throws Exception {
    cells = new TwoCells(folder, 2, null);
    eu = cells.eu;
    us = cells.us;
    // The emptier cell, America, becomes the home of the Seats.io events.
    succeeded(post(eu, "/seatsio/events", "{'chartKey':'house','eventKey':'First Night'}"));
  }

  private static String json(String template, Object... values) {
    return template.replace('\'', '"').formatted(values);
  }

  private static Response post(TestServer node, String path, String body, Object... values) {
    return node.post(path, json(body, values));
  }

  private static Response read(TestServer node, String key, String path) {
    return succeeded(node.send("GET", path, key, null, Map.of()));
  }

  private TestShop openTaxed(String key, String region, int percent) {
    TestShop shop = open(eu, key, region);
    succeeded(
        eu.put(shop.path("/taxes"), json("{'included':true,'tickets':{'percent':'%d'}}", percent)));
    return shop;
  }

  @Test
  void shouldExportTheReceiptsAndTaxRatesOfBothCells() {
    Opened west = openTaxed("tax-us", "america", 8).buy(SEAT);
    Opened east = openTaxed("tax-eu", "europe", 19).buy(SEAT);
    Opened untaxed = open(eu, "tax-none", "america").buy(SEAT);

    assertThat(succeeded(us.get("/v1/receipts.csv")).body())
        .containsSubsequence("tax 19 %", "tax 8 %", east.order(), west.order())
        .containsOnlyOnce(untaxed.order())
        .isEqualTo(eu.get("/v1/receipts.csv").body());
    assertThat(us.get("/v1/receipts.csv?month=2001-01").body()).hasLineCount(1);
    assertThat(eu.get("/v1/receipts.xlsx").body()).startsWith("PK");
  }

  @Test
  void shouldExportTheConsentsOfBothCells() {
    for (String region : List.of("america", "europe")) {
      TestShop shop = open(eu, "consent-" + region, region);
      Opened order = shop.order(SEAT);
      succeeded(
          eu.put(
              shop.path("/orders/" + order.order() + "/buyer"),
              json("{'mail':'%s@example.org','marketingConsent':true}", region)));
      succeeded(shop.pay(order, TestCard.SUCCEEDS));
    }

    assertThat(us.get("/v1/marketing-consents.csv").body())
        .contains("america@example.org", "europe@example.org");
  }

  @Test
  @Order(Integer.MAX_VALUE - 1)
  void shouldAbortADownloadWhenAGroupMoves() throws Exception {
    open(eu, "fans", "america");
    // More than the connection buffers, so the download waits for its reader.
    int count = 20_000;
    storeConsents("fans", count);
    assertThat(
            eu.get("/v1/marketing-consents.csv")
                .body()
                .lines()
                .filter(line -> line.startsWith("fan"))
                .count())
        .isEqualTo(count);

    try (InputStream download = eu.download("/v1/marketing-consents.csv")) {
      us.move(
          "fans",
          us.router().eventShards().stream()
              .map(Shard::name)
              .filter(name -> !name.equals(us.shardOf("fans")))
              .findFirst()
              .orElseThrow());

      assertThatThrownBy(download::readAllBytes).isInstanceOf(IOException.class);
    }
  }

  private void storeConsents(String event, int count) {
    JsonObject consent =
        JsonObject.of(
            "mail",
            "fan@example.org",
            "name",
            "",
            "event",
            event,
            "language",
            "en",
            "givenAt",
            "2027-01-01T00:00:00Z",
            "wording",
            "x".repeat(1_000));
    IntStream.range(0, count)
        .mapToObj(order ->
            PersonalDataChange.store(
                "main",
                "consent",
                "given/" + order + "/" + event,
                PersonalDataChange.ANY_REVISION,
                Long.MAX_VALUE,
                consent.put("order", Integer.toString(order)).toBuffer().getBytes()))
        .gather(Gatherers.windowFixed(500))
        .forEach(batch -> us.personalData().submitChanges(batch).join());
  }

  @Test
  void shouldWriteSeveralPagesOfAnotherCellToTheSnapshot(@TempDir Path folder) throws Exception {
    open(eu, "sql-us", "america").buy("Stalls-A-2");
    open(eu, "sql-eu", "europe").buy(SEAT);
    for (int from = 0; from < 4_400; from += 200) {
      succeeded(TestShop.uploadScans(us, "sql-us", from, 200));
    }
    Path file = folder.resolve("sales.sqlite");

    try (InputStream download = eu.download("/v1/sales.sqlite")) {
      Files.copy(download, file);
    }

    try (Sql sql = Sql.open(file, List.of(), () -> false)) {
      assertThat(sql.queryLong("SELECT count(*) FROM scans")).isEqualTo(4_400);
      assertThat(
              sql.<String>list(
                  """
                  SELECT key || ' ' || seat FROM events e JOIN orders o ON o.event_id = e.id
                  JOIN order_lines ON order_id = o.id WHERE key LIKE 'sql-%' AND promo_code IS NULL
                  """,
                  row -> row.getString(1)))
          .containsExactlyInAnyOrder("sql-eu Stalls-A-1", "sql-us Stalls-A-2");
    }
  }

  @Test
  void shouldBookASeatsioEventThroughAnotherCell() {
    String path = "/seatsio/events/First%20Night";
    Object seat =
        succeeded(post(eu, path + "/actions/book", "{'bestAvailable':{'number':1}}"))
            .list("objects")
            .getFirst();

    assertThat(us.get(path + "/objects/" + seat).json("status")).isEqualTo("booked");
    assertThat(eu.get("/v1/events/" + eu.get(path).json("seatkeeperEvent")).json("cell"))
        .isEqualTo("us");
    assertThat(us.get("/seatsio/events/none").body()).contains("EVENT_NOT_FOUND");
  }

  @Test
  void shouldPreferASeatsioKeyToANativeKeyOfAnotherCell() {
    succeeded(post(eu, "/seatsio/events", "{'chartKey':'house','eventKey':'twin'}"));
    succeeded(createIn(eu, "twin", "europe"));

    assertThat(eu.get("/seatsio/events/twin").json("seatkeeperEvent")).isEqualTo("main.twin");
  }

  @Test
  void shouldRejectASeatsioKeyThatAnotherCellUses() {
    assertThat(post(us, "/seatsio/events", "{'chartKey':'house','eventKey':'early'}").status())
        .isEqualTo(400);
  }

  @Test
  void shouldPageThroughTheSeatsioEventsOfBothCells() {
    Response first = us.get("/seatsio/events?limit=1");
    List<String> paged = new ArrayList<>(column(first, "key"));
    paged.addAll(
        column(
            us.get("/seatsio/events?start_after_id=" + first.json("next_page_starts_after")),
            "key"));

    assertThat(paged)
        .contains("First Night", "early")
        .isEqualTo(column(eu.get("/seatsio/events"), "key"));
    assertThat(us.get("/seatsio/charts?expand=events").body()).contains("First Night", "early");
  }

  @ParameterizedTest
  @CsvSource({"seatsio,eu", "seatsio,us", "v1,eu", "v1,us"})
  void shouldUseAHoldTokenInBothCells(String api, String issuer) {
    Object token =
        succeeded((issuer.equals("eu") ? eu : us).post("/" + api + "/hold-tokens", "{}"))
            .json("holdToken");
    List<TestShop> shops =
        Stream.of("america", "europe")
            .map(region -> open(eu, api + issuer + region, region))
            .toList();
    for (TestShop shop : shops) {
      String path = "/seatsio/events/" + shop.event();
      succeeded(shop.hold(token.toString(), "Stalls-A-2"));
      succeeded(
          post(us, path + "/actions/hold", "{'objects':['%s'],'holdToken':'%s'}", SEAT, token));
      assertThat(eu.get(path + "/objects/" + SEAT).json("holdToken")).isEqualTo(token);
    }

    succeeded(post(us, "/seatsio/hold-tokens/" + token, "{'expiresInMinutes':0}"));

    assertThat(shops).map(shop -> shop.status(SEAT)).containsOnly("free");
  }

  @Test
  void shouldExtendATokenAsOftenAsItsEventAllows() {
    succeeded(post(eu, "/seatsio/events", "{'chartKey':'house','eventKey':'slow'}"));
    Object token = eu.post("/seatsio/hold-tokens", "{}").json("holdToken");
    succeeded(
        post(
            eu,
            "/seatsio/events/slow/actions/hold",
            "{'objects':['%s'],'holdToken':'%s'}",
            SEAT,
            token));

    for (int minutes = 16; minutes <= 30; minutes++) {
      succeeded(post(eu, "/seatsio/hold-tokens/" + token, "{'expiresInMinutes':%d}", minutes));
    }

    assertThat(eu.get("/seatsio/hold-tokens/" + token).number("expiresInSeconds"))
        .isBetween(1_741L, 1_800L);
  }

  @Test
  void shouldRejectAStatusChangeInSeveralCellsAsAWhole() {
    List<TestShop> shops = List.of(open(eu, "both-us", "america"), open(eu, "both-eu", "europe"));

    assertThat(
            post(
                    eu,
                    "/seatsio/events/groups/actions/book",
                    "{'events':['both-us','both-eu'],'objects':['%s']}",
                    SEAT)
                .status())
        .isEqualTo(400);
    assertThat(shops).map(shop -> shop.status(SEAT)).containsOnly("free");
  }

  @Test
  void shouldEditWhatIsForSaleInBothCells() {
    List<TestShop> shops = List.of(open(eu, "sale-us", "america"), open(eu, "sale-eu", "europe"));
    String edit = json("{'notForSale':[{'object':'%s'}]}", SEAT);

    succeeded(
        post(
            eu,
            "/seatsio/events/actions/edit-for-sale-config",
            "{'events':{'sale-us':%s,'sale-eu':%s}}",
            edit,
            edit));

    assertThat(shops)
        .map(shop -> eu.get(shop.path("/objects/" + SEAT)).json("forSale"))
        .containsOnly(false);
  }

  private void uploadChart(String chart, int seats) {
    succeeded(
        us.post(
            "/v1/charts/" + chart,
            new String(new GeneratedVenue(1, seats, 0, 0, 0).drawing(), UTF_8)));
  }

  @Test
  void shouldPublishADraftToTheEventsOfAnotherCell() {
    uploadChart("studio", 4);
    succeeded(post(eu, "/seatsio/events", "{'chartKey':'studio','eventKey':'draft'}"));
    Response drawing = succeeded(eu.get("/v1/charts/studio/drawing"));
    succeeded(
        eu.send(
            "PUT",
            "/v1/charts/studio/drawing",
            eu.secretKey(),
            drawing.body(),
            Map.of("If-Match", drawing.header("etag"))));

    succeeded(us.post("/seatsio/charts/studio/version/draft/actions/publish", "{}"));

    assertThat(eu.get("/v1/events/main.draft").number("chartVersion")).isGreaterThan(1);
  }

  @Test
  void shouldKeepAChartVersionThatOnlyAnotherCellUses() {
    uploadChart("club", 4);
    succeeded(post(eu, "/v1/events", "{'key':'club','chart':'club','region':'america'}"));
    uploadChart("club", 5);
    uploadChart("club", 6);

    succeeded(us.delete("/v1/charts/club/unused-versions"));

    for (TestServer node : List.of(eu, us)) {
      assertThat(
              node.router()
                  .catalogue()
                  .<List<ChartView>>read(view -> view.chartVersions("main", "club")))
          .map(ChartView::version)
          .containsExactly(1, 3);
    }
  }

  @Test
  void shouldServeOnlyRequestsThatNeedNoMissingCell() {
    succeeded(post(eu, "/seatsio/events", "{'chartKey':'house','eventKey':'alone'}"));
    cells.cut();
    try {
      assertThat(
              List.of(
                  eu.get("/v1/receipts.csv"),
                  us.get("/v1/marketing-consents.xlsx"),
                  eu.get("/v1/sales.sqlite"),
                  eu.delete("/v1/charts/house/unused-versions"),
                  post(eu, "/v1/real-workspace", "{'endTrial':true}")))
          .map(Response::code)
          .containsOnly("CELL_UNAVAILABLE");
      assertThat(eu.get("/seatsio/events").status()).isEqualTo(429);
      Object token = succeeded(us.post("/seatsio/hold-tokens", "{}")).json("holdToken");
      succeeded(
          post(
              us,
              "/seatsio/events/alone/actions/hold",
              "{'objects':['%s'],'holdToken':'%s'}",
              SEAT,
              token));
    } finally {
      cells.heal();
    }
  }

  /** Comes last, because it ends the test workspace. */
  @Test
  @Order(Integer.MAX_VALUE)
  void shouldGoLiveInEachEventsCellAfterAnInterruption() throws Exception {
    TestShop west = openTaxed("live-us", "america", 7);
    west.buy(SEAT);
    succeeded(eu.put(west.path("/show"), json("{'subtitle':'Far away'}")));
    Response before = eu.get("/v1/events");
    // Event shards have no other changes now, so this cuts the link at America's first event.
    CompletableFuture<Boolean> begun = new CompletableFuture<>();
    CompletableFuture<Void> cut = begun.thenRunAsync(cells::cut, Thread::startVirtualThread);
    try (var _ =
        us.router()
            .subscribe(_ ->
                (_, _, _, changes) -> {
                  if (!changes.isEmpty()) {
                    begun.complete(true);
                  }
                })) {
      assertThat(post(eu, "/v1/real-workspace", "{'endTrial':true}").code())
          .isEqualTo("CELL_UNAVAILABLE");
    }
    cut.get();
    cells.heal();

    String key =
        (String) succeeded(post(us, "/v1/real-workspace", "{'endTrial':true}")).json("secretKey");

    for (String field : List.of("key", "cell")) {
      assertThat(column(read(us, key, "/v1/events"), field)).isEqualTo(column(before, field));
    }
    assertThat(read(eu, key, west.path("/show")).body()).contains("Far away");
    assertThat(read(eu, key, west.path("/taxes")).body()).contains("\"7\"");
    assertThat(read(eu, key, "/seatsio/events/First%20Night").json("key")).isEqualTo("First Night");
    assertThat(eu.get("/v1/events").list("items")).isEmpty();
  }
}
