package io.seatkeeper.systemtests;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.cli.NodeProcess.Surroundings;
import io.seatkeeper.server.http.GeneratedVenue;
import io.seatkeeper.systemtests.lab.Haproxy;
import io.seatkeeper.testsupport.RequiredProgram;
import io.seatkeeper.testsupport.Until;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** A sale on three data nodes through HAProxy and two gateways, of each of which one is killed. */
@Isolated
@Timeout(240)
class GatewaySaleTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final Duration ANSWER = Duration.ofSeconds(10);
  private static final GeneratedVenue VENUE = new GeneratedVenue(20, 100, 0, 0, 0);
  private static final int ENOUGH = 15;

  @TempDir private Path folder;

  @Test
  void shouldLoseNothingWhenAGatewayAndALeaderAreKilled() throws Exception {
    RequiredProgram.haproxy().path();
    try (RunningCluster cluster = RunningCluster.stable(folder, "");
        RunningNode first = gateway(cluster, "g1");
        RunningNode second = gateway(cluster, "g2");
        Haproxy haproxy =
            Haproxy.start(
                folder.resolve("haproxy.log"),
                List.of(first.url(), second.url(), second.url()),
                Map.of());
        ClusterClient direct = new ClusterClient(List.of(), cluster.secretKey(), ANSWER)) {
      URI front = URI.create("http://127.0.0.1:" + haproxy.port());
      haproxy.awaitNodes();
      cluster.putOnSale("night", VENUE);
      try (ClusterClient people = new ClusterClient(List.of(front), cluster.secretKey(), ANSWER);
          SteadyBuyers buyers = SteadyBuyers.start(people, "night", VENUE.seatLabels())) {
        buyers.awaitMore(ENOUGH, TIMEOUT);
        String resumeAt = lastEventId(cluster, front);
        first.process().kill();
        buyers.awaitMore(ENOUGH, TIMEOUT);
        String leader = cluster.leader();
        cluster.kill(leader);
        buyers.awaitMore(ENOUGH, TIMEOUT);
        cluster.startAgain(leader);
        buyers.awaitMore(ENOUGH, TIMEOUT);
        first.startAgain();
        Until.holds(
            "the gateway is ready again",
            TIMEOUT,
            () -> direct.get(first.url(), "/health/ready", "").status() == 200);

        assertThat(resumeAt).isNotEmpty();
        buyers.whileTheyWait(() -> {
          cluster.settled();
          for (String node : cluster.names()) {
            buyers.assertShownBy(direct, cluster.url(node));
            assertThat(cluster.meter(node, "seatkeeper_sold_twice_total")).as(node).isZero();
          }
          buyers.assertShownBy(direct, first.url());
          buyers.assertShownBy(direct, front);
        });
      }
      cluster.names().forEach(cluster::kill);
      Until.holds(
          "the gateway has no data node",
          TIMEOUT,
          () -> direct.get(second.url(), "/health/ready", "").status() == 503);
      assertThat(direct.get(second.url(), "/v1/events/night", "").status()).isEqualTo(503);
      assertThat(second.process().alive()).isTrue();
      assertThat(Files.exists(folder.resolve("g2").resolve("data"))).isFalse();
    }
  }

  private RunningNode gateway(RunningCluster cluster, String name) throws Exception {
    Path own = Files.createDirectories(folder.resolve(name));
    Path config = own.resolve("gateway.yaml");
    Files.writeString(
        config,
        """
        node:
          roles: [gateway]
        gateway:
          nodes: [%s]
          plain-text: true
        http:
          trusted-proxies: ["127.0.0.1"]
        """
            .formatted(String.join(", ", cluster.gatewayAddresses())));
    return RunningNode.start(
        own,
        new Surroundings(List.of(), Map.of("JAVA_TOOL_OPTIONS", RunningCluster.QUICK_START)),
        "--config",
        config.toString());
  }

  /** Watches the event through the front until an id comes. */
  private static String lastEventId(RunningCluster cluster, URI front) throws Exception {
    try (Buyers shop = new Buyers(cluster.secretKey());
        BufferedReader feed =
            new BufferedReader(
                new InputStreamReader(shop.open(front, "/v1/events/night/changes"), UTF_8))) {
      String line = feed.readLine();
      while (line != null && !line.startsWith("id:")) {
        line = feed.readLine();
      }
      return line == null ? "" : line.substring("id:".length()).strip();
    }
  }
}
