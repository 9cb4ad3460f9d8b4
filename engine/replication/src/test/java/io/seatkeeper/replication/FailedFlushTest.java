package io.seatkeeper.replication;

import static io.seatkeeper.replication.Nodes.book;
import static io.seatkeeper.replication.Nodes.orders;
import static io.seatkeeper.replication.Nodes.submit;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.node.Node;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A disk that failed a write and works again. The kernel still shows what it could not write, and
 * the next flush succeeds without writing it.
 */
@Timeout(180)
@Tag("integration")
final class FailedFlushTest {
  private static final long ROOM = 96L * 1024 * 1024;
  private static final int MAX_COMMANDS = 100;
  private static final int MAX_ATTEMPTS = 5;

  /** An order that needs pages of its own. */
  private static final String LONG = "x".repeat(60_000);

  @TempDir private Path temporary;
  private final List<String> lines = new CopyOnWriteArrayList<>();

  @Test
  void shouldPersistAcknowledgedOrdersAfterAFailedFlush() throws Exception {
    int answeredFor = 0;
    // Now and then the kernel shows nothing that it could not write.
    for (int attempt = 0; attempt < MAX_ATTEMPTS && answeredFor <= 1; attempt++) {
      answeredFor = ordersAfterAFlushThatFailed(temporary.resolve("attempt" + attempt));
    }
    assertThat(answeredFor).as("orders, with some that could not be written").isGreaterThan(1);
  }

  /** How many orders the node answers for on new disks; all of them must be there. */
  private int ordersAfterAFlushThatFailed(Path folder) throws Exception {
    lines.clear();
    try (TinyDisk below = TinyDisk.mount(folder.resolve("below"), ROOM);
        PowerCutDisk disk = PowerCutDisk.withoutJournal(below.path())) {
      Path data = disk.path().resolve("data");
      try (Node node = open(data)) {
        submit(node, book("early"));
        disk.giveZerosBack();
        below.leave(0);
        for (int command = 0; command < MAX_COMMANDS && lines.isEmpty(); command++) {
          var reply = node.shard().submit(book(LONG + command));
          Nodes.await("an answer", reply::isDone);
        }
        Nodes.await("the node breaks", () -> !lines.isEmpty());
      }
      below.free();

      Map<String, Long> answeredFor;
      Path left;
      try (Node node = open(data)) {
        answeredFor = orders(node);
        PowerCutDisk.forgetWhatWasRead(data);
        left = Nodes.crashImage(data, folder.resolve("left"));
      }

      assertThat(answeredFor).containsKey("early");
      try (Node node = open(left)) {
        assertThat(orders(node)).containsAllEntriesOf(answeredFor);
      }
      return answeredFor.size();
    }
  }

  private Node open(Path directory) {
    return Node.open(
        Nodes.config(directory), (stop, _) -> lines.add(stop.line()), LedgerState.FACTORY);
  }
}
