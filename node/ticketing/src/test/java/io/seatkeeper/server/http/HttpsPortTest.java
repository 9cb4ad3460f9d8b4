package io.seatkeeper.server.http;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.replication.time.AdjustableTime;
import io.seatkeeper.replication.tls.PeerCertificates;
import io.seatkeeper.replication.tls.TlsFiles;
import io.seatkeeper.server.listener.HttpsAddress;
import io.seatkeeper.server.listener.HttpsSettings;
import io.seatkeeper.testsupport.Until;
import java.io.InputStream;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.Objects;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A node that shows browsers a certificate by itself. */
@Timeout(180)
@Tag("integration")
final class HttpsPortTest {
  @TempDir private static Path folder;
  private static int port;
  private static TlsFiles files;
  @AutoClose private static SeatkeeperServer server;

  @BeforeAll
  static void start() throws Exception {
    files = TestCertificates.in(folder.resolve("first"));
    port = FreePort.any();
    server = SeatkeeperServer.start(config(files));
  }

  @Test
  void shouldServeBothHttpAndHttps() throws Exception {
    assertThat(get("https://localhost:" + port + "/health/live", "*/*").statusCode())
        .isEqualTo(200);
    assertThat(get("http://localhost:" + server.port() + "/health/live", "*/*").statusCode())
        .isEqualTo(200);
  }

  @Test
  void shouldLetTheBoxOfficeLogInOverHttp2() throws Exception {
    String key = Objects.requireNonNull(server.freshKeys()).secretKey();
    String own = "https://localhost:" + port;
    try (HttpClient client = HttpClient.newBuilder().sslContext(trusting()).build()) {
      HttpResponse<String> answer =
          client.send(
              HttpRequest.newBuilder(URI.create(own + "/admin/session"))
                  .header("origin", own)
                  .header("content-type", "application/json")
                  .POST(BodyPublishers.ofString("{\"secretKey\":\"" + key + "\"}"))
                  .build(),
              BodyHandlers.ofString());

      assertThat(answer.version()).isEqualTo(HttpClient.Version.HTTP_2);
      assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
      assertThat(answer.headers().firstValue("set-cookie").orElse("")).contains("; Secure");
    }
  }

  @Test
  void shouldHideMetricsFromVisitors() throws Exception {
    String key = Objects.requireNonNull(server.freshKeys()).secretKey();
    String own = "https://localhost:" + port;

    assertThat(get(own + "/metrics", "*/*").statusCode()).isEqualTo(401);
    assertThat(get(own + "/metrics", "*/*", "authorization", "Bearer " + key).body())
        .contains("seatkeeper_");
    assertThat(get("http://localhost:" + server.port() + "/metrics", "*/*").body())
        .contains("seatkeeper_");
  }

  @Test
  void shouldHaveNoHttpsAddressOnceTheCertificateHasExpired() throws Exception {
    try (PeerCertificates shown = PeerCertificates.ofServer(files.certificate(), files.key())) {
      AdjustableTime time = new AdjustableTime();
      HttpsAddress https = HttpsAddress.of(443, shown, time);
      assertThat(https.originFor("tickets.example")).isEqualTo("https://tickets.example");

      time.advance(Duration.ofMillis(shown.firstExpiry().toEpochMilli() - time.millis() + 1));

      assertThat(https.originFor("tickets.example")).isNull();
    }
  }

  @Test
  void shouldSendBrowsersFromElsewhereToHttps() throws Exception {
    HttpResponse<String> answer =
        get("http://127.0.0.2:" + server.port() + "/e/gala?x=1", "text/html,*/*");

    assertThat(answer.statusCode()).isEqualTo(307);
    assertThat(answer.headers().firstValue("location"))
        .hasValue("https://127.0.0.2:" + port + "/e/gala?x=1");
  }

  @Test
  void shouldNotRedirectLocalBrowsers() throws Exception {
    assertThat(get("http://localhost:" + server.port() + "/admin", "text/html").statusCode())
        .isEqualTo(200);
  }

  @Test
  void shouldShowARenewedCertificateWithoutARestart() throws Exception {
    TlsFiles renewed = TestCertificates.in(folder.resolve("second"));
    Certificate next = certificate(renewed.certificate());

    Files.copy(renewed.key(), files.key(), StandardCopyOption.REPLACE_EXISTING);
    Files.copy(renewed.certificate(), files.certificate(), StandardCopyOption.REPLACE_EXISTING);
    Files.copy(renewed.authorities(), files.authorities(), StandardCopyOption.REPLACE_EXISTING);

    Until.holds("the new certificate is shown", () -> isShown(next));
  }

  @Test
  void shouldReportWhichFileIsMissing() {
    TlsFiles none = new TlsFiles(folder.resolve("none.pem"), files.key(), files.authorities());

    assertThatIOException()
        .isThrownBy(() -> SeatkeeperServer.start(config(none)))
        .withMessageContaining("'http.tls': The certificate file")
        .withMessageContaining("does not exist");
  }

  @Test
  void shouldSendHstsWithTheRejectionOfAMalformedRequest() throws Exception {
    String request = "GET / HTTP/1.1\r\nhost: tickets.example\r\ncontent-length: many\r\n\r\n";
    try (Socket socket = trusting().getSocketFactory().createSocket("localhost", port)) {
      socket.getOutputStream().write(request.getBytes(US_ASCII));

      assertThat(new String(socket.getInputStream().readAllBytes(), US_ASCII))
          .contains(" 400 ", "strict-transport-security: max-age=");
    }
  }

  private static ServerConfig config(TlsFiles shown) throws Exception {
    return ServerConfig.in(Files.createTempDirectory(folder, "data"), (_, _) -> {})
        .onHost("0.0.0.0")
        .onPort(0)
        .withHttps(new HttpsSettings(port, shown.certificate(), shown.key()));
  }

  private static HttpResponse<String> get(String uri, String accepted, String... headers)
      throws Exception {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(uri)).header("accept", accepted);
    if (headers.length > 0) {
      request.headers(headers);
    }
    try (HttpClient client = HttpClient.newBuilder().sslContext(trusting()).build()) {
      return client.send(request.build(), BodyHandlers.ofString());
    }
  }

  /** While files are replaced one by one, a handshake may fail at this client. */
  private static boolean isShown(Certificate expected) {
    try (Socket socket = trusting().getSocketFactory().createSocket("localhost", port)) {
      return socket instanceof SSLSocket tls
          && tls.getSession().getPeerCertificates()[0].equals(expected);
    } catch (Exception _) {
      return false;
    }
  }

  private static SSLContext trusting() throws Exception {
    KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
    store.load(null, null);
    store.setCertificateEntry("ca", certificate(files.authorities()));
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(store);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, trust.getTrustManagers(), null);
    return context;
  }

  private static Certificate certificate(Path file) throws Exception {
    try (InputStream bytes = Files.newInputStream(file)) {
      return CertificateFactory.getInstance("X.509").generateCertificate(bytes);
    }
  }
}
