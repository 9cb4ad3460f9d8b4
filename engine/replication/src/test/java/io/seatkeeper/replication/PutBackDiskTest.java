package io.seatkeeper.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.seatkeeper.replication.cluster.ClusterSetup;
import io.seatkeeper.replication.cluster.PeerStatus;
import io.seatkeeper.replication.cluster.PeerStatusRequest;
import io.seatkeeper.replication.node.Node;
import io.seatkeeper.replication.node.QuorumLossRecovery;
import io.seatkeeper.replication.peer.PeerChannels;
import io.seatkeeper.replication.peer.PeerMethod;
import io.seatkeeper.replication.storage.DataDirectory;
import io.seatkeeper.replication.storage.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** A node whose volume is put back to a snapshot: its files are where they were. */
@Timeout(180)
@Order(1)
@Execution(ExecutionMode.CONCURRENT)
@Tag("integration")
final class PutBackDiskTest {
  /** Long enough for an election and a start. */
  private static final long STANDSTILL_MILLIS = 6_000;

  private static final int KILLS = Integer.getInteger("kills", 5);

  @TempDir private Path temporary;

  /** Keeps a directory's state as a snapshot of its volume does: the marker stays the same file. */
  private Path snapshot(Path directory) throws IOException {
    Path kept = Nodes.crashImage(directory, temporary.resolve("kept"));
    Files.delete(kept.resolve("marker"));
    Files.createLink(kept.resolve("marker"), directory.resolve("marker"));
    return kept;
  }

  private static void putBack(Path kept, Path directory) throws IOException {
    DurableFiles.deleteTree(directory);
    Nodes.crashImage(kept, directory);
    Files.move(
        kept.resolve("marker"), directory.resolve("marker"), StandardCopyOption.REPLACE_EXISTING);
    try (DataDirectory opened = DataDirectory.openMember(directory)) {
      assertThat(opened.isCopy()).as("it shows").isFalse();
    }
  }

  @Test
  void shouldNotRejoinWithARolledBackDisk() throws Exception {
    try (Cluster cluster = Cluster.of(temporary.resolve("cluster"), 3, 1)) {
      Set<String> sold = new TreeSet<>();
      sell(cluster.node(0), "before", sold);
      String forgetful = Cluster.id(cluster.node(2));
      Path directory = cluster.config(2).dataDirectory();
      cluster.stop(2);
      Path kept = snapshot(directory);
      long keptAge = age(directory);
      cluster.start(2);
      for (int order = 0; order < 5; order++) {
        sell(cluster.node(0), "forgotten-" + order, sold);
      }
      Nodes.await("another node has heard of it", () -> knownAge(cluster, 1, 2) > keptAge);
      cluster.kill(0);
      cluster.stop(2);
      // The third one may have elected it just before it stopped; a leader lets a new node follow.
      Nodes.await("nobody leads", () -> !cluster.node(1).shard("main").status().leader());
      putBack(kept, directory);

      assertThatExceptionOfType(NodeStartException.class)
          .isThrownBy(() -> cluster.start(2))
          .withMessageContaining("rolled back to an earlier state");
      CompletableFuture<Void> again =
          CompletableFuture.runAsync(() -> cluster.start(2), Thread::startVirtualThread);
      assertThatExceptionOfType(TimeoutException.class)
          .as("it waits for a majority without it")
          .isThrownBy(() -> again.get(STANDSTILL_MILLIS, TimeUnit.MILLISECONDS));
      cluster.start(0);
      again.join();

      assertThat(cluster.settled("main")).containsOnlyKeys(sold);
      assertThat(Cluster.id(cluster.node(2))).isNotEqualTo(forgetful);
      assertThat(cluster.broken()).isEmpty();
    }
  }

  /** All disks were put back, each to a moment of its own. */
  @Test
  void shouldRecoverAClusterWhoseDisksWereAllRolledBack() throws Exception {
    try (Cluster cluster = Cluster.of(temporary.resolve("cluster"), 2, 1)) {
      Set<String> sold = new TreeSet<>();
      sell(cluster.node(0), "before", sold);
      Path directory = cluster.config(1).dataDirectory();
      cluster.stop(1);
      Path kept = snapshot(directory);
      long keptAge = age(directory);
      String earlier = Cluster.id(cluster.start(1));
      Nodes.await("another node has heard of it", () -> knownAge(cluster, 0, 1) > keptAge);
      cluster.stop(1);
      cluster.stop(0);
      putBack(kept, directory);

      try (ClusterSetup setup = new ClusterSetup(cluster.config(1));
          QuorumLossRecovery recovery =
              QuorumLossRecovery.open(
                  setup, List.of(cluster.config(0).dataDirectory()), LedgerState.FACTORY)) {
        var _ = recovery.bootstrapCluster();
      }
      cluster.start(1);

      assertThat(cluster.settled("main")).containsOnlyKeys(sold);
      assertThat(Cluster.id(cluster.node(1))).isNotEqualTo(earlier);
    }
  }

  /** Whoever is killed comes back as the node that it was, also where its log loses entries. */
  @Test
  void shouldBeRecognisedAfterEveryKill() throws Exception {
    try (Cluster cluster = Cluster.of(temporary.resolve("cluster"), 3, 1)) {
      Set<String> sold = new TreeSet<>();
      for (int kill = 0; kill < KILLS; kill++) {
        int node = kill % 4 == 0 ? kill % 3 : cluster.leader("main");
        String id = Cluster.id(cluster.node(node));
        for (int order = 0; order < 20; order++) {
          var _ = cluster.node(node).shard().submit(Cluster.book("lost-" + kill + "-" + order));
        }
        cluster.kill(node);
        sell(cluster.node(cluster.leader("main")), "sold-" + kill, sold);
        assertThat(Cluster.id(cluster.start(node))).isEqualTo(id);
      }

      assertThat(cluster.settled("main")).containsKeys(sold.toArray(String[]::new));
      assertThat(cluster.broken()).isEmpty();
    }
  }

  private static long age(Path directory) throws IOException {
    try (DataDirectory opened = DataDirectory.openMember(directory)) {
      return opened.age();
    }
  }

  /** How old a node knows another one's directory to be. */
  private static long knownAge(Cluster cluster, int node, int other) {
    PeerStatusRequest asker =
        new PeerStatusRequest(
            cluster.node(other).identity().cluster().toString(),
            Cluster.id(cluster.node(other)),
            address(cluster, other));
    try (PeerChannels peers = new PeerChannels(null)) {
      return PeerStatus.decode(
              Nodes.get(
                  peers.call(
                      address(cluster, node),
                      PeerMethod.HELLO,
                      asker.toBytes(),
                      STANDSTILL_MILLIS)))
          .ages()
          .requester();
    }
  }

  private static String address(Cluster cluster, int node) {
    return Objects.requireNonNull(cluster.config(node).cluster()).address();
  }

  private static void sell(Node node, String order, Set<String> sold) {
    Nodes.get(node.shard().submit(Cluster.book(order)));
    sold.add(order);
  }
}
