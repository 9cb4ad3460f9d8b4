package io.seatkeeper.replication.batch;

import io.seatkeeper.replication.entry.LogClock;
import io.seatkeeper.replication.state.AppliedShard;
import io.seatkeeper.replication.time.PeerLivenessWindow;
import io.seatkeeper.replication.time.TimeSource;
import org.jspecify.annotations.Nullable;

/**
 * A shard's elapsed time on this node: from its own clock if it leads, otherwise as reported by the
 * leader.
 */
public final class ShardTime {
  private final LogClock clock;
  private final AppliedShard applied;
  private final CommandBatcher batcher;
  private final TimeSource time;
  private volatile @Nullable Heard heard;
  private volatile PeerLivenessWindow fresh = PeerLivenessWindow.EXPIRED;
  private volatile @Nullable Heard led;

  /** A leader's report, with the request and response times on this process's monotonic clock. */
  private record Heard(long logMillis, long appliedIndex, long askedNanos, long heardNanos) {
    /** A lower bound of the leader's time, for as long as it leads. */
    long leastLogMillisAt(long nowNanos) {
      return logMillis + (nowNanos - heardNanos) / 1_000_000;
    }

    /**
     * An upper bound of the leader's time, which was read after the request and rounded down. An
     * underestimate would make deadlines expire early.
     */
    long logMillisAt(long nowNanos) {
      return logMillis + 1 + (nowNanos - askedNanos) / 1_000_000;
    }
  }

  public ShardTime(LogClock clock, AppliedShard applied, CommandBatcher batcher, TimeSource time) {
    this.clock = clock;
    this.applied = applied;
    this.batcher = batcher;
    this.time = time;
  }

  /** The current time; errs high on a follower. */
  public long logMillis() {
    if (batcher.isLeading()) {
      return ownLogMillis();
    }
    // Until it hears of the next leader, a node that has led goes by its own time: the next one's
    // runs on from what is applied, and so from no more than that.
    Heard own = led;
    Heard last = own == null ? heard : own;
    return Math.max(last == null ? 0 : last.logMillisAt(time.nanos()), applied.logMillis());
  }

  /** The current time; errs low on a follower. */
  public long leastLogMillis() {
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
   * Records the leader's periodic report on a follower.
   *
   * @param askedNanos the time of the request, on this process's monotonic clock
   * @param valid for how long the response counts as recent
   */
  public void heard(long logMillis, long appliedIndex, long askedNanos, PeerLivenessWindow valid) {
    heard = new Heard(logMillis, appliedIndex, askedNanos, time.nanos());
    fresh = valid;
    led = null;
  }

  /** Starts the time from an estimate, unless it is running. */
  public void estimate(long logMillis) {
    if (heard == null) {
      heard = new Heard(logMillis, applied.index(), time.nanos(), time.nanos());
    }
  }

  /** Call this before the batcher gives up leadership. */
  public void follows() {
    if (batcher.isLeading()) {
      long nowNanos = time.nanos();
      led = new Heard(ownLogMillis(), applied.index(), nowNanos, nowNanos);
    }
  }

  /**
   * The applied index that the leader recently reported; -1 if this node leads or has no report.
   */
  public long leadersIndex() {
    boolean recent = fresh.isValid();
    Heard last = heard;
    return batcher.isLeading() || last == null || !recent ? -1 : last.appliedIndex();
  }
}
