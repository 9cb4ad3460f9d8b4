package io.seatkeeper.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.node.Node;
import io.seatkeeper.replication.peer.PeerChannels;
import io.seatkeeper.replication.peer.PeerMethod;
import io.seatkeeper.replication.peer.PeerWriter;
import io.seatkeeper.replication.placement.Locality;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** One node's join does not disturb another's. */
@Timeout(180)
@Execution(ExecutionMode.CONCURRENT)
@Tag("integration")
final class ConcurrentJoinTest {
  @TempDir private Path root;

  @Test
  void shouldAddSeveralNodesAtOnce() {
    try (Cluster cluster = new Cluster(root, 6, 2).stable()) {
      cluster.found();

      IntStream.range(1, 6)
          .mapToObj(node ->
              CompletableFuture.supplyAsync(() -> cluster.join(node), Thread::startVirtualThread))
          .toList()
          .forEach(Nodes::get);

      for (Shard shard : cluster.node(5).shards()) {
        Nodes.sell(shard, "together");
        assertThat(cluster.settled(shard.name())).containsOnlyKeys("together");
        assertThat(Cluster.listeners(cluster.node(0), shard.name())).hasSize(3);
      }
    }
  }

  @Test
  void shouldKeepReplicatingToANonVoterThatWasDownDuringAJoin() {
    try (Cluster cluster = withOneVoter(3)) {
      cluster.join(1);
      cluster.stop(1);
      Nodes.await(
          "it is missed",
          () ->
              cluster.node(0).quorumStatuses().getFirst().followers().stream()
                  .noneMatch(QuorumStatus.Member::reachable));
      Nodes.sell(cluster.join(2).shard(), "meanwhile");

      Nodes.get(CompletableFuture.supplyAsync(() -> cluster.start(1), Thread::startVirtualThread));

      assertThat(cluster.settled("main")).containsOnlyKeys("meanwhile");
    }
  }

  @Test
  void shouldAbortTheJoinOfANodeThatDiesDuringASale() {
    try (Cluster cluster = withOneVoter(3);
        PeerChannels peers = new PeerChannels(null)) {
      Node follower = cluster.join(1);
      byte[] request =
          new PeerWriter()
              .text("main")
              .text(follower.identity().cluster().toString())
              .text(new UUID(1, 1).toString())
              .text(address(cluster, 2))
              .bool(false)
              .number(NodeBuildInfo.current().featureVersion())
              .toBytes();

      CompletableFuture<byte[]> admission =
          peers.call(address(cluster, 0), PeerMethod.ADMIT, request, 60_000);
      for (int order = 0; !admission.isDone(); order++) {
        Nodes.sell(follower.shard(), "o" + order);
      }

      assertThat(admission.exceptionNow()).hasMessageContaining("NOPROGRESS");
      Nodes.sell(cluster.join(2).shard(), "after");
      assertThat(cluster.settled("main")).containsKey("after");
    }
  }

  @Test
  void shouldDropTheOldIdOfAWipedNonVoter() throws IOException {
    try (Cluster cluster = withOneVoter(2)) {
      cluster.join(1);
      cluster.stop(1);
      cluster.emptyDirectory(1);

      Set<String> successor = Set.of(Cluster.id(cluster.join(1)));

      Nodes.await(
          "only the new id follows",
          () -> Cluster.listeners(cluster.node(0), "main").equals(successor));
    }
  }

  private static String address(Cluster cluster, int node) {
    return Objects.requireNonNull(cluster.config(node).cluster()).address();
  }

  private Cluster withOneVoter(int nodes) {
    Cluster cluster =
        new Cluster(root, nodes, 1)
            .shaped((node, usual) -> usual.standing(new Locality("local", ""), node == 0));
    cluster.found();
    return cluster;
  }
}
