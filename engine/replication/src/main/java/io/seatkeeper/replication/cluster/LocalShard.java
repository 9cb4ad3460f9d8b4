package io.seatkeeper.replication.cluster;

import io.seatkeeper.core.command.ArchiveCommand;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.log.StateMachineProgressView;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.snapshot.PlacementGroupExport;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.AuditReader;
import io.seatkeeper.replication.CancellationCheck;
import io.seatkeeper.replication.CausalToken;
import io.seatkeeper.replication.CausalTokenException;
import io.seatkeeper.replication.ChangeListener;
import io.seatkeeper.replication.CommandTrace;
import io.seatkeeper.replication.DeletedEvents;
import io.seatkeeper.replication.NodeHealth;
import io.seatkeeper.replication.OutcomeUnknownException;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardException;
import io.seatkeeper.replication.ShardObserver;
import io.seatkeeper.replication.ShardStatus;
import io.seatkeeper.replication.ShardUnavailableException;
import io.seatkeeper.replication.archive.ArchiveLoader;
import io.seatkeeper.replication.archive.ShardArchives;
import io.seatkeeper.replication.audit.ShardAuditLogs;
import io.seatkeeper.replication.batch.CommandBatcher;
import io.seatkeeper.replication.batch.LeaderForwarder;
import io.seatkeeper.replication.batch.ShardTime;
import io.seatkeeper.replication.entry.LogClock;
import io.seatkeeper.replication.snapshot.SnapshotId;
import io.seatkeeper.replication.state.AppliedShard;
import io.seatkeeper.replication.state.ReplicatedState;
import io.seatkeeper.replication.state.SnapshotScheduler;
import io.seatkeeper.replication.storage.RaftGroupDirectory;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * This node's access to a shard. Requests go to the batcher if this node leads and to the leader
 * otherwise; reads go to the applied state.
 */
public final class LocalShard implements Shard {
  private static final long EPOCH = 1;

  /** The lag, in entries, up to which a replica counts as caught up. */
  public static final long MAX_READY_LAG = 200;

  private final String group;
  private final long incarnation;
  private final RaftGroupDirectory directory;
  private final ReplicatedState.Factory states;
  private final AppliedShard applied;
  private final CommandBatcher batcher;
  private final @Nullable LeaderForwarder forwarder;
  private final LogClock clock;
  private final ShardTime time;
  private final SnapshotScheduler snapshots;
  private final Supplier<ShardAuditLogs> audit;
  private final ShardArchives archives;
  private final NodeHealth health;
  private final IndexWaiters waiters;
  private final LogEventDispatcher events;
  private volatile boolean closed;
  private volatile @Nullable ReadIndexSource latest;
  private volatile BooleanSupplier onlyVoter = () -> false;
  private volatile boolean caughtUp;

  /** Supplies the read index, as confirmed by the leader. */
  interface ReadIndexSource {
    CompletableFuture<Long> fetch();
  }

  LocalShard(
      String group,
      long incarnation,
      RaftGroupDirectory directory,
      ReplicatedState.Factory states,
      AppliedShard applied,
      CommandBatcher batcher,
      @Nullable LeaderForwarder forwarder,
      LogClock clock,
      ShardTime time,
      SnapshotScheduler snapshots,
      Supplier<ShardAuditLogs> audit,
      Function<Shard, ShardArchives> archivesOf,
      NodeHealth health,
      int maxWaiters) {
    this.group = group;
    this.incarnation = incarnation;
    this.directory = directory;
    this.states = states;
    this.applied = applied;
    this.batcher = batcher;
    this.forwarder = forwarder;
    this.clock = clock;
    this.time = time;
    this.snapshots = snapshots;
    this.audit = audit;
    this.health = health;
    this.waiters = new IndexWaiters(maxWaiters, Thread::startVirtualThread);
    this.events =
        new LogEventDispatcher(
            audit, waiters, batcher, forwarder, time, this::tokenAt, Math.max(0, applied.index()));
    this.archives = archivesOf.apply(this);
  }

  @Override
  public String name() {
    return group;
  }

  @Override
  public long logMillis() {
    return time.logMillis();
  }

  @Override
  public long minLogMillis() {
    return time.minLogMillis();
  }

  @Override
  public CompletableFuture<Reply> submit(
      Request request,
      CommandTrace trace,
      CancellationCheck cancellationCheck,
      @Nullable Executor executor) {
    return archives
        .loader()
        .submit(request, () -> send(request, trace, cancellationCheck, executor));
  }

  private CompletableFuture<Reply> send(
      Request request,
      CommandTrace trace,
      CancellationCheck cancellationCheck,
      @Nullable Executor executor) {
    if (health.isBroken()) {
      return CompletableFuture.failedFuture(stoppingError());
    }
    Reply earlyReply = rejectIfTaken(request);
    if (earlyReply != null) {
      return CompletableFuture.completedFuture(earlyReply);
    }
    byte[] command = states.encode(request);
    LeaderForwarder others = forwarder;
    if (others == null) {
      return batcher.submit(command, trace, cancellationCheck, executor);
    }
    boolean repeatable = request.key() != null;
    return batcher.isLeading()
        ? batcher
            .submit(command, trace, cancellationCheck, executor)
            .exceptionallyCompose(failure ->
                retryOnNextLeader(
                    others, command, repeatable, trace, cancellationCheck, executor, failure))
        : others.submit(command, repeatable, false, trace, cancellationCheck, executor);
  }

  /**
   * Rejects a request for taken seats without a log entry. Only a sole voter may do so: elsewhere
   * the state may be older than what another leader has acknowledged.
   */
  private @Nullable Reply rejectIfTaken(Request request) {
    if (!applied.isContended() || !batcher.acceptsRequests() || !onlyVoter.getAsBoolean()) {
      return null;
    }
    AppliedShard.EarlyRejection rejection = applied.rejectIfTaken(time.logMillis(), request);
    return rejection == null
        ? null
        : new Reply(
            rejection.index(),
            rejection.logMillis(),
            rejection.rejection(),
            false,
            tokenAt(rejection.index()));
  }

  /** Forwards a command that failed because this node lost leadership. */
  private CompletableFuture<Reply> retryOnNextLeader(
      LeaderForwarder others,
      byte[] command,
      boolean repeatable,
      CommandTrace trace,
      CancellationCheck cancellationCheck,
      @Nullable Executor executor,
      Throwable failure) {
    boolean uncertain = failure instanceof OutcomeUnknownException;
    boolean lost = failure instanceof ShardUnavailableException || (uncertain && repeatable);
    return lost && !closed && !health.isBroken()
        ? others.submit(command, repeatable, uncertain, trace, cancellationCheck, executor)
        : CompletableFuture.failedFuture(failure);
  }

  @Override
  public <T> T read(Function<? super ShardView, ? extends T> reader) {
    requireOpen();
    return applied.read(reader);
  }

  /** Reads any kind of state machine, also the personal data log's. */
  public <T> T readState(Function<? super StateMachineProgressView, ? extends T> reader) {
    requireOpen();
    return applied.readState(reader);
  }

  private void requireOpen() {
    if (closed || health.isBroken()) {
      throw stoppingError();
    }
  }

  @Override
  public @Nullable Rejected findRejection(Command command) {
    Rejected rejection = applied.findRejection(command);
    String archive = ArchiveLoader.archiveNeededBy(rejection);
    if (archive == null) {
      return rejection;
    }
    try {
      archives.loader().load(archive, false).join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof ShardException failure ? failure : e;
    }
    return applied.findRejection(command);
  }

  @Override
  public boolean archive(ArchiveCommand.Drop command) throws InterruptedException {
    requireOpen();
    return archives.writer().archive(command);
  }

  @Override
  public int damagedArchives() {
    return archives.damagedCount();
  }

  public ShardArchives archives() {
    return archives;
  }

  @Override
  public @Nullable PlacementGroupExport export(String placementGroup, long epoch) {
    requireOpen();
    return applied.exportGroup(placementGroup, epoch);
  }

  @Override
  public CompletableFuture<Void> await(CausalToken token, Duration bound) {
    try {
      if (hasReached(token)) {
        return CompletableFuture.completedFuture(null);
      }
    } catch (CausalTokenException e) {
      return CompletableFuture.failedFuture(e);
    }
    CompletableFuture<Void> future = waiters.await(token.index(), bound);
    waiters.releaseUpTo(applied.index());
    return future;
  }

  @Override
  public CompletableFuture<Void> awaitLatest(Duration bound) {
    ReadIndexSource source = latest;
    return source == null
        ? CompletableFuture.completedFuture(null)
        : source.fetch().thenCompose(index -> await(tokenAt(index), bound));
  }

  private boolean hasReached(CausalToken token) {
    return token.satisfiedBy(incarnation, group, EPOCH, applied.index());
  }

  @Override
  public Subscription subscribe(ChangeListener listener) {
    return events.subscribe(listener);
  }

  @Override
  public void setObserver(ShardObserver observer) {
    batcher.setObserver(observer);
    applied.setObserver(observer);
    snapshots.setObserver(observer);
  }

  @Override
  public boolean isLedHere() {
    return batcher.isLeading();
  }

  @Override
  public ShardStatus status() {
    boolean leader = batcher.isLeading();
    SnapshotId snapshot = snapshots.store().newest();
    return new ShardStatus(
        incarnation,
        group,
        EPOCH,
        applied.index(),
        time.logMillis(),
        leader ? clock.peekWallMillis() : applied.wallMillis(),
        leader,
        isReady(),
        batcher.queue().size() + (forwarder == null ? 0 : forwarder.pendingCount()),
        batcher.queue().bytes() + (forwarder == null ? 0 : forwarder.pendingBytes()),
        batcher.entriesInFlight(),
        batcher.entriesSubmitted(),
        batcher.commandsSubmitted(),
        batcher.queue().rejectedCount() + (forwarder == null ? 0 : forwarder.rejectedCount()),
        snapshot == null ? 0 : snapshot.index(),
        directory.durableIndex(),
        applied.retryMemoryUse(),
        clock.wallClockJumps());
  }

  @Override
  public AuditReader audit() {
    return audit.get().reader(applied::changedIndex);
  }

  @Override
  public DeletedEvents deletedEvents() {
    return audit.get().deletedEvents(applied::changedIndex);
  }

  /** The latest applied entry other than a tick, of which followers hear late. */
  public CausalToken lastWriteToken() {
    return tokenAt(events.writtenIndex());
  }

  @Override
  public boolean hasCaughtUp() {
    return caughtUp || isReady();
  }

  /**
   * Connects the shard to its log.
   *
   * @param source null for a standalone node
   * @param notifier notifies followers that an index is committed
   * @param alone whether this node has the log's only vote
   */
  void attachToLog(@Nullable ReadIndexSource source, LongConsumer notifier, BooleanSupplier alone) {
    this.latest = source;
    events.setCommitNotifier(notifier);
    this.onlyVoter = alone;
  }

  /** Continues the time of a log without a leader from a peer's estimate. */
  public void estimateTime(long logMillis) {
    time.startFromEstimate(logMillis);
  }

  LogEventDispatcher eventDispatcher() {
    return events;
  }

  ShardTime time() {
    return time;
  }

  void start() {
    if (forwarder != null) {
      forwarder.start();
    }
  }

  /**
   * Whether it leads, or follows a leader with little lag. After a start the lag must have been
   * zero once: the whole log may be shorter than the tolerance, and its first entries hold the API
   * keys.
   */
  private boolean isReady() {
    if (closed || health.isBroken()) {
      return false;
    }
    if (batcher.isLeading()) {
      if (!batcher.acceptsRequests()) {
        return false;
      }
      caughtUp = true;
      return true;
    }
    long leaders = time.leaderAppliedIndex();
    if (leaders < 0) {
      return false;
    }
    long lag = leaders - applied.index();
    if (lag <= 0) {
      caughtUp = true;
    }
    return caughtUp && lag <= MAX_READY_LAG;
  }

  void close() {
    closed = true;
    if (forwarder != null) {
      forwarder.close();
    }
  }

  private CausalToken tokenAt(long index) {
    return new CausalToken(incarnation, group, EPOCH, index);
  }

  private static ShardUnavailableException stoppingError() {
    return new ShardUnavailableException(
        "The node is stopping; nothing was executed. Retry with the same idempotency key when it is"
            + " back.");
  }
}
