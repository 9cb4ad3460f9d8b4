package io.seatkeeper.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.version.VersionedFeature;
import io.seatkeeper.replication.cluster.MembershipStep;
import io.seatkeeper.replication.node.Node;
import io.seatkeeper.replication.peer.PeerRejectedException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** A node that was alone becomes the first of a cluster. */
@Timeout(120)
@Order(2)
@Execution(ExecutionMode.CONCURRENT)
@Tag("integration")
final class LoneNodeTest {
  private static final int SEATS = 40;

  @TempDir private Path root;

  @Test
  void shouldGrowToThreeNodesWithAllItsData() {
    Cluster cluster = Cluster.forgetting(root, 3, 3_600_000);
    int event;
    long content;
    try (Node alone = Node.open(alone(cluster.config(0)), (_, _) -> {})) {
      event = Hall.putOnSale(alone, SEATS);
      Nodes.submit(
          alone,
          Request.unkeyed(new SwitchFeatureVersion(VersionedFeature.PERSONAL_DATA.sinceVersion())));
      People.store(alone, "Ada");
      Sale.sell(alone, event, 0, 10);
      content = alone.shard().read(ShardView::contentHash);
    }

    try (cluster) {
      AtomicBoolean joined = new AtomicBoolean();
      holdMaintenanceUntil(joined, cluster);
      Node first = cluster.start(0);

      assertThat(first.shard().<Long>read(ShardView::contentHash)).isEqualTo(content);
      cluster.join(1);
      joined.set(true);
      Sale.sell(first, event, 10, 12);
      cluster.join(2);
      for (String log : List.of("main", "people")) {
        // In the middle of a change the others are no majority without it.
        Nodes.await("all vote in " + log, () -> votes(cluster.node(2), log) == 3);
      }
      // Its vote is not needed any more.
      cluster.kill(0);
      Sale.sell(cluster.node(cluster.leader("main")), event, 12, 14);
      Nodes.await("people are kept", () -> "Ada".equals(People.read(cluster.node(2))));
      assertThat(cluster.broken()).isEmpty();
    }
  }

  /** Until it takes another node in, the first one's logs say that it is nowhere. */
  private static void holdMaintenanceUntil(AtomicBoolean joined, Cluster cluster) {
    cluster.at(
        "",
        MembershipStep.DECIDED,
        _ -> {
          if (!joined.get()) {
            holdMaintenanceUntil(joined, cluster);
            if (!Thread.currentThread().isVirtual()) {
              throw new PeerRejectedException("upkeep comes later");
            }
          }
        });
  }

  /** How many vote, by a node that knows how the last change of members ended. */
  private static int votes(Node node, String log) {
    try {
      return node.member(log).members().getPreviousPeers().isEmpty()
          ? Cluster.voters(node, log).size()
          : 0;
    } catch (IOException _) {
      return 0;
    }
  }

  private static NodeConfig alone(NodeConfig member) {
    Objects.requireNonNull(member.cluster());
    return new NodeConfig(
        member.dataDirectory(),
        member.batching(),
        member.maintenance(),
        member.stallTimeouts(),
        null,
        member.erasureMillis(),
        member.scheduler());
  }
}
