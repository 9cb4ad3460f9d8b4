package io.seatkeeper.server.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.replication.tls.TlsFiles;
import io.seatkeeper.server.http.SharedConnection;
import io.seatkeeper.server.http.TestCertificates;
import io.seatkeeper.server.listener.HttpsSettings;
import io.seatkeeper.server.pipeline.HttpBounds;
import io.seatkeeper.server.ratelimits.Rate;
import io.seatkeeper.server.requests.AllowedOrigins;
import io.seatkeeper.server.requests.TrustedProxies;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A gateway to which several people speak over one HTTP/2 connection. */
@Timeout(60)
@Tag("integration")
final class SharedGatewayTest {
  @TempDir private Path folder;
  private final Vertx vertx = Vertx.vertx();
  private final int port = FreePort.any();
  private FakeDataNode node;
  private GatewayServer gateway;

  @BeforeEach
  void start() throws Exception {
    TlsFiles files = TestCertificates.in(folder);
    node = new FakeDataNode(vertx);
    gateway =
        GatewayServer.start(
            new GatewayConfig(
                "127.0.0.1",
                0,
                List.of(node.address()),
                null,
                10_000,
                10,
                HttpBounds.DEFAULT,
                Rate.UNLIMITED,
                TrustedProxies.NONE,
                AllowedOrigins.ALL,
                new HttpsSettings(port, files.certificate(), files.key())));
  }

  @AfterEach
  void stop() {
    gateway.close();
    vertx.close().await();
  }

  @Test
  void shouldForwardABodyOfUnknownLength() {
    try (SharedConnection connection = SharedConnection.secured(vertx, port)) {
      HttpClientRequest request = connection.request(HttpMethod.POST, "/v1/events", Map.of());
      SharedConnection.done(request.setChunked(true).write(Buffer.buffer("{\"key\":")));

      var _ = request.end("\"gala\"}");

      assertThat(SharedConnection.done(request.response()).statusCode()).isEqualTo(200);
      assertThat(node.requests()).containsExactly("POST /v1/events {\"key\":\"gala\"}");
    }
  }

  @Test
  void shouldHideMetricsFromVisitors() {
    try (SharedConnection connection = SharedConnection.secured(vertx, port)) {
      HttpClientRequest request = connection.request(HttpMethod.GET, "/metrics", Map.of());
      var _ = request.end();

      assertThat(SharedConnection.done(request.response()).statusCode()).isEqualTo(404);
      assertThat(node.requests()).isEmpty();
    }
  }

  @Test
  void shouldAbortOnlyTheResponseThatItsDataNodeCannotFinish() {
    node.treating(request -> {
      var _ = request.response().setChunked(true).write("begun");
      if (request.path().equals("/v1/lost")) {
        request.response().write("more").onComplete(_ -> request.connection().close());
      }
    });
    try (SharedConnection connection = SharedConnection.secured(vertx, port)) {
      AtomicLong read = connection.watch("/v1/whole", Map.of());
      HttpClientResponse lost = connection.unread("/v1/lost", Map.of());

      assertThat(lost.body().toCompletionStage().toCompletableFuture())
          .failsWithin(20, TimeUnit.SECONDS);

      assertThat(connection.isClosed()).isFalse();
      assertThat(read.get()).isPositive();
    }
  }
}
