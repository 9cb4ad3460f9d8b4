package io.seatkeeper.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.cluster.PeerStatus;
import io.seatkeeper.replication.node.Node;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Nodes stand at other addresses than before, with the same data. */
@Timeout(180)
@Order(2)
@Execution(ExecutionMode.CONCURRENT)
@Tag("integration")
final class MovedNodeTest {
  @TempDir private Path root;

  @Test
  void shouldKeepTheVoteOfANodeThatMoves() {
    try (Cluster cluster = Cluster.of(root, 3, 2)) {
      Nodes.get(cluster.node(0).shard().submit(Cluster.book("before")));
      int moving = cluster.aFollowingVoter("main");

      cluster.stop(moving);
      cluster.move(moving);
      Node moved = cluster.start(moving);

      assertKnownWhereTheyAre(cluster, "main", "s1", "s2");
      // Its vote is needed now.
      int other = 3 - moving - cluster.leader("main");
      cluster.kill(other);
      Nodes.get(moved.shard().submit(Cluster.book("after")));
      cluster.start(other);
      assertThat(cluster.settled("main")).containsOnlyKeys("before", "after");
      assertThat(cluster.broken()).isEmpty();
    }
  }

  @Test
  void shouldStartWhereAllNodesHaveMovedAndOneSeedIsRight() {
    Cluster shaped = new Cluster(root, 3, 2).shaped((_, usual) -> withFirstSeedOnly(usual));
    try (Cluster cluster = shaped.begun()) {
      Nodes.get(cluster.node(0).shard().submit(Cluster.book("before")));

      List.of(0, 1, 2).forEach(cluster::move);
      cluster.reviveTogether(0, 1, 2);

      assertKnownWhereTheyAre(cluster, "main", "s1", "s2");
      Nodes.get(cluster.node(1).shard().submit(Cluster.book("after")));
      assertThat(cluster.settled("main")).containsOnlyKeys("before", "after");
      assertThat(cluster.broken()).isEmpty();
    }
  }

  @Test
  void shouldDistinguishNodesThatHaveSwappedAddresses() {
    try (Cluster cluster = Cluster.of(root, 3, 1)) {
      Nodes.get(cluster.node(0).shard().submit(Cluster.book("before")));

      cluster.swap(1, 2);
      cluster.reviveTogether(1, 2);

      assertKnownWhereTheyAre(cluster, "main");
      Nodes.get(cluster.node(2).shard().submit(Cluster.book("after")));
      assertThat(cluster.settled("main")).containsOnlyKeys("before", "after");
      assertThat(cluster.broken()).isEmpty();
    }
  }

  private static ClusterConfig withFirstSeedOnly(ClusterConfig usual) {
    return new ClusterConfig(
        usual.name(),
        usual.locality(),
        usual.address(),
        usual.listenHost(),
        usual.seeds().subList(0, 1),
        usual.votes(),
        usual.voters(),
        usual.repairAfterMillis(),
        usual.electionTimeoutMillis(),
        usual.electionTimeoutMillis(),
        usual.tls());
  }

  /** Each log has all three as voters, and every node knows where they are. */
  private static void assertKnownWhereTheyAre(Cluster cluster, String... logs) {
    List<PeerStatus.Peer> now =
        List.of(0, 1, 2).stream()
            .map(node ->
                new PeerStatus.Peer(
                    Cluster.id(cluster.node(node)),
                    Objects.requireNonNull(cluster.config(node).cluster()).address(),
                    true))
            .toList();
    for (int node = 0; node < 3; node++) {
      for (String log : logs) {
        Node knowing = cluster.node(node);
        Nodes.await("they are known", () -> where(knowing, log).containsAll(now));
        assertThat(where(knowing, log)).hasSize(3);
      }
    }
  }

  private static List<PeerStatus.Peer> where(Node node, String log) {
    return node.member(log).peers();
  }
}
