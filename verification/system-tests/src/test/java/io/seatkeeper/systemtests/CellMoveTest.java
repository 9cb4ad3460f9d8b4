package io.seatkeeper.systemtests;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static io.seatkeeper.systemtests.TwoCells.buy;
import static io.seatkeeper.systemtests.TwoCells.column;
import static io.seatkeeper.systemtests.TwoCells.open;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.seatkeeper.replication.personaldata.PersonalDataView;
import io.seatkeeper.server.cellcalls.CellMove;
import io.seatkeeper.server.cellcalls.CellMove.Phase;
import io.seatkeeper.server.http.GeneratedVenue;
import io.seatkeeper.server.http.Pages;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.server.payment.TestProvider.TestCard;
import io.seatkeeper.testsupport.Until;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Moves of events between two cells. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("integration")
class CellMoveTest {
  private static final GeneratedVenue VENUE = new GeneratedVenue(50, 100, 0, 0, 0);

  @AutoClose private TwoCells cells;
  private TestServer eu;
  private TestServer us;

  @BeforeAll
  void start(@TempDir Path folder) throws IOException {
    cells = new TwoCells(folder, 2, null);
    eu = cells.eu;
    us = cells.us;
  }

  @Test
  void shouldGiveTheSameResponsesAfterAMoveAndAReturn() {
    TestShop shop = open(eu, "same", "europe");
    succeeded(eu.put(shop.path("/checkout"), "{\"shortReceiptNumbers\":true}"));
    // Without a date, a buyer's retention period restarts when the payment is noted.
    succeeded(
        eu.put(
            shop.path("/show"),
            "{\"subtitle\":\"On tour\",\"startsAt\":\"2099-03-05T19:30:00Z\"}"));
    succeeded(eu.put("/v1/seller", "{\"name\":\"First Ltd\"}"));
    Opened kept = buy(shop, "Stalls-A-1", "");
    Opened cancelled = shop.buy("Stalls-A-2");
    succeeded(shop.step(cancelled, "cancellation", "{}"));
    succeeded(shop.step(cancelled, "refunds", "{\"refund\":\"r1\"}"));
    succeeded(eu.put("/v1/seller", "{\"name\":\"Second Ltd\"}"));
    succeeded(TestShop.uploadScans(eu, "same", 0, 1));
    succeeded(TestShop.uploadScans(eu, "same", 1, 1));
    List<String> paths =
        Stream.of(
                "/orders/" + kept.order() + "/buyer",
                "/orders/" + kept.order() + "/tickets",
                "/orders/" + cancelled.order() + "/receipt",
                "/orders.csv",
                "/show",
                "/door",
                "/audit?limit=5")
            .map(shop::path)
            .toList();
    Supplier<List<Object>> answers =
        () ->
            List.of(
                paths.stream().map(path -> succeeded(eu.get(path)).body()).toList(),
                Set.copyOf(eu.get("/v1/changes?event=same").list("items")),
                eu.get("/v1/changes?event=same").list("items").size());
    List<Object> before = answers.get();

    for (String cell : List.of("us", "default")) {
      eu.moveToCell("same", cell);

      assertThat(eu.get(shop.path("")).json("cell")).isEqualTo(cell);
      assertThat(answers.get()).isEqualTo(before);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void shouldMoveThePurgedEventsOfAGroup(boolean hasOtherDate) {
    String group = "purged-" + hasOtherDate;
    TestShop shop = open(eu, group + ".first", "europe");
    if (hasOtherDate) {
      open(eu, group + ".second", "europe").buy("Stalls-A-1");
    }
    succeeded(eu.put(shop.path("/checkout"), "{\"shortReceiptNumbers\":true}"));
    succeeded(eu.put(shop.path("/taxes"), "{\"included\":true,\"tickets\":{\"percent\":\"7\"}}"));
    Opened kept = shop.buy("Stalls-A-1");
    Opened refunded = shop.buy("Stalls-A-2");
    succeeded(shop.step(refunded, "cancellation", "{}"));
    succeeded(shop.step(refunded, "refunds", "{\"refund\":\"r1\"}"));
    shop.delete();
    succeeded(eu.delete("/v1/deleted-events/" + shop.event()));
    Supplier<List<Object>> answers =
        () ->
            List.of(
                Stream.of(
                        "/orders/" + kept.order() + "?key=" + kept.key(),
                        "/orders/" + refunded.order() + "/receipt?key=" + refunded.key(),
                        "/orders.csv")
                    .map(path -> succeeded(eu.get(shop.path(path))).body())
                    .toList(),
                succeeded(eu.get("/v1/receipts.csv")).body().lines().sorted().toList(),
                succeeded(eu.get("/v1/settlement?from=2020-01-01&until=2099-01-01")).body(),
                eu.get("/v1/changes?types=order.paid&limit=1000").list("items").stream()
                    .map(String::valueOf)
                    .sorted()
                    .toList());
    List<Object> before = answers.get();
    assertThat(before.get(1).toString()).contains(kept.order(), refunded.order(), "/0002-1");

    for (String cell : List.of("us", "default", "us")) {
      eu.moveToCell(group, cell);

      assertThat(answers.get()).as("in %s", cell).isEqualTo(before);
    }
  }

  @Test
  void shouldReadTheWholeFeedOfAnEventThatReturnsAndThenChangesItsShard() {
    TestShop shop = open(eu, "detour", "europe");
    String other = eu.shardOf("detour").equals("s1") ? "s2" : "s1";
    eu.moveToCell("detour", "us");
    Opened order = shop.buy("Stalls-A-1");
    // The event returns to the emptier shard.
    open(eu, "ballast.0", "europe");
    if (!eu.shardOf("ballast.0").equals(other)) {
      eu.move("ballast", other);
    }
    for (int date = eu.get("/v1/events").list("items").size(); date > 0; date--) {
      succeeded(TwoCells.createIn(eu, "ballast." + date, "europe"));
    }
    eu.moveToCell("detour", "default");
    eu.move("detour", other);

    Response feed = eu.get("/v1/changes?event=detour&types=order.paid");

    assertThat(feed.body()).containsOnlyOnce(order.order());
    assertThat(feed.json("more")).isEqualTo(false);
  }

  @Test
  void shouldFailNoPurchaseAndCountEachOnceDuringMoves() throws Exception {
    succeeded(eu.post("/v1/charts/arena", new String(VENUE.drawing(), UTF_8)));
    succeeded(
        eu.post("/v1/events", "{\"key\":\"busy\",\"chart\":\"arena\",\"region\":\"europe\"}"));
    AtomicBoolean moving = new AtomicBoolean(true);
    Queue<String> bought = new ConcurrentLinkedQueue<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Future<Boolean>> buyers =
          Stream.of(eu, us, eu, us)
              .map(TestServer::withoutRetries)
              .map(node ->
                  threads.submit(() -> {
                    while (moving.get()) {
                      bought.add(orderAnySeat(node));
                      assertThat(column(node.get("/v1/events"), "key")).containsOnlyOnce("busy");
                    }
                    return true;
                  }))
              .toList();
      try {
        for (String cell : List.of("us", "default", "us")) {
          int before = bought.size();
          Until.holds(
              "more is sold",
              () -> bought.size() > before + 4 || buyers.stream().anyMatch(Future::isDone));
          us.moveToCell("busy", cell);
        }
      } finally {
        moving.set(false);
      }
      for (Future<Boolean> buyer : buyers) {
        assertThat(buyer.get()).isTrue();
      }
    }

    assertThat(column(eu.get("/v1/events/busy/orders?limit=1000"), "order"))
        .containsExactlyInAnyOrderElementsOf(bought);
    assertThat(bought)
        .allSatisfy(order ->
            assertThat(us.get("/v1/events/busy/orders/" + order + "/buyer").json("name"))
                .isEqualTo(order));
    Response feed = eu.get("/v1/changes?event=busy&types=order.opened&limit=1000");
    assertThat(
            new JsonObject(feed.body())
                .getJsonArray("items").stream()
                    .map(item -> ((JsonObject) item).getJsonObject("data").getLong("version"))
                    .toList())
        .hasSameSizeAs(bought)
        .isSorted();
  }

  private static String orderAnySeat(TestServer node) {
    String token = node.token();
    succeeded(
        node.post(
            "/v1/events/busy/holds",
            JsonObject.of("holdToken", token, "bestAvailable", Map.of("count", 1)).encode()));
    String order =
        (String)
            succeeded(
                    node.post("/v1/events/busy/orders", JsonObject.of("holdToken", token).encode()))
                .json("order");
    succeeded(
        node.put(
            "/v1/events/busy/orders/" + order + "/buyer", JsonObject.of("name", order).encode()));
    return order;
  }

  @Test
  void shouldKeepALongAuditLogInBothDirections() {
    succeeded(eu.post("/v1/charts/field", new String(VENUE.drawing(), UTF_8)));
    succeeded(
        eu.post("/v1/events", "{\"key\":\"long\",\"chart\":\"field\",\"region\":\"europe\"}"));
    for (List<String> row :
        VENUE.seatLabels().stream().gather(Gatherers.windowFixed(100)).limit(45).toList()) {
      succeeded(eu.post("/v1/events/long/bookings", JsonObject.of("objects", row).encode()));
    }
    List<JsonObject> before = Pages.items(eu, eu.secretKey(), "/v1/events/long/audit?limit=1000");

    eu.moveToCell("long", "us");
    us.advance(Duration.ofSeconds(61));

    List<JsonObject> after = Pages.items(us, eu.secretKey(), "/v1/events/long/audit?limit=1000");
    assertThat(after).hasSize(4502).containsSequence(before);
    assertThat(Pages.items(us, eu.secretKey(), "/v1/events/long/audit?limit=1000&direction=newest"))
        .isEqualTo(after.reversed());
  }

  @Test
  void shouldDeliverAnEmailThatIsQueuedWhenItsGroupMoves() {
    buy(open(eu, "queued", "europe"), "Stalls-A-1", "traveller@example.org");

    eu.moveToCell("queued", "us");

    cells.awaitEmail("traveller@example.org");
  }

  @Test
  void shouldEraseBuyersFromTheDisksOfTheSource() throws IOException {
    TestShop shop = open(eu, "erased", "europe");
    succeeded(eu.patch(shop.path(""), "{\"settings\":{\"purchaseLimit\":4}}"));
    String buyer =
        shop.path("/orders/" + buy(shop, "Stalls-A-1", "emigrant@example.org").order() + "/buyer");
    // An email whose result is not recorded when the move freezes its group is sent again.
    cells.awaitEmail("emigrant@example.org");
    Until.holds("the email is recorded as sent", () -> eu.get(buyer).body().contains("\"sent\""));

    eu.moveToCell("erased", "us");

    eu.advance(Duration.ofHours(7));
    Until.holds(
        "the log is purged", () -> cells.filesWith("eu1", "emigrant@example.org").isEmpty());
    cells.backUp(eu, "eu-backup");
    assertThat(cells.filesWith("eu-backup", "emigrant@example.org")).isEmpty();
    assertThat(column(eu.post("/v1/people/search", "{\"text\":\"emigrant\"}"), "event"))
        .containsExactly("erased");
    assertThat(cells.smtp.emailsTo("emigrant@example.org")).hasSize(1);
  }

  @ParameterizedTest
  @EnumSource(names = {"COPYING", "FROZEN"})
  void shouldResumeOnItsOwnIfCutOffBeforeTheCommit(Phase phase) {
    String key = phase.name().toLowerCase(Locale.ROOT);
    TestShop shop = open(eu, key, "europe");
    Opened order = shop.order("Stalls-A-1");

    cutDuringMove(key, eu, phase, "was not moved");

    try {
      succeeded(shop.pay(order, TestCard.SUCCEEDS));
      buy(shop, "Stalls-A-2", "");
    } finally {
      cells.heal();
    }
    eu.moveToCell(key, "us");
    assertThat(shop.state(order)).isEqualTo("captured");
  }

  @Test
  void shouldSellOnlyAtTheDestinationIfTheResponseToTheCommitIsLost() {
    TestShop shop = open(eu, "doubt", "europe");

    cutDuringMove("doubt", us, Phase.HOME, "is paused");

    Opened order;
    try {
      order = shop.on(us).buy("Stalls-A-1");
      assertThat(shop.on(eu.withoutRetries()).hold(eu.token(), "Stalls-A-1").code())
          .isEqualTo("GROUP_FROZEN");
    } finally {
      cells.heal();
    }
    assertThat(shop.orderOf("Stalls-A-1")).isEqualTo(order.order());
    assertThat(eu.router().shardWithEvent("doubt")).isNull();
  }

  @Test
  void shouldEndInOneCellIfTheCommitIsLost() {
    TestShop shop = open(eu, "lost", "europe");
    Opened order = buy(shop, "Stalls-A-1", "");

    cutDuringMove("lost", eu, Phase.COMMITTING, "is paused");
    Until.holds(
        "the destination discards its copy", () -> TwoCells.phaseIn(us, "lost") == Phase.AWAY);
    cells.heal();

    assertThat(us.get(shop.path("")).json("cell")).isEqualTo("default");
    assertThat(shop.state(order)).isEqualTo("captured");
    assertThat(us.personalData().read(PersonalDataView::all))
        .noneMatch(record -> record.key().contains(order.order()));
  }

  /** Listeners run before a command's reply, so the next step meets the cut. */
  private void cutDuringMove(String group, TestServer node, Phase phase, String error) {
    try (var _ =
        node.shard()
            .subscribe((_, _, _, _) -> {
              CellMove move = node.shard().read(view -> CellMove.readFrom(view, group));
              if (move != null && move.phase() == phase) {
                cells.cutLinks();
              }
            })) {
      assertThatThrownBy(() -> eu.moveToCellDirectly(group, "us")).hasMessageContaining(error);
    }
  }

  @Test
  void shouldNameAnUnknownGroupOrCell() {
    assertThatThrownBy(() -> us.moveToCell("nothing", "us"))
        .hasMessageContaining("no group nothing");
    assertThatThrownBy(() -> us.moveToCell("early", "mars")).hasMessageContaining("no cell mars");
  }

  @Test
  void shouldGiveARetiringCellNoEvents() {
    eu.admin(setup -> setup.retireCell("us", true));
    try {
      assertThat(TwoCells.createIn(eu, "late", "america").body()).contains("being retired");
      assertThatThrownBy(() -> eu.moveToCell("early", "us")).hasMessageContaining("being retired");
    } finally {
      eu.admin(setup -> setup.retireCell("us", false));
    }
  }
}
