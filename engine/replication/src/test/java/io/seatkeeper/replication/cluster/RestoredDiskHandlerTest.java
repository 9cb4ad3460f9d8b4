package io.seatkeeper.replication.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.seatkeeper.replication.Cluster;
import io.seatkeeper.replication.NodeStartException;
import io.seatkeeper.replication.Nodes;
import io.seatkeeper.replication.node.Node;
import io.seatkeeper.replication.peer.PeerRejectedException;
import io.seatkeeper.replication.storage.DataDirectory;
import io.seatkeeper.replication.storage.DurableFiles;
import io.seatkeeper.replication.storage.NodeIdentity;
import io.seatkeeper.replication.storage.StorageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.apache.ratis.protocol.RaftGroupId;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Data directories that somebody puts back from a copy, or moves. */
@Timeout(180)
@Order(1)
@Execution(ExecutionMode.CONCURRENT)
@Tag("integration")
final class RestoredDiskHandlerTest {
  /** Long enough for an election and a start. */
  private static final long STANDSTILL_SECONDS = 6;

  @TempDir private Path temporary;

  /** How people put a copy back. */
  enum Way {
    IN_PLACE_OF_THE_DIRECTORY {
      @Override
      void restore(Path copy, Path directory) throws IOException {
        DurableFiles.deleteTree(directory);
        Nodes.crashImage(copy, directory);
      }
    },
    OVER_ITS_FILES {
      @Override
      void restore(Path copy, Path directory) throws IOException {
        deleteOthers(copy, directory);
        try (Stream<Path> files = Files.walk(copy)) {
          for (Path file : files.filter(Files::isRegularFile).toList()) {
            Path target = directory.resolve(copy.relativize(file).toString());
            Files.createDirectories(target.getParent());
            // Into the file that is there: it keeps its inode.
            Files.write(target, Files.readAllBytes(file));
          }
        }
      }
    };

    abstract void restore(Path copy, Path directory) throws IOException;

    private static void deleteOthers(Path copy, Path directory) throws IOException {
      for (Path file : Nodes.files(directory, ".*")) {
        if (!Files.exists(copy.resolve(directory.relativize(file).toString()))) {
          Files.delete(file);
        }
      }
    }
  }

  @ParameterizedTest
  @EnumSource(Way.class)
  void shouldNotResellSeatsThatARolledBackNodeHasLost(Way way) throws Exception {
    try (Cluster cluster = Cluster.of(temporary.resolve("cluster"), 3, 1)) {
      Set<String> sold = new TreeSet<>();
      sell(cluster.node(0), "before", sold);
      String forgetful = Cluster.id(cluster.node(2));
      Path copy = temporary.resolve("copy");
      cluster.stop(2);
      Nodes.crashImage(cluster.config(2).dataDirectory(), copy);
      cluster.start(2);
      cluster.stop(1);
      for (int order = 0; order < 5; order++) {
        sell(cluster.node(0), "forgotten-" + order, sold);
      }
      cluster.kill(0);
      cluster.stop(2);
      way.restore(copy, cluster.config(2).dataDirectory());

      List<CompletableFuture<Void>> starts = startAside(cluster, 1, 2);
      assertThatExceptionOfType(TimeoutException.class)
          .isThrownBy(() ->
              CompletableFuture.anyOf(starts.toArray(CompletableFuture[]::new))
                  .get(STANDSTILL_SECONDS, TimeUnit.SECONDS));
      cluster.start(0);
      starts.forEach(CompletableFuture::join);

      assertThat(cluster.settled("main")).containsOnlyKeys(sold);
      assertThat(Cluster.id(cluster.node(2))).isNotEqualTo(forgetful);
      assertThat(Nodes.files(cluster.config(2).dataDirectory().resolve("set-aside"), "node.id"))
          .hasSize(1);
      assertThat(cluster.broken()).isEmpty();
    }
  }

  @Test
  void shouldContinueAsTheSameClusterWhenAllNodesWereMoved() throws Exception {
    Path home = temporary.resolve("cluster");
    try (Cluster cluster = Cluster.of(home, 3, 2)) {
      Set<String> sold = new TreeSet<>();
      sell(cluster.node(0), "before", sold);
      List<String> ids = new ArrayList<>();
      for (int node = 0; node < 3; node++) {
        ids.add(Cluster.id(cluster.node(node)));
      }
      List.of(2, 1, 0).forEach(cluster::stop);
      Path elsewhere = Nodes.crashImage(home, temporary.resolve("elsewhere"));
      DurableFiles.deleteTree(home);
      Nodes.crashImage(elsewhere, home);

      for (int node = 0; node < 3; node++) {
        assertThat(moved(cluster, node).node()).hasToString(ids.get(node));
      }
      startAside(cluster, 0, 1, 2).forEach(CompletableFuture::join);

      assertThat(cluster.settled("main")).containsOnlyKeys(sold);
      for (int node = 0; node < 3; node++) {
        assertThat(Cluster.id(cluster.node(node))).isEqualTo(ids.get(node));
      }
    }
  }

  @Test
  void shouldNotMistakeAnOldCopyForAMovedCluster() throws Exception {
    try (Cluster cluster = Cluster.of(temporary.resolve("cluster"), 3, 1)) {
      Path directory = cluster.config(2).dataDirectory();
      cluster.stop(2);
      Path copy = Nodes.crashImage(directory, temporary.resolve("copy"));
      Way.IN_PLACE_OF_THE_DIRECTORY.restore(copy, directory);

      assertThatExceptionOfType(PeerRejectedException.class)
          .isThrownBy(() -> moved(cluster, 2))
          .withMessageContaining("is running without this node");
    }
  }

  @Test
  void shouldNotTreatTheDirectoryOfAKilledNodeAsMoved() throws Exception {
    try (Cluster cluster = Cluster.of(temporary.resolve("cluster"), 1, 1)) {
      Path image = Nodes.crashImage(cluster.config(0).dataDirectory(), temporary.resolve("image"));
      cluster.stop(0);
      Way.IN_PLACE_OF_THE_DIRECTORY.restore(image, cluster.config(0).dataDirectory());

      assertThatExceptionOfType(StorageException.class)
          .isThrownBy(() -> moved(cluster, 0))
          .withMessageContaining("shut down cleanly");
    }
  }

  @Test
  void shouldAdviseAMemberThatLostItsLogToStartEmpty() throws Exception {
    try (Cluster cluster = Cluster.of(temporary.resolve("cluster"), 1, 1)) {
      cluster.stop(0);
      DurableFiles.deleteTree(cluster.config(0).dataDirectory().resolve("raft"));

      assertThatExceptionOfType(NodeStartException.class)
          .isThrownBy(() -> cluster.start(0))
          .withMessageContaining("Start this node with an empty data directory")
          .satisfies(failure -> assertThat(failure.getMessage()).doesNotContain("backup"));
    }
  }

  @Test
  void shouldDetectACopyTakenBeforeAVote() throws IOException {
    Path place = temporary.resolve("alone");
    try (Node node = Nodes.open(place)) {
      Nodes.submit(node, Nodes.book("a"));
    }
    Path marker = place.resolve("marker");
    byte[] before = Files.readAllBytes(marker);
    try (DataDirectory directory = DataDirectory.open(place)) {
      assertThat(directory.isCopy()).isFalse();
      RestoredDiskHandler.markerRenewalStep(directory)
          .beforeVote(RaftGroupId.valueOf(directory.identity().groupId("main")));
    }

    Files.write(marker, before);

    try (DataDirectory directory = DataDirectory.open(place)) {
      assertThat(directory.isCopy()).isTrue();
    }
  }

  @Test
  void shouldStartANodeThatIsAloneFromACopy() throws IOException {
    Path directory = temporary.resolve("alone");
    try (Node node = Nodes.open(directory)) {
      Nodes.submit(node, Nodes.book("a"));
    }
    Path copy = Nodes.crashImage(directory, temporary.resolve("copy"));

    try (Node node = Nodes.open(copy)) {
      assertThat(Nodes.orders(node)).containsOnlyKeys("a");
    }
    assertThat(copy.resolve("set-aside")).doesNotExist();
  }

  private static NodeIdentity moved(Cluster cluster, int node) throws IOException {
    try (ClusterSetup setup = new ClusterSetup(cluster.config(node))) {
      return setup.confirmMoved();
    }
  }

  private static List<CompletableFuture<Void>> startAside(Cluster cluster, int... nodes) {
    List<CompletableFuture<Void>> starts = new ArrayList<>();
    for (int node : nodes) {
      starts.add(CompletableFuture.runAsync(() -> cluster.start(node), Thread::startVirtualThread));
    }
    return starts;
  }

  private static void sell(Node node, String order, Set<String> sold) {
    Nodes.get(node.shard().submit(Cluster.book(order)));
    sold.add(order);
  }
}
