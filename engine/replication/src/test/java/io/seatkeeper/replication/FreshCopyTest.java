package io.seatkeeper.replication;

import static io.seatkeeper.replication.Nodes.bookAll;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.storage.StopReason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A node whose state differed from the log takes its leader's. */
@Timeout(180)
@Tag("integration")
class FreshCopyTest {
  @TempDir Path root;

  @Test
  void shouldInstallTheLeadersSnapshotWhenItsLogIsBehind() throws IOException {
    try (Cluster cluster = Cluster.stableOf(root, 3, 1)) {
      bookAll(cluster.node(0), "before-", 5);
      cluster.settled("main");
      cluster.stop(2);
      distrust(2);
      bookAll(cluster.node(0), "after-", 5);

      cluster.start(2);

      bookAll(cluster.node(0), "later-", 5);
      assertThat(cluster.settled("main")).hasSize(15);
      assertThat(cluster.node(2).lastStop())
          .map(stop -> stop.reason())
          .contains(StopReason.HASH_MISMATCH);
      assertThat(cluster.broken()).isEmpty();
    }
  }

  @Test
  void shouldContinueAfterAnotherRestart() throws IOException {
    try (Cluster cluster = Cluster.stableOf(root, 3, 1)) {
      bookAll(cluster.node(0), "before-", 5);
      cluster.settled("main");
      cluster.stop(2);
      distrust(2);
      cluster.start(2);
      cluster.settled("main");
      cluster.stop(2);
      bookAll(cluster.node(0), "after-", 5);

      cluster.start(2);

      assertThat(cluster.settled("main")).hasSize(10);
      assertThat(cluster.node(2).lastStop())
          .map(stop -> stop.reason())
          .contains(StopReason.ORDERLY);
      assertThat(cluster.broken()).isEmpty();
    }
  }

  private void distrust(int node) throws IOException {
    Files.writeString(
        root.resolve("n" + (node + 1)).resolve("stop"), "hash-mismatch\nthe hashes differed\n");
  }
}
