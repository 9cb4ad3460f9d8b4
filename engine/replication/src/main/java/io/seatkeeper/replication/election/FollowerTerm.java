package io.seatkeeper.replication.election;

import io.seatkeeper.replication.cluster.RaftGroupMember;
import java.io.IOException;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.jspecify.annotations.Nullable;

/**
 * This node as a voter that follows one leader in one term.
 *
 * @param others the voters besides this node and the leader
 */
record FollowerTerm(
    RaftGroupMember member,
    RaftPeer leader,
    long term,
    List<RaftPeer> others,
    TermIndex last,
    LeaderLossWitness self) {

  /**
   * The current state; null if this node leads, has no vote or knows no leader, or during a
   * membership change.
   */
  static @Nullable FollowerTerm of(RaftGroupMember member) throws IOException {
    RaftServer.Division division = member.division();
    // The library's own lock keeps term, leader and members together.
    synchronized (division) {
      RaftPeer leader = member.leader();
      if (leader == null
          || !division.getInfo().isFollower()
          || !member.isCommittedVoter()
          || !member.members().getPreviousPeers().isEmpty()) {
        return null;
      }
      TermIndex last = division.getRaftLog().getLastEntryTermIndex();
      RaftPeer self = member.members().getPeer(division.getId());
      if (last == null || self == null || member.members().getPeer(leader.getId()) == null) {
        return null;
      }
      return new FollowerTerm(
          member,
          leader,
          division.getInfo().getCurrentTerm(),
          member.members().getCurrentPeers().stream()
              .filter(voter -> !voter.equals(self) && !voter.equals(leader))
              .toList(),
          last,
          new LeaderLossWitness(
              self.getId().toString(),
              last.getTerm(),
              last.getIndex(),
              self.getPriority(),
              !member.avoidsLeading()));
    }
  }

  int voterCount() {
    return others.size() + 2;
  }

  /** Starts an election, as in a leadership transfer. Does nothing if this state is out of date. */
  boolean startElection() throws IOException {
    RaftServer.Division division = member.division();
    synchronized (division) {
      return equals(of(member))
          && division
              .getRaftServer()
              .startLeaderElection(
                  StartLeaderElectionRequestProto.newBuilder()
                      .setServerRequest(member.headerToSelf(leader.getId()))
                      .setLeaderLastEntry(last.toProto())
                      .build())
              .getServerReply()
              .getSuccess();
    }
  }
}
