package io.seatkeeper.server.mail.outbox;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.ClusterConfig;
import io.seatkeeper.replication.NodeConfig;
import io.seatkeeper.replication.cluster.ClusterSetup;
import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.replication.time.AdjustableTime;
import io.seatkeeper.server.http.ServerConfig;
import io.seatkeeper.server.http.TestMailServer;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.server.payment.TestProvider.TestCard;
import io.seatkeeper.testsupport.Until;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Two nodes know the same mail server, and one of them sends. */
@Timeout(180)
@Order(2)
@Tag("integration")
class MailOnTwoNodesTest {
  private final AdjustableTime time = new AdjustableTime();

  @TempDir private Path directory;

  private NodeConfig node(String name, String address, String seed) {
    return TestServer.stableMember(
            directory.resolve(name), ClusterConfig.of(name, address, List.of(seed)))
        .withTime(time);
  }

  private static ServerConfig config(NodeConfig node, TestMailServer smtp) {
    return TestServer.config(node.dataDirectory())
        .withNode(node)
        .withMail(smtp.settings("https://tickets.example"));
  }

  @Test
  void shouldSendEachMailOnceWhicheverNodeSells() throws IOException {
    String seed = "127.0.0.1:" + FreePort.any();
    NodeConfig one = node("n1", seed, seed);
    NodeConfig other = node("n2", "127.0.0.1:" + FreePort.any(), seed);
    try (ClusterSetup setup = new ClusterSetup(one)) {
      setup.init(1);
    }
    try (TestMailServer smtp = TestMailServer.open();
        TestServer first = TestServer.start(config(one, smtp))) {
      try (ClusterSetup setup = new ClusterSetup(other)) {
        setup.join();
      }
      try (TestServer second = first.joinedBy(config(other, smtp))) {
        TestShop shop = TestShop.open(first, "show");
        for (int seat = 1; seat <= 4; seat++) {
          Opened order = shop.order("Stalls-A-" + seat);
          TestShop where = shop.on(seat % 2 == 0 ? second : first);
          String path = where.path("/orders/" + order.order() + "/buyer");
          String mail = "{\"mail\":\"b" + seat + "@example.org\"}";
          Until.holds("it is known there", () -> where.server().get(path).status() == 200);
          succeeded(where.server().send("PUT", path, first.secretKey(), mail, Map.of()));
          succeeded(where.pay(order, TestCard.SUCCEEDS));
        }

        // A new sender first leaves some time to its predecessor.
        first.advanceUntil("all are there", Duration.ofSeconds(1), () -> smtp.emails().size() >= 4);

        assertThat(smtp.emails())
            .extracting(letter -> letter.header("To"))
            .containsExactlyInAnyOrder(
                "b1@example.org", "b2@example.org", "b3@example.org", "b4@example.org");
      }
    }
  }
}
