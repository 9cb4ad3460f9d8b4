package io.seatkeeper.server.moves.shards;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.seatkeeper.core.command.Command.CreateEvent;
import io.seatkeeper.core.command.EventSettings;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.replication.ClusterConfig;
import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.replication.time.AdjustableTime;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Shards that are added to a node that began standalone. */
@Tag("integration")
class AddedShardTest {
  @AutoClose private TestServer server;

  @BeforeEach
  void start(@TempDir Path data) {
    TestServer standalone = TestServer.start(data);
    standalone.createEvent("gala");
    standalone.close();
    ClusterConfig cluster = ClusterConfig.of("n1", "127.0.0.1:" + FreePort.any(), List.of());
    server =
        standalone.joinedBy(
            TestServer.config(data)
                .withNode(TestServer.stableMember(data, cluster).withTime(new AdjustableTime())));
  }

  private Response book(String event) {
    Response booked =
        server.post("/v1/events/" + event + "/bookings", "{\"objects\":[\"Stalls-A-1\"]}");
    assertThat(booked.status()).as(booked.body()).isEqualTo(201);
    return booked;
  }

  private Response read(String token) {
    return server.send(
        "GET",
        "/v1/events/gala/objects/Stalls-A-1",
        server.secretKey(),
        null,
        Map.of("Seatkeeper-Token", token));
  }

  private List<String> shardsOf(String... events) {
    return Stream.of(events).map(server::shardOf).toList();
  }

  private void passRounds(Runnable eachRound) {
    for (int round = 0; round < 10; round++) {
      eachRound.run();
      server.advance(Duration.ofSeconds(10));
    }
  }

  @Test
  void shouldKeepAGroupOfAnEarlierReleaseTogether() {
    String workspace = server.shard().read(view -> view.workspaces().getFirst().workspace());
    server
        .shard()
        .submit(
            Request.unkeyed(
                new CreateEvent(workspace, "old.1", "", "house", 0, EventSettings.DEFAULT)))
        .join();

    assertThat(server.addShards(2)).containsExactly("s1", "s2");
    List.of("old.2", "opera", "ballet").forEach(server::createEvent);

    assertThat(shardsOf("old.1", "old.2", "opera", "ballet"))
        .containsExactly("main", "main", "s1", "s2");
  }

  @Test
  void shouldKeepCausalTokensValid() {
    String token = book("gala").header("Seatkeeper-Token");

    server.addShards(1);
    server.move("gala", "s1");

    assertThat(read(token).json("status")).isEqualTo("booked");
    assertThat(read(token.replace(".main.", ".s2.")).code()).isEqualTo("NOT_CAUGHT_UP");
  }

  @Test
  void shouldContinueTheFeedFromAnEarlierCursor() {
    Object cursor = server.get("/v1/changes").json("cursor");

    server.addShards(1);
    server.createEvent("opera");
    book("opera");

    Response page = server.get("/v1/changes?after=" + cursor);
    assertThat(page.body()).contains("opera", "Stalls-A-1").doesNotContain("gala");
    Response next = server.get("/v1/changes?after=" + page.json("cursor") + ".7z");
    assertThat(next.list("items")).isEmpty();
    assertThat(next.json("cursor"))
        .as("the position in a shard that is not open yet")
        .asString()
        .endsWith(".7z");
  }

  @Test
  void shouldMoveOnlyQuietGroups() {
    List.of("opera", "ballet", "rock").forEach(server::createEvent);
    server.addShards(1);

    passRounds(
        () -> server.patch("/v1/events/rock", "{\"name\":\"" + server.time().millis() + "\"}"));

    assertThat(shardsOf("gala", "opera", "ballet", "rock"))
        .containsExactly("main", "s1", "s1", "main");
  }

  @Test
  void shouldNotMoveAGroupThatGoesOnSaleSoon() {
    TestShop.succeeded(
        server.post(
            "/v1/events", JsonObject.of("key", "opera", "chart", "house", "draft", true).encode()));
    String opens = server.time().instant().plus(Duration.ofMinutes(30)).toString();
    TestShop.succeeded(
        server.put(
            "/v1/events/opera/sale/schedule",
            JsonObject.of("onSaleAt", opens, "timeZone", "UTC").encode()));
    server.addShards(1);

    passRounds(() -> {});

    assertThat(shardsOf("gala", "opera")).containsExactly("s1", "main");
  }

  @Test
  void shouldStopRebalancingAfterADay() {
    server.createEvent("opera");
    server.addShards(1);
    server.advance(Duration.ofHours(25));

    passRounds(() -> {});

    assertThat(shardsOf("gala", "opera")).containsOnly("main");
  }

  @Test
  void shouldStartANewReceiptSeriesForAKeyReusedOnAnEarlierShard() {
    server.addShards(1);
    TestShop first = TestShop.open(server, "opera");
    assertThat(receiptOfNewOrder(first)).contains("OPERA-000001");
    server.move("opera", "main");
    first.delete();

    assertThat(receiptOfNewOrder(TestShop.open(server, "opera"))).contains("OPERA/2-000001");
  }

  private String receiptOfNewOrder(TestShop shop) {
    TestShop.Opened order = shop.order("Stalls-A-1");
    TestShop.succeeded(shop.step(order, "payments", "{\"payment\":\"charge\"}"));
    return server.get(shop.path("/orders/" + order.order() + "/receipt")).body();
  }

  @Test
  void shouldKeepAnOperatorsMoveOnceBalanced() {
    server.createEvent("opera");
    server.addShards(1);
    passRounds(() -> {});

    server.move("opera", "main");
    passRounds(() -> {});

    assertThat(shardsOf("gala", "opera")).containsOnly("main");
  }

  @Test
  void shouldKeepAnOperatorsMoveWhileRebalancing() {
    server.createEvent("opera");
    server.addShards(1);

    server.move("opera", "s1");
    server.move("opera", "main");
    passRounds(() -> {});

    assertThat(shardsOf("gala", "opera")).containsExactly("s1", "main");
  }

  @Test
  void shouldRebalanceAfterARejectedBackup(@TempDir Path target) throws IOException {
    server.createEvent("opera");
    server.addShards(1);
    Files.createFile(target.resolve("earlier"));

    server
        .admin(setup -> assertThatThrownBy(() -> setup.backup(target)))
        .hasMessageContaining("not empty");
    passRounds(() -> {});

    assertThat(server.shardOf("opera")).isEqualTo("s1");
  }

  @Test
  void shouldSpreadGroupsThatAreCreatedAtOnce() {
    server.addShards(1);
    String[] events =
        IntStream.range(0, 15).mapToObj(number -> "e" + number).toArray(String[]::new);

    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      Stream.of(events).forEach(event -> threads.execute(() -> server.createEvent(event)));
    }

    assertThat(Collections.frequency(shardsOf(events), "s1")).isBetween(5, 11);
  }
}
