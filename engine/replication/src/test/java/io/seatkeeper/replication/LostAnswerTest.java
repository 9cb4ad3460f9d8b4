package io.seatkeeper.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.seatkeeper.replication.node.Node;
import io.seatkeeper.replication.raft.Transports;
import io.seatkeeper.testsupport.TestSeed;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.segmented.HangingDisk;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Connections are lost while the followers write an entry that the leader waits for. */
@Timeout(180)
@Order(2)
@Execution(ExecutionMode.CONCURRENT)
@Tag("integration")
final class LostAnswerTest {
  /** Several times as long as it takes until the entry is sent again. */
  private static final long MILLIS = 1_500;

  private static final int SALES = 30;

  @TempDir private Path root;
  private Cluster cluster;
  private Node leader;
  private final List<HangingDisk> hung = new ArrayList<>();

  @BeforeAll
  static void watch() {
    HangingDisk.watch();
  }

  @BeforeEach
  void begin() {
    cluster = Cluster.stableOf(root, 3, 1);
    leader = cluster.node(cluster.leader("main"));
  }

  @AfterEach
  void end() {
    hung.forEach(HangingDisk::close);
    cluster.close();
  }

  @Test
  void shouldAgreeOnAnEntryWhoseResponsesWereLost() throws IOException {
    CompletableFuture<Reply> sold = sellAndLoseTheAnswers();

    hung.forEach(HangingDisk::close);

    Nodes.get(sold);
    assertThat(cluster.settled("main")).containsOnlyKeys("sold");
    assertThat(cluster.broken()).isEmpty();
  }

  @Test
  void shouldNotTreatADuplicateEntryAsWritten() throws IOException {
    CompletableFuture<Reply> sold = sellAndLoseTheAnswers();

    assertThatExceptionOfType(TimeoutException.class)
        .isThrownBy(() -> sold.get(MILLIS, TimeUnit.MILLISECONDS));
  }

  @Test
  void shouldKeepSellingWhenConnectionsAreReplaced() throws IOException {
    long seed = TestSeed.first();
    Random random = new Random(seed);
    for (int sale = 0; sale < SALES; sale++) {
      long next = division(leader).getRaftLog().getNextIndex();
      RaftServer.Division somebody = division(cluster.node(random.nextInt(3)));
      CompletableFuture<Reply> sold = leader.shard().submit(Cluster.book("sale " + sale));
      replaceConnections();
      Nodes.await("the entry is there", () -> somebody.getRaftLog().getNextIndex() > next);
      replaceConnections();
      assertThat(sold)
          .as("sale %d, seed %d", sale, seed)
          .succeedsWithin(Duration.ofSeconds(Nodes.TIMEOUT_SECONDS));
    }
    assertThat(cluster.settled("main")).hasSize(SALES);
    assertThat(cluster.broken()).isEmpty();
  }

  /** Both followers have the entry in memory, and none of them can say so any more. */
  private CompletableFuture<Reply> sellAndLoseTheAnswers() throws IOException {
    long next = division(leader).getRaftLog().getNextIndex();
    List<Node> followers =
        IntStream.range(0, 3).mapToObj(cluster::node).filter(node -> node != leader).toList();
    followers.forEach(follower -> hung.add(HangingDisk.of(Cluster.id(follower))));
    CompletableFuture<Reply> sold = leader.shard().submit(Cluster.book("sold"));
    for (Node follower : followers) {
      RaftServer.Division log = division(follower);
      Nodes.await("the entry is there", () -> log.getRaftLog().getNextIndex() > next);
    }
    replaceConnections();
    return sold;
  }

  private void replaceConnections() throws IOException {
    for (RaftPeer peer : leader.member("main").members().getCurrentPeers(RaftPeerRole.FOLLOWER)) {
      Transports.peersOf(division(leader).getRaftServer()).closeSilentLogLane(peer.getAddress(), 0);
    }
  }

  private static RaftServer.Division division(Node node) throws IOException {
    return node.member("main").division();
  }
}
