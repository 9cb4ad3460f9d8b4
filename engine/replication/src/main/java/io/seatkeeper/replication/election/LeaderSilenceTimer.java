package io.seatkeeper.replication.election;

import io.seatkeeper.replication.cluster.RaftGroupMember;
import io.seatkeeper.replication.peer.PeerChannels;
import java.io.IOException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.server.DivisionInfo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Measures one log's election timeout from its leader's last message. The Raft library sleeps for a
 * whole timeout and then checks whether all of it was silent, which takes up to twice as long.
 *
 * <p>Halfway through, the leader's port is probed. If this process or all processes were paused,
 * the leader responds and the silence is ignored.
 */
final class LeaderSilenceTimer {
  private static final Logger LOGGER = LoggerFactory.getLogger(LeaderSilenceTimer.class);
  private static final long NO_TERM = -1;

  /** The other voters may have received a later message. */
  private static final long AGAIN_MILLIS = 25;

  private final RaftGroupMember member;
  private final PeerChannels peers;
  private final long timeoutMillis;
  private volatile long unansweredTerm = NO_TERM;

  /** Called repeatedly while the leader stays silent. */
  @FunctionalInterface
  interface SilenceHandler {
    void onSilence(FollowerTerm followerTerm) throws IOException;
  }

  LeaderSilenceTimer(RaftGroupMember member, PeerChannels peers, long timeoutMillis) {
    this.member = member;
    this.peers = peers;
    this.timeoutMillis = timeoutMillis;
  }

  /** Whether the leader has been silent for the whole timeout, and has not responded to a probe. */
  boolean isSilent(FollowerTerm followerTerm) throws IOException {
    return unansweredTerm == followerTerm.term() && silentMillis() >= timeoutMillis;
  }

  /** Runs on the calling thread until the latch is released. */
  void watch(CountDownLatch end, SilenceHandler handler) {
    try {
      long pauseMillis;
      do {
        pauseMillis = checkIfOpen(handler);
      } while (!end.await(pauseMillis, TimeUnit.MILLISECONDS));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private long checkIfOpen(SilenceHandler handler) {
    try {
      return checkSilence(handler);
    } catch (IOException | IllegalStateException e) {
      LOGGER.debug("{} is not open", member.group(), e);
      return timeoutMillis / 2;
    }
  }

  /** Returns the milliseconds until the next check. */
  private long checkSilence(SilenceHandler handler) throws IOException {
    long halfMillis = timeoutMillis / 2;
    long silentMillis = silentMillis();
    if (silentMillis < halfMillis) {
      unansweredTerm = NO_TERM;
      return halfMillis - silentMillis;
    }
    FollowerTerm followerTerm = FollowerTerm.of(member);
    if (followerTerm == null) {
      return halfMillis;
    }
    if (unansweredTerm != followerTerm.term()) {
      if (LeaderPortProbe.probe(followerTerm.leader(), peers, halfMillis)
          == LeaderPortProbe.ANSWERS) {
        return halfMillis / 2;
      }
      unansweredTerm = followerTerm.term();
      return 0;
    }
    if (isSilent(followerTerm)) {
      handler.onSilence(followerTerm);
    }
    return AGAIN_MILLIS;
  }

  /** Returns 0 unless this node is a follower. */
  private long silentMillis() throws IOException {
    DivisionInfo info = member.division().getInfo();
    return info.isFollower()
        ? info.getRoleInfoProto().getFollowerInfo().getLeaderInfo().getLastRpcElapsedTimeMs()
        : 0;
  }
}
