package io.seatkeeper.replication.state;

import io.seatkeeper.core.codec.format.UnknownFormatException;
import io.seatkeeper.core.failure.StateDivergedException;
import io.seatkeeper.core.failure.UpgradeNeededException;
import io.seatkeeper.replication.NodeHealth;
import io.seatkeeper.replication.snapshot.SnapshotId;
import io.seatkeeper.replication.snapshot.SnapshotStore;
import io.seatkeeper.replication.storage.StopReason;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.SnapshotRetentionPolicy;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.statemachine.impl.FileListSnapshotInfo;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;

/**
 * Receives committed entries from the Raft library: applies them in order, notifies the listeners
 * and dispatches the replies. Any failure here is fatal to the node.
 */
public final class ShardStateMachine extends BaseStateMachine {
  private static final Logger LOGGER = LoggerFactory.getLogger(ShardStateMachine.class);
  private static final Message NOTHING = Message.valueOf(ByteString.EMPTY);

  private final ByteString ownClientId;
  private final AppliedShard applied;
  private final SnapshotScheduler snapshots;
  private final LogListener listener;
  private final NodeHealth health;
  private final Restorer restorer;
  private final LogTruncationWatcher truncationWatcher;
  private volatile CountDownLatch fetchedIsUsed = new CountDownLatch(0);

  /** Installs a snapshot when the leader has purged entries that this node lacks. */
  public interface Restorer {
    /** Fetches the newest snapshot of the node at an address, durably; null for nothing new. */
    @Nullable SnapshotId fetchSnapshot(String leaderAddress) throws IOException;

    /** Ensures that Ratis installs the fetched snapshot, and waits for that. */
    void awaitInstalled(TermIndex firstInLeadersLog, CountDownLatch isUsed);

    /** Replaces the state by the newest snapshot's. */
    void restore() throws IOException;
  }

  public interface LogListener {
    /** An entry of this node's is committed and about to be applied. */
    void onCommitted(long ownCallId);

    void onApplied(AppliedShard.Entry entry, @Nullable Long ownCallId);

    /** Called for an entry without commands. */
    void onEntrySkipped(long index);

    /** This node leads, and everything logged before is applied. */
    void onLeadershipGained();

    void onLeadershipLost();

    /** Called when a leader is elected, or none is known any more. */
    void onLeaderChanged(boolean known);
  }

  public ShardStateMachine(
      ClientId ownClientId,
      AppliedShard applied,
      SnapshotScheduler snapshots,
      LogListener listener,
      NodeHealth health,
      Restorer restorer,
      LogTruncationWatcher truncationWatcher) {
    this.ownClientId = ownClientId.toByteString();
    this.applied = applied;
    this.snapshots = snapshots;
    this.listener = listener;
    this.health = health;
    this.restorer = restorer;
    this.truncationWatcher = truncationWatcher;
  }

  @Override
  public void initialize(RaftServer raftServer, RaftGroupId group, RaftStorage storage)
      throws IOException {
    getLifeCycle()
        .startAndTransition(() -> {
          super.initialize(raftServer, group, storage);
          setAppliedPosition(snapshots.loadedSnapshot());
        });
  }

  /** Used only to observe truncation; the log stores all data itself. */
  @Override
  public DataApi data() {
    return truncationWatcher;
  }

  @Override
  public void pause() {
    getLifeCycle().transition(LifeCycle.State.PAUSING);
    getLifeCycle().transition(LifeCycle.State.PAUSED);
  }

  @Override
  public void reinitialize() throws IOException {
    getLifeCycle()
        .startAndTransition(() -> {
          restorer.restore();
          setAppliedPosition(snapshots.loadedSnapshot());
        });
  }

  private void setAppliedPosition(@Nullable SnapshotId snapshot) {
    setLastAppliedTermIndex(
        snapshot == null
            ? TermIndex.INITIAL_VALUE
            : TermIndex.valueOf(snapshot.term(), snapshot.index()));
  }

  @Override
  public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
    LogEntryProto entry = transaction.getLogEntry();
    if (health.isBroken()) {
      return CompletableFuture.failedFuture(new IllegalStateException("the node has failed"));
    }
    try {
      StateMachineLogEntryProto payload = entry.getStateMachineLogEntry();
      byte[] bytes = payload.getLogData().toByteArray();
      boolean own = payload.getClientId().equals(ownClientId);
      if (own) {
        listener.onCommitted(payload.getCallId());
      }
      AppliedShard.Entry appliedEntry =
          applied.apply(new SnapshotId(entry.getTerm(), entry.getIndex()), bytes);
      updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
      snapshots.addLoggedBytes(bytes.length);
      listener.onApplied(appliedEntry, own ? payload.getCallId() : null);
      return CompletableFuture.completedFuture(NOTHING);
    } catch (UpgradeNeededException | UnknownFormatException e) {
      return failNode(StopReason.LOG, entry, "cannot be applied: " + e.getMessage(), e);
    } catch (StateDivergedException e) {
      return failNode(StopReason.HASH_MISMATCH, entry, "cannot be applied: " + e.getMessage(), e);
    } catch (RuntimeException | Error e) {
      return failNode(StopReason.LOG, entry, "caused an engine failure: " + e, e);
    }
  }

  private CompletableFuture<Message> failNode(
      StopReason reason, LogEntryProto entry, String problem, Throwable cause) {
    try (var _ = MDC.putCloseable("index", Long.toString(entry.getIndex()))) {
      health.failNode(
          reason,
          "Log entry "
              + entry.getIndex()
              + " "
              + problem
              + ". The state is not saved; keep the data directory and report this.",
          cause);
    }
    return CompletableFuture.failedFuture(cause);
  }

  @Override
  public void notifyTermIndexUpdated(long term, long index) {
    applied.skipEntry(new SnapshotId(term, index));
    updateLastAppliedTermIndex(term, index);
    listener.onEntrySkipped(index);
  }

  @Override
  public void notifyLeaderReady() {
    listener.onLeadershipGained();
  }

  @Override
  public void notifyNotLeader(Collection<TransactionContext> pendingEntries) {
    listener.onLeadershipLost();
  }

  @Override
  public void notifyLogFailed(Throwable cause, @Nullable LogEntryProto failedEntry) {
    health.failNode(
        StopReason.DISK,
        "The log cannot be written"
            + (failedEntry == null ? "" : " at index " + failedEntry.getIndex())
            + ": "
            + NodeHealth.rootMessage(cause)
            + ". Free up disk space or replace the disk, then restart: no acknowledged data is"
            + " lost.",
        cause);
  }

  @Override
  public void notifyServerShutdown(RoleInfoProto roleInfo, boolean allServers) {
    failUnlessClosing();
  }

  @Override
  public void notifyLeaderChanged(RaftGroupMemberId member, @Nullable RaftPeerId leader) {
    listener.onLeaderChanged(leader != null);
  }

  @Override
  public CompletableFuture<@Nullable TermIndex> notifyInstallSnapshotFromLeader(
      RoleInfoProto role, TermIndex firstInLeadersLog) {
    String leader = role.getFollowerInfo().getLeaderInfo().getId().getAddress();
    CompletableFuture<@Nullable TermIndex> result = new CompletableFuture<>();
    Thread.ofPlatform()
        .name("snapshot-fetcher")
        .daemon()
        .start(() -> fetchSnapshotFrom(leader, firstInLeadersLog, result));
    return result;
  }

  private void fetchSnapshotFrom(
      String leader, TermIndex firstInLeadersLog, CompletableFuture<@Nullable TermIndex> result) {
    CountDownLatch isUsed = new CountDownLatch(1);
    fetchedIsUsed = isUsed;
    try {
      SnapshotId snapshot = restorer.fetchSnapshot(leader);
      result.complete(
          snapshot == null ? null : TermIndex.valueOf(snapshot.term(), snapshot.index()));
    } catch (IOException | RuntimeException e) {
      LOGGER.warn(
          "Could not fetch the snapshot from {}: {}; will retry",
          leader,
          NodeHealth.rootMessage(e));
      result.completeExceptionally(e);
      return;
    }
    restorer.awaitInstalled(firstInLeadersLog, isUsed);
  }

  /** Also called on the leader, for its followers. */
  @Override
  public void notifySnapshotInstalled(
      InstallSnapshotResult result, long snapshotIndex, RaftPeer peer) {
    if (peer.getId().equals(getId())) {
      fetchedIsUsed.countDown();
    }
  }

  /** Ratis closes the state machine after any error that it cannot handle. */
  @Override
  public void close() {
    failUnlessClosing();
  }

  private void failUnlessClosing() {
    if (!health.isClosing()) {
      health.failNode(
          StopReason.LOG,
          "The log closed unexpectedly. See the preceding lines for the cause, then restart the"
              + " node.",
          null);
    }
  }

  @Override
  public long takeSnapshot() {
    return snapshots.snapshotIfDue(applied);
  }

  @Override
  public StateMachineStorage getStateMachineStorage() {
    return new Storage(snapshots.store());
  }

  /** The snapshots, as the Raft library wants to see them. */
  private record Storage(SnapshotStore store) implements StateMachineStorage {
    @Override
    public void init(RaftStorage storage) {}

    @Override
    public @Nullable SnapshotInfo getLatestSnapshot() {
      SnapshotId newest = store.newest();
      if (newest == null) {
        return null;
      }
      return new FileListSnapshotInfo(
          List.of(new FileInfo(store.file(newest), null)), newest.term(), newest.index());
    }

    @Override
    public void format() {}

    @Override
    public void cleanupOldSnapshots(SnapshotRetentionPolicy policy) {}
  }

  static long nothingToPurge() {
    return RaftLog.INVALID_LOG_INDEX;
  }
}
