package io.seatkeeper.replication.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.Cluster;
import io.seatkeeper.replication.Nodes;
import io.seatkeeper.replication.node.Node;
import io.seatkeeper.replication.peer.PeerChannels;
import io.seatkeeper.replication.peer.PeerMethod;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.NotificationProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.segmented.HangingDisk;
import org.apache.ratis.util.ProtoUtils;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** A follower is told to take a snapshot of its leader's. */
@Timeout(180)
@Order(2)
@Execution(ExecutionMode.CONCURRENT)
@Tag("integration")
final class InstalledSnapshotTest {
  private static final int SNAPSHOT_ENTRIES = 10;
  private static final Duration LONG_ENOUGH = Duration.ofSeconds(2);

  @TempDir private Path root;

  @BeforeAll
  static void watch() {
    HangingDisk.watch();
  }

  @Test
  void shouldContinueWhenEntriesWereStillBeingWritten() throws IOException {
    try (Cluster cluster = Cluster.ofLedgers(root, 3, SNAPSHOT_ENTRIES)) {
      Node leader = cluster.node(cluster.leader("main"));
      Node follower = cluster.node(cluster.aFollowingVoter("main"));
      int orders = 0;
      try (HangingDisk _ = HangingDisk.of(Cluster.id(follower))) {
        while (orders < 3 * SNAPSHOT_ENTRIES) {
          Nodes.get(leader.shard().submit(Cluster.book("order " + orders++)));
        }
        long end = System.nanoTime() + LONG_ENOUGH.toNanos();
        while (System.nanoTime() - end < 0 && !isTaken(leader, follower)) {
          Thread.onSpinWait();
        }
      }
      Nodes.await("an end of it", () -> isTaken(leader, follower));
      Nodes.get(leader.shard().submit(Cluster.book("order " + orders++)));

      assertThat(cluster.settled("main")).hasSize(orders);
      assertThat(cluster.broken()).isEmpty();
    }
  }

  @Test
  void shouldContinueWithoutTheLeaderThatOfferedTheSnapshot() {
    try (Cluster cluster = Cluster.ofLedgers(root, 3, SNAPSHOT_ENTRIES)) {
      int lost = cluster.leader("main");
      int follower = cluster.aFollowingVoter("main");
      Replica told = cluster.node(follower).replica("main");
      try (HangingDisk _ = HangingDisk.of(Cluster.id(cluster.node(follower)))) {
        Nodes.get(cluster.node(lost).shard().submit(Cluster.book("before")));
        assertThat(isTaken(cluster.node(lost), cluster.node(follower))).isFalse();
        Nodes.await("it waits for its disk", told::isInstallingSnapshot);
      }
      Nodes.await("it knows that it has everything", () -> !told.isInstallingSnapshot());

      cluster.kill(lost);
      assertThat(cluster.leader("main")).isNotEqualTo(lost);
      Nodes.get(cluster.node(3 - lost - follower).shard().submit(Cluster.book("after")));

      assertThat(cluster.settled("main")).containsOnlyKeys("before", "after");
      assertThat(cluster.broken()).isEmpty();
    }
  }

  /** As after a lost answer to the entries that followed its earlier snapshot. */
  @Test
  void shouldAcknowledgeResentEntriesWhosePredecessorIsPurged() throws IOException {
    try (Cluster cluster = Cluster.ofLedgers(root, 3, SNAPSHOT_ENTRIES);
        PeerChannels peers = new PeerChannels(null)) {
      for (int order = 0; order < 3 * SNAPSHOT_ENTRIES; order++) {
        Nodes.get(cluster.node(0).shard().submit(Cluster.book("order " + order)));
      }
      cluster.settled("main");
      Node leader = cluster.node(cluster.leader("main"));
      int follower = cluster.aFollowingVoter("main");
      RaftServer.Division leading = leader.member("main").division();
      long term = leading.getInfo().getCurrentTerm();
      AppendEntriesRequestProto again =
          AppendEntriesRequestProto.newBuilder()
              .setServerRequest(cluster.node(follower).member("main").headerToSelf(leading.getId()))
              .setLeaderTerm(term)
              .addEntries(LogEntryProto.newBuilder().setTerm(term).setIndex(5))
              .build();
      String address = Objects.requireNonNull(cluster.config(follower).cluster()).address();

      byte[] answer =
          Nodes.get(peers.call(address, PeerMethod.ENTRIES, again.toByteArray(), 60_000));

      assertThat(AppendEntriesReplyProto.parseFrom(answer).getMatchIndex()).isEqualTo(5);
      assertThat(cluster.settled("main")).hasSize(3 * SNAPSHOT_ENTRIES);
    }
  }

  @Test
  void shouldNeedNoSnapshotWhenItsLogEndsRightBeforeTheLeaders() throws IOException {
    try (Cluster cluster = Cluster.ofLedgers(root, 3, SNAPSHOT_ENTRIES)) {
      int behind = cluster.aFollowingVoter("main");
      final long last = cluster.last("main");
      cluster.stop(behind);

      // Another term begins another file, and snapshots make the one before it superfluous.
      int first = cluster.leader("main");
      cluster.crash(first);
      cluster.revive(first);
      Node leader = cluster.node(cluster.leader("main"));
      int orders = 0;
      while (orders < 5 * SNAPSHOT_ENTRIES) {
        Nodes.get(leader.shard().submit(Cluster.book("order " + orders++)));
      }
      assertThat(leader.member("main").division().getRaftLog().getStartIndex()).isEqualTo(last + 1);
      cluster.start(behind);

      assertThat(cluster.settled("main")).hasSize(orders);
      assertThat(cluster.broken()).isEmpty();
    }
  }

  /** Tells the follower as its leader would; whether it says that it is done with it. */
  private static boolean isTaken(Node leader, Node follower) {
    try {
      RaftServer.Division division = leader.member("main").division();
      TermIndex last = division.getRaftLog().getLastEntryTermIndex();
      InstallSnapshotReplyProto reply =
          follower
              .member("main")
              .division()
              .getRaftServer()
              .installSnapshot(
                  InstallSnapshotRequestProto.newBuilder()
                      .setServerRequest(
                          RaftRpcRequestProto.newBuilder()
                              .setRequestorId(division.getId().toByteString())
                              .setReplyId(follower.member("main").division().getId().toByteString())
                              .setRaftGroupId(
                                  ProtoUtils.toRaftGroupIdProtoBuilder(
                                      division.getGroup().getGroupId())))
                      .setLeaderTerm(division.getInfo().getCurrentTerm())
                      .setNotification(
                          NotificationProto.newBuilder().setFirstAvailableTermIndex(last.toProto()))
                      .build());
      return reply.getResult() != InstallSnapshotResult.IN_PROGRESS;
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }
}
