package io.seatkeeper.server.requests;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.ServerConfig;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestVenue;
import io.seatkeeper.server.telemetry.CapturedLog;
import io.seatkeeper.server.telemetry.Telemetry;
import io.seatkeeper.testsupport.Started;
import io.seatkeeper.testsupport.Until;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What requests are called, in answers and in the log. */
@ResourceLock(CapturedLog.LOCK)
class RequestIdTest {
  private static final String MADE = "[0-9a-f]{16}";

  @Started private static TestServer server;

  @BeforeAll
  static void start() {
    server.createEvent("show");
  }

  @Test
  void shouldEchoTheCallersRequestId() {
    Response answer = ask("/v1/events/show", "shop-7_Checkout");

    assertThat(answer.status()).isEqualTo(200);
    assertThat(answer.header("X-Request-Id")).isEqualTo("shop-7_Checkout");
  }

  @Test
  void shouldGenerateAnIdForEachRequestWithoutOne() {
    Set<String> ids = new HashSet<>();
    for (int request = 0; request < 10; request++) {
      String id = server.get("/v1/events/show").header("X-Request-Id");
      assertThat(id).matches(MADE);
      ids.add(id);
    }

    assertThat(ids).hasSize(10);
  }

  @Test
  void shouldIncludeTheIdInProblems() {
    Response answer = ask("/v1/events/none", "r-404");

    assertThat(answer.status()).isEqualTo(404);
    assertThat(answer.json("requestId")).isEqualTo("r-404");
    assertThat(answer.header("X-Request-Id")).isEqualTo("r-404");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "10.0.0.7",
        "fe80::1",
        "ann@example.org",
        "two words",
        "\"quoted\"",
        "sk_test_ABCDEFGHIJKLMNOPQRSTUVWXYZabcdef",
        "0123456789012345678901234567890123456789012345678"
      })
  void shouldReplaceAnUnsafeRequestId(String given) {
    assertThat(ask("/v1/events/show", given).header("X-Request-Id")).matches(MADE);
  }

  @Test
  void shouldLogOneLinePerFailedRequestAndNoneForSuccesses(@TempDir Path other) {
    ServerConfig patient =
        TestServer.config(other).withTelemetry(Telemetry.DEFAULT.withSlowRequestMillis(0));
    try (CapturedLog log = new CapturedLog();
        TestServer node = TestServer.start(patient)) {
      node.createEvent("show");
      String token = node.token();

      Response good = hold(node, token, "r-good");
      pause(node);
      Response rejected = hold(node, token, "r-503");

      assertThat(good.status()).isEqualTo(201);
      assertThat(rejected.json("requestId")).isEqualTo("r-503");
      assertThat(linesOf(log, "r-503", "POST /v1/events/{event}/holds failed: 503 SALE_PAUSED"))
          .singleElement()
          .satisfies(line ->
              assertThat(line)
                  .containsEntry("level", "WARN")
                  .containsEntry("route", "/v1/events/{event}/holds")
                  .containsEntry("shard", "main")
                  .containsEntry("code", "SALE_PAUSED"));
      assertThat(log.json()).doesNotContain("r-good");
    }
  }

  @Test
  void shouldNotLogANodeThatIsNotReadyAsAFailure(@TempDir Path other) {
    try (CapturedLog log = new CapturedLog();
        TestServer node = TestServer.start(other)) {
      node.createEvent("show");
      String drain = "/v1/cluster/nodes/node/drain";
      node.put(drain, "{\"draining\":true}");

      assertThat(node.get("/health/ready").status()).isEqualTo(503);

      pause(node);
      hold(node, node.token(), "r-later");
      assertThat(linesOf(log, "r-later", "failed: 503")).hasSize(1);
      assertThat(log.json()).doesNotContain("/health/ready failed");
    }
  }

  @Test
  void shouldLogOnlyACountOfFailuresBeyondTheLimit(@TempDir Path other) {
    try (CapturedLog log = new CapturedLog();
        TestServer node = TestServer.start(other)) {
      node.createEvent("show");
      pause(node);
      String token = node.token();

      Until.holds(
          "a line has their number",
          () -> {
            Stream.generate(() ->
                    CompletableFuture.runAsync(
                        () -> hold(node, token, "r-storm"), Thread::startVirtualThread))
                .limit(200)
                .toList()
                .forEach(CompletableFuture::join);
            return !log.lines("more failed or slow requests were not logged").isEmpty();
          });

      assertThat(linesOf(log, "r-storm", "holds failed: 503")).hasSizeGreaterThanOrEqualTo(100);
    }
  }

  @Test
  void shouldLogSlowRequests(@TempDir Path other) {
    ServerConfig config =
        TestServer.config(other).withTelemetry(Telemetry.DEFAULT.withSlowRequestMillis(1));
    try (CapturedLog log = new CapturedLog();
        TestServer slow = TestServer.start(config)) {
      // A drawing is read and logged in more than a millisecond.
      Map<String, String> headers = new HashMap<>(TestServer.freshKey());
      headers.put("X-Request-Id", "r-slow");
      slow.send("POST", "/v1/charts/house", slow.secretKey(), TestVenue.DRAWING, headers);

      assertThat(linesOf(log, "r-slow", "POST /v1/charts/{chart} was slow: 201")).hasSize(1);
    }
  }

  private static List<Map<String, Object>> linesOf(CapturedLog log, String id, String message) {
    return log.lines(message).stream().filter(line -> id.equals(line.get("requestId"))).toList();
  }

  private static Response ask(String path, String id) {
    return server.send("GET", path, server.secretKey(), null, Map.of("X-Request-Id", id));
  }

  private static void pause(TestServer node) {
    String body = "{\"state\":\"paused\"}";
    node.put("/v1/events/show/sale/state", body);
  }

  private static Response hold(TestServer node, String token, String id) {
    Map<String, String> headers = new HashMap<>(TestServer.freshKey());
    headers.put("X-Request-Id", id);
    String body = "{\"holdToken\":\"" + token + "\",\"objects\":[\"Stalls-A-1\"]}";
    return node.send("POST", "/v1/events/show/holds", node.publicKey(), body, headers);
  }
}
