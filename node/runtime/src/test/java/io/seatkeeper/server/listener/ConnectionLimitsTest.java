package io.seatkeeper.server.listener;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.replication.tls.PeerCertificates;
import io.seatkeeper.replication.tls.TlsFiles;
import io.seatkeeper.server.http.SharedConnection;
import io.seatkeeper.server.http.TestCertificates;
import io.seatkeeper.server.overload.AdmissionQueue;
import io.seatkeeper.server.pipeline.HttpBounds;
import io.seatkeeper.server.pipeline.RequestListener;
import io.seatkeeper.server.requests.EventLoopMailbox;
import io.seatkeeper.server.requests.TrustedProxies;
import io.seatkeeper.testsupport.Until;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What proxies may do on a connection, and strangers may not. */
@Timeout(60)
@Tag("integration")
final class ConnectionLimitsTest {
  private static final int MANY = Http2ResetLimit.MAX_RESETS + 50;
  private static final int SHORT_MILLIS = 300;
  private static final int LONG_MILLIS = 600_000;

  @TempDir private static Path folder;
  @AutoClose private static PeerCertificates certificates;
  private static int port;
  private final Vertx vertx = Vertx.vertx();
  private final List<HttpServerRequest> running = new CopyOnWriteArrayList<>();
  private @Nullable Listeners listeners;

  /** Answers GETs, with the beginning of an answer that does not end, and nothing else. */
  private final class Answers implements RequestListener {
    @Override
    public Handler<HttpServerRequest> handlerFor(EventLoopMailbox loop) {
      return request -> {
        if (request.method().equals(HttpMethod.GET)) {
          var _ = request.response().setChunked(true).write("begun");
        } else {
          running.add(request);
        }
      };
    }

    @Override
    public void timeOutRequests(EventLoopMailbox loop) {}

    @Override
    public @Nullable AdmissionQueue newAdmissionQueue(EventLoopMailbox loop) {
      return null;
    }

    @Override
    public void rejectMalformed(HttpServerRequest request) {
      request.connection().close();
    }
  }

  @BeforeAll
  static void certify() throws Exception {
    TlsFiles files = TestCertificates.in(folder);
    certificates = PeerCertificates.ofServer(files.certificate(), files.key());
    port = FreePort.any();
  }

  @AfterEach
  void stop() {
    if (listeners != null) {
      listeners.close();
    }
    vertx.close().await();
  }

  @Test
  void shouldLetATrustedProxyResetManyStreams() throws Exception {
    listen(trusting("127.0.0.1"), HttpBounds.DEFAULT);
    try (SharedConnection connection = SharedConnection.secured(vertx, port)) {
      takeBack(connection, MANY);

      assertThat(connection.unread("/", Map.of()).statusCode()).isEqualTo(200);
    }
  }

  @Test
  void shouldDisconnectAStrangerWhoResetsManyStreams() throws Exception {
    listen(trusting("10.0.0.1"), HttpBounds.DEFAULT);
    try (SharedConnection connection = SharedConnection.secured(vertx, port)) {
      takeBack(connection, Http2ResetLimit.MAX_RESETS);
      assertThat(connection.unread("/", Map.of()).statusCode()).isEqualTo(200);

      takeBack(connection, 1);

      Until.holds("it is closed", connection::isClosed);
    }
  }

  @Test
  void shouldLetStrangersCancelManyResponses() throws Exception {
    listen(trusting("10.0.0.1"), HttpBounds.DEFAULT);
    try (SharedConnection connection = SharedConnection.secured(vertx, port)) {
      for (int leaving = 0; leaving < MANY; leaving++) {
        SharedConnection.done(connection.unread("/", Map.of()).request().reset());
      }

      assertThat(connection.unread("/", Map.of()).statusCode()).isEqualTo(200);
    }
  }

  @Test
  void shouldNotCloseForOnePersonsLargeHeaders() throws Exception {
    listen(trusting("127.0.0.1"), HttpBounds.DEFAULT);
    try (SharedConnection connection = SharedConnection.secured(vertx, port)) {
      connection.unread("/", Map.of());

      connection.unread("/", Map.of("cookie", "~".repeat(60_000)));

      assertThat(connection.unread("/", Map.of()).statusCode()).isEqualTo(200);
    }
  }

  @Test
  void shouldAcceptProxiesThatUseHttp1() throws Exception {
    ConnectionLimits limits = new ConnectionLimits(HttpBounds.DEFAULT, trusting("127.0.0.1"));
    Promise<Void> taken = Promise.promise();
    HttpServer server =
        SharedConnection.done(
            vertx
                .createHttpServer(new HttpServerOptions().setIdleTimeout(75))
                .connectionHandler(connection -> {
                  try {
                    limits.onConnection(connection);
                    taken.complete();
                  } catch (RuntimeException e) {
                    taken.fail(e);
                  }
                })
                .requestHandler(request -> request.response().end())
                .listen(0, "127.0.0.1"));
    try (Socket proxy = new Socket(InetAddress.getLoopbackAddress(), server.actualPort())) {
      proxy.getOutputStream().write("GET / HTTP/1.1\r\nHost: a\r\n\r\n".getBytes(US_ASCII));

      assertThat(taken.future().toCompletionStage()).succeedsWithin(Duration.ofSeconds(20));
    }
  }

  @Test
  void shouldCloseAStrangersIdleConnection() throws Exception {
    listen(trusting("10.0.0.1"), HttpBounds.DEFAULT.keeping(SHORT_MILLIS, LONG_MILLIS));
    try (SharedConnection connection = SharedConnection.secured(vertx, port)) {
      Until.holds("it is closed", connection::isClosed);
    }
  }

  @Test
  void shouldKeepAProxysIdleConnectionForItsOwnTime() throws Exception {
    listen(trusting("127.0.0.1"), HttpBounds.DEFAULT.keeping(LONG_MILLIS, SHORT_MILLIS));
    try (SharedConnection connection = SharedConnection.secured(vertx, port)) {
      Until.holds("it is closed", connection::isClosed);
    }
  }

  @Test
  void shouldKeepAConnectionUntilItsResponseIsSent() throws Exception {
    int plainPort =
        listen(trusting("10.0.0.1"), HttpBounds.DEFAULT.keeping(SHORT_MILLIS, LONG_MILLIS));
    try (Socket client = new Socket(InetAddress.getLoopbackAddress(), plainPort);
        SharedConnection browser = SharedConnection.secured(vertx, port)) {
      client.getOutputStream().write("PUT / HTTP/1.1\r\nHost: a\r\n\r\n".getBytes(US_ASCII));
      var _ = browser.request(HttpMethod.PUT, "/", Map.of()).send();
      Until.holds("both requests run", () -> running.size() == 2);

      outlastIdleTimeout(plainPort);
      outlastIdleTimeout(plainPort);

      assertThat(browser.isClosed()).isFalse();
      running.forEach(request -> request.response().end("done").await());
      assertThat(new String(client.getInputStream().readAllBytes(), US_ASCII)).endsWith("done");
    }
  }

  @Test
  void shouldCloseAConnectionWhoseRequestNeverArrivesWhole() throws Exception {
    int plainPort =
        listen(trusting("10.0.0.1"), HttpBounds.DEFAULT.keeping(SHORT_MILLIS, LONG_MILLIS));
    try (Socket client = new Socket(InetAddress.getLoopbackAddress(), plainPort)) {
      client
          .getOutputStream()
          .write("PUT / HTTP/1.1\r\nHost: a\r\nContent-Length: 9\r\n\r\nhalf".getBytes(US_ASCII));

      assertThat(client.getInputStream().read()).isEqualTo(-1);
    }
  }

  private static void outlastIdleTimeout(int plainPort) throws IOException {
    try (Socket idle = new Socket(InetAddress.getLoopbackAddress(), plainPort)) {
      assertThat(idle.getInputStream().read()).isEqualTo(-1);
    }
  }

  /** However short proxies' connections are kept: gateways give theirs up after half a minute. */
  @Test
  void shouldKeepAGatewaysIdleConnection() throws Exception {
    TrustedProxies proxies = trusting("127.0.0.1").andGatewaysAt(port);
    int plainPort = listen(proxies, HttpBounds.DEFAULT.keeping(SHORT_MILLIS, SHORT_MILLIS));
    try (SharedConnection gateways = SharedConnection.secured(vertx, port);
        Socket later = new Socket(InetAddress.getLoopbackAddress(), plainPort)) {
      assertThat(later.getInputStream().read()).as("a proxy's is closed").isEqualTo(-1);

      assertThat(gateways.unread("/", Map.of()).statusCode()).isEqualTo(200);
    }
  }

  private int listen(TrustedProxies proxies, HttpBounds bounds) throws Exception {
    Listeners opened =
        Listeners.open(
            Listeners.newVertx(),
            "127.0.0.1",
            0,
            new Answers(),
            List.of(new HttpsPort("127.0.0.1", port, certificates)),
            new ConnectionLimits(bounds, proxies));
    listeners = opened;
    return opened.port();
  }

  private static TrustedProxies trusting(String proxy) {
    return TrustedProxies.of(List.of(proxy));
  }

  private static void takeBack(SharedConnection connection, int requests) {
    for (int request = 0; request < requests; request++) {
      HttpClientRequest taken = connection.request(HttpMethod.POST, "/", Map.of());
      taken.exceptionHandler(_ -> {});
      SharedConnection.done(taken.writeHead());
      SharedConnection.done(taken.reset());
    }
  }
}
