package io.seatkeeper.replication.raft;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.raftlog.RaftLog;

/**
 * A leader's requests in flight to one follower, and whether it may send more. Not safe for
 * concurrent use.
 *
 * <p>Requests are pipelined only while the follower's log is known to match. When one is lost or
 * does not match, a new round starts after a backoff that grows with each such failure.
 */
final class FollowerProgress {
  static final int MAX_IN_FLIGHT = 8;
  private static final long MAX_PAUSE_MILLIS = 200;

  /** After a failure, a follower that is silent for this long gets only heartbeats. */
  private static final long GONE_MILLIS = 3_000;

  private final FollowerInfo follower;
  private final LongSupplier nanoTime;
  private long round;
  private int inFlight;
  private boolean matches;
  private boolean offering;
  private long nextPauseMillis = 1;
  private long pausedUntilNanos;
  private boolean paused;
  private boolean pausedAnew;

  /**
   * A request that was sent.
   *
   * @param first the index of its first entry, as {@code last} of its last; -1 for a heartbeat
   */
  record SentRequest(long round, long first, long last) {
    boolean hasEntries() {
      return first != RaftLog.INVALID_LOG_INDEX;
    }
  }

  FollowerProgress(FollowerInfo follower, LongSupplier nanoTime) {
    this.follower = follower;
    this.nanoTime = nanoTime;
  }

  /** Whether entries or a snapshot offer may be sent now. */
  boolean canSend() {
    paused &= pausedUntilNanos - nanoTime.getAsLong() > 0;
    boolean gone =
        nextPauseMillis > 1 && follower.getLastRpcResponseTime().elapsedTimeMs() > GONE_MILLIS;
    return !offering && inFlight < (matches ? MAX_IN_FLIGHT : 1) && !paused && !gone;
  }

  boolean hasEntriesInFlight() {
    return inFlight > 0;
  }

  /** Whether the follower has acknowledged everything that was sent. */
  boolean isIdle() {
    return matches && inFlight == 0;
  }

  /** The remaining backoff; {@link Long#MAX_VALUE} if not paused. */
  long pauseMillis() {
    long leftNanos = pausedUntilNanos - nanoTime.getAsLong();
    return paused ? 1 + TimeUnit.NANOSECONDS.toMillis(Math.max(0, leftNanos)) : Long.MAX_VALUE;
  }

  /** Whether a backoff has begun since the last call, so that a thread must wake at its end. */
  boolean takeNewPause() {
    boolean anew = pausedAnew;
    pausedAnew = false;
    return anew;
  }

  SentRequest onSent(AppendEntriesRequestProto request) {
    if (request.getEntriesCount() == 0) {
      return new SentRequest(round, RaftLog.INVALID_LOG_INDEX, RaftLog.INVALID_LOG_INDEX);
    }
    SentRequest sentRequest =
        new SentRequest(
            round, request.getEntries(0).getIndex(), request.getEntriesList().getLast().getIndex());
    inFlight++;
    follower.increaseNextIndex(sentRequest.last() + 1);
    return sentRequest;
  }

  /**
   * Records that the follower has the log on disk up to an index.
   *
   * @return whether its match index advanced
   */
  boolean onAcknowledged(SentRequest sentRequest, long matchIndex) {
    if (matchIndex < sentRequest.last()) {
      // They came again while their first copy was on its way to the disk.
      onLost(sentRequest);
    } else if (sentRequest.hasEntries() && sentRequest.round() == round) {
      inFlight--;
      matches = true;
      nextPauseMillis = 1;
    }
    boolean more = follower.updateMatchIndex(matchIndex);
    if (more) {
      follower.updateNextIndex(matchIndex + 1);
    }
    return more;
  }

  /** The request's outcome is unknown, so its entries are sent again. */
  void onLost(SentRequest sentRequest) {
    if (sentRequest.hasEntries() && sentRequest.round() == round) {
      beginRound(Math.max(sentRequest.first(), follower.getMatchIndex() + 1));
      pause();
    }
  }

  /** The follower's log does not match the request's previous entry. */
  void onMismatch(SentRequest sentRequest, long nextIndex) {
    if (sentRequest.round() == round) {
      beginRound(nextIndex);
      if (sentRequest.hasEntries()) {
        pause();
      }
    }
  }

  void onSnapshotOffered() {
    offering = true;
  }

  /** The follower has no snapshot yet. */
  void onOfferNotAccepted() {
    offering = false;
    pause();
  }

  /** The follower has a snapshot up to an index. */
  void onSnapshotInstalled(long index) {
    offering = false;
    long before = follower.getNextIndex();
    follower.setSnapshotIndex(index);
    beginRound(index + 1);
    if (index + 1 == before) {
      // If that is too old, it is offered another one.
      pause();
    }
  }

  private void beginRound(long nextIndex) {
    round++;
    inFlight = 0;
    matches = false;
    follower.setNextIndex(nextIndex);
  }

  void pause() {
    pausedUntilNanos = nanoTime.getAsLong() + TimeUnit.MILLISECONDS.toNanos(nextPauseMillis);
    paused = true;
    pausedAnew = true;
    nextPauseMillis = Math.min(2 * nextPauseMillis, MAX_PAUSE_MILLIS);
  }
}
