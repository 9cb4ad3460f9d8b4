package io.seatkeeper.systemtests;

import static io.seatkeeper.systemtests.MovingHosts.FOLLOWED_WITHIN;

import io.seatkeeper.replication.ClusterConfig;
import io.seatkeeper.replication.NodeConfig;
import io.seatkeeper.replication.cluster.ClusterSetup;
import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.server.http.GeneratedVenue;
import io.seatkeeper.systemtests.MovingHosts.Host;
import io.seatkeeper.testsupport.Until;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A cluster of two processes, one of which keeps its host name but changes its IP address. */
@Timeout(180)
class PeerAddressChangeTest {
  @TempDir private Path folder;

  private final String firstAddress = "127.0.0.1:" + FreePort.any();
  private final int secondPort = FreePort.any();

  @Test
  void shouldReplicateToTheNewAddressWithinSeconds() throws Exception {
    try (MovingHosts hosts = new MovingHosts(folder);
        ClusterSetup founder = setup("n1", firstAddress);
        // By IP address, because only the child processes can resolve the name.
        ClusterSetup joiner = setup("n2", "127.0.0.1:" + secondPort)) {
      Host moving = hosts.add("n2.test", secondPort, secondPort);
      founder.init(1);
      try (RunningNode first = start(hosts, "n1", firstAddress);
          ClusterClient client =
              new ClusterClient(List.of(), first.secretKey(), Duration.ofSeconds(2))) {
        first.createEvent("before", new GeneratedVenue(2, 5, 0, 0, 0));
        joiner.join();
        try (RunningNode second = start(hosts, "n2", moving.nameAndPort())) {
          Until.holds(
              "the second node is ready",
              () -> client.get(second.url(), "/health/ready", "").done());

          moving.silence();
          moving.move();

          // Whichever node leads, the first one must reach the second: to replicate or to forward.
          String key = ClusterClient.freshKey();
          String event = "{'key':'after','chart':'house','name':'After'}";
          Until.holds(
              "an event created on the first node is on the second",
              FOLLOWED_WITHIN,
              () ->
                  client.post(first.url(), "/v1/events", key, event).done()
                      && client.get(second.url(), "/v1/events/after", "").done());
        }
      }
    }
  }

  private ClusterSetup setup(String name, String address) {
    return new ClusterSetup(
        NodeConfig.in(folder.resolve(name).resolve("data"))
            .inCluster(ClusterConfig.of(name, address, List.of(firstAddress))));
  }

  private RunningNode start(MovingHosts hosts, String name, String address)
      throws IOException, InterruptedException {
    Path config =
        Files.writeString(
            folder.resolve(name + ".yaml"),
            """
            node:
              name: %s
            cluster:
              address: %s
              listen: 127.0.0.1
              seeds: [%s]
              plain-text: true
            """
                .formatted(name, address, firstAddress));
    return RunningNode.start(
        folder.resolve(name), hosts.surroundings(), "--config", config.toString());
  }
}
