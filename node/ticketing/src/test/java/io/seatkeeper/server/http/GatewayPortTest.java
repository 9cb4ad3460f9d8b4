package io.seatkeeper.server.http;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.replication.tls.PeerCertificates;
import io.seatkeeper.replication.tls.TlsFiles;
import io.seatkeeper.server.gateway.GatewayConfig;
import io.seatkeeper.server.gateway.GatewayServer;
import io.seatkeeper.server.listener.ConnectionLimits;
import io.seatkeeper.server.listener.Listeners;
import io.seatkeeper.server.pipeline.AdmissionQueue;
import io.seatkeeper.server.pipeline.AllowedOrigins;
import io.seatkeeper.server.pipeline.EventLoopMailbox;
import io.seatkeeper.server.pipeline.HttpBounds;
import io.seatkeeper.server.pipeline.RateLimits;
import io.seatkeeper.server.pipeline.RequestListener;
import io.seatkeeper.server.pipeline.TrustedProxies;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpServerRequest;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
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
  private static final String PASSWORD = "for tests";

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
    authority("ca");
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
    authority("other");
    TlsFiles foreign = files("other", "stranger");
    // It knows the node's authority, and its own; the node does not know that one.
    Files.writeString(foreign.authorities(), certificate("other", "ca") + certificate("ca", "ca"));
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

  private static void awaitReady(GatewayServer gateway) throws Exception {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
    while (status(gateway, "/health/ready") != 200) {
      assertThat(System.nanoTime() - deadline).as("the gateway is not ready").isNegative();
      LockSupport.parkNanos(10_000_000);
    }
  }

  private static int status(GatewayServer gateway, String path) throws Exception {
    try (HttpClient client = HttpClient.newHttpClient()) {
      URI uri = URI.create("http://127.0.0.1:" + gateway.port() + path);
      return client
          .send(HttpRequest.newBuilder(uri).build(), BodyHandlers.discarding())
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

  private Path store(String authority) {
    return folder.resolve(authority + ".p12");
  }

  private void authority(String name) throws Exception {
    keytool(name, "ca", "-dname", "CN=" + name, "-ext", "bc:c", "-ext", "ku=keyCertSign");
  }

  private TlsFiles files(String authority, String name) throws Exception {
    keytool(authority, name, "-signer", "ca", "-dname", "CN=" + name, "-ext", "san=dns:localhost");
    Path own = Files.createDirectories(folder.resolve(name));
    TlsFiles files =
        new TlsFiles(own.resolve("node.pem"), own.resolve("node.key"), own.resolve("ca.pem"));
    Files.writeString(files.certificate(), certificate(authority, name));
    byte[] key = keys(authority).getKey(name, PASSWORD.toCharArray()).getEncoded();
    Files.writeString(files.key(), pem("PRIVATE KEY", key));
    Files.writeString(files.authorities(), certificate(authority, "ca"));
    return files;
  }

  private String certificate(String authority, String alias) throws Exception {
    return pem("CERTIFICATE", keys(authority).getCertificate(alias).getEncoded());
  }

  private KeyStore keys(String authority) throws Exception {
    try (InputStream file = Files.newInputStream(store(authority))) {
      KeyStore keys = KeyStore.getInstance("PKCS12");
      keys.load(file, PASSWORD.toCharArray());
      return keys;
    }
  }

  private static String pem(String label, byte[] content) {
    String base64 = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content);
    return "-----BEGIN %1$s-----%n%2$s%n-----END %1$s-----%n".formatted(label, base64);
  }

  private void keytool(String authority, String alias, String... options) throws Exception {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
    command.addAll(List.of("-J-XX:TieredStopAtLevel=1", "-J-XX:+UseSerialGC"));
    command.addAll(List.of("-genkeypair", "-keyalg", "EC", "-alias", alias));
    command.addAll(List.of("-keystore", store(authority).toString(), "-storetype", "PKCS12"));
    command.addAll(List.of("-storepass", PASSWORD));
    command.addAll(List.of(options));
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String said = new String(process.getInputStream().readAllBytes(), US_ASCII);
    assertThat(process.waitFor()).as(said).isZero();
  }
}
