package io.seatkeeper.replication.raft;

import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;

/** Ensures that the staging of a new member ends, and neither too early nor never (ADR 0065). */
record MemberStaging(RaftServer.Division division, LeaderState leader, FollowerInfo follower) {
  /** Ratis backdates a new member's last response, which can use up the whole staging timeout. */
  void begin() {
    if (leader.isFollowerBootstrapping(follower) && !hasRole(RaftPeerRole.FOLLOWER)) {
      follower.updateLastRpcResponseTime();
    }
  }

  void advance() {
    if (!leader.isFollowerBootstrapping(follower)) {
      return;
    }
    if (hasRole(RaftPeerRole.LISTENER)) {
      // Ratis does this only for voters, and stops replicating to the rest when a join fails.
      RatisInternals.markCaughtUp(follower);
    } else {
      // Triggers a check of the timeout, which Ratis otherwise makes only while the log is idle.
      leader.onFollowerSuccessAppendEntries(follower);
    }
  }

  private boolean hasRole(RaftPeerRole role) {
    return division.getRaftConf().getPeer(follower.getId(), role) != null;
  }
}
