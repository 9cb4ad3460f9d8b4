package io.seatkeeper.replication;

import static io.seatkeeper.replication.Nodes.book;
import static io.seatkeeper.replication.Nodes.bookAll;
import static io.seatkeeper.replication.Nodes.config;
import static io.seatkeeper.replication.Nodes.submit;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.NodeConfig.Maintenance;
import io.seatkeeper.replication.node.Node;
import io.seatkeeper.replication.snapshot.SnapshotPacing;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("integration")
final class SnapshotPacingTest {
  private static final int ENTRIES = 20;

  private final CompletableFuture<Void> paused = new CompletableFuture<>();
  @TempDir private Path directory;

  /** A rush in which a snapshot pauses until somebody waits for it. */
  private final class EndlessRush implements SnapshotPacing {
    @Override
    public boolean isRush() {
      return true;
    }

    @Override
    public Pauses begin(BooleanSupplier urgent) {
      return () -> {
        paused.complete(null);
        Nodes.await("somebody waits for the snapshot", urgent);
      };
    }
  }

  @AfterEach
  void assertNothingBroke() {
    Nodes.assertNoFatalErrors();
  }

  @Test
  void shouldKeepSellingWhileASnapshotPauses() {
    try (Node node = openWithPausedSnapshot()) {
      bookAll(node, "later-", 3 * ENTRIES);

      assertThat(snapshots()).isEmpty();
    }
  }

  @Test
  void shouldEndThePauseForARequestedSnapshot() {
    try (Node node = openWithPausedSnapshot()) {
      node.replica(node.shard().name()).requestSnapshot();

      Nodes.await("the snapshot is written", () -> !snapshots().isEmpty());
    }
  }

  @Test
  void shouldEndThePauseWhenTheNodeStops() {
    try (Node node = openWithPausedSnapshot()) {
      submit(node, book("last"));
    }

    assertThat(snapshots()).hasSize(2);
  }

  /** Even in a rush, the snapshot begins before the log has twice its usual length. */
  private Node openWithPausedSnapshot() {
    Maintenance maintenance = new Maintenance(ENTRIES, 1L << 40, 1_000_000, 1_000_000, 1000, 100);
    Node node = Nodes.open(config(directory).withMaintenance(maintenance));
    node.setSnapshotPacing(new EndlessRush());
    bookAll(node, "early-", 2 * ENTRIES);
    Nodes.get(paused);
    return node;
  }

  private List<Path> snapshots() {
    return Nodes.files(directory.resolve("snapshots"), "snapshot-[0-9-]+");
  }
}
