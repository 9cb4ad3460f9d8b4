package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.systemtests.lab.Haproxy;
import io.seatkeeper.testsupport.Until;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Where HAProxy, as it is configured for operators, sends changes. The nodes are played: each
 * answers with its name.
 */
@Timeout(180)
class HaproxyLeaderTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final String HOLDS = "/v1/events/gala/holds";
  private static final String TOKENS = "/v1/hold-tokens";
  private static final String SLOW = "/v1/events/other/orders/A1/payment";
  private static final String PAYMENT = "/v1/events/gala/orders/A1/payment";
  private static final String BUYER = "/v1/events/gala/orders/A1/buyer";
  private static final String REJECTED = "/v1/events/gala/purchases";
  private static final int BUSY_REQUESTS = 48;
  private static final int IN_A_ROW = 12;
  private static final int NODE_CONNECTIONS = 4;

  @TempDir private Path folder;
  @AutoClose private final Vertx vertx = Vertx.vertx();

  @AutoClose
  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  @AutoClose private Haproxy haproxy;
  private final Map<String, HttpServer> nodes = new HashMap<>();
  private final AtomicInteger paymentsAtLeader = new AtomicInteger();
  private List<URI> urls;
  private volatile String leader = "n2";
  private volatile boolean rejects;
  private volatile boolean followersRefuse;
  private final CompletableFuture<Void> paid = new CompletableFuture<>();

  @BeforeEach
  void learnTheLeader() throws IOException {
    urls = Stream.of("n1", "n2", "n3").map(this::play).toList();
    start(Map.of());
  }

  /** The client waits for its requests when it closes. */
  @AfterEach
  void answerPayments() {
    paid.complete(null);
  }

  private void start(Map<String, String> settings) throws IOException {
    haproxy = Haproxy.start(folder.resolve("log"), urls, settings);
    haproxy.awaitNodes();
    awaitChangesAt("n2");
  }

  @Test
  void shouldFollowTheNextLeader() {
    leader = "n3";

    awaitChangesAt("n3");
  }

  @Test
  void shouldFollowALeaderAmongNineNodes() throws IOException {
    haproxy.close();
    urls =
        Stream.concat(urls.stream(), IntStream.rangeClosed(4, 9).mapToObj(node -> play("n" + node)))
            .toList();
    start(Map.of());

    leader = "n9";

    awaitChangesAt("n9");
  }

  @Test
  void shouldSpreadReadsAndJoins() {
    assertThat(afterEachChange("GET", "/v1/events/gala/objects")).containsAnyOf("n1", "n3");
    assertThat(afterEachChange("POST", "/v1/events/gala/line")).containsAnyOf("n1", "n3");
  }

  @Test
  void shouldSpreadWhileTheLeaderRejectsRequests() {
    rejects = true;

    assertThat(afterEachChange("POST", HOLDS)).containsAnyOf("n1", "n3");
  }

  @Test
  void shouldKeepOrdersWithALeaderThatRejectsAFew() {
    Until.holds(
        "orders go to the leader",
        TIMEOUT,
        () ->
            IntStream.range(0, IN_A_ROW)
                .allMatch(
                    _ -> ask("PUT", BUYER).equals("n2") && ask("POST", REJECTED).equals("n2")));
  }

  @Test
  void shouldSpreadOrdersWhileTheLeaderRejectsMany() {
    Until.holds(
        "an order goes to a follower although the leader has just answered",
        TIMEOUT,
        () -> {
          IntStream.range(0, 5 * IN_A_ROW)
              .mapToObj(_ -> send("POST", REJECTED))
              .toList()
              .forEach(CompletableFuture::join);
          return IntStream.range(0, IN_A_ROW)
                  .mapToObj(_ -> ask("PUT", BUYER))
                  .dropWhile(node -> !node.equals("n2"))
                  .distinct()
                  .count()
              > 1;
        });
  }

  @Test
  void shouldSpreadHoldsFromALeaderThatRespondsAndRejects() {
    Until.holds(
        "holds go to the others between orders that go to the leader",
        TIMEOUT,
        () -> {
          ask("POST", REJECTED);
          return ask("PUT", BUYER).equals("n2")
              && IntStream.range(0, IN_A_ROW).anyMatch(_ -> isSpreadBetweenOrders());
        });
  }

  private boolean isSpreadBetweenOrders() {
    return !ask("POST", HOLDS).equals("n2")
        && IntStream.range(0, IN_A_ROW).allMatch(_ -> ask("PUT", BUYER).equals("n2"));
  }

  @Test
  void shouldReturnToTheLeaderWhileFollowersReject() {
    followersRefuse = true;
    rejects = true;
    Until.holds("changes are spread", TIMEOUT, () -> !ask("POST", HOLDS).equals("n2"));

    rejects = false;

    awaitChangesAt("n2");
  }

  @Test
  void shouldLoseNoChangeWithTheLeader() {
    Objects.requireNonNull(nodes.get("n2")).close().await();

    assertThat(afterEachChange("POST", HOLDS)).isSubsetOf("n1", "n3");
  }

  @Test
  void shouldRejectNewPurchasesButQueueThoseInProgressWhileAllConnectionsAreInUse()
      throws IOException {
    haproxy.close();
    start(Map.of("SEATKEEPER_LB_NODE_CONNECTIONS", String.valueOf(NODE_CONNECTIONS)));
    List<CompletableFuture<HttpResponse<String>>> payments =
        IntStream.rangeClosed(0, 3 * NODE_CONNECTIONS).mapToObj(_ -> send("POST", SLOW)).toList();
    Until.holds("a payment is queued", () -> haproxy.queued() > 0);

    HttpResponse<String> token = send("POST", TOKENS).join();
    paid.complete(null);

    assertThat(token.statusCode()).isEqualTo(503);
    assertThat(new JsonObject(token.body()).getString("code")).isEqualTo("OVERLOADED");
    assertThat(token.headers().firstValueAsLong("Retry-After").orElse(0)).isBetween(1L, 10L);
    assertThat(payments).allMatch(payment -> payment.join().statusCode() == 200);
    assertThat(send("POST", TOKENS).join().statusCode()).isEqualTo(200);
  }

  @Test
  void shouldSendOrdersButNoHoldsToABusyLeader() {
    Until.holds(
        "the leader is busy",
        TIMEOUT,
        () -> {
          ask("PUT", BUYER);
          var _ = send("POST", PAYMENT);
          return paymentsAtLeader.get() >= BUSY_REQUESTS;
        });

    Until.holds(
        "orders go to the leader, and holds to the others",
        TIMEOUT,
        () ->
            IntStream.range(0, IN_A_ROW)
                .allMatch(_ -> ask("PUT", BUYER).equals("n2") && !ask("POST", HOLDS).equals("n2")));
  }

  private void awaitChangesAt(String node) {
    Until.holds(
        "all changes go to " + node,
        TIMEOUT,
        () -> IntStream.range(0, IN_A_ROW).allMatch(_ -> ask("POST", HOLDS).equals(node)));
  }

  /** Who answers a request, while changes keep coming. */
  private List<String> afterEachChange(String method, String path) {
    List<String> answers = new ArrayList<>();
    for (int time = 0; time < IN_A_ROW; time++) {
      ask("POST", HOLDS);
      answers.add(ask(method, path));
    }
    return answers;
  }

  private String ask(String method, String path) {
    return send(method, path).join().body();
  }

  private CompletableFuture<HttpResponse<String>> send(String method, String path) {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + haproxy.port() + path))
            .method(method, BodyPublishers.noBody())
            .build();
    return client.sendAsync(request, BodyHandlers.ofString());
  }

  private URI play(String name) {
    HttpServer server =
        vertx
            .createHttpServer()
            .requestHandler(request -> answer(name, request))
            .listen(0, "127.0.0.1")
            .await();
    nodes.put(name, server);
    return URI.create("http://127.0.0.1:" + server.actualPort());
  }

  private void answer(String name, HttpServerRequest request) {
    if (name.equals(leader) && List.of(HOLDS, BUYER).contains(request.path())) {
      request.response().putHeader("seatkeeper-leader", "true").setStatusCode(rejects ? 503 : 200);
    }
    if (name.equals(leader)
        ? request.path().equals(REJECTED)
        : followersRefuse && request.path().equals(HOLDS)) {
      request.response().setStatusCode(503);
    }
    if (name.equals(leader) && request.path().equals(PAYMENT)) {
      paymentsAtLeader.incrementAndGet();
    }
    if (List.of(SLOW, PAYMENT).contains(request.path())) {
      var _ = paid.thenRun(() -> request.response().end(name));
    } else {
      request.response().end(name);
    }
  }
}
