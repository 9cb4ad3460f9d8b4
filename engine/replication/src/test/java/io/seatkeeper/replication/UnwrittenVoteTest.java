package io.seatkeeper.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.NodeConfig.StallTimeouts;
import io.seatkeeper.replication.node.Node;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.ratis.server.raftlog.segmented.HangingDisk;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** A disk takes no vote while a log has no leader: the Raft library stops to stand for election. */
@Timeout(180)
@Execution(ExecutionMode.CONCURRENT)
final class UnwrittenVoteTest {
  @TempDir private Path root;

  @BeforeAll
  static void watch() {
    HangingDisk.watch();
  }

  @Test
  void shouldStopANodeThatCannotPersistItsVote() throws IOException {
    NodeConfig config =
        Nodes.config(root)
            .withStallTimeouts(new StallTimeouts(500, 500, StallTimeouts.DEFAULT.hungDiskMillis()));
    List<Path> votes;
    String id;
    try (Node node = Nodes.open(root)) {
      id = Cluster.id(node);
      votes = Nodes.files(root, "raft-meta");
    }
    assertThat(votes).isNotEmpty();
    HangingDisk.atOpening(id, () -> votes.forEach(UnwrittenVoteTest::block));

    String complaint = "";
    while (complaint.isEmpty()) {
      // Now and then the vote is written before.
      try (Node _ = Nodes.open(config)) {
        assertThat(votes).allMatch(Files::exists);
      } catch (NodeStartException e) {
        complaint = String.valueOf(e.getMessage());
      }
    }

    assertThat(complaint).contains("vote cannot be written", "Free up disk space");
  }

  /** The library writes a file of this name first. */
  private static void block(Path vote) {
    var _ = new File(vote + ".tmp").mkdir();
  }
}
