package io.seatkeeper.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.seatkeeper.replication.node.Node;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import org.apache.ratis.server.raftlog.segmented.HangingDisk;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** The disk under a leader's log takes nothing for a while. */
@Timeout(180)
@Order(2)
@Execution(ExecutionMode.CONCURRENT)
@Tag("integration")
final class HungDiskTest {
  private static final long STALL_MILLIS = 300;
  private static final long SECOND_MILLIS = 1_000;

  @TempDir private Path root;

  @BeforeAll
  static void watch() {
    HangingDisk.watch();
  }

  @Test
  void shouldKeepSellingWithoutTheLeaderWhoseDiskHangs() {
    try (Cluster cluster = votingCluster()) {
      int hung = cluster.leader("main");
      Node node = cluster.node(hung);
      Nodes.get(node.shard().submit(Cluster.book("before")));

      try (HangingDisk _ = HangingDisk.of(Cluster.id(node))) {
        Nodes.get(node.shard().submit(Cluster.book("meanwhile")));

        assertThat(node.shard().status().leader()).isFalse();
        assertThat(Cluster.voters(node, "main")).hasSize(3);
      }
      assertThat(cluster.settled("main")).containsOnlyKeys("before", "meanwhile");
      assertThat(cluster.broken()).isEmpty();
    }
  }

  @Test
  void shouldLeadAgainWhenNobodyElseDoes() throws IOException {
    try (Cluster cluster = votingCluster()) {
      int hung = cluster.leader("main");
      Node node = cluster.node(hung);
      try (HangingDisk _ = HangingDisk.of(Cluster.id(node))) {
        Nodes.get(node.shard().submit(Cluster.book("before")));
      }
      cluster.settled("main");
      int next = cluster.leader("main");
      cluster.node(3 - hung - next).member("main").mayBeElected(false);

      cluster.kill(next);

      assertThat(cluster.leader("main")).isEqualTo(hung);
      Nodes.get(node.shard().submit(Cluster.book("after")));
      assertThat(Nodes.orders(node)).containsOnlyKeys("before", "after");
    }
  }

  @Test
  void shouldKeepTheLeaderWhoseDiskStallsForAMoment() throws InterruptedException {
    try (Cluster cluster = votingCluster()) {
      Node leader = cluster.node(cluster.leader("main"));
      long term = term(leader);

      for (int second = 0; second < 6; second++) {
        CompletableFuture<Reply> sold;
        try (HangingDisk _ = HangingDisk.of(Cluster.id(leader))) {
          sold = leader.shard().submit(Cluster.book("order " + second));
          Thread.sleep(STALL_MILLIS);
        }
        Nodes.get(sold);
        Thread.sleep(SECOND_MILLIS - STALL_MILLIS);
      }

      assertThat(term(leader)).isEqualTo(term);
      assertThat(leader.shard().status().leader()).isTrue();
    }
  }

  @Test
  void shouldKeepTheLeaderWhereAllDisksHang() throws InterruptedException {
    try (Cluster cluster = votingCluster()) {
      Node leader = cluster.node(cluster.leader("main"));
      Nodes.get(leader.shard().submit(Cluster.book("before")));
      cluster.settled("main");
      long term = term(leader);
      List<HangingDisk> disks = new ArrayList<>();
      IntStream.range(0, 3)
          .forEach(node -> disks.add(HangingDisk.of(Cluster.id(cluster.node(node)))));

      CompletableFuture<Reply> sold = leader.shard().submit(Cluster.book("meanwhile"));
      Thread.sleep(3 * SECOND_MILLIS);
      disks.forEach(HangingDisk::close);

      Nodes.get(sold);
      assertThat(term(leader)).isEqualTo(term);
    }
  }

  @Test
  void shouldAcknowledgeNothingWhileTheDiskHangs() {
    try (Cluster cluster = new Cluster(root, 1, 1).watchingDisks().begun()) {
      Node node = cluster.node(0);
      Nodes.get(node.shard().submit(Cluster.book("before")));
      CompletableFuture<Reply> sold;

      try (HangingDisk _ = HangingDisk.of(Cluster.id(node))) {
        sold = node.shard().submit(Cluster.book("meanwhile"));

        assertThatExceptionOfType(TimeoutException.class)
            .isThrownBy(() -> sold.get(SECOND_MILLIS, TimeUnit.MILLISECONDS));
        assertThat(Nodes.orders(node)).containsOnlyKeys("before");
      }

      Nodes.get(sold);
      assertThat(Nodes.orders(node)).containsOnlyKeys("before", "meanwhile");
    }
  }

  /** Three nodes that vote: while one is given its vote, no leader can hand over to another. */
  private Cluster votingCluster() {
    Cluster cluster = new Cluster(root, 3, 1).watchingDisks().begun();
    Node leader = cluster.node(cluster.leader("main"));
    Nodes.await("all vote", () -> Cluster.voters(leader, "main").size() == 3);
    leader.shard().awaitLatest(Duration.ofSeconds(20)).join();
    return cluster;
  }

  private static long term(Node node) {
    try {
      return node.member("main").division().getInfo().getCurrentTerm();
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }
}
