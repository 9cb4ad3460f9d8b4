package io.seatkeeper.replication.cluster;

import io.seatkeeper.replication.batch.CommandBatcher;
import io.seatkeeper.replication.entry.LogClock;
import io.seatkeeper.replication.state.AppliedShard;
import io.seatkeeper.replication.time.PeerLivenessWindow;
import io.seatkeeper.replication.time.TimeSource;
import org.jspecify.annotations.Nullable;

/**
 * A shard's elapsed time on this node: from its own clock if it leads, otherwise as reported by the
 * leader.
 */
final class ShardTime {
  private final LogClock clock;
  private final AppliedShard applied;
  private final CommandBatcher batcher;
  private final TimeSource time;
  private volatile @Nullable Heard heard;
  private volatile PeerLivenessWindow fresh = PeerLivenessWindow.EXPIRED;
  private volatile @Nullable Heard led;

  /** What a leader said between two moments of this process' monotonic clock. */
  private record Heard(long logMillis, long appliedIndex, long askedNanos, long heardNanos) {
    /** The leader's time now at least, while it leads. */
    long leastLogMillisAt(long nowNanos) {
      return logMillis + (nowNanos - heardNanos) / 1_000_000;
    }

    /**
     * The leader's time now at most: it was read after it was asked for, and is a part of a
     * millisecond more than it says. Never less than the leader's, however long the answer took: a
     * deadline reckoned from it would come too early.
     */
    long logMillisAt(long nowNanos) {
      return logMillis + 1 + (nowNanos - askedNanos) / 1_000_000;
    }
  }

  ShardTime(LogClock clock, AppliedShard applied, CommandBatcher batcher, TimeSource time) {
    this.clock = clock;
    this.applied = applied;
    this.batcher = batcher;
    this.time = time;
  }

  /** The time now; rather too much than too little where this node does not lead. */
  long logMillis() {
    if (batcher.isLeading()) {
      return ownLogMillis();
    }
    // Until it hears of the next leader, a node that has led goes by its own time: the next one's
    // runs on from what is applied, and so from no more than that.
    Heard own = led;
    Heard last = own == null ? heard : own;
    return Math.max(last == null ? 0 : last.logMillisAt(time.nanos()), applied.logMillis());
  }

  /** The same, rather too little than too much. */
  long leastLogMillis() {
    Heard last = heard;
    return batcher.isLeading()
        ? ownLogMillis()
        : Math.max(last == null ? 0 : last.leastLogMillisAt(time.nanos()), applied.logMillis());
  }

  private long ownLogMillis() {
    return batcher.isLeadershipNew()
        ? applied.logMillis()
        : Math.max(clock.logMillis(), applied.logMillis());
  }

  /**
   * How the log is at its leader, heard now and then on a node that does not lead.
   *
   * @param askedNanos when the leader was asked, by this process' monotonic clock
   * @param valid for how long the answer counts as recent
   */
  void heard(long logMillis, long appliedIndex, long askedNanos, PeerLivenessWindow valid) {
    heard = new Heard(logMillis, appliedIndex, askedNanos, time.nanos());
    fresh = valid;
    led = null;
  }

  /** Starts the time from an estimate, unless it is running. */
  void estimate(long logMillis) {
    if (heard == null) {
      heard = new Heard(logMillis, applied.index(), time.nanos(), time.nanos());
    }
  }

  /** This node is about to lead no more, if it does. */
  void follows() {
    if (batcher.isLeading()) {
      long nowNanos = time.nanos();
      led = new Heard(ownLogMillis(), applied.index(), nowNanos, nowNanos);
    }
  }

  /** What the leader said lately it has applied; -1 where this node leads or hears none. */
  long leadersIndex() {
    boolean recent = fresh.isValid();
    Heard last = heard;
    return batcher.isLeading() || last == null || !recent ? -1 : last.appliedIndex();
  }
}
