package io.seatkeeper.systemtests;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.replication.tls.TlsFiles;
import io.seatkeeper.server.http.TestCertificates;
import io.seatkeeper.testsupport.HttpCalls;
import io.seatkeeper.testsupport.RequiredProgram;
import io.seatkeeper.testsupport.Until;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/** Let's Encrypt's authority for tests, with a name server of its own: all on loopback. */
final class Pebble implements AutoCloseable {
  final int httpsPort = FreePort.any();
  final int challengePort = FreePort.any();
  private final int directoryPort = FreePort.any();
  private final int managementPort = FreePort.any();
  private final int namesPort = FreePort.any();
  private final List<Process> processes = new ArrayList<>();
  private final TlsFiles own;
  private final HttpClient client;

  /**
   * @param life of the certificates that it gives
   */
  Pebble(Path folder, Duration life)
      throws IOException, GeneralSecurityException, InterruptedException {
    Path program = RequiredProgram.pebble().path();
    own = TestCertificates.in(folder);
    client =
        HttpClient.newBuilder().sslContext(trusting(Files.readString(own.authorities()))).build();
    String dns = "127.0.0.1:" + FreePort.any();
    Path config =
        Files.writeString(
            folder.resolve("pebble.json"),
            """
            {"pebble":{"listenAddress":"127.0.0.1:%d","managementListenAddress":"127.0.0.1:%d",
             "certificate":"%s","privateKey":"%s","httpPort":%d,"tlsPort":%d,"certificateValidityPeriod":%d}}
            """
                .formatted(
                    directoryPort,
                    managementPort,
                    own.certificate(),
                    own.key(),
                    challengePort,
                    httpsPort,
                    life.toSeconds()));
    run(
        folder,
        program + "-challtestsrv",
        "-dns01",
        dns,
        "-management",
        "127.0.0.1:" + namesPort,
        "-defaultIPv4=",
        "-defaultIPv6=",
        "-http01=",
        "-https01=",
        "-tlsalpn01=");
    run(folder, program.toString(), "-config", config.toString(), "-dnsserver", dns);
    Until.holds("the authority answers", () -> !root().isEmpty());
  }

  private void run(Path folder, String... command) throws IOException {
    ProcessBuilder process = new ProcessBuilder(command).redirectErrorStream(true);
    process.redirectOutput(folder.resolve(Path.of(command[0]).getFileName() + ".log").toFile());
    // It waits at random otherwise; and each certificate is to need a proof of its own.
    process.environment().putAll(Map.of("PEBBLE_VA_NOSLEEP", "1", "PEBBLE_AUTHZREUSE", "0"));
    processes.add(process.start());
  }

  /** What a node's configuration says to use it, on an address. */
  String settings(String host) {
    return """
    https:
      host: %s
      port: %d
      challenge-port: %d
      directory: https://localhost:%d/dir
      authorities: '%s'
    """
        .formatted(host, httpsPort, challengePort, directoryPort, own.authorities());
  }

  /** Gives a name an address. */
  void name(String name, String address) {
    String record = "{\"host\":\"%s\",\"addresses\":[\"%s\"]}".formatted(name, address);
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + namesPort + "/add-a"))
            .POST(HttpRequest.BodyPublishers.ofString(record));
    Until.holds("the name server answers", () -> ask(request) != null);
  }

  /** The certificate that browsers would have to trust, as PEM; empty while it does not answer. */
  String root() {
    return Objects.requireNonNullElse(
        ask(HttpRequest.newBuilder(URI.create("https://localhost:" + managementPort + "/roots/0"))),
        "");
  }

  private @Nullable String ask(HttpRequest.Builder request) {
    return HttpCalls.attempt(client, request.build()).map(HttpResponse::body).orElse(null);
  }

  static SSLContext trusting(String pem) throws IOException, GeneralSecurityException {
    KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
    trusted.load(null, null);
    trusted.setCertificateEntry(
        "root",
        CertificateFactory.getInstance("X.509")
            .generateCertificate(new ByteArrayInputStream(pem.getBytes(US_ASCII))));
    TrustManagerFactory trust =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    trust.init(trusted);
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(null, trust.getTrustManagers(), null);
    return tls;
  }

  @Override
  public void close() {
    processes.forEach(Process::destroyForcibly);
    client.close();
  }
}
