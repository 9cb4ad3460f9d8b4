package io.seatkeeper.replication.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.seatkeeper.replication.Cluster;
import io.seatkeeper.replication.NodeHealth;
import io.seatkeeper.replication.Nodes;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.replication.entry.DroppedEntriesReport;
import io.seatkeeper.replication.node.Node;
import io.seatkeeper.replication.storage.DataDirectory;
import io.seatkeeper.replication.storage.RaftGroupDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** A node that comes back to a log that goes on without what it had. */
@Timeout(180)
@Order(1)
@Execution(ExecutionMode.CONCURRENT)
@Tag("integration")
final class LogTruncationWatcherTest {
  @TempDir private Path temporary;

  @Test
  void shouldSetAsideEntriesThatReachedNoMajority() throws Exception {
    try (Cluster cluster = Cluster.of(temporary.resolve("cluster"), 3, 1)) {
      Map<String, CompletableFuture<Reply>> asked = new HashMap<>();
      int leader;
      do {
        leader = cluster.leader("main");
      } while (!losesItsLastEntry(cluster, leader, asked));

      Set<String> sold = cluster.settled("main").keySet();
      assertThat(sold).contains("after-" + asked.size());
      asked.values().removeIf(answer -> !answer.isDone() || answer.isCompletedExceptionally());
      assertThat(sold).containsAll(asked.keySet());
      assertThat(kept(cluster.config(leader).dataDirectory()))
          .isNotEmpty()
          .allMatch(line -> line.contains("lonely-"));
    }
  }

  private static int[] others(int leader) {
    return new int[] {(leader + 1) % 3, (leader + 2) % 3};
  }

  /**
   * Crashes the followers under load, then the leader. The followers go on without it, and it
   * returns.
   *
   * @return whether they replaced its last entry: that may also have reached one of them in time
   */
  private static boolean losesItsLastEntry(
      Cluster cluster, int leader, Map<String, CompletableFuture<Reply>> asked) throws Exception {
    TermIndex last = leftAlone(cluster, leader, asked);
    cluster.kill(leader);
    cluster.reviveTogether(others(leader));
    Node survivor = cluster.node(others(leader)[0]);
    Nodes.get(survivor.shard().submit(Cluster.book("after-" + asked.size())));
    RaftLog log = cluster.node(cluster.leader("main")).member("main").division().getRaftLog();
    boolean replaced = !log.contains(last);
    cluster.start(leader);
    return replaced;
  }

  /**
   * Loses all but the leader, which is asked for orders until it gives up.
   *
   * @return the last entry with commands on its disk
   */
  private static TermIndex leftAlone(
      Cluster cluster, int leader, Map<String, CompletableFuture<Reply>> asked) throws Exception {
    CompletableFuture<Void> losing =
        CompletableFuture.runAsync(
            () -> IntStream.of(others(leader)).forEach(cluster::crash), Thread::startVirtualThread);
    Node lonely = cluster.node(leader);
    do {
      String order = "lonely-" + asked.size();
      asked.put(order, lonely.shard().submit(Cluster.book(order)));
      Thread.sleep(1);
    } while (lonely.shard().status().leader());
    losing.join();
    RaftLog log = lonely.member("main").division().getRaftLog();
    long index = log.getFlushIndex();
    while (!log.get(index).hasStateMachineLogEntry()) {
      index--;
    }
    return log.getTermIndex(index);
  }

  @Test
  void shouldFailOnTruncationOfAppliedSales() throws Exception {
    Path place = temporary.resolve("alone");
    try (Node node = Nodes.open(place)) {
      Nodes.submit(node, Nodes.book("first-buyer"));
    }
    NodeHealth health = new NodeHealth((_, _) -> {});
    try (DataDirectory directory = DataDirectory.open(place)) {
      RaftGroupDirectory group = directory.group("main");
      LogTruncationWatcher replaced = new LogTruncationWatcher(group, health);

      replaced.truncate(group.durableIndex() + 1).join();
      assertThat(health.isBroken()).isFalse();
      assertThatExceptionOfType(IllegalStateException.class)
          .isThrownBy(() -> replaced.truncate(1))
          .withMessageContaining("FORGOTTEN SALES");
    }

    assertThat(health.isBroken()).isTrue();
    assertThat(kept(place)).singleElement().asString().contains("first-buyer");
  }

  /** A node that was killed has not promised in its marker what it applied last. */
  @Test
  void shouldRememberTheAppliedIndexFromTheAuditLogs() throws Exception {
    Path place = temporary.resolve("alone");
    try (Node node = Nodes.open(place)) {
      Nodes.submit(node, Nodes.book("first-buyer"));
    }
    try (DataDirectory directory = DataDirectory.open(place)) {
      RaftGroupDirectory group = directory.group("main");
      long shown = group.durableIndex() + 3;

      assertThat(group.recordAppliedIndex(shown)).isEqualTo(shown);
      assertThat(group.recordAppliedIndex(0)).isEqualTo(shown);
      assertThat(directory.resetAsNewNode().group("main").recordAppliedIndex(0))
          .as("another node has applied nothing")
          .isZero();
    }
  }

  private static List<String> kept(Path dataDirectory) throws IOException {
    List<String> lines = new ArrayList<>();
    for (Path file : DroppedEntriesReport.files(dataDirectory)) {
      lines.addAll(DroppedEntriesReport.read(file));
    }
    return lines;
  }
}
