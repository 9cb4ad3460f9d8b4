package io.seatkeeper.replication.cluster;

import io.seatkeeper.core.outcome.ApplyResult;
import io.seatkeeper.core.outcome.Outcome.Ticked;
import io.seatkeeper.replication.CausalToken;
import io.seatkeeper.replication.ChangeListener;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.audit.ShardAuditLogs;
import io.seatkeeper.replication.batch.CommandBatcher;
import io.seatkeeper.replication.batch.LeaderForwarder;
import io.seatkeeper.replication.batch.ShardTime;
import io.seatkeeper.replication.state.AppliedShard;
import io.seatkeeper.replication.state.ListenerSet;
import io.seatkeeper.replication.state.ShardStateMachine;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Passes a log's applied entries and leader changes on to the audit logs, listeners, waiting
 * readers and callers. Callers get their replies last.
 */
final class LogEventDispatcher implements ShardStateMachine.LogListener {
  private final Supplier<ShardAuditLogs> audit;
  private final IndexWaiters waiters;
  private final CommandBatcher batcher;
  private final @Nullable LeaderForwarder forwarder;
  private final ShardTime time;
  private final LongFunction<CausalToken> tokens;
  private final ListenerSet listeners = new ListenerSet();
  private final AtomicLong leaderChanges = new AtomicLong();
  private volatile LongConsumer commitNotifier = _ -> {};
  private volatile long writtenIndex;

  private long previousLogMillis;

  LogEventDispatcher(
      Supplier<ShardAuditLogs> audit,
      IndexWaiters waiters,
      CommandBatcher batcher,
      @Nullable LeaderForwarder forwarder,
      ShardTime time,
      LongFunction<CausalToken> tokens,
      long writtenIndex) {
    this.audit = audit;
    this.waiters = waiters;
    this.batcher = batcher;
    this.forwarder = forwarder;
    this.time = time;
    this.tokens = tokens;
    this.writtenIndex = writtenIndex;
  }

  Shard.Subscription subscribe(ChangeListener listener) {
    return listeners.add(listener);
  }

  void setCommitNotifier(LongConsumer notifier) {
    commitNotifier = notifier;
  }

  /** The index of the last applied entry other than a tick. */
  long writtenIndex() {
    return writtenIndex;
  }

  /** The number of leader changes that this node has observed. */
  long leaderChanges() {
    return leaderChanges.get();
  }

  @Override
  public void onCommitted(long ownCallId) {
    batcher.onCommitted(ownCallId);
  }

  @Override
  public void onApplied(AppliedShard.Entry entry, @Nullable Long ownCallId) {
    boolean tick = isTick(entry);
    if (!tick) {
      writtenIndex = entry.index();
    }
    entry.deleted().forEach(audit.get()::saveDeletedEvent);
    audit.get().append(entry.index(), entry.logMillis(), entry.wallMillis(), entry.changes());
    listeners.onEntry(entry.index(), entry.logMillis(), entry.wallMillis(), entry.changes());
    reportQueueing(entry);
    waiters.releaseUpTo(entry.index());
    if (ownCallId != null) {
      batcher.onApplied(ownCallId, entry, tokens.apply(entry.index()));
      if (batcher.isIdle() && !tick) {
        commitNotifier.accept(entry.index());
      }
    }
  }

  private static boolean isTick(AppliedShard.Entry entry) {
    return entry.results().stream().allMatch(result -> result.outcome() instanceof Ticked);
  }

  @Override
  public void onEntrySkipped(long index) {
    waiters.releaseUpTo(index);
  }

  /** The whole state was replaced as of an index. */
  void onStateReplaced(long index) {
    writtenIndex = index;
    listeners.onReplaced(index);
    waiters.releaseUpTo(index);
  }

  @Override
  public void onLeaderChanged(boolean known) {
    if (known) {
      leaderChanges.incrementAndGet();
    }
    if (forwarder != null) {
      forwarder.wake();
    }
  }

  @Override
  public void onLeadershipGained() {
    batcher.onLeadershipGained();
  }

  @Override
  public void onLeadershipLost() {
    time.onLeadershipLost();
    batcher.onLeadershipLost();
  }

  /** Followers have no queue, so it is derived from the entries. */
  private void reportQueueing(AppliedShard.Entry entry) {
    int sales = 0;
    for (ApplyResult result : entry.results()) {
      sales += !result.changes().isEmpty() || AppliedShard.isTakenRejection(result) ? 1 : 0;
    }
    if (sales > 1) {
      listeners.onQueued(sales - 1, entry.logMillis() - previousLogMillis);
    }
    previousLogMillis = entry.logMillis();
  }
}
