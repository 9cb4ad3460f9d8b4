package io.seatkeeper.replication.raft;

import java.io.IOException;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.LifeCycle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a newly joined node vote as soon as a candidate needs its vote.
 *
 * <p>The Raft library lets a joining node vote only after the leader's first message following the
 * membership change. If the leader is lost before that message, the log has a voter that rejects
 * every vote request. With two nodes it would never elect a leader again.
 *
 * <p>A candidate that requests a vote counts this node as a voter, which proves as much as that
 * message. Whether the vote is granted is decided as usual.
 */
final class JoiningVoterActivator {
  private static final Logger LOGGER = LoggerFactory.getLogger(JoiningVoterActivator.class);

  private JoiningVoterActivator() {}

  /** Call this before responding to a vote request. */
  static void activate(RaftServer server, RequestVoteRequestProto request) throws IOException {
    RaftRpcRequestProto head = request.getServerRequest();
    RaftPeerId candidate = RaftPeerId.valueOf(head.getRequestorId());
    RaftServer.Division log =
        server.getDivision(RaftGroupId.valueOf(head.getRaftGroupId().getId()));
    DivisionInfo info = log.getInfo();
    RaftPeerId leader;
    long term;
    // The library's own lock keeps the term and the leader from changing.
    synchronized (log) {
      if (info.getLifeCycleState() != LifeCycle.State.STARTING
          || log.getRaftConf().getPeer(candidate) == null) {
        return;
      }
      leader = info.getLeaderId();
      term = info.getCurrentTerm();
      var _ =
          server.appendEntriesAsync(
              initialHeartbeat(head, leader == null ? candidate : leader, term));
    }
    LOGGER.info("{} votes from now on: {} needs its vote", log.getMemberId(), candidate);
    if (leader == null) {
      // The heartbeat named the candidate as this term's leader. If another node is, its appends
      // would be rejected for the rest of the term. This vote request advances to the next term,
      // which has no known leader. It claims an empty log, so that no vote is granted.
      server.requestVote(
          request.toBuilder()
              .setPreVote(false)
              .setCandidateTerm(term + 1)
              .setCandidateLastEntry(TermIndex.INITIAL_VALUE.toProto())
              .build());
    }
  }

  /** The empty append request with which a leader activates a new member. */
  private static AppendEntriesRequestProto initialHeartbeat(
      RaftRpcRequestProto head, RaftPeerId leader, long term) {
    return AppendEntriesRequestProto.newBuilder()
        .setServerRequest(head.toBuilder().setRequestorId(leader.toByteString()))
        .setLeaderTerm(term)
        .setLeaderCommit(RaftLog.INVALID_LOG_INDEX)
        .setInitializing(false)
        .build();
  }
}
