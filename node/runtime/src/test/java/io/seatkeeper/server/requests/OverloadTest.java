package io.seatkeeper.server.requests;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.NodeConfig;
import io.seatkeeper.replication.NodeConfig.Batching;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.pipeline.HttpBounds;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node whose log stands still while more and more is asked of it. */
@Isolated
@Tag("integration")
class OverloadTest {
  private static final int QUEUE = 16;
  private static final int CALLERS = 50;
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  @TempDir Path directory;

  private final CountDownLatch gate = new CountDownLatch(1);
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private @Nullable TestServer server;

  @AfterEach
  void stop() {
    gate.countDown();
    if (server != null) {
      server.close();
    }
    threads.shutdownNow();
  }

  @Test
  void shouldRejectQueueOverflowAtOnceAndExecuteTheRestOnce() {
    TestServer busy = stalled(HttpBounds.DEFAULT);
    List<CompletableFuture<Response>> asked =
        IntStream.range(0, CALLERS).mapToObj(caller -> change(busy, caller)).toList();

    until(() -> answered(asked) >= CALLERS - QUEUE - 1);
    List<Response> rejected =
        asked.stream().filter(CompletableFuture::isDone).map(CompletableFuture::join).toList();
    assertThat(rejected).hasSizeLessThan(CALLERS);
    assertThat(rejected).allSatisfy(OverloadTest::assertOverloaded);
    assertThat(busy.shard().status().queuedCommands()).isLessThanOrEqualTo(QUEUE);

    gate.countDown();
    for (int caller = 0; caller < CALLERS; caller++) {
      Response answer = asked.get(caller).join();
      for (int retry = 0; retry < CALLERS && answer.code().equals("OVERLOADED"); retry++) {
        answer = change(busy, caller).join();
      }
      assertThat(answer.status()).as(answer.body()).isEqualTo(200);
    }
    assertThat(busy.get("/v1/events/show/audit?limit=1000&object=T1").list("items"))
        .hasSize(CALLERS + 1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/v1/events/show",
        "/v1/events/show/objects",
        "/v1/events/show/objects/T1",
        "/v1/events/show/report",
        "/health/live",
        "/metrics"
      })
  void shouldKeepServingReadsWhileTheLogStalls(String path) {
    TestServer busy = stalled(HttpBounds.DEFAULT);
    List<CompletableFuture<Response>> asked =
        IntStream.range(0, CALLERS).mapToObj(caller -> change(busy, caller)).toList();
    until(() -> answered(asked) >= CALLERS - QUEUE - 1);

    Response read = busy.get(path);

    assertThat(read.status()).isEqualTo(200);
    assertThat(answered(asked)).isLessThan(CALLERS);
  }

  @Test
  void shouldRejectRequestsBeyondTheInProgressLimit() {
    HttpBounds few =
        new HttpBounds(
            4,
            1 << 20,
            4,
            30_000,
            2000,
            10,
            0,
            HttpBounds.DEFAULT.idleMillis(),
            HttpBounds.DEFAULT.proxyIdleMillis());
    TestServer busy = stalled(few);
    List<CompletableFuture<Response>> asked =
        IntStream.range(0, CALLERS).mapToObj(caller -> change(busy, caller)).toList();

    until(() -> answered(asked) >= CALLERS - 4);

    assertThat(asked.stream().filter(CompletableFuture::isDone).map(CompletableFuture::join))
        .allSatisfy(OverloadTest::assertOverloaded);
    assertOverloaded(busy.get("/v1/events/show"));
    assertThat(busy.get("/health/live").status()).isEqualTo(200);
    assertThat(busy.get("/metrics").status()).isEqualTo(200);
    // One was begun before, three found a place, and the last look was rejected, too.
    int rejected = CALLERS - 3 + 1;
    until(() ->
        busy.get("/metrics")
            .body()
            .contains("seatkeeper_refused_total{reason=\"requests-in-progress\"} " + rejected));
    assertThat(busy.get("/metrics").body())
        .contains(
            "seatkeeper_http_requests_seconds_count{method=\"none\",route=\"none\",status=\"503\"} "
                + rejected);
  }

  @Test
  void shouldServeOthersWhileACrowdWaitsForItsPlacesInLine() {
    int places = 8;
    TestServer busy =
        stalled(
            new HttpBounds(
                places,
                1 << 20,
                4,
                30_000,
                2000,
                10,
                0,
                HttpBounds.DEFAULT.idleMillis(),
                HttpBounds.DEFAULT.proxyIdleMillis()));
    List<CompletableFuture<Response>> asked = new ArrayList<>();
    for (int joined = 1; joined <= 2 * places; joined++) {
      asked.add(CompletableFuture.supplyAsync(() -> join(busy), threads));
      String waiting = "seatkeeper_http_joining " + joined + ".0";
      until(() -> busy.get("/metrics").body().contains(waiting));
    }

    assertThat(busy.get("/v1/events/show").status()).isEqualTo(200);
    assertThat(answered(asked)).isZero();

    gate.countDown();
    assertThat(asked).allSatisfy(answer -> assertThat(answer.join().status()).isEqualTo(201));
  }

  /** A node with a short queue whose log stands still behind its first change. */
  private TestServer stalled(HttpBounds bounds) {
    NodeConfig node =
        NodeConfig.in(directory)
            .withBatching(new Batching(QUEUE, 1 << 20, 64 * 1024, 1, TIMEOUT.toMillis()));
    TestServer started =
        TestServer.start(TestServer.config(directory).withNode(node).withBounds(bounds));
    server = started;
    started.createEvent("show");
    started.send(
        "PUT",
        "/v1/events/show/waiting-room",
        started.secretKey(),
        "{\"on\":true,\"puzzleBits\":0}",
        Map.of());
    var _ = started.shard().subscribe((_, _, _, _) -> awaitGate());
    var _ = change(started, CALLERS);
    until(() -> started.shard().status().entriesInFlight() == 1);
    return started;
  }

  private void awaitGate() {
    try {
      gate.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static Response join(TestServer server) {
    String slip = "A".repeat(43);
    return server.send(
        "POST", "/v1/events/show/line", null, "{\"slip\":\"" + slip + "\"}", Map.of());
  }

  private CompletableFuture<Response> change(TestServer server, int caller) {
    return CompletableFuture.supplyAsync(
        () ->
            server.send(
                "POST",
                "/v1/events/show/status-changes",
                server.secretKey(),
                "{\"objects\":[\"T1\"],\"status\":\"by-" + caller + "\"}",
                Map.of("Idempotency-Key", "caller-" + caller)),
        threads);
  }

  private static long answered(List<CompletableFuture<Response>> asked) {
    return asked.stream().filter(CompletableFuture::isDone).count();
  }

  private static void assertOverloaded(Response response) {
    assertThat(response.status()).isEqualTo(503);
    assertThat(response.code()).isEqualTo("OVERLOADED");
    assertThat(Integer.parseInt(response.header("Retry-After"))).isPositive();
  }

  private static void until(BooleanSupplier condition) {
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    while (!condition.getAsBoolean()) {
      assertThat(System.nanoTime()).isLessThan(deadline);
      LockSupport.parkNanos(Duration.ofMillis(2).toNanos());
    }
  }
}
