package io.seatkeeper.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.seatkeeper.replication.node.Node;
import io.seatkeeper.replication.peer.PeerUnreachableException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Timeout(180)
@Order(3)
@Execution(ExecutionMode.CONCURRENT)
@Tag("integration")
final class ClusterTest {
  @TempDir private Path root;

  @Test
  void shouldGrowFromOneToThreeKeepingEverySale() {
    try (Cluster cluster = new Cluster(root, 3, 1).stable()) {
      Node first = cluster.found();
      Nodes.get(first.shard().submit(Cluster.book("alone")));

      Node second = cluster.join(1);
      Nodes.get(second.shard().submit(Cluster.book("two")));
      Node third = cluster.join(2);
      Reply reply = Nodes.get(third.shard().submit(Cluster.book("three")));
      Nodes.get(first.shard().await(reply.token(), Duration.ofSeconds(5)));

      assertThat(cluster.settled("main")).containsOnlyKeys("alone", "two", "three");
      assertThat(cluster.broken()).isEmpty();
    }
  }

  @Test
  void shouldAdmitNodesThatJoinConcurrently() {
    try (Cluster cluster = new Cluster(root, 3, 2).stable()) {
      Node first = cluster.found();
      CompletableFuture<Node> second = joining(cluster, 1);
      CompletableFuture<Node> third = joining(cluster, 2);
      CompletableFuture.allOf(second, third).join();

      for (String shard : List.of("main", "s1", "s2")) {
        Nodes.await("three members of " + shard, () -> members(first, shard) == 3);
        Nodes.get(second.join().shard(shard).submit(Cluster.book("two")));
        Nodes.get(third.join().shard(shard).submit(Cluster.book("three")));
        assertThat(cluster.settled(shard)).containsOnlyKeys("two", "three");
      }
      assertThat(cluster.broken()).isEmpty();
    }
  }

  /** On a thread of its own: the Raft library needs the common pool. */
  private static CompletableFuture<Node> joining(Cluster cluster, int node) {
    return CompletableFuture.supplyAsync(() -> cluster.join(node), Thread::startVirtualThread);
  }

  private static int members(Node node, String shard) {
    try {
      return node.member(shard).members().getCurrentPeers().size();
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  @Test
  void shouldFailALinearizableReadWithoutAMajority() {
    try (Cluster cluster = Cluster.of(root, 3, 1)) {
      int leader = cluster.leader("main");
      Shard shard = cluster.node(leader).shard();
      Nodes.get(shard.submit(Cluster.book("before")));
      Nodes.get(shard.awaitLatest(Duration.ofSeconds(5)));
      cluster.kill((leader + 1) % 3);
      cluster.kill((leader + 2) % 3);

      assertThat(shard.awaitLatest(Duration.ofSeconds(1)))
          .failsWithin(Duration.ofSeconds(60))
          .withThrowableOfType(ExecutionException.class)
          .withCauseInstanceOf(ShardUnavailableException.class);
    }
  }

  @Test
  void shouldShowTheLatestFromAFollowerWithoutWaitingForAHeartbeat() {
    try (Cluster cluster = Cluster.stableOf(root, 3, 1)) {
      int leader = cluster.leader("main");
      Shard follower = cluster.node((leader + 1) % 3).shard();
      Nodes.get(follower.submit(Cluster.book("before")));
      Nodes.get(follower.awaitLatest(Duration.ofSeconds(5)));

      long quickestNanos = Long.MAX_VALUE;
      for (int read = 0; read < 40; read++) {
        long beganNanos = System.nanoTime();
        Nodes.get(follower.awaitLatest(Duration.ofSeconds(5)));
        quickestNanos = Math.min(quickestNanos, System.nanoTime() - beganNanos);
      }

      assertThat(Duration.ofNanos(quickestNanos))
          .as("one after the other, each would wait for a quarter of a second")
          .isLessThan(Duration.ofMillis(125));
    }
  }

  @Test
  void shouldContinueAfterLosingItsLeader() {
    try (Cluster cluster = Cluster.of(root, 3, 1)) {
      int leader = cluster.leader("main");
      Nodes.get(cluster.node(leader).shard().submit(Cluster.book("before")));

      cluster.stop(leader);
      int other = leader == 0 ? 1 : 0;
      Nodes.get(cluster.node(other).shard().submit(Cluster.book("after")));
      Node back = cluster.start(leader);

      assertThat(Nodes.orders(back)).as("once it is open").containsOnlyKeys("before", "after");
      assertThat(cluster.settled("main")).containsOnlyKeys("before", "after");
      assertThat(cluster.broken()).isEmpty();
    }
  }

  @Test
  void shouldRejectRequestsWithoutAMajority() {
    try (Cluster cluster = Cluster.of(root, 3, 1)) {
      cluster.stop(1);
      cluster.stop(2);

      assertThatExceptionOfType(AssertionError.class)
          .isThrownBy(() -> Nodes.get(cluster.node(0).shard().submit(Cluster.book("lonely"))))
          .withRootCauseInstanceOf(ShardException.class);
    }
  }

  @Test
  void shouldNeverFoundASecondClusterWhenSeedsAreSilent() {
    Cluster cluster = new Cluster(root, 2, 1);

    assertThatExceptionOfType(PeerUnreachableException.class)
        .isThrownBy(() -> cluster.join(1))
        .withMessageContaining("Nothing was done");
    assertThat(Files.exists(root.resolve("n2").resolve("node.id.new"))).isFalse();
    assertThatExceptionOfType(NodeStartException.class)
        .isThrownBy(() -> cluster.start(1))
        .withMessageContaining("admin join");
  }
}
