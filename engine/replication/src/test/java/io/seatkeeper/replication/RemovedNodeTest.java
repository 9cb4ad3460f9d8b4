package io.seatkeeper.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.version.VersionedFeature;
import io.seatkeeper.replication.cluster.ClusterSetup;
import io.seatkeeper.replication.node.Node;
import io.seatkeeper.replication.peer.PeerRejectedException;
import io.seatkeeper.replication.storage.StopReason;
import java.nio.file.Path;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Nodes that an operator removes or replaces while the others sell. */
@Timeout(120)
@Order(2)
@Execution(ExecutionMode.CONCURRENT)
@Tag("integration")
final class RemovedNodeTest {
  private static final int SEATS = 40;

  @TempDir private Path root;

  @Test
  void shouldGiveTheVoteToTheNewNodeAndNotReadmitTheOldOne() {
    try (Cluster cluster = Cluster.ofSeats(root, 4, 1_000)) {
      int event = Hall.putOnSale(cluster.node(0), SEATS);
      keepPeople(cluster.node(0));
      Sale.sell(cluster.node(0), event, 0, 5);
      // The leader is the hardest one to remove.
      int old = cluster.leader("main");
      int spare = aFollower(cluster, old);
      final String removed = Cluster.id(cluster.node(old));

      try (ClusterSetup setup = new ClusterSetup(cluster.config(spare))) {
        setup.removeNode("n" + (old + 1), "n" + (spare + 1));
      }

      Node next = cluster.node(spare);
      for (String log : new String[] {"main", "people"}) {
        // Two voters commit the change, so the new one may learn of it after the command returns.
        assertThat(Cluster.voters(cluster.node(cluster.leader(log)), log))
            .hasSize(3)
            .contains(Cluster.id(next))
            .doesNotContain(removed);
      }
      Nodes.await("the old one ends", () -> !cluster.broken().isEmpty());
      assertThat(cluster.broken())
          .singleElement()
          .asString()
          .startsWith("n" + (old + 1))
          .contains("was removed from its cluster");
      cluster.stop(old);
      Sale.sell(next, event, 5, 7);
      assertThatExceptionOfType(NodeStartException.class)
          .isThrownBy(() -> cluster.start(old))
          .withMessageContaining("was removed from its cluster")
          .matches(rejection -> rejection.reason() == StopReason.ORDERLY);
      cluster.settled("main", ShardView::stateHash);
      assertThat(Cluster.voters(next, "main")).contains(Cluster.id(next)).doesNotContain(removed);
    }
  }

  @Test
  void shouldNotRemoveANodeThatTheMajorityNeeds() {
    try (Cluster cluster = Cluster.ofSeats(root, 3, 1_000);
        ClusterSetup setup = new ClusterSetup(cluster.config(0))) {
      int event = Hall.putOnSale(cluster.node(0), SEATS);
      keepPeople(cluster.node(0));
      int leader = cluster.leader("main");
      int lost = (leader + 1) % 3;
      int living = (leader + 2) % 3;
      Nodes.await(
          "all vote about people",
          () -> Cluster.voters(cluster.node(living), "people").size() == 3);
      cluster.kill(lost);
      Nodes.await(
          "it is missed",
          () -> cluster.node(leader).quorumStatuses().getFirst().missingVoters().size() == 1);

      assertThatExceptionOfType(PeerRejectedException.class)
          .isThrownBy(() -> setup.removeNode("n" + (living + 1), ""))
          .withMessageContaining("not a majority");

      setup.removeNode("n" + (lost + 1), "");
      assertThat(Cluster.voters(cluster.node(leader), "main")).hasSize(2);
      Sale.sell(cluster.node(living), event, 0, 2);
      assertThat(cluster.broken()).isEmpty();
    }
  }

  private static void keepPeople(Node node) {
    Nodes.submit(
        node,
        Request.unkeyed(new SwitchFeatureVersion(VersionedFeature.PERSONAL_DATA.sinceVersion())));
    People.store(node, "Ada");
  }

  /** The number of the node that follows without a vote, once it does so in both logs. */
  private static int aFollower(Cluster cluster, int leader) {
    Node knowing = cluster.node(leader);
    for (String log : new String[] {"main", "people"}) {
      Nodes.await("three vote in " + log, () -> Cluster.voters(knowing, log).size() == 3);
      Nodes.await("one follows " + log, () -> Cluster.listeners(knowing, log).size() == 1);
    }
    String id = Cluster.listeners(knowing, "main").iterator().next();
    int found = 0;
    while (!Cluster.id(cluster.node(found)).equals(id)) {
      found++;
    }
    return found;
  }
}
