package io.seatkeeper.systemtests;

import static io.seatkeeper.systemtests.MovingHosts.FOLLOWED_WITHIN;
import static io.seatkeeper.systemtests.MovingHosts.NEW_ADDRESS;
import static io.seatkeeper.systemtests.MovingHosts.OLD_ADDRESS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import io.seatkeeper.replication.tls.TlsFiles;
import io.seatkeeper.server.http.TestCertificates;
import io.seatkeeper.systemtests.MovingHosts.Host;
import io.seatkeeper.testsupport.Until;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.PemKeyCertOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A gateway process whose data node keeps its host name but changes its IP address, over TLS. */
@Timeout(180)
class GatewayAddressChangeTest {
  private static final String NAME = "data.test";

  @TempDir private static Path certificates;
  private static TlsFiles forName;
  private static TlsFiles forOtherName;
  private static Path authorities;

  @TempDir private Path folder;

  private final Vertx vertx = Vertx.vertx();
  private final ClusterClient client = new ClusterClient(List.of(), "", Duration.ofSeconds(2));
  private MovingHosts hosts;

  @BeforeAll
  static void createCertificates() throws Exception {
    forName = TestCertificates.in(certificates.resolve("data"), NAME);
    forOtherName = TestCertificates.in(certificates.resolve("other"), "other.test");
    authorities =
        Files.writeString(
            certificates.resolve("authorities.pem"),
            Files.readString(forName.authorities()) + Files.readString(forOtherName.authorities()));
  }

  @BeforeEach
  void createHostsFile() throws IOException {
    hosts = new MovingHosts(folder);
  }

  @AfterEach
  void stop() {
    client.close();
    hosts.close();
    vertx.close().toCompletionStage().toCompletableFuture().join();
  }

  @Test
  void shouldServeFromTheNewAddressWithinSeconds() throws Exception {
    Host node = hosts.add(NAME, dataNode("old", forName));
    try (RunningNode gateway = gateway(node.nameAndPort())) {
      Until.holds("the gateway serves", () -> serves(gateway, "old"));

      node.silence();
      node.moveTo(dataNode("new", forName));

      Until.holds("the gateway serves again", FOLLOWED_WITHIN, () -> serves(gateway, "new"));
    }
  }

  @Test
  void shouldRejectACertificateForAnotherNameAtTheNewAddress() throws Exception {
    Host node = hosts.add(NAME, dataNode("old", forName));
    try (RunningNode gateway = gateway(node.nameAndPort())) {
      Until.holds("the gateway serves", () -> serves(gateway, "old"));

      node.moveTo(dataNode("new", forOtherName));

      awaitLog("is not ready: no response from " + NEW_ADDRESS);
      awaitLog("No subject alternative DNS name matching " + NAME);
      assertThat(client.get(gateway.url(), "/v1/events/e", "").status()).isEqualTo(503);
    }
  }

  @Test
  void shouldLogTheAddressThatDoesNotRespond() throws Exception {
    Host node = hosts.add(NAME, dataNode("old", forName));
    node.silence();

    try (var _ = gateway(node.nameAndPort())) {
      awaitLog(node.nameAndPort() + " is not ready: no response from " + OLD_ADDRESS);
    }
  }

  @Test
  void shouldLogThatAHostNameCannotBeResolved() throws Exception {
    try (var _ = gateway(NAME + ":7201")) {
      awaitLog(NAME + ":7201 is not ready: its host name cannot be resolved");
    }
  }

  /** Starts a server that responds to everything with one text; returns its port. */
  private int dataNode(String text, TlsFiles tls) {
    PemKeyCertOptions key =
        new PemKeyCertOptions()
            .setCertPath(tls.certificate().toString())
            .setKeyPath(tls.key().toString());
    return vertx
        .createHttpServer(new HttpServerOptions().setSsl(true).setKeyCertOptions(key))
        .requestHandler(request -> request.response().end(text))
        .listen(0, "127.0.0.1")
        .toCompletionStage()
        .toCompletableFuture()
        .join()
        .actualPort();
  }

  private RunningNode gateway(String node) throws IOException, InterruptedException {
    Path config =
        Files.writeString(
            folder.resolve("gateway.yaml"),
            """
            node:
              roles: [gateway]
            gateway:
              nodes: ['%s']
              tls: {certificate: '%s', key: '%s', authorities: '%s'}
            """
                .formatted(node, forName.certificate(), forName.key(), authorities));
    return RunningNode.start(folder, hosts.surroundings(), "--config", config.toString());
  }

  private boolean serves(RunningNode gateway, String text) {
    return client.get(gateway.url(), "/v1/events/e", "").body().equals(text);
  }

  private void awaitLog(String text) {
    Until.holds("the log says: " + text, () -> log().contains(text));
  }

  private String log() {
    return contentOf(folder.resolve("node.log").toFile());
  }
}
