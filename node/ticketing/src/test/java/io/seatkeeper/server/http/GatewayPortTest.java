package io.seatkeeper.server.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.replication.tls.PeerCertificates;
import io.seatkeeper.replication.tls.TlsFiles;
import io.seatkeeper.server.gateway.GatewayConfig;
import io.seatkeeper.server.gateway.GatewayServer;
import io.seatkeeper.server.listener.ConnectionLimits;
import io.seatkeeper.server.listener.Listeners;
import io.seatkeeper.server.overload.AdmissionQueue;
import io.seatkeeper.server.pipeline.HttpBounds;
import io.seatkeeper.server.pipeline.RequestListener;
import io.seatkeeper.server.ratelimits.RateLimits;
import io.seatkeeper.server.requests.AllowedOrigins;
import io.seatkeeper.server.requests.EventLoopMailbox;
import io.seatkeeper.server.requests.TrustedProxies;
import io.seatkeeper.testsupport.HttpCalls;
import io.seatkeeper.testsupport.TestKeyStore;
import io.seatkeeper.testsupport.Until;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpServerRequest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Only who has a certificate of the cluster's authorities is connected to a gateway port. */
@Timeout(180)
@Tag("integration")
class GatewayPortTest {
  @TempDir private Path folder;

  private final int port = FreePort.any();
  private PeerCertificates certificates;
  private Listeners node;

  /** Says whom it takes a request to be from. */
  private static final class Naming implements RequestListener {
    private final TrustedProxies proxies;

    Naming(TrustedProxies proxies) {
      this.proxies = proxies;
    }

    @Override
    public Handler<HttpServerRequest> handlerFor(EventLoopMailbox loop) {
      return request -> request.response().end("from " + String.valueOf(proxies.client(request)));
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

  @BeforeEach
  void start() throws Exception {
    store("ca").addAuthority("ca");
    certificates = PeerCertificates.open(files("ca", "node"));
    node =
        Listeners.open(
            Listeners.newVertx(),
            "127.0.0.1",
            0,
            new Naming(TrustedProxies.NONE.andGatewaysAt(port)),
            List.of(new GatewayPort("127.0.0.1", port, certificates)),
            new ConnectionLimits(HttpBounds.DEFAULT, TrustedProxies.NONE));
  }

  @AfterEach
  void stop() {
    node.close();
    certificates.close();
  }

  @Test
  void shouldAcceptAGatewayWithACertificateAndTrustItsClientAddress() throws Exception {
    try (GatewayServer gateway = gateway(files("ca", "gateway"))) {
      awaitReady(gateway);

      assertThat(get("http://127.0.0.1:" + gateway.port() + "/v1/events/e", "9.9.9.9"))
          .isEqualTo("from /8.8.8.8");
      int metricsPort = FreePort.any();
      gateway
          .metricsPort()
          .open(new InetSocketAddress(InetAddress.getLoopbackAddress(), metricsPort));
      assertThat(get("http://127.0.0.1:" + metricsPort + "/metrics", "9.9.9.9"))
          .containsPattern("(?m)^seatkeeper_certificate_expiry_timestamp_seconds [1-9]");
    }
  }

  @Test
  void shouldNotTrustAClientAddressOnThePublicPort() throws Exception {
    assertThat(get("http://127.0.0.1:" + node.port() + "/v1/events/e", "9.9.9.9"))
        .isEqualTo("from /127.0.0.1");
  }

  @Test
  void shouldNotConnectAGatewayOfAnotherAuthority() throws Exception {
    store("other").addAuthority("other");
    TlsFiles foreign = files("other", "stranger");
    // It knows the node's authority, and its own; the node does not know that one.
    Files.writeString(
        foreign.authorities(),
        store("other").certificate(TestKeyStore.AUTHORITY)
            + store("ca").certificate(TestKeyStore.AUTHORITY));
    try (GatewayServer gateway = gateway(foreign);
        GatewayServer own = gateway(files("ca", "gateway"))) {
      awaitReady(own);

      assertThat(status(gateway, "/health/ready")).isEqualTo(503);
      assertThat(status(gateway, "/v1/events/e")).isEqualTo(503);
    }
  }

  @Test
  void shouldRejectPlainText() {
    assertThatIOException()
        .isThrownBy(() -> get("http://127.0.0.1:" + port + "/v1/events/e", "9.9.9.9"));
  }

  /** A gateway whose own callers come through a proxy that says they are 8.8.8.8. */
  private GatewayServer gateway(TlsFiles files) throws IOException {
    return GatewayServer.start(
        new GatewayConfig(
            "127.0.0.1",
            0,
            List.of("localhost:" + port),
            files,
            GatewayConfig.DEFAULT_TIMEOUT_MILLIS,
            10,
            HttpBounds.DEFAULT,
            RateLimits.DEFAULT.admission(),
            TrustedProxies.of(List.of("127.0.0.1")),
            AllowedOrigins.ALL));
  }

  private static void awaitReady(GatewayServer gateway) {
    Until.holds(
        "the gateway is ready",
        Duration.ofSeconds(30),
        () -> status(gateway, "/health/ready") == 200);
  }

  private static int status(GatewayServer gateway, String path) {
    try (HttpClient client = HttpClient.newHttpClient()) {
      URI uri = URI.create("http://127.0.0.1:" + gateway.port() + path);
      return HttpCalls.send(client, HttpRequest.newBuilder(uri).build(), BodyHandlers.discarding())
          .statusCode();
    }
  }

  private static String get(String uri, String forwardedFor) throws Exception {
    try (HttpClient client = HttpClient.newHttpClient()) {
      HttpRequest request =
          HttpRequest.newBuilder(URI.create(uri))
              .header("x-forwarded-for", forwardedFor + ", 8.8.8.8")
              .build();
      return client.send(request, BodyHandlers.ofString()).body();
    }
  }

  private TestKeyStore store(String authority) {
    return new TestKeyStore(folder.resolve(authority + ".p12"));
  }

  private TlsFiles files(String authority, String name) throws Exception {
    TestKeyStore store = store(authority);
    store.addHost(name, "localhost");
    Path own = Files.createDirectories(folder.resolve(name));
    TlsFiles files =
        new TlsFiles(own.resolve("node.pem"), own.resolve("node.key"), own.resolve("ca.pem"));
    Files.writeString(files.certificate(), store.certificate(name));
    Files.writeString(files.key(), store.key(name));
    Files.writeString(files.authorities(), store.certificate(TestKeyStore.AUTHORITY));
    return files;
  }
}
