package io.seatkeeper.server.gateway;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.server.pipeline.HttpBounds;
import io.seatkeeper.server.ratelimits.Rate;
import io.seatkeeper.server.requests.AllowedOrigins;
import io.seatkeeper.server.requests.TrustedProxies;
import io.seatkeeper.testsupport.Until;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;

/** A gateway before two data nodes that do as they are told. */
@Timeout(180)
abstract class GatewayCase {
  private static final long ANSWER_MILLIS = 2_000;

  private final Vertx vertx = Vertx.vertx();
  final HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final int metricsPort = FreePort.any();
  FakeDataNode first;
  FakeDataNode second;
  private GatewayServer gateway;

  @BeforeEach
  void start() throws Exception {
    first = new FakeDataNode(vertx);
    second = new FakeDataNode(vertx);
    gateway =
        GatewayServer.start(
            new GatewayConfig(
                "127.0.0.1",
                0,
                List.of(first.address(), second.address()),
                null,
                answerMillis(),
                2,
                HttpBounds.DEFAULT,
                new Rate(1, 3),
                TrustedProxies.NONE,
                AllowedOrigins.ALL));
    gateway
        .metricsPort()
        .open(new InetSocketAddress(InetAddress.getLoopbackAddress(), metricsPort));
    awaitReadyNodes(2);
  }

  @AfterEach
  void stop() {
    gateway.close();
    client.shutdownNow();
    vertx.close().toCompletionStage().toCompletableFuture().join();
  }

  long answerMillis() {
    return ANSWER_MILLIS;
  }

  Socket say(String text) throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), gateway.port());
    socket.setSoTimeout(10_000);
    socket.getOutputStream().write(text.getBytes(US_ASCII));
    return socket;
  }

  void each(Consumer<FakeDataNode> change) {
    change.accept(first);
    change.accept(second);
  }

  void eachTreats(Handler<HttpServerRequest> treatment) {
    each(node -> node.treating(treatment));
  }

  List<String> asked() {
    return Stream.concat(first.requests().stream(), second.requests().stream()).toList();
  }

  void awaitReadyNodes(int count) {
    await(
        count + " nodes are ready",
        () -> metrics().contains("seatkeeper_gateway_nodes_ready " + count + ".0"));
  }

  HttpResponse<String> get(String path) throws IOException, InterruptedException {
    return client.send(request(path).build(), BodyHandlers.ofString());
  }

  int status(String path) {
    try {
      return get(path).statusCode();
    } catch (IOException | InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  String metrics() {
    URI url = URI.create("http://127.0.0.1:" + metricsPort + "/metrics");
    try {
      return client.send(HttpRequest.newBuilder(url).build(), BodyHandlers.ofString()).body();
    } catch (IOException | InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  String body(String path) {
    try {
      return get(path).body();
    } catch (IOException | InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  HttpResponse<String> post(String path, String body, String key)
      throws IOException, InterruptedException {
    HttpRequest.Builder request = request(path).POST(BodyPublishers.ofString(body));
    if (!key.isEmpty()) {
      request.header("idempotency-key", key);
    }
    return client.send(request.build(), BodyHandlers.ofString());
  }

  HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + gateway.port() + path))
        .timeout(Duration.ofSeconds(20));
  }

  static void await(String what, BooleanSupplier condition) {
    Until.holds(what, condition);
  }
}
