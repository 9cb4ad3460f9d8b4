package io.seatkeeper.server.events.seatingcharts;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.GeneratedVenue;
import io.seatkeeper.server.http.MovingNode;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.Watching;
import io.seatkeeper.testsupport.Started;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An event takes a newer version of its chart while people buy. */
@Timeout(180)
class EventChartTest {
  private static final int BUYERS = 8;
  private static final int CHARTS = 8;

  @Started private static TestServer server;

  private static void draw(TestServer node, String chart, int rows, int seats) {
    String drawing = new String(new GeneratedVenue(rows, seats, 1, 0, 20).drawing(), UTF_8);
    Response stored = node.post("/v1/charts/" + chart, drawing);
    assertThat(stored.status()).as(stored.body()).isEqualTo(201);
  }

  private static void create(TestServer node, String event, String chart) {
    String body = "{\"key\":\"" + event + "\",\"chart\":\"" + chart + "\"}";
    assertThat(node.post("/v1/events", body).status()).isEqualTo(201);
  }

  private static Response change(TestServer node, String event, int version) {
    return node.patch("/v1/events/" + event, "{\"chartVersion\":" + version + "}");
  }

  private static Response hold(TestServer node, String event, String token, String label) {
    return node.post(
        "/v1/events/" + event + "/holds",
        "{\"holdToken\":\"" + token + "\",\"objects\":[\"" + label + "\"]}",
        node.publicKey());
  }

  private static Object status(TestServer node, String event, String label) {
    return node.get("/v1/events/" + event + "/objects/" + label).json("status");
  }

  @Test
  void shouldSellNewPlacesBesideHeldOnes() {
    draw(server, "grown", 2, 4);
    create(server, "grown", "grown");
    String token = server.token();
    hold(server, "grown", token, "R1-4");
    draw(server, "grown", 3, 6);

    Response changed = change(server, "grown", 0);

    assertThat(changed.status()).as(changed.body()).isEqualTo(200);
    assertThat(changed.number("objects")).isEqualTo(18 + 1 + 2);
    assertThat(status(server, "grown", "R1-4")).isEqualTo("held");
    assertThat(hold(server, "grown", token, "R1-5").status()).isEqualTo(201);
    assertThat(hold(server, "grown", token, "R3-1").status()).isEqualTo(201);
    assertThat(server.get("/v1/events/grown/chart").number("version"))
        .isEqualTo(changed.number("chartVersion"));
  }

  @Test
  void shouldNameTheTakenPlaces() {
    draw(server, "shrunk", 2, 4);
    create(server, "shrunk", "shrunk");
    hold(server, "shrunk", server.token(), "R2-3");
    hold(server, "shrunk", server.token(), "R2-4");
    draw(server, "shrunk", 2, 2);

    Response rejected = change(server, "shrunk", 2);

    assertThat(rejected.status()).isEqualTo(409);
    assertThat(rejected.code()).isEqualTo("PLACES_IN_USE");
    assertThat(rejected.list("objects")).containsExactly("R2-3", "R2-4");
  }

  /** Draws one row of two seats, whose name and distance from the stage are given. */
  private static void drawRow(String chart, String row, int y) {
    String drawing =
        new String(new GeneratedVenue(1, 2, 0, 0, 0).drawing(), UTF_8)
            .replace("\"R1\"", "\"" + row + "\"")
            .replace("\"y\": 20", "\"y\": " + y);
    succeeded(server.post("/v1/charts/" + chart, drawing));
  }

  private static void update(String event, String label, String field, Object value) {
    JsonObject body =
        JsonObject.of("updates", List.of(JsonObject.of("label", label, field, value)));
    succeeded(server.patch("/v1/events/" + event + "/objects", body.encode()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"blockReason", "channel"})
  void shouldNotPutAWithheldSeatOnSaleByRenamingAndMovingIt(String field) {
    String event = field.toLowerCase(Locale.ROOT);
    drawRow(event, "R1", 20);
    create(server, event, event);
    update(event, "R1-2", field, "press");
    drawRow(event, "A", 50);

    Response rejected = change(server, event, 0);

    assertThat(rejected.code()).as(rejected.body()).isEqualTo("PLACES_IN_USE");
    assertThat(rejected.list("objects")).containsExactly("R1-2");
    assertThat(server.get("/v1/charts/" + event).number("version")).isEqualTo(2);
  }

  @Test
  void shouldKeepABlockWhenItsSeatIsRenamedAndThenMoved() {
    drawRow("stepwise", "R1", 20);
    create(server, "stepwise", "stepwise");
    update("stepwise", "R1-2", "blockReason", "camera");

    drawRow("stepwise", "A", 20);
    succeeded(change(server, "stepwise", 0));
    drawRow("stepwise", "A", 50);
    succeeded(change(server, "stepwise", 0));

    assertThat(hold(server, "stepwise", server.token(), "A-2").code()).isEqualTo("OBJECT_BLOCKED");
  }

  @Test
  void shouldKeepABlockWhenAnEventCatchesUpOneVersionAtATime() {
    drawRow("skipping", "R1", 20);
    create(server, "skipping", "skipping");
    update("skipping", "R1-2", "blockReason", "camera");
    drawRow("skipping", "A", 20);
    drawRow("skipping", "A", 50);

    assertThat(change(server, "skipping", 0).code()).isEqualTo("PLACES_IN_USE");
    succeeded(change(server, "skipping", 2));
    succeeded(change(server, "skipping", 3));

    assertThat(hold(server, "skipping", server.token(), "A-2").code()).isEqualTo("OBJECT_BLOCKED");
    succeeded(hold(server, "skipping", server.token(), "A-1"));
    assertThat(server.get("/v1/events/skipping/chart-status").json("upToDate")).isEqualTo(true);
  }

  private static void drawTable(String chart, boolean whole) {
    String drawing =
        """
        {"name": "Hall", "categories": {"list": [{"key": 1, "label": "Tables"}]}, "subChart": {"tables": [
          {"label": "T1", "categoryKey": 1, "bookAsAWhole": %s, "center": {"x": 0, "y": 0}, "radius": 20,
           "seats": [{"label": "1", "x": 30, "y": 0}, {"label": "2", "x": -30, "y": 0}]}]}}
        """
            .formatted(whole);
    succeeded(server.post("/v1/charts/" + chart, drawing));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void shouldNotPutAWithheldTableOnSaleByChangingHowItIsSold(boolean whole) {
    String event = "table-" + whole;
    String label = whole ? "T1" : "T1-1";
    drawTable(event, whole);
    create(server, event, event);
    update(event, label, "blockReason", "sponsor");
    drawTable(event, !whole);

    Response rejected = change(server, event, 0);

    assertThat(rejected.list("objects")).containsExactly(label);
    assertThat(rejected.json("detail").toString()).contains("blocked or allocated: " + label);
  }

  @Test
  void shouldRemoveABlockedSeatIfNoneIsAdded() {
    draw(server, "trimmed", 1, 4);
    create(server, "trimmed", "trimmed");
    update("trimmed", "R1-4", "blockReason", "broken");
    draw(server, "trimmed", 1, 3);

    assertThat(change(server, "trimmed", 0).status()).isEqualTo(200);
  }

  @Test
  void shouldStoreAChartOnlyOnceForSeveralEvents() {
    draw(server, "season", 2, 4);
    create(server, "one", "season");
    create(server, "other", "season");
    draw(server, "season", 2, 5);

    long version = change(server, "one", 2).number("chartVersion");

    assertThat(change(server, "other", 2).number("chartVersion")).isEqualTo(version);
    assertThat(change(server, "one", 2).number("chartVersion")).isEqualTo(version);
    assertThat(server.get("/v1/charts/season").number("version")).isEqualTo(version);
  }

  @Test
  void shouldRejectAnInvalidPatch() {
    draw(server, "plain", 1, 4);
    create(server, "plain", "plain");

    assertThat(change(server, "plain", 7).code()).isEqualTo("CHART_UNKNOWN");
    assertThat(server.patch("/v1/events/plain", "{\"chartVersion\":1,\"name\":\"X\"}").status())
        .isEqualTo(400);
  }

  @Test
  void shouldLoseNothingWhileACrowdBuysAndPlacesAreAdded() throws Exception {
    draw(server, "crowd", 6, 10);
    create(server, "crowd", "crowd");
    Map<String, String> sold = new ConcurrentHashMap<>();
    List<String> twice = new ArrayList<>();
    AtomicBoolean open = new AtomicBoolean(true);
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
        Watching watching = new Watching(server, "crowd")) {
      watching.next("snapshot");
      List<CompletableFuture<Void>> buyers = new ArrayList<>();
      for (int buyer = 0; buyer < BUYERS; buyer++) {
        String name = "buyer-" + buyer;
        buyers.add(
            CompletableFuture.runAsync(
                () -> {
                  for (int order = 0; open.get(); order++) {
                    buy(name + "-" + order, sold, twice);
                  }
                },
                threads));
      }

      try {
        for (int chart = 1; chart <= CHARTS; chart++) {
          draw(server, "crowd", 6 + 2 * chart, 10 + chart);
          Response changed = change(server, "crowd", 0);
          assertThat(changed.status()).as(changed.body()).isEqualTo(200);
          Object version = changed.json("chartVersion");
          while (!version.equals(watching.next("snapshot").get("chartVersion"))) {
            // It was on its way when the chart changed.
          }
        }
      } finally {
        open.set(false);
      }
      buyers.forEach(CompletableFuture::join);
    }

    assertThat(twice).isEmpty();
    assertThat(sold).hasSizeGreaterThan(CHARTS);
    assertThat(booked("crowd")).isEqualTo(new TreeMap<>(sold));
  }

  /** Holds the best two seats and books them; tells what was sold. */
  private static void buy(String order, Map<String, String> sold, List<String> twice) {
    String token = (String) ask("/v1/hold-tokens", "{}", server.publicKey()).json("holdToken");
    Response held =
        ask(
            "/v1/events/crowd/holds",
            "{\"holdToken\":\"" + token + "\",\"bestAvailable\":{\"count\":2}}",
            server.publicKey());
    if (held.code().equals("NO_BEST_AVAILABLE")) {
      return;
    }
    List<String> labels =
        held.list("objects").stream()
            .map(seat -> (String) ((Map<?, ?>) seat).get("label"))
            .toList();
    Response booked =
        ask(
            "/v1/events/crowd/bookings",
            "{\"holdToken\":\"%s\",\"order\":\"%s\",\"objects\":[\"%s\",\"%s\"]}"
                .formatted(token, order, labels.getFirst(), labels.getLast()),
            server.secretKey());
    assertThat(booked.status() / 100).as(booked.body()).isEqualTo(2);
    for (String label : labels) {
      String before = sold.put(label, order);
      if (before != null) {
        synchronized (twice) {
          twice.add(label + " to " + before + " and " + order);
        }
      }
    }
  }

  /** Asks under one key until there is time for an answer. */
  private static Response ask(String path, String body, String key) {
    Map<String, String> once = TestServer.freshKey();
    Response answer = server.send("POST", path, key, body, once);
    while (answer.status() == 503) {
      answer = server.send("POST", path, key, body, once);
    }
    return answer;
  }

  /** The orders of all booked seats, by their labels. */
  private static Map<String, String> booked(String event) {
    Map<String, String> orders = new TreeMap<>();
    Response owners = server.get("/v1/events/" + event + "/owners?limit=1000");
    for (Object owner : owners.list("items")) {
      Map<?, ?> one = (Map<?, ?>) owner;
      if ("booked".equals(one.get("status"))) {
        orders.put((String) one.get("label"), (String) one.get("order"));
      }
    }
    return orders;
  }

  @Test
  void shouldChangeAnEventThatMovedToAnotherShard(@TempDir Path other) throws Exception {
    try (MovingNode node = new MovingNode(other)) {
      TestServer moving = node.server();
      draw(moving, "tour", 2, 4);
      create(moving, "tour", "tour");
      String token = moving.token();
      hold(moving, "tour", token, "R1-1");
      draw(moving, "tour", 2, 6);
      assertThat(change(moving, "tour", 0).status()).isEqualTo(200);
      String from = node.placement("tour").shard();

      node.move("tour", from.equals("s1") ? "s2" : "s1");
      draw(moving, "tour", 3, 6);
      Response changed = change(moving, "tour", 0);

      assertThat(changed.status()).as(changed.body()).isEqualTo(200);
      assertThat(status(moving, "tour", "R1-1")).isEqualTo("held");
      assertThat(hold(moving, "tour", token, "R3-6").status()).isEqualTo(201);
    }
  }
}
