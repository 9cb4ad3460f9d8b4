package io.seatkeeper.replication.cluster;

import io.seatkeeper.replication.NodeHealth;
import io.seatkeeper.replication.peer.PeerChannels;
import io.seatkeeper.replication.raft.RaftSettings;
import io.seatkeeper.replication.snapshot.SnapshotId;
import io.seatkeeper.replication.state.AppliedShard;
import io.seatkeeper.replication.state.CurrentAuditLogs;
import io.seatkeeper.replication.state.ShardStateMachine;
import io.seatkeeper.replication.state.SnapshotContents;
import io.seatkeeper.replication.state.SnapshotScheduler;
import io.seatkeeper.replication.state.SnapshotTransfer;
import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.ratis.server.protocol.TermIndex;
import org.jspecify.annotations.Nullable;

/** Downloads the leader's snapshot, and replaces a replica's state and audit logs with it. */
final class SnapshotInstaller implements ShardStateMachine.Restorer {
  private final Supplier<RaftGroupMember> member;
  private final @Nullable PeerChannels peers;
  private final SnapshotTransfer transfer;
  private final SnapshotScheduler snapshots;
  private final AppliedShard applied;
  private final CurrentAuditLogs audit;
  private final LogEventDispatcher events;
  private final NodeHealth health;
  private volatile boolean fetching;

  SnapshotInstaller(
      Supplier<RaftGroupMember> member,
      @Nullable PeerChannels peers,
      SnapshotTransfer transfer,
      SnapshotScheduler snapshots,
      AppliedShard applied,
      CurrentAuditLogs audit,
      LogEventDispatcher events,
      NodeHealth health) {
    this.member = member;
    this.peers = peers;
    this.transfer = transfer;
    this.snapshots = snapshots;
    this.applied = applied;
    this.audit = audit;
    this.events = events;
    this.health = health;
  }

  boolean isFetching() {
    return fetching;
  }

  @Override
  public @Nullable SnapshotId fetchSnapshot(String leaderAddress) throws IOException {
    fetching = true;
    try {
      // The library forgets what is on its way to the disk when a snapshot takes the log's place:
      // later entries would wait for it for ever.
      member.get().awaitLogIdle();
      SnapshotId snapshot =
          transfer.fetch(Objects.requireNonNull(peers), leaderAddress, this::isAlreadyCovered);
      if (snapshot != null) {
        snapshots.verify(snapshot);
        snapshots.store().adopt(snapshot, snapshots.store().incomingFile());
      }
      return snapshot;
    } finally {
      fetching = false;
    }
  }

  /**
   * Whether this node already has everything in a snapshot. A re-added member is always offered
   * one, and may have the entries without knowing that they are committed. Installing it would then
   * discard the entries after it.
   */
  private boolean isAlreadyCovered(SnapshotId snapshot) {
    try {
      return snapshot.index() <= applied.index()
          || member
              .get()
              .division()
              .getRaftLog()
              .contains(TermIndex.valueOf(snapshot.term(), snapshot.index()));
    } catch (IOException e) {
      return false;
    }
  }

  /**
   * Ratis accepts no entries until the leader repeats its snapshot offer, normally several times a
   * second. A lost leader does not, nor does a successor that has the entries, and commits that
   * need this node would stall. So this node repeats the offer itself.
   */
  @Override
  public void awaitInstalled(TermIndex firstInLeadersLog, CountDownLatch isUsed) {
    try {
      while (!isUsed.await(RaftSettings.UNRESPONSIVE_MILLIS, TimeUnit.MILLISECONDS)
          && !health.isBroken()
          && !health.isClosing()) {
        member.get().offerSnapshot(firstInLeadersLog);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void restore() throws IOException {
    SnapshotContents.RestoredState restoredState = snapshots.reload(applied);
    if (restoredState != null) {
      audit.replace(restoredState);
      events.onStateReplaced(restoredState.after().index());
    }
  }
}
