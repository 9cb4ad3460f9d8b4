package io.seatkeeper.server.api.idempotency;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.ClusterConfig;
import io.seatkeeper.replication.NodeConfig;
import io.seatkeeper.replication.cluster.ClusterSetup;
import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.server.http.ServerConfig;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.testsupport.Until;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A request that one node has answered is replayed by another. */
@Tag("integration")
class ReplayOnTwoNodesTest {
  @TempDir private Path directory;

  private NodeConfig node(String name, String address, String seed) {
    return TestServer.stableMember(
        directory.resolve(name), ClusterConfig.of(name, address, List.of(seed)));
  }

  private static ServerConfig config(NodeConfig node) {
    return TestServer.config(node.dataDirectory()).withNode(node);
  }

  @Test
  void shouldNotDeleteAnEventThatWasCreatedAgain() throws IOException {
    String seed = "127.0.0.1:" + FreePort.any();
    NodeConfig one = node("n1", seed, seed);
    NodeConfig other = node("n2", "127.0.0.1:" + FreePort.any(), seed);
    try (ClusterSetup setup = new ClusterSetup(one)) {
      setup.init(1);
    }
    try (TestServer first = TestServer.start(config(one))) {
      try (ClusterSetup setup = new ClusterSetup(other)) {
        setup.join();
      }
      try (TestServer second = first.joinedBy(config(other))) {
        String path = "/v1/events/gala";
        Map<String, String> once = TestServer.freshKey();
        first.createEvent("gala");
        Until.holds(
            "the other node serves",
            () -> second.get(path + "?consistency=linearizable").status() == 200);
        succeeded(first.send("DELETE", path, first.secretKey(), null, once));
        first.createEvent("gala");

        Response again = second.send("DELETE", path, first.secretKey(), null, once);

        assertThat(again.status()).isEqualTo(204);
        assertThat(again.header("seatkeeper-repeated")).isEqualTo("true");
        assertThat(first.get(path).status()).isEqualTo(200);
      }
    }
  }
}
