package io.seatkeeper.replication.cluster;

import io.seatkeeper.core.command.Command.Tick;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.replication.CommandTrace;
import io.seatkeeper.replication.NodeConfig;
import io.seatkeeper.replication.NodeHealth;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.replication.archive.ArchivePeers;
import io.seatkeeper.replication.archive.ArchiveStore;
import io.seatkeeper.replication.archive.ShardArchives;
import io.seatkeeper.replication.batch.CommandBatcher;
import io.seatkeeper.replication.batch.LeaderForwarder;
import io.seatkeeper.replication.batch.ShardTime;
import io.seatkeeper.replication.entry.InternalCommands;
import io.seatkeeper.replication.entry.LogClock;
import io.seatkeeper.replication.peer.PeerChannels;
import io.seatkeeper.replication.peer.PeerRejectedException;
import io.seatkeeper.replication.snapshot.SnapshotId;
import io.seatkeeper.replication.snapshot.SnapshotPacing;
import io.seatkeeper.replication.snapshot.SnapshotStore;
import io.seatkeeper.replication.state.AppliedShard;
import io.seatkeeper.replication.state.CurrentAuditLogs;
import io.seatkeeper.replication.state.LogRetentionHold;
import io.seatkeeper.replication.state.LogTruncationWatcher;
import io.seatkeeper.replication.state.ReplicatedState;
import io.seatkeeper.replication.state.ShardStateMachine;
import io.seatkeeper.replication.state.SnapshotContents;
import io.seatkeeper.replication.state.SnapshotScheduler;
import io.seatkeeper.replication.state.SnapshotTransfer;
import io.seatkeeper.replication.state.StartupIntegrityCheck;
import io.seatkeeper.replication.storage.LogVerifier;
import io.seatkeeper.replication.storage.NodeIdentity;
import io.seatkeeper.replication.storage.RaftGroupDirectory;
import io.seatkeeper.replication.storage.StopReason;
import io.seatkeeper.replication.time.TimeSource;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;

/**
 * This node's replica of one shard: the state, its files on disk, and the request path into its
 * log.
 */
public final class Replica {
  private static final long SNAPSHOT_NANOS = 60_000_000_000L;
  private static final int SNAPSHOT_POLLS = 50;
  private static final long SNAPSHOT_PAUSE_MILLIS = 10;

  private final String group;
  private final RaftGroupDirectory directory;
  private final NodeHealth health;
  private final TimeSource time;
  private final ReplicatedState.Factory states;
  private final @Nullable PeerChannels peers;
  private final AppliedShard applied;
  private final SnapshotScheduler snapshots;
  private final SnapshotTransfer transfer;
  private final CommandBatcher batcher;
  private final LeaderRpcHandler leaderRpcHandler;
  private final LocalShard shard;
  private final ShardStateMachine stateMachine;
  private final SnapshotInstaller installer;
  private final CurrentAuditLogs audit;
  private final boolean founding;
  private volatile boolean pending;
  private @Nullable RaftGroupMember member;

  /**
   * Loads the newest snapshot.
   *
   * @param peers connections to the other nodes; null for a standalone node
   * @param traces continues the traces of forwarded commands
   */
  public Replica(
      RaftGroupDirectory directory,
      NodeIdentity identity,
      NodeConfig config,
      ReplicatedState.Factory states,
      ClientId clientId,
      @Nullable PeerChannels peers,
      CommandTrace.Source traces,
      NodeHealth health)
      throws IOException {
    this.group = directory.group();
    this.founding = identity.salesLogs().contains(group);
    this.pending = !founding && isSalesLog();
    this.directory = directory;
    this.health = health;
    this.time = config.time();
    this.peers = peers;
    this.states = states;
    SnapshotStore store = SnapshotStore.open(directory.snapshots(), time);
    SnapshotContents contents = new SnapshotContents(identity.incarnation(), states);
    SnapshotId newest = store.newest();
    long logStart = StartupIntegrityCheck.check(directory, store);
    if (newest != null) {
      directory.adoptAudit(newest.index());
    }
    SnapshotContents.RestoredState restoredState =
        newest == null
            ? contents.emptyState()
            : StartupIntegrityCheck.loadSnapshot(store, contents, newest, logStart);
    ArchivePeers archivePeers = new ArchivePeers(group, peers, () -> member().archiveMembers());
    ArchiveStore archives = ArchiveStore.open(directory.audit(), archivePeers);
    this.applied = new AppliedShard(restoredState, archives, time::nanos);
    this.audit = new CurrentAuditLogs(directory, health, restoredState);
    this.snapshots =
        new SnapshotScheduler(store, contents, audit, config.maintenance(), time, health, newest);
    this.transfer = new SnapshotTransfer(directory, store);
    LogClock clock = new LogClock(time::nanos, time::millis);
    this.batcher =
        new CommandBatcher(
            group,
            config.batching(),
            time,
            clock,
            new InternalCommands(config.maintenance(), clock, applied, states::encode),
            (callId, entry) -> member().append(callId, entry),
            this::onBatcherFailure);
    this.leaderRpcHandler =
        new LeaderRpcHandler(group, batcher, peers, traces, this::member, this::encodeTick);
    this.shard =
        new LocalShard(
            group,
            identity.incarnation(),
            directory,
            states,
            applied,
            batcher,
            peers == null
                ? null
                : new LeaderForwarder(
                    group, config.batching(), leaderRpcHandler::leader, time::nanos),
            clock,
            new ShardTime(clock, applied, batcher, time),
            snapshots,
            audit,
            folder ->
                new ShardArchives(
                    folder,
                    applied::archiveContent,
                    archives,
                    archivePeers,
                    snapshots::request,
                    config.scheduler()),
            health,
            config.batching().queueCommands());
    LogTruncationWatcher watcher = new LogTruncationWatcher(directory, health);
    watcher.setAppliedBeforeStart(directory.recordAppliedIndex(audit.get().lastIndexAtOpen()));
    LogEventDispatcher events = shard.eventDispatcher();
    this.installer =
        new SnapshotInstaller(
            this::member, peers, transfer, snapshots, applied, audit, events, health);
    this.stateMachine =
        new ShardStateMachine(clientId, applied, snapshots, events, health, installer, watcher);
  }

  /** Ties the replica to its log, before that is opened. */
  public void attachToLog(RaftGroupMember itsMember) {
    this.member = itsMember;
    if (peers == null) {
      shard.attachToLog(null, _ -> {}, () -> true);
    } else {
      shard.attachToLog(
          leaderRpcHandler::fetchReadIndex, itsMember::notifyCommitted, itsMember::isOnlyVoter);
    }
  }

  public String group() {
    return group;
  }

  public RaftGroupDirectory directory() {
    return directory;
  }

  public void setSnapshotPacing(Supplier<SnapshotPacing> pacing) {
    snapshots.setPacing(pacing);
  }

  /** Retains entries that are not backed up yet, as long as the disk has space. */
  public void retainLogForBackup(LongSupplier copiedIndex) {
    snapshots.setRetentionHold(new LogRetentionHold(copiedIndex, directory.log(), time));
  }

  public boolean isSalesLog() {
    return !group.equals(NodeIdentity.PEOPLE);
  }

  /** Whether it is an added shard that this node does not serve yet. */
  public boolean isPending() {
    return pending;
  }

  /** Whether it is a sales log that this node serves: a node that starts waits for those. */
  public boolean isServed() {
    return isSalesLog() && !pending;
  }

  public void markServed() {
    pending = false;
  }

  /** Whether the log is there; added shards and the personal data log begin later. */
  public boolean hasLog() {
    return founding || member().isOpen();
  }

  /** Requests a snapshot after the next entry. */
  public void requestSnapshot() {
    snapshots.request();
  }

  /**
   * Deletes the remains of an interrupted snapshot download.
   *
   * @return false while a snapshot, possibly an old one, is being installed
   */
  public boolean dropUnfinishedSnapshot() throws IOException {
    if (isInstallingSnapshot()) {
      return false;
    }
    Files.deleteIfExists(snapshots.store().incomingFile());
    return true;
  }

  /**
   * Whether the disk has no log entry or snapshot older than an index. Ratis's start index is not
   * enough, because it deletes the files later.
   */
  public boolean isPurgedBefore(long index) throws IOException {
    SnapshotId oldest = snapshots.store().oldest();
    return index == 0
        || (oldest != null
            && oldest.index() >= index
            && member().division().getRaftLog().getStartIndex() >= index
            && LogVerifier.oldestSegmentStart(directory.log()) >= index);
  }

  public LocalShard shard() {
    return shard;
  }

  public CommandBatcher batcher() {
    return batcher;
  }

  public ShardStateMachine stateMachine() {
    return stateMachine;
  }

  LeaderRpcHandler leaderRpcHandler() {
    return leaderRpcHandler;
  }

  SnapshotTransfer snapshotTransfer() {
    shard.archives().postponeDeletions();
    return transfer;
  }

  SnapshotStore snapshotStore() {
    return snapshots.store();
  }

  public AppliedShard appliedState() {
    return applied;
  }

  public RaftGroupMember member() {
    return Objects.requireNonNull(member);
  }

  /** Advances the durable marker to the last entry that is both applied and on disk. */
  public void advanceDurableMarker() throws IOException {
    if (!hasLog()) {
      return;
    }
    long flushIndex = member().flushedIndex();
    SnapshotId newest = snapshots.store().newest();
    long snapshotIndex = newest == null ? -1 : newest.index();
    directory.markDurable(Math.min(applied.index(), Math.max(flushIndex, snapshotIndex)));
  }

  /**
   * Takes a snapshot of everything acknowledged before this call, and waits until it is durable.
   * Only on the leader.
   */
  SnapshotId snapshotNow() throws IOException, InterruptedException {
    shard.archives().postponeDeletions();
    long deadline = time.nanos() + SNAPSHOT_NANOS;
    long from = -1;
    while (time.nanos() - deadline < 0) {
      snapshots.request();
      try {
        Reply reply = batcher.submit(encodeTick()).get();
        from = from < 0 ? reply.index() : from;
      } catch (ExecutionException e) {
        throw new PeerRejectedException(
            "This node does not lead " + group + ". Try again: " + NodeHealth.rootMessage(e));
      }
      for (int look = 0; look < SNAPSHOT_POLLS; look++) {
        SnapshotId newest = snapshots.store().newest();
        if (newest != null && newest.index() >= from) {
          return newest;
        }
        time.sleep(Duration.ofMillis(SNAPSHOT_PAUSE_MILLIS));
      }
    }
    throw new PeerRejectedException("No snapshot of " + group + " was written in time. Try again.");
  }

  private byte[] encodeTick() {
    return states.encode(Request.unkeyed(new Tick()));
  }

  /** Whether a snapshot is being downloaded or installed. */
  boolean isInstallingSnapshot() {
    return installer.isFetching() || stateMachine.getLifeCycleState() != LifeCycle.State.RUNNING;
  }

  private void onBatcherFailure(Throwable failure) {
    health.failNode(
        StopReason.LOG,
        "The node cannot submit requests to the log: "
            + failure
            + ". Restart the node and report this.",
        failure);
  }

  public void start() {
    batcher.start();
    shard.start();
    if (isSalesLog()) {
      shard.archives().start();
    }
  }

  /** Takes no more requests and answers those in flight. */
  public void drain() {
    batcher.close();
  }

  public void writeSnapshot() {
    if (hasLog()) {
      snapshots.writeNow(applied);
    }
  }

  /** Stops the replica's threads; call it before closing the log. */
  public void stop() {
    shard.archives().close();
    shard.close();
    batcher.close();
    snapshots.close();
  }

  /** Closes the files, after the log. */
  public void closeFiles() {
    audit.get().close();
  }
}
