package io.seatkeeper.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.seatkeeper.core.command.ArchiveCommand.Drop;
import io.seatkeeper.core.command.ArchiveCommand.UnarchiveChunk;
import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.cluster.ClusterSetup;
import io.seatkeeper.replication.node.Node;
import io.seatkeeper.replication.time.AdjustableTime;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Archive files on three nodes: a majority first, every crash, repair and copies. */
@Timeout(180)
@Tag("integration")
final class ArchiveClusterTest {
  private static final String LOG = "main";

  @TempDir private Path root;

  /** How far archiving has come when nodes are killed. */
  enum Step {
    FILE_HALF_WRITTEN,
    FILES_WRITTEN,
    COMMAND_SENT,
    COMMAND_APPLIED,
    APPLIED_WITHOUT_FILES,
    LOAD_BEGUN
  }

  private static List<Path> files(Cluster cluster, int node) {
    return ArchivedShow.files(cluster.config(node).dataDirectory());
  }

  private static Node leader(Cluster cluster) {
    return cluster.node(cluster.leader(LOG));
  }

  @ParameterizedTest
  @EnumSource
  void shouldLoseNothingWhenAllNodesAreKilled(Step step) throws Exception {
    try (Cluster cluster = Cluster.ofSeats(root, 3, 1_000_000)) {
      ArchivedShow show = ArchivedShow.sell(leader(cluster), 3);
      reach(cluster, step);
      IntStream.range(0, 3).forEach(cluster::crash);
      if (step == Step.APPLIED_WITHOUT_FILES) {
        IntStream.range(0, 3).forEach(node -> delete(files(cluster, node)));
      }
      cluster.reviveTogether(0, 1, 2);

      Node leader = leader(cluster);
      var _ = leader.shard().archive(ArchivedShow.GROUP);
      cluster.settled(LOG, ShardView::stateHash);
      for (int node = 0; node < 3; node++) {
        int each = node;
        assertThat(ArchivedShow.isArchived(cluster.node(node))).isTrue();
        show.assertReadable(cluster.node(node));
        Nodes.await("the node has the file", () -> files(cluster, each).size() == 1);
      }
      show.assertChangeable(cluster.node(cluster.aFollowingVoter(LOG)));
      assertThat(cluster.broken()).isEmpty();
    }
  }

  private static void reach(Cluster cluster, Step step) throws Exception {
    Node leader = leader(cluster);
    Path data = cluster.config(cluster.leader(LOG)).dataDirectory();
    switch (step) {
      case FILE_HALF_WRITTEN -> Files.writeString(data.resolve("archive.unfinished"), "SKARCH01");
      case FILES_WRITTEN -> ArchivedShow.prepare(leader);
      case COMMAND_SENT -> {
        var _ = leader.shard().submit(Request.unkeyed(ArchivedShow.prepare(leader)));
      }
      case COMMAND_APPLIED, APPLIED_WITHOUT_FILES -> {
        assertThat(leader.shard().archive(ArchivedShow.GROUP)).isTrue();
        cluster.settled(LOG, ShardView::stateHash);
      }
      case LOAD_BEGUN -> {
        Drop command = ArchivedShow.prepare(leader);
        ArchivedShow.done(leader, command);
        Bytes half = Bytes.copyOf(new byte[10]);
        ArchivedShow.done(
            leader, new UnarchiveChunk(command.archive(), command.contentHash(), 1, 0, 2, half));
      }
    }
  }

  private static void delete(List<Path> files) {
    files.forEach(file -> assertThat(file.toFile().delete()).isTrue());
  }

  @Test
  void shouldKeepAGroupInMemoryUntilAMajorityHasItsFile() throws Exception {
    try (Cluster cluster = Cluster.stableOfSeats(root, 3, 1_000_000)) {
      int leader = cluster.leader(LOG);
      ArchivedShow show = ArchivedShow.sell(cluster.node(leader), 3);
      List<Path> obstacles = new ArrayList<>();
      for (int node : List.of((leader + 1) % 3, (leader + 2) % 3)) {
        Path audit = cluster.node(node).replica(LOG).directory().audit();
        obstacles.add(Files.writeString(audit.resolve("archive"), "in the way"));
      }

      assertThatThrownBy(() -> cluster.node(leader).shard().archive(ArchivedShow.GROUP))
          .hasMessageContaining("No majority");
      assertThat(ArchivedShow.isArchived(cluster.node(leader))).isFalse();

      Files.delete(obstacles.getFirst());
      assertThat(cluster.node(leader).shard().archive(ArchivedShow.GROUP)).isTrue();
      cluster.settled(LOG, ShardView::stateHash);
      show.assertReadable(cluster.node((leader + 2) % 3));

      Files.delete(obstacles.getLast());
      Nodes.await("the third has the file", () -> files(cluster, (leader + 2) % 3).size() == 1);
    }
  }

  @Test
  void shouldRepairDamagedFilesFromAnotherNode() throws Exception {
    AdjustableTime time = new AdjustableTime();
    try (Cluster cluster =
        Cluster.sellingSeats(root, 3, 1, 1_000_000).withTime(time).stable().begun()) {
      ArchivedShow show = ArchivedShow.sell(leader(cluster), 3);
      assertThat(leader(cluster).shard().archive(ArchivedShow.GROUP)).isTrue();
      cluster.settled(LOG, ShardView::stateHash);
      for (int node = 0; node < 3; node++) {
        int each = node;
        Nodes.await("the node has the file", () -> files(cluster, each).size() == 1);
        // A snapshot ends the time in which a node could write the file again by itself.
        cluster.node(node).replica(LOG).writeSnapshot();
      }
      Path read = files(cluster, 1).getFirst();
      Path unread = files(cluster, 2).getFirst();
      byte[] intact = Files.readAllBytes(read);
      Nodes.flip(read, intact.length - 1, 1);
      Files.delete(unread);

      show.assertReadable(cluster.node(1));
      Nodes.await(
          "the scrubber has fetched the file",
          () -> {
            time.advance(Duration.ofSeconds(1));
            return Files.exists(unread);
          });

      assertThat(read).hasBinaryContent(intact);
      assertThat(unread).hasBinaryContent(intact);
      assertThat(cluster.node(1).shard().damagedArchives()).isZero();
    }
  }

  @Test
  void shouldGiveTheFilesToABackupAndToANodeThatJoins() throws Exception {
    Path backup = root.resolve("backup");
    ArchivedShow show;
    try (Cluster cluster = Cluster.stableOfSeats(root.resolve("old"), 1, 1_000)) {
      show = ArchivedShow.sell(cluster.node(0), 3);
      assertThat(cluster.node(0).shard().archive(ArchivedShow.GROUP)).isTrue();
      Nodes.await("somebody leads the people log", cluster.node(0).personalData()::isLeader);
      try (ClusterSetup setup = new ClusterSetup(cluster.config(0))) {
        setup.backup(backup);
      }
    }
    try (Cluster restored = Cluster.restored(root.resolve("new"), 2, backup)) {
      restored.join(1);
      restored.settled(LOG, ShardView::stateHash);

      assertThat(files(restored, 1)).hasSize(1);
      show.assertReadable(restored.node(0));
      show.assertReadable(restored.node(1));
      show.assertChangeable(restored.node(1));
      assertThat(restored.broken()).isEmpty();
    }
  }
}
