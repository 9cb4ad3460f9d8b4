package io.seatkeeper.server.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.metrics.MetricRegistry;
import io.seatkeeper.server.pipeline.HttpBounds;
import io.seatkeeper.server.ratelimits.Rate;
import io.seatkeeper.server.requests.AllowedOrigins;
import io.seatkeeper.server.requests.EventLoopMailbox;
import io.seatkeeper.server.requests.TrustedProxies;
import io.seatkeeper.testsupport.Until;
import io.vertx.core.Context;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.RequestOptions;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What requests take of a gateway is given back, however they end. */
@Timeout(180)
class PlacesTest {
  private final Vertx vertx = Vertx.vertx();
  private final MetricRegistry metricRegistry = new MetricRegistry(TimeSource.SYSTEM);
  private final Promise<Void> connected = Promise.promise();
  private volatile boolean left;

  @AfterEach
  void stop() {
    vertx.close().toCompletionStage().toCompletableFuture().join();
    metricRegistry.close();
  }

  @Test
  void shouldNotOpenAFeedForADisconnectedClient() throws Exception {
    try (FakeDataNode node = new FakeDataNode(vertx)) {
      node.treating(request -> request.response().setChunked(true).write("id: 1\n\n"));
      HttpServer gateway = gateway(node, this::slow);
      Until.holds("the node is ready", () -> meter("gateway_nodes_ready") == 1);
      try (Socket browser = new Socket(InetAddress.getLoopbackAddress(), gateway.actualPort())) {
        ask(browser);
        Until.holds("it watches", () -> meter("watchers") == 1);
      }
      Until.holds("it has left", () -> left);

      connected.complete();

      Until.holds("nobody watches", () -> meter("watchers") == 0);
      assertThat(node.requests()).isEmpty();
    }
  }

  @Test
  void shouldRespondToAFailureAndReleaseItsSlot() throws Exception {
    try (FakeDataNode node = new FakeDataNode(vertx)) {
      HttpServer gateway = gateway(node, _ -> broken());
      Until.holds("the node is ready", () -> meter("gateway_nodes_ready") == 1);
      try (Socket browser = new Socket(InetAddress.getLoopbackAddress(), gateway.actualPort())) {
        ask(browser);

        byte[] answer = browser.getInputStream().readNBytes(12);

        assertThat(new String(answer, StandardCharsets.US_ASCII)).isEqualTo("HTTP/1.1 500");
        assertThat(meter("watchers")).isZero();
      }
    }
  }

  private static void ask(Socket browser) throws IOException {
    String head = "GET /v1/events/e/changes HTTP/1.1\r\nHost: gateway\r\n\r\n";
    browser.getOutputStream().write(head.getBytes(StandardCharsets.US_ASCII));
  }

  private double meter(String name) {
    return metricRegistry
        .scrape()
        .lines()
        .filter(line -> line.startsWith("seatkeeper_" + name + " "))
        .mapToDouble(line -> Double.parseDouble(line.substring(line.indexOf(' '))))
        .sum();
  }

  /** Connects only when it is allowed to. */
  private HttpClient slow(HttpClient client) {
    return (HttpClient)
        Proxy.newProxyInstance(
            HttpClient.class.getClassLoader(),
            new Class<?>[] {HttpClient.class},
            (_, method, arguments) -> {
              assertThat(method.getName()).isEqualTo("request");
              Promise<HttpClientRequest> requestPromise = Promise.promise();
              Context context = vertx.getOrCreateContext();
              RequestOptions options = (RequestOptions) arguments[0];
              connected
                  .future()
                  .onSuccess(_ ->
                      context.runOnContext(
                          _ -> client.request(options).onComplete(requestPromise)));
              return requestPromise.future();
            });
  }

  private static HttpClient broken() {
    return (HttpClient)
        Proxy.newProxyInstance(
            HttpClient.class.getClassLoader(),
            new Class<?>[] {HttpClient.class},
            (_, _, _) -> {
              throw new IllegalStateException("a fault that nobody foresaw");
            });
  }

  private HttpServer gateway(FakeDataNode node, UnaryOperator<HttpClient> feeds) {
    GatewayConfig config =
        new GatewayConfig(
            "127.0.0.1",
            0,
            List.of(node.address()),
            null,
            2_000,
            2,
            HttpBounds.DEFAULT,
            new Rate(1, 3),
            TrustedProxies.NONE,
            AllowedOrigins.ALL);
    HttpClient client = vertx.createHttpClient();
    DataNodes nodes = new DataNodes(config.nodes(), TimeSource.SYSTEM);
    Map<TrafficClass, HttpClient> clients =
        Map.of(
            TrafficClass.REQUESTS,
            client,
            TrafficClass.BEGINNINGS,
            client,
            TrafficClass.FEEDS,
            feeds.apply(client));
    GatewayRequestHandler requestHandler =
        new GatewayRequestHandler(config, vertx, nodes, clients, metricRegistry, TimeSource.SYSTEM);
    nodes.startPolling(vertx, client, false);
    return vertx
        .createHttpServer()
        .connectionHandler(connection -> connection.closeHandler(_ -> left = true))
        .requestHandler(requestHandler.handlerFor(new EventLoopMailbox(vertx.getOrCreateContext())))
        .listen(0, "127.0.0.1")
        .toCompletionStage()
        .toCompletableFuture()
        .join();
  }
}
