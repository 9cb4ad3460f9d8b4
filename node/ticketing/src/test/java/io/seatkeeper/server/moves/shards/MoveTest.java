package io.seatkeeper.server.moves.shards;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.seatkeeper.replication.cluster.ClusterSetup;
import io.seatkeeper.replication.peer.PeerRejectedException;
import io.seatkeeper.server.http.MovingNode;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.testsupport.Until;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A group moves whole or stays whole, wherever its driver is lost. */
class MoveTest {
  private static final int ENOUGH = 100_000;

  @TempDir static Path directory;

  @AutoClose private static MovingNode node;
  private static TestServer server;

  @BeforeAll
  static void start() throws IOException {
    node = new MovingNode(directory.resolve("n1"));
    server = node.server();
  }

  @Test
  void shouldFinishAMoveWhoseDriverIsLostAtAnyStep() throws InterruptedException {
    server.createEvent("opera");
    Response booked = book("opera", "Stalls-A-1", "first");
    for (PlacementGroupMoveStep step :
        List.of(
            PlacementGroupMoveStep.BEGUN,
            PlacementGroupMoveStep.FROZEN,
            PlacementGroupMoveStep.COPIED,
            PlacementGroupMoveStep.ACTIVATED,
            PlacementGroupMoveStep.FINISHED)) {
      String from = node.placement("opera").shard();
      String to = other(from);
      int lostBefore = node.lost();
      node.loseAfter(step);

      node.move("opera", to);

      // The order is answered once the catalogue says so, which the driver hears a moment later.
      Until.holds("driver lost after " + step, () -> node.lost() == lostBefore + 1);
      assertThat(node.placement("opera").shard()).isEqualTo(to);
      assertThat(node.selling("opera")).containsExactly(to);
      Response again = book("opera", "Stalls-A-1", "first");
      assertThat(again.status()).isEqualTo(201);
      assertThat(again.header("Seatkeeper-Repeated")).isEqualTo("true");
      assertThat(again.body()).isEqualTo(booked.body());
      assertThat(book("opera", "Stalls-A-1", "second-" + step).status()).isEqualTo(409);
    }
    String there = node.placement("opera").shard();
    Until.holds("the source forgets", () -> node.having("opera").equals(List.of(there)));
  }

  @Test
  void shouldKeepTheRemainingTimeOfHolds() throws InterruptedException {
    server.createEvent("ballet");
    String token = server.token();
    Response held =
        server.post(
            "/v1/events/ballet/holds",
            "{\"holdToken\":\"" + token + "\",\"objects\":[\"Stalls-A-2\"]}",
            server.publicKey());
    long before = held.number("remainingMillis");

    node.move("ballet", other(node.placement("ballet").shard()));

    Response state = server.get("/v1/hold-tokens/" + token);
    assertThat(state.status()).isEqualTo(200);
    assertThat(state.list("objects")).hasSize(1);
    assertThat(state.number("remainingMillis"))
        .isLessThanOrEqualTo(before)
        .isGreaterThan(before - 60_000);
    Response booked =
        server.post(
            "/v1/events/ballet/bookings",
            "{\"holdToken\":\"" + token + "\",\"objects\":[\"Stalls-A-2\"]}",
            server.publicKey());
    assertThat(booked.status()).isEqualTo(201);
  }

  @Test
  void shouldCreateLaterEventsOfTheGroupWhereItIs() throws InterruptedException {
    server.createEvent("season");
    String to = other(node.placement("season").shard());
    node.move("season", to);

    server.createEvent("season.second");

    assertThat(node.having("season.second")).containsExactly(to);
    assertThat(server.patch("/v1/events/season", "{\"name\":\"Moved\"}").json("name"))
        .isEqualTo("Moved");
    assertThat(server.get("/v1/events/season/objects").status()).isEqualTo(200);
  }

  @Test
  void shouldHideTheMoveFromConcurrentBuyers() throws InterruptedException {
    server.createEvent("concert");
    node.loseAfter(PlacementGroupMoveStep.FROZEN);
    CompletableFuture<Void> moving =
        CompletableFuture.runAsync(() -> move("concert"), Thread::startVirtualThread);
    Until.holds("the group is frozen", () -> node.selling("concert").isEmpty());

    Response booked = book("concert", "Stalls-A-3", "meanwhile");

    assertThat(booked.status()).isEqualTo(201);
    // The group sells at its new place a moment before the catalogue says so.
    moving.join();
    assertThat(node.selling("concert")).containsExactly(node.placement("concert").shard());
  }

  @Test
  void shouldReportNothingFromTheCopyThatAMoveLeavesBehind() {
    TestShop shop = TestShop.open(server, "reported");
    TestShop.Opened order = shop.order("Stalls-A-1");
    TestShop.succeeded(shop.step(order, "payments", "{\"payment\":\"charge\"}"));
    TestShop.succeeded(shop.step(order, "cancellation", "{}"));
    node.holdAfter(PlacementGroupMoveStep.ACTIVATED);
    CompletableFuture<Void> moving =
        CompletableFuture.runAsync(() -> move("reported"), Thread::startVirtualThread);
    Until.holds("the group is on both shards", node::isHeld);

    try {
      assertThat(server.get("/v1/refunds-due").body()).contains(order.order());
      TestShop.succeeded(shop.step(order, "refunds", "{\"refund\":\"back\"}"));

      assertThat(server.get("/v1/refunds-due").list("items")).isEmpty();
    } finally {
      node.goOn();
      moving.join();
    }
  }

  @Test
  void shouldRejectABackupMeanwhile() throws IOException {
    server.createEvent("copied");
    node.holdAfter(PlacementGroupMoveStep.FROZEN);
    CompletableFuture<Void> moving =
        CompletableFuture.runAsync(() -> move("copied"), Thread::startVirtualThread);
    Until.holds("the group is frozen", () -> node.selling("copied").isEmpty());
    Path backup = directory.resolve("backup");

    try (ClusterSetup operator = node.operator()) {
      assertThatThrownBy(() -> operator.backup(backup))
          .isInstanceOf(PeerRejectedException.class)
          .hasMessageContaining("Group copied is moving")
          .hasMessageContaining("try again when the move is complete");

      node.goOn();
      moving.join();
      assertThat(Files.exists(backup)).isFalse();
      assertThat(operator.backup(backup).snapshots()).containsKeys("main", "s1", "s2");
    }
  }

  @Test
  void shouldUndoAMoveThatTheDestinationRejects() throws InterruptedException {
    server.createEvent("circus");
    book("circus", "Stalls-A-4", "circus-1");
    String home = node.placement("circus").shard();
    String away = other(home);
    for (PlacementGroupMoveStep step :
        List.of(
            PlacementGroupMoveStep.FROZEN,
            PlacementGroupMoveStep.KEPT_OUT,
            PlacementGroupMoveStep.UNFROZEN)) {
      node.remember(away, 1);
      node.loseAfter(step);

      assertThatThrownBy(() -> node.move("circus", away))
          .isInstanceOf(PeerRejectedException.class)
          .hasMessageContaining("was not moved");

      node.remember(away, ENOUGH);
      assertThat(node.placement("circus").shard()).isEqualTo(home);
      assertThat(node.selling("circus")).containsExactly(home);
      assertThat(book("circus", "Stalls-A-4", "circus-1").header("Seatkeeper-Repeated"))
          .isEqualTo("true");
    }

    node.move("circus", away);
    Until.holds("the source forgets", () -> node.having("circus").equals(List.of(away)));
    node.remember(home, 1);
    assertThatThrownBy(() -> node.move("circus", home)).isInstanceOf(PeerRejectedException.class);
    node.remember(home, ENOUGH);
    assertThat(node.selling("circus")).containsExactly(away);
    node.move("circus", home);
    assertThat(node.selling("circus")).containsExactly(home);
  }

  @Test
  void shouldContinueTheAuditLogOnTheNewShard() throws InterruptedException {
    server.createEvent("trail");
    for (int seat = 1; seat <= 3; seat++) {
      assertThat(book("trail", "Stalls-A-" + seat, "trail-" + seat).status()).isEqualTo(201);
      String from = node.placement("trail").shard();
      node.move("trail", other(from));
      Until.holds("forgotten", () -> node.having("trail").equals(List.of(other(from))));
    }
    List<String> expected =
        List.of(
            "event-created",
            "booked",
            "event-moved_here",
            "booked",
            "event-moved_here",
            "booked",
            "event-moved_here");

    assertThat(auditLog("limit=1000")).isEqualTo(expected);
    assertThat(auditLog("limit=2")).isEqualTo(expected);
    assertThat(auditLog("limit=2&direction=newest")).isEqualTo(expected.reversed());
  }

  private static List<String> auditLog(String query) {
    List<String> seen = new ArrayList<>();
    long lastVersion = 0;
    String after = "";
    do {
      Response page = server.get("/v1/events/trail/audit?" + query + after);
      assertThat(page.status()).as(page.body()).isEqualTo(200);
      for (Object item : page.list("items")) {
        Map<?, ?> change = (Map<?, ?>) item;
        seen.add(String.valueOf(change.get("what")));
        long version = ((Number) Objects.requireNonNull(change.get("version"))).longValue();
        assertThat(version).isNotEqualTo(lastVersion);
        lastVersion = version;
      }
      Object next = page.json().get("next");
      after = next == null ? "" : "&after=" + ((Number) next).longValue();
    } while (!after.isEmpty());
    return seen;
  }

  @Test
  @Timeout(180)
  void shouldSendAWholeMapToEarlierWatchers() throws IOException, InterruptedException {
    server.createEvent("watched");
    HttpClient client = HttpClient.newHttpClient();
    try {
      BufferedReader before = watch(client, null);
      String lastId = null;
      String line = before.readLine();
      while (!"event: snapshot".equals(line)) {
        lastId = line.startsWith("id: ") ? line.substring(4) : lastId;
        line = before.readLine();
      }
      node.move("watched", other(node.placement("watched").shard()));

      List<String> rest = before.lines().toList();
      assertThat(rest).noneMatch(text -> text.contains("\"ended\""));
      BufferedReader after = watch(client, lastId);
      assertThat(after.lines().filter(text -> text.startsWith("event: ")).limit(4))
          .containsExactly("event: resync", "event: snapshot", "event: sale", "event: prices");
      book("watched", "Stalls-A-1", "watched-1");
      assertThat(after.lines().filter(text -> text.startsWith("event: ")).findFirst())
          .hasValue("event: changes");
    } finally {
      // An orderly close would wait for the answers to end.
      client.shutdownNow();
    }
  }

  private static BufferedReader watch(HttpClient client, @Nullable String lastId)
      throws IOException, InterruptedException {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(
                URI.create("http://localhost:" + server.port() + "/v1/events/watched/changes"))
            .timeout(Duration.ofSeconds(60));
    if (lastId != null) {
      request.header("Last-Event-ID", lastId);
    }
    HttpResponse<InputStream> response =
        client.send(request.build(), HttpResponse.BodyHandlers.ofInputStream());
    assertThat(response.statusCode()).isEqualTo(200);
    return new BufferedReader(new InputStreamReader(response.body(), UTF_8));
  }

  @Test
  void shouldRejectAMoveToNowhere() {
    server.createEvent("nowhere");

    assertThatThrownBy(() -> node.move("nowhere", "s9")).hasMessageContaining("no shard s9");
    assertThatThrownBy(() -> node.move("nowhere", "main")).hasMessageContaining("no shard main");
    assertThatThrownBy(() -> node.move("nowhere", node.placement("nowhere").shard()))
        .hasMessageContaining("already on that shard");
    assertThatThrownBy(() -> node.move("nobody", "s1")).hasMessageContaining("nobody");
  }

  private static void move(String group) {
    try {
      node.move(group, other(node.placement(group).shard()));
    } catch (InterruptedException e) {
      throw new AssertionError("interrupted", e);
    }
  }

  private static String other(String shard) {
    return shard.equals("s1") ? "s2" : "s1";
  }

  private static Response book(String event, String seat, String key) {
    return server.send(
        "POST",
        "/v1/events/" + event + "/bookings",
        server.secretKey(),
        "{\"objects\":[\"" + seat + "\"]}",
        Map.of("Idempotency-Key", key));
  }
}
