package io.seatkeeper.replication.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import io.seatkeeper.replication.Cluster;
import io.seatkeeper.replication.Nodes;
import io.seatkeeper.replication.ShardObserver;
import io.seatkeeper.replication.node.Node;
import io.seatkeeper.replication.raft.RaftMetric;
import io.seatkeeper.replication.state.ShardReplicationStatus;
import io.seatkeeper.replication.state.ShardReplicationStatus.Lag;
import io.seatkeeper.replication.state.ShardReplicationStatus.Leadership;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;
import org.apache.ratis.protocol.RaftPeerId;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What a node tells of its logs for metrics. */
@Timeout(180)
@Tag("integration")
final class ReplicationStatusReaderTest {
  private static final String MAIN = "main";

  @TempDir private Path root;

  @Test
  void shouldShowALeaderItsRespondingAndSilentFollowers() {
    try (Cluster cluster = Cluster.stableOf(root, 3, 1)) {
      int leader = cluster.leader(MAIN);
      int lost = (leader + 1) % 3;
      int other = (leader + 2) % 3;
      Nodes.submit(cluster.node(leader), Cluster.book("one"));
      Nodes.await("nobody is behind", () -> sees(cluster.node(leader), 3, lag(lost, 0)));

      cluster.stop(lost);
      Nodes.await("a voter is missed", () -> sees(cluster.node(leader), 2, lag(other, 0)));
      Nodes.submit(cluster.node(leader), Cluster.book("two"));

      Nodes.await("it falls behind", () -> lagOf(cluster.node(leader), lost) > 0);
      ShardReplicationStatus follower = standing(cluster.node(other));
      assertThat(follower.leadership()).isNull();
      assertThat(follower.leaderKnown()).isTrue();
      assertThat(follower.leaderChanges()).isPositive();
    }
  }

  @Test
  void shouldReportNoLeaderOnceANonVoterHasLostIt() {
    try (Cluster cluster = Cluster.of(root, 4, 1)) {
      int founder = 0;
      Nodes.await("one follows", () -> Cluster.listeners(cluster.node(founder), MAIN).size() == 1);
      String follower = Cluster.listeners(cluster.node(founder), MAIN).iterator().next();
      int last =
          IntStream.range(0, 4)
              .filter(node -> Cluster.id(cluster.node(node)).equals(follower))
              .findFirst()
              .orElseThrow();
      Nodes.await("it knows who leads", () -> standing(cluster.node(last)).leaderKnown());

      IntStream.range(0, 4).filter(node -> node != last).forEach(cluster::kill);

      Nodes.await("nobody leads", () -> !standing(cluster.node(last)).leaderKnown());
    }
  }

  @Test
  void shouldObserveEntriesAndReadTheLibrarysMeters() {
    Heard heard = new Heard();
    try (Node node = Nodes.open(root.resolve("lone"))) {
      node.shard().setObserver(heard);
      Nodes.submit(node, Nodes.book("one"));

      Nodes.await("it is observed", () -> heard.committed.sum() > 0);
      assertThat(heard.commands.sum()).isEqualTo(1);
      assertThat(heard.applied.sum()).isPositive();
      assertThat(standing(node).leadership()).isEqualTo(new Leadership(1, 1, List.of()));
      assertThat(node.raftMetrics())
          .allMatch(meter -> meter.shard().equals(MAIN))
          .anyMatch(meter ->
              meter instanceof RaftMetric.Timing timing
                  && timing.name().equals("log_sync_seconds")
                  && timing.count() > 0);
      assertThat(node.raftMetrics()).extracting(RaftMetric::name).doesNotHaveDuplicates();
    }
    Nodes.assertNoFatalErrors();
  }

  @Test
  void shouldRecordWhenABackupWasFinished() throws Exception {
    long noted;
    try (Cluster cluster = Cluster.stableOfSeats(root.resolve("cluster"), 1, 20)) {
      assertThat(cluster.node(0).backupWallMillis()).isZero();
      try (ClusterSetup setup = new ClusterSetup(cluster.config(0))) {
        setup.backup(root.resolve("backup"));
      }
      noted = cluster.node(0).backupWallMillis();
      assertThat(noted).isPositive();

      cluster.stop(0);

      assertThat(cluster.start(0).backupWallMillis()).isEqualTo(noted);
      assertThat(cluster.broken()).isEmpty();
    }
  }

  @Test
  void shouldDistinguishALostNodeFromItsSuccessorOfTheSameName() {
    RaftPeerId lost = RaftPeerId.valueOf("id-a");
    RaftPeerId successor = RaftPeerId.valueOf("id-b");
    RaftPeerId other = RaftPeerId.valueOf("id-c");

    assertThat(
            ReplicationStatusReader.followersByName(
                Map.of(lost, 90_000L, successor, 20L, other, 10L),
                id -> id.equals("id-c") ? "n3" : "n2"))
        .containsOnly(entry("n2", successor), entry("n3", other), entry("id-a", lost));
  }

  /** Counts what it hears. */
  private static final class Heard implements ShardObserver {
    private final LongAdder commands = new LongAdder();
    private final LongAdder committed = new LongAdder();
    private final LongAdder applied = new LongAdder();

    @Override
    public void entrySubmitted(int inEntry) {
      commands.add(inEntry);
    }

    @Override
    public void entryCommitted(long nanos) {
      committed.add(nanos);
    }

    @Override
    public void entryApplied(long nanos) {
      applied.add(nanos);
    }
  }

  private static ShardReplicationStatus standing(Node node) {
    return node.replicationStatuses().getFirst();
  }

  private static Lag lag(int node, long entries) {
    return new Lag("n" + (node + 1), entries);
  }

  private static boolean sees(Node node, int reachable, Lag lag) {
    Leadership leadership = standing(node).leadership();
    return leadership != null
        && leadership.voters() == 3
        && leadership.votersReachable() == reachable
        && leadership.lags().size() == 2
        && leadership.lags().contains(lag);
  }

  private static long lagOf(Node node, int other) {
    @Nullable Leadership leadership = standing(node).leadership();
    return Objects.requireNonNull(leadership).lags().stream()
        .filter(lag -> lag.node().equals("n" + (other + 1)))
        .mapToLong(Lag::entries)
        .sum();
  }
}
