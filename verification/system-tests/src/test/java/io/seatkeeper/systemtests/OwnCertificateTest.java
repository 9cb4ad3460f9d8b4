package io.seatkeeper.systemtests;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.seatkeeper.server.cli.NodeProcess.Surroundings;
import io.seatkeeper.systemtests.RunningCluster.Place;
import io.seatkeeper.testsupport.HttpCalls;
import io.seatkeeper.testsupport.Until;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Nodes get a certificate from a real authority for tests, renew it, and say what is in the way.
 */
@Timeout(300)
@Tag("long")
@Order(2)
class OwnCertificateTest {
  private static final String NAME = "tickets.example";
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  @TempDir Path folder;

  @Test
  void shouldGetAndRenewOneOnThreeNodesWhileTheLeaderIsLost() throws Exception {
    List<Place> places =
        IntStream.rangeClosed(1, 3)
            .mapToObj(at -> new Place("n" + at, "127.0.0." + at, Surroundings.NONE))
            .toList();
    try (Pebble authority = new Pebble(folder.resolve("pebble"), Duration.ofSeconds(24));
        RunningCluster cluster =
            RunningCluster.start(
                folder,
                RunningCluster.STABLE + authority.settings(RunningCluster.OWN_ADDRESS),
                places)) {
      // A node that does not ask for the certificate has to show the proof.
      authority.name(NAME, "127.0.0.2");
      if (!cluster.leader().equals("n1")) {
        cluster.transfer("n1");
      }
      want(cluster.url("n3"), cluster.secretKey(), NAME);
      for (Place place : places) {
        Until.holds(
            place.name() + " speaks HTTPS",
            TIMEOUT,
            () -> ends(authority, place.address()).isPresent());
      }

      cluster.kill("n1");

      Instant killed = Instant.now().plusSeconds(24);
      for (String address : List.of("127.0.0.2", "127.0.0.3")) {
        Until.holds(
            address + " shows a later one",
            TIMEOUT,
            () -> ends(authority, address).filter(killed::isBefore).isPresent());
      }
    }
  }

  @Test
  void shouldReportUnmetPrerequisitesUntilTheCertificateIsIssued() throws Exception {
    try (Pebble authority = new Pebble(folder.resolve("pebble"), Duration.ofDays(90));
        RunningNode node = start(authority, "")) {
      String key = node.secretKey();
      try (ServerSocket _ =
          new ServerSocket(authority.challengePort, 1, InetAddress.getLoopbackAddress())) {
        want(node.url(), key, NAME);
        awaitState(node.url(), key, "fault", "port");
      }
      awaitState(node.url(), key, "fault", "name");

      authority.name("elsewhere.example", "127.0.0.9");
      want(node.url(), key, "elsewhere.example");
      awaitState(node.url(), key, "fault", "unreachable");

      authority.name(NAME, "127.0.0.1");
      want(node.url(), key, "https://Tickets.Example/");
      awaitState(node.url(), key, "certificate", "valid");
      Until.holds("it speaks HTTPS", () -> ends(authority, "127.0.0.1").isPresent());
      assertThat(send(HttpRequest.newBuilder(node.url().resolve("/metrics"))).body())
          .containsPattern("seatkeeper_https_certificate_expiry_timestamp_seconds\\S* \\d");
    }
  }

  @Test
  void shouldKeepTheConfiguredCertificateOverARestart() throws Exception {
    try (Pebble authority = new Pebble(folder.resolve("pebble"), Duration.ofDays(90))) {
      authority.name(NAME, "127.0.0.1");
      try (RunningNode node = start(authority, "  name: " + NAME + "\n")) {
        Until.holds("it speaks HTTPS", TIMEOUT, () -> ends(authority, "127.0.0.1").isPresent());
        Optional<Instant> first = ends(authority, "127.0.0.1");

        node.killAndRestart();

        Until.holds("it shows the same again", () -> ends(authority, "127.0.0.1").equals(first));
        HttpResponse<String> plain =
            send(
                HttpRequest.newBuilder(
                    URI.create("http://127.0.0.1:" + authority.challengePort + "/metrics")));
        assertThat(plain.headers().firstValue("location"))
            .contains("https://" + NAME + ":" + authority.httpsPort + "/metrics");
      }
    }
  }

  @Test
  void shouldRejectSecretKeysFromTheNetworkOnThePlainPortOnceItHasOne() throws Exception {
    InetAddress outside = networkAddress();
    try (Pebble authority = new Pebble(folder.resolve("pebble"), Duration.ofDays(90));
        RunningNode node = start(authority, "")) {
      authority.name(NAME, "127.0.0.1");
      String key = node.secretKey();
      assertThat(listEvents(node, key, outside)).startsWith("HTTP/1.1 200");

      want(node.url(), key, NAME);

      Until.holds(
          "the key is rejected",
          TIMEOUT,
          () -> listEvents(node, key, outside).contains("HTTPS_REQUIRED"));
      assertThat(listEvents(node, key, outside))
          .startsWith("HTTP/1.1 403")
          .contains("https://" + NAME + ":" + authority.httpsPort);
      assertThat(listEvents(node, key, InetAddress.getLoopbackAddress()))
          .startsWith("HTTP/1.1 200");
    }
  }

  /** An address of this machine that the node does not take for loopback. */
  private static InetAddress networkAddress() throws IOException {
    Optional<InetAddress> found =
        NetworkInterface.networkInterfaces()
            .flatMap(NetworkInterface::inetAddresses)
            .filter(address -> address instanceof Inet4Address && !address.isLoopbackAddress())
            .findFirst();
    assumeTrue(found.isPresent(), "this machine has only loopback addresses");
    return found.orElseThrow();
  }

  /** The connection goes to loopback, whichever address it comes from. */
  private static String listEvents(RunningNode node, String key, InetAddress from) {
    String request =
        "GET /v1/events HTTP/1.1\r\nhost: %s\r\nauthorization: Bearer %s\r\nconnection: close\r\n\r\n"
            .formatted(NAME, key);
    try (Socket socket =
        new Socket(InetAddress.getLoopbackAddress(), node.url().getPort(), from, 0)) {
      socket.getOutputStream().write(request.getBytes(UTF_8));
      return new String(socket.getInputStream().readAllBytes(), UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private RunningNode start(Pebble authority, String more)
      throws IOException, InterruptedException {
    Path config =
        Files.writeString(folder.resolve("node.yaml"), authority.settings("127.0.0.1") + more);
    return RunningNode.start(
        folder.resolve("node"), Surroundings.NONE, "--config", config.toString());
  }

  private static void want(URI node, String key, String name) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(node.resolve("/v1/connections/address"))
            .headers("Authorization", "Bearer " + key, "Content-Type", "application/json")
            .PUT(
                HttpRequest.BodyPublishers.ofString(
                    "{\"address\":\"" + name + "\",\"certificate\":true}"));
    Until.holds("the address is taken", () -> send(request).statusCode() == 200);
  }

  private static void awaitState(URI node, String key, String field, String wanted) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(node.resolve("/v1/connections"))
            .header("Authorization", "Bearer " + key);
    Until.holds(
        field + " is " + wanted,
        TIMEOUT,
        () ->
            wanted.equals(
                new JsonObject(send(request).body()).getJsonObject("address").getString(field)));
  }

  private static HttpResponse<String> send(HttpRequest.Builder request) {
    try (HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      return HttpCalls.send(client, request.build(), BodyHandlers.ofString());
    }
  }

  /** When the certificate ends that a browser accepts at an address, under the name. */
  private static Optional<Instant> ends(Pebble authority, String address) {
    try (Socket plain = new Socket(InetAddress.ofLiteral(address), authority.httpsPort);
        SSLSocket tls =
            (SSLSocket)
                Pebble.trusting(authority.root())
                    .getSocketFactory()
                    .createSocket(plain, NAME, authority.httpsPort, true)) {
      SSLParameters checked = tls.getSSLParameters();
      checked.setEndpointIdentificationAlgorithm("HTTPS");
      tls.setSSLParameters(checked);
      tls.startHandshake();
      return Optional.of(
          ((X509Certificate) tls.getSession().getPeerCertificates()[0]).getNotAfter().toInstant());
    } catch (IOException | GeneralSecurityException _) {
      return Optional.empty();
    }
  }
}
