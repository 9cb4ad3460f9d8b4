package io.seatkeeper.replication;

import static io.seatkeeper.replication.Nodes.book;
import static io.seatkeeper.replication.Nodes.orders;
import static io.seatkeeper.replication.Nodes.submit;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.seatkeeper.core.command.Command.Checkpoint;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.replication.NodeConfig.StallTimeouts;
import io.seatkeeper.replication.node.Node;
import io.seatkeeper.replication.storage.Stop;
import io.seatkeeper.replication.storage.StopReason;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** A node keeps why it ended for its next start. */
@Isolated
@Timeout(180)
class LastStopTest {
  @TempDir Path directory;

  private final List<Stop> stops = new CopyOnWriteArrayList<>();

  @Test
  void shouldReportNoLastStopAtTheFirstStart() {
    try (Node node = open()) {
      assertThat(node.lastStop()).isEmpty();
      assertThat(node.fatalStop()).isEmpty();
    }
  }

  @Test
  void shouldReportACleanShutdownOfTheLastProcess() {
    open().close();

    try (Node node = open()) {
      assertThat(node.lastStop()).map(Stop::reason).contains(StopReason.ORDERLY);
    }
  }

  @Test
  void shouldReportThatTheLastProcessWasKilled() {
    Path image = directory.resolveSibling(directory.getFileName() + "-image");
    try (Node node = open()) {
      submit(node, book("a"));
      Nodes.await("the log has begun", () -> Files.exists(directory.resolve("node.id")));
      Nodes.crashImage(directory, image);
    }

    try (Node node = Nodes.open(image)) {
      assertThat(node.lastStop()).map(Stop::reason).contains(StopReason.KILLED);
    }
  }

  @Test
  void shouldEndWhenItsApplyThreadMakesNoProgress() {
    LedgerState.gate = new CountDownLatch(1);
    NodeConfig config =
        Nodes.config(directory)
            .withStallTimeouts(new StallTimeouts(500, 500, StallTimeouts.DEFAULT.hungDiskMillis()));
    try (Node node = open(config)) {
      submit(node, book("before"));
      var _ = node.shard().submit(book("wait"));
      Nodes.await("the node breaks", () -> !stops.isEmpty());

      assertThat(node.fatalStop()).map(Stop::reason).contains(StopReason.STUCK);
      assertThat(stops)
          .singleElement()
          .extracting(Stop::line)
          .asString()
          .contains("has stalled at applied entry");
      LedgerState.gate.countDown();
    }

    try (Node node = open()) {
      assertThat(node.lastStop()).map(Stop::reason).contains(StopReason.STUCK);
      assertThat(orders(node)).containsKeys("before", "wait");
    }
  }

  @Test
  void shouldNotStartAloneOnAStateThatDifferedFromTheLog() {
    try (Node node = open()) {
      submit(node, book("a"));
      var _ = node.shard().submit(Request.unkeyed(new Checkpoint(1, 4711)));
      Nodes.await("the node breaks", () -> !stops.isEmpty());
    }

    for (int start = 0; start < 2; start++) {
      assertThatExceptionOfType(NodeStartException.class)
          .isThrownBy(this::open)
          .satisfies(e -> assertThat(e.isPermanent()).isTrue())
          .satisfies(e -> assertThat(e.reason()).isEqualTo(StopReason.HASH_MISMATCH))
          .withMessageContaining("the ledgers differ after 1");
    }
  }

  private Node open() {
    return open(Nodes.config(directory));
  }

  private Node open(NodeConfig config) {
    return Node.open(config, (stop, cause) -> stops.add(stop), LedgerState.FACTORY);
  }
}
