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
  private volatile @Nullable LeaderReport lastReport;
  private volatile PeerLivenessWindow livenessWindow = PeerLivenessWindow.EXPIRED;
  private volatile @Nullable LeaderReport ownLastTime;

  /** A leader's report, with the request and response times on this process's monotonic clock. */
  private record LeaderReport(long logMillis, long appliedIndex, long askedNanos, long heardNanos) {
    /** A lower bound of the leader's time, for as long as it leads. */
    long minLogMillisAt(long nowNanos) {
      return logMillis + (nowNanos - heardNanos) / 1_000_000;
    }

    /**
     * An upper bound of the leader's time, which was read after the request and rounded down. An
     * underestimate would make deadlines expire early.
     */
    long maxLogMillisAt(long nowNanos) {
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
    LeaderReport ownReport = ownLastTime;
    LeaderReport last = ownReport == null ? lastReport : ownReport;
    return Math.max(last == null ? 0 : last.maxLogMillisAt(time.nanos()), applied.logMillis());
  }

  /** The current time; errs low on a follower. */
  public long minLogMillis() {
    LeaderReport last = lastReport;
    return batcher.isLeading()
        ? ownLogMillis()
        : Math.max(last == null ? 0 : last.minLogMillisAt(time.nanos()), applied.logMillis());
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
   * @param window for how long the response counts as recent
   */
  public void onLeaderReport(
      long logMillis, long appliedIndex, long askedNanos, PeerLivenessWindow window) {
    lastReport = new LeaderReport(logMillis, appliedIndex, askedNanos, time.nanos());
    livenessWindow = window;
    ownLastTime = null;
  }

  /** Starts the time from an estimate, unless it is running. */
  public void startFromEstimate(long logMillis) {
    if (lastReport == null) {
      lastReport = new LeaderReport(logMillis, applied.index(), time.nanos(), time.nanos());
    }
  }

  /** Call this before the batcher gives up leadership. */
  public void onLeadershipLost() {
    if (batcher.isLeading()) {
      long nowNanos = time.nanos();
      ownLastTime = new LeaderReport(ownLogMillis(), applied.index(), nowNanos, nowNanos);
    }
  }

  /**
   * The applied index that the leader recently reported; -1 if this node leads or has no report.
   */
  public long leaderAppliedIndex() {
    boolean recent = livenessWindow.isValid();
    LeaderReport last = lastReport;
    return batcher.isLeading() || last == null || !recent ? -1 : last.appliedIndex();
  }
}
