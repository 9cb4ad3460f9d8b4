package io.seatkeeper.server.webhooks.changefeed;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.MovingNode;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.server.tickets.TicketCode;
import io.seatkeeper.server.tickets.checkin.Scan;
import io.seatkeeper.testsupport.Started;
import io.seatkeeper.testsupport.TestSeed;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What a shop is told that follows its workspace. */
@Tag("integration")
class ChangesTest {
  @Started private MovingNode node;
  private TestServer server;

  @BeforeEach
  void start() throws IOException {
    server = node.server();
  }

  private static JsonObject data(JsonObject change) {
    return change.getJsonObject("data");
  }

  private void book(String event, String order, String objects) {
    succeeded(
        server.post(
            "/v1/events/" + event + "/bookings",
            "{\"order\":\"%s\",\"objects\":[%s]}".formatted(order, objects)));
  }

  @Test
  void shouldPublishTheLifecycleOfAnOrder() {
    TestShop shop = TestShop.open(server, "gala");
    ChangeFollower orders = new ChangeFollower(server, "&types=order&limit=2");
    Opened order = shop.order("Stalls-A-1", "Stalls-A-2");
    succeeded(shop.step(order, "payments", "{\"payment\":\"p\"}"));
    succeeded(shop.step(order, "corrections", "{\"corrections\":0,\"allowance\":100}"));
    succeeded(shop.step(order, "cancellation", "{}"));
    succeeded(shop.step(order, "refunds", "{\"refund\":\"r\"}"));

    List<JsonObject> told = orders.read();

    assertThat(told)
        .extracting(change -> change.getString("type"))
        .containsExactly(
            "order.opened",
            "order.confirmed",
            "order.paid",
            "order.changed",
            "order.refund-due",
            "order.refunded");
    assertThat(told)
        .extracting(change -> data(change).getLong("total"))
        .startsWith(13_400L, 13_400L, 13_400L, 13_300L);
    assertThat(told).allMatch(change -> data(change).getString("order").equals(order.order()));
    assertThat(orders.read()).isEmpty();
  }

  @Test
  void shouldPublishBookingsAndBlocksButNoHolds() {
    TestShop shop = TestShop.open(server, "gala");
    ChangeFollower all = new ChangeFollower(server, "");
    ChangeFollower holds = new ChangeFollower(server, "&types=hold");
    String token = shop.holdToken("Stalls-A-1");
    server.delete("/v1/hold-tokens/" + token);
    book("gala", "phone-7", "\"Stalls-B-1\"");
    succeeded(
        server.patch(
            shop.path("/objects"),
            "{\"updates\":[{\"label\":\"Stalls-B-2\",\"blockReason\":\"broken\"}]}"));

    List<JsonObject> told = all.read();

    assertThat(told)
        .extracting(change -> change.getString("type"))
        .containsExactly("place.booked", "place.blocked");
    assertThat(data(told.getFirst()).getJsonObject("place").getMap())
        .containsEntry("label", "Stalls-B-1")
        .containsEntry("booking", "phone-7");
    assertThat(holds.types()).containsExactly("hold.begun", "hold.ended");
  }

  @Test
  void shouldPublishANewDateAndACancellation() {
    server.createEvent("gala");
    server.createEvent("other");
    ChangeFollower gala =
        new ChangeFollower(server, "&event=gala&types=event.show-changed,event.called-off");
    for (String event : List.of("gala", "other")) {
      succeeded(
          server.put("/v1/events/" + event + "/show", "{\"startsAt\":\"2099-04-01T19:30:00Z\"}"));
      succeeded(server.put("/v1/events/" + event + "/calling-off", "{}"));
    }

    assertThat(gala.types()).containsExactly("event.show-changed", "event.called-off");
  }

  @Test
  void shouldPublishEachScanOnce() {
    server.createEvent("gala");
    book("gala", "club", "{\"label\":\"Floor\",\"quantity\":3}");
    int floor =
        node.shard(node.placement("gala").shard())
            .read(view -> Objects.requireNonNull(view.eventByKey("gala")).venue().indexOf("Floor"));
    Object pass =
        succeeded(server.post("/v1/door-passes", "{\"events\":[\"gala\"],\"entrance\":\"North\"}"))
            .json("pass");
    ChangeFollower prompt = new ChangeFollower(server, "&types=scan");
    ChangeFollower late = new ChangeFollower(server, "&types=scan&limit=7");
    List<JsonObject> told = new ArrayList<>();

    for (int number = 0; number < 40; number++) {
      Scan scan =
          new Scan(
              floor,
              number % 3,
              TicketCode.orderNumber("club"),
              1_800_000_000L + number,
              Scan.Step.IN,
              false,
              false);
      String body =
          "{\"pass\":\"%s\",\"event\":\"gala\",\"phone\":\"4f1c09ab37de\",\"from\":%d,\"scans\":[\"%s\"],\"heard\":[]}"
              .formatted(pass, number, scan.toBase64());
      succeeded(server.send("POST", "/v1/door/scans", null, body, Map.of()));
      told.addAll(prompt.read());
    }

    assertThat(told).hasSize(40).doesNotHaveDuplicates().isEqualTo(late.read());
    assertThat(data(told.getLast()).getString("entrance")).isEqualTo("North");
    assertThat(data(told.getLast()).getJsonObject("place").getString("booking")).isEqualTo("club");
  }

  @Test
  void shouldPublishEachChangeOnceAndInOrderWhileEventsMove() throws InterruptedException {
    long seed = TestSeed.first();
    Random random = new Random(seed);
    List<String> events = List.of("one", "two", "three");
    events.forEach(server::createEvent);
    List<String> shards =
        events.stream().map(event -> node.placement(event).shard()).distinct().toList();
    ChangeFollower prompt = new ChangeFollower(server, "&types=place&limit=3");
    ChangeFollower late =
        new ChangeFollower(server, "&types=place&limit=" + (1 + random.nextInt(5)));
    List<JsonObject> told = new ArrayList<>();

    for (int round = 0; round < 8; round++) {
      for (String event : events) {
        book(
            event,
            "round-" + round,
            "\"Stalls-A-%d\",\"Stalls-B-%d\"".formatted(round + 1, round + 1));
      }
      String moving = events.get(random.nextInt(events.size()));
      node.move(moving, shards.get(1 - shards.indexOf(node.placement(moving).shard())));
      told.addAll(random.nextBoolean() ? prompt.read() : List.of());
    }
    told.addAll(prompt.read());

    for (List<JsonObject> all : List.of(told, late.read())) {
      for (String event : events) {
        assertThat(
                all.stream()
                    .map(ChangesTest::data)
                    .filter(data -> data.getString("event").equals(event))
                    .map(data -> data.getLong("version"))
                    .toList())
            .as("versions of %s with seed %d", event, seed)
            .hasSize(16)
            .isSorted()
            .doesNotHaveDuplicates();
      }
    }
  }

  @Test
  void shouldPublishTheSameChangesAfterAnEventIsPurged() {
    TestShop shop = TestShop.open(server, "gala");
    ChangeFollower before = new ChangeFollower(server, "&types=order,place");
    ChangeFollower after = new ChangeFollower(server, "&types=order,place");
    succeeded(shop.step(shop.order("Stalls-A-1"), "payments", "{\"payment\":\"p\"}"));
    List<JsonObject> told = before.read();

    shop.delete();
    succeeded(server.delete("/v1/deleted-events/gala"));

    assertThat(after.read()).hasSize(4).isEqualTo(told);
  }

  @Test
  void shouldCompleteALongPollAsSoonAsSomethingChanges() {
    server.createEvent("gala");
    String cursor = new ChangeFollower(server, "").cursor;
    CompletableFuture<Response> waiting =
        CompletableFuture.supplyAsync(
            () -> server.get("/v1/changes?wait=15&after=" + cursor), Thread::startVirtualThread);
    assertThat(server.get("/v1/changes?wait=1&after=" + cursor).list("items")).isEmpty();

    book("gala", "late", "\"Stalls-A-1\"");

    assertThat(waiting.join().body()).contains("place.booked");
  }

  private Iterator<String> stream(HttpClient client, String key, String lastId)
      throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(
                URI.create("http://127.0.0.1:" + server.port() + "/v1/changes/stream"))
            .headers("Authorization", "Bearer " + key, "Last-Event-ID", lastId)
            .build();
    return client
        .send(request, HttpResponse.BodyHandlers.ofLines())
        .body()
        .filter(line -> line.matches("(data|id): .*"))
        .iterator();
  }

  @Test
  @Timeout(60)
  void shouldStreamFromTheLastIdUntilTheKeyIsRevoked() throws IOException, InterruptedException {
    server.createEvent("gala");
    String key =
        (String)
            succeeded(server.post("/v1/keys", "{\"name\":\"books\",\"role\":\"reader\"}"))
                .json("key");
    HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    try {
      Iterator<String> first = stream(client, key, "now");
      book("gala", "a", "\"Stalls-A-1\"");
      assertThat(first.next()).startsWith("data: {").contains("Stalls-A-1");
      String id = first.next().substring("id: ".length());
      book("gala", "b", "\"Stalls-A-2\"");

      Iterator<String> second = stream(client, key, id);
      assertThat(second.next()).contains("Stalls-A-2");
      second.next();
      succeeded(server.delete("/v1/keys/books"));
      book("gala", "c", "\"Stalls-A-3\"");

      assertThat(second.hasNext()).isFalse();
    } finally {
      client.shutdownNow();
    }
  }

  @Test
  void shouldRejectACursorOfAnotherHistory() {
    assertThat(server.get("/v1/changes?after=abc.1.1.1").code()).isEqualTo("CURSOR_FOREIGN");
    assertThat(server.get("/v1/changes?after=17").code()).isEqualTo("QUERY_INVALID");
    assertThat(server.get("/v1/changes?types=orders").body()).contains("order.paid");
  }
}
