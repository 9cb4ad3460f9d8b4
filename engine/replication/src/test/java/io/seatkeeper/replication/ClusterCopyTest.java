package io.seatkeeper.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command.BeginMove;
import io.seatkeeper.core.command.Command.PlaceGroup;
import io.seatkeeper.core.command.Command.StoreChartChunk;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.state.ShardPlacementView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.AuditReader.AuditRecord;
import io.seatkeeper.replication.backupfile.FullBackupWriter;
import io.seatkeeper.replication.cluster.ClusterBackup;
import io.seatkeeper.replication.cluster.ClusterSetup;
import io.seatkeeper.replication.node.Node;
import io.seatkeeper.replication.peer.PeerChannels;
import io.seatkeeper.replication.peer.PeerRejectedException;
import io.seatkeeper.replication.storage.StorageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Whole states that travel: to a node that is far behind, into a backup and out of it. */
@Timeout(180)
@Order(3)
@Execution(ExecutionMode.CONCURRENT)
@Tag("integration")
final class ClusterCopyTest {
  private static final int SEATS = 400;

  @TempDir private Path root;

  @Test
  void shouldCatchUpFromASnapshotWithItsAuditLogs() {
    try (Cluster cluster = Cluster.stableOfSeats(root, 3, 20)) {
      int event = Hall.putOnSale(cluster.node(0), SEATS);
      int behind = (cluster.leader("main") + 1) % 3;
      cluster.stop(behind);
      int leader = cluster.leader("main");
      Sale.sell(cluster.node(leader), event, 0, 100);
      fillLog(cluster.node(leader));
      Sale.sell(cluster.node(leader), event, 100, 200);

      Node caughtUp = cluster.start(behind);

      assertThat(caughtUp.shard().status().snapshotIndex()).isGreaterThan(100);
      cluster.settled("main", ShardView::stateHash);
      // What was applied is written into the audit log a moment later.
      Nodes.await("its trail is whole", () -> Sale.auditLog(caughtUp, event).size() == 201);
      assertThat(Sale.auditLog(caughtUp, event))
          .isEqualTo(Sale.auditLog(cluster.node(leader), event));
      Sale.sell(caughtUp, event, 200, 210);
      cluster.settled("main", ShardView::stateHash);
      assertThat(cluster.broken()).isEmpty();
    }
  }

  @Test
  void shouldContinueFromABackupInAnotherCluster() throws IOException {
    Path backup = root.resolve("backup");
    long content;
    List<AuditRecord> auditLog;
    int event;
    CausalToken before;
    try (Cluster cluster = Cluster.stableOfSeats(root.resolve("old"), 1, 20)) {
      event = Hall.putOnSale(cluster.node(0), SEATS);
      Sale.sell(cluster.node(0), event, 0, 50);
      try (ClusterSetup setup = new ClusterSetup(cluster.config(0))) {
        setup.backup(backup);
      }
      content = cluster.node(0).shard().read(ShardView::contentHash);
      auditLog = Sale.auditLog(cluster.node(0), event);
      before = cluster.node(0).shard().status().token();
    }

    try (Cluster restored = Cluster.restored(root.resolve("new"), 2, backup)) {
      Node node = restored.node(0);
      assertThat(node.shard().<Long>read(ShardView::contentHash)).isEqualTo(content);
      assertThat(Sale.auditLog(node, event)).isEqualTo(auditLog);
      assertThat(node.shard().await(before, Duration.ZERO))
          .as("a token of the old history")
          .failsWithin(Duration.ofSeconds(60))
          .withThrowableOfType(ExecutionException.class)
          .withCauseInstanceOf(CausalTokenException.class);
      Sale.sell(node, event, 50, 60);
      restored.join(1);
      Sale.sell(restored.node(1), event, 60, 70);
      restored.settled("main", ShardView::stateHash);
      assertThat(Sale.auditLog(restored.node(1), event)).hasSize(71);
      assertThat(restored.broken()).isEmpty();
    }
  }

  @Test
  void shouldRejectNodesOfTheClusterFromBeforeARestore() throws IOException {
    Path backup = root.resolve("backup");
    try (Cluster cluster = Cluster.stableOfSeats(root, 2, 20)) {
      try (ClusterSetup setup = new ClusterSetup(cluster.config(0))) {
        setup.backup(backup);
      }
      cluster.stop(1);
      cluster.stop(0);
      cluster.emptyDirectory(0);
      try (ClusterSetup setup = new ClusterSetup(cluster.config(0))) {
        setup.restore(backup);
      }
      cluster.start(0);

      assertThatExceptionOfType(NodeStartException.class)
          .isThrownBy(() -> cluster.start(1))
          .withMessageContaining("was superseded")
          .matches(NodeStartException::isPermanent);
    }
  }

  @Test
  void shouldRejectABackupWhileAGroupMoves() {
    try (Cluster cluster = Cluster.stableOfSeats(root, 1, 1_000);
        ClusterSetup setup = new ClusterSetup(cluster.config(0))) {
      Node node = cluster.node(0);
      Nodes.submit(node, Request.unkeyed(new PlaceGroup("opera", "s1")));
      Nodes.submit(node, Request.unkeyed(new BeginMove("opera", "s2")));

      assertThatExceptionOfType(PeerRejectedException.class)
          .isThrownBy(() -> setup.backup(root.resolve("backup")))
          .withMessageContaining("Group opera is moving");
      assertThat(Files.exists(root.resolve("backup").resolve("manifest"))).isFalse();
    }
  }

  @Test
  void shouldRejectABackupTakenWhileAMoveWasAborted() {
    List<ShardPlacementView> before = List.of(new ShardPlacementView("opera", "s1", 1, null, 0, 1));
    List<ShardPlacementView> after = List.of(new ShardPlacementView("opera", "s1", 1, null, 0, 2));
    Iterator<List<ShardPlacementView>> asked = List.of(before, after).iterator();

    assertRejected(asked, "Group opera is moving");
  }

  @Test
  void shouldRejectABackupTakenWhileANewGroupMoved() {
    List<ShardPlacementView> after = List.of(new ShardPlacementView("opera", "s2", 2, null, 0, 2));
    Iterator<List<ShardPlacementView>> asked =
        List.of(List.<ShardPlacementView>of(), after).iterator();

    assertRejected(asked, "Group opera is moving");
  }

  private void assertRejected(Iterator<List<ShardPlacementView>> placements, String words) {
    Path backup = root.resolve("backup");
    try (Cluster cluster = Cluster.stableOf(root.resolve("old"), 1, 2);
        ClusterSetup setup = new ClusterSetup(cluster.config(0));
        PeerChannels peers = new PeerChannels(null)) {
      // A shard without a leader would be another reason to reject the backup.
      List.of("main", "s1").forEach(cluster::leader);
      assertThatExceptionOfType(PeerRejectedException.class)
          .isThrownBy(() ->
              ClusterBackup.copy(
                  peers,
                  setup.hellos(),
                  placements::next,
                  FullBackupWriter.unencrypted(backup),
                  _ -> ""))
          .withMessageContaining(words);
    }
    assertThat(Files.exists(backup.resolve("manifest"))).isFalse();
  }

  @Test
  void shouldRejectADamagedOrMixedBackup() throws IOException {
    Path backup = root.resolve("backup");
    Path other = root.resolve("other");
    try (Cluster cluster = Cluster.stableOf(root.resolve("old"), 1, 2);
        ClusterSetup setup = new ClusterSetup(cluster.config(0))) {
      setup.backup(backup);
      Nodes.get(cluster.node(0).shard("s1").submit(Cluster.book("later")));
      setup.backup(other);
      assertThatExceptionOfType(StorageException.class).isThrownBy(() -> setup.backup(backup));
    }
    Path snapshot = backup.resolve("s1").resolve("snapshot");
    byte[] bytes = Files.readAllBytes(snapshot);

    Files.copy(
        other.resolve("s1").resolve("snapshot"),
        snapshot,
        java.nio.file.StandardCopyOption.REPLACE_EXISTING);
    assertRejected(backup, "damaged or mixed");
    bytes[bytes.length / 2] ^= 1;
    Files.write(snapshot, bytes);
    assertRejected(backup, "damaged or mixed");
    Files.delete(snapshot);
    assertRejected(backup, "is missing");
    Files.delete(backup.resolve("manifest"));
    assertRejected(backup, "no manifest");
  }

  private void assertRejected(Path backup, String words) {
    Cluster empty = new Cluster(root.resolve("empty"), 1, 1);
    try (ClusterSetup setup = new ClusterSetup(empty.config(0))) {
      assertThatExceptionOfType(StorageException.class)
          .isThrownBy(() -> setup.restore(backup))
          .withMessageContaining(words);
    }
    assertThat(Files.exists(root.resolve("empty").resolve("n1").resolve("node.id.new"))).isFalse();
  }

  /** Writes more than the log keeps once a snapshot makes it superfluous. */
  private static void fillLog(Node node) {
    for (int upload = 1; upload <= 60; upload++) {
      StoreChartChunk piece =
          new StoreChartChunk("arena", "large", upload, 0, 2, Bytes.copyOf(new byte[500_000]));
      Nodes.submit(node, new Request(piece, new RequestKey(upload, 8, 8, 8)));
    }
  }
}
