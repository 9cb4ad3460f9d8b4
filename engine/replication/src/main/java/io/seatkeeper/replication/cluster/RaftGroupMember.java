package io.seatkeeper.replication.cluster;

import io.seatkeeper.replication.ReplicaRole;
import io.seatkeeper.replication.archive.ArchivePeers;
import io.seatkeeper.replication.batch.CommandBatcher;
import io.seatkeeper.replication.batch.CommandBatcher.AppendResult;
import io.seatkeeper.replication.peer.PeerRejectedException;
import io.seatkeeper.replication.raft.RaftNode;
import io.seatkeeper.replication.raft.RaftSettings;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.protocol.LeaderElectionManagementRequest;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.protocol.exceptions.LeaderNotReadyException;
import org.apache.ratis.protocol.exceptions.LeaderSteppingDownException;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** This node's membership in one Raft group. */
public final class RaftGroupMember implements CommandBatcher.EntryLog {
  private static final Logger LOGGER = LoggerFactory.getLogger(RaftGroupMember.class);
  private static final long REST_NANOS = 10_000_000;
  private static final int RESTING_LOOKS = 10;

  private final RaftNode node;
  private final String group;
  private final RaftGroupId groupId;
  private final ConcurrentLinkedQueue<Long> repliedCallIds = new ConcurrentLinkedQueue<>();
  private volatile boolean othersLead;
  private volatile boolean voteDecided;

  public RaftGroupMember(RaftNode node, String group) {
    this.node = node;
    this.group = group;
    this.groupId = node.groupId(group);
  }

  public String group() {
    return group;
  }

  /** Ratis's id for this node in the group. */
  public String ratisMemberId() {
    return RaftGroupMemberId.valueOf(node.server().getId(), groupId).toString();
  }

  public RaftServer.Division division() throws IOException {
    return node.server().getDivision(groupId);
  }

  /** The number of vote requests that this node has sent. */
  long voteRequestCount() {
    return node.voteRequestCount(group);
  }

  /** Whether the log has begun here, and is open. */
  boolean isOpen() {
    try {
      division().getRaftLog();
      return hasBegun(division().getInfo());
    } catch (IOException | IllegalStateException e) {
      // There is none, or it is being opened.
      return false;
    }
  }

  /** The library names no role while it opens a log, whatever its signature says. */
  private static boolean hasBegun(DivisionInfo info) {
    return info.getCurrentRole() != null;
  }

  /**
   * Guards operations that only the leader can do.
   *
   * @throws PeerRejectedException when this node does not lead it
   */
  void requireLeading() throws IOException {
    if (!division().getInfo().isLeaderReady()) {
      throw new PeerRejectedException(
          "This node does not lead " + group + ". Send the request to its leader.");
    }
  }

  /** The index up to which the log is on this node's disk. */
  long flushedIndex() throws IOException {
    return division().getRaftLog().getFlushIndex();
  }

  /** Waits until the log is fully flushed and has been idle for a moment. */
  void awaitLogIdle() throws IOException {
    RaftLog log = division().getRaftLog();
    long next = log.getNextIndex();
    int restingLooks = 0;
    while (restingLooks < RESTING_LOOKS) {
      LockSupport.parkNanos(REST_NANOS);
      if (!division().getInfo().isAlive()) {
        throw new IOException("the log is closed");
      }
      if (log.getNextIndex() == next && log.getFlushIndex() >= next - 1) {
        restingLooks++;
      } else {
        next = log.getNextIndex();
        restingLooks = 0;
      }
    }
  }

  /** Offers this node a snapshot in its leader's name, where it follows one. */
  void offerSnapshot(TermIndex firstInLeadersLog) {
    try {
      RaftServer.Division division = division();
      // The library's own lock keeps the term still: a leader named in another term than its own
      // would shut out the real one.
      synchronized (division) {
        DivisionInfo info = division.getInfo();
        RaftPeerId leader = info.getLeaderId();
        if (leader != null && (info.isFollower() || info.isListener())) {
          node.server()
              .installSnapshot(
                  InstallSnapshotRequestProto.newBuilder()
                      .setServerRequest(headerToSelf(leader))
                      .setLeaderTerm(info.getCurrentTerm())
                      .setNotification(
                          InstallSnapshotRequestProto.NotificationProto.newBuilder()
                              .setFirstAvailableTermIndex(firstInLeadersLog.toProto()))
                      .build());
        }
      }
    } catch (IOException e) {
      LOGGER.debug("{} cannot take a snapshot now", group, e);
    }
  }

  public RaftConfiguration members() throws IOException {
    return division().getRaftConf();
  }

  /** The members, in the form of status messages; empty if the log is not open. */
  public List<PeerStatus.Peer> peers() {
    List<PeerStatus.Peer> peers = new ArrayList<>();
    try {
      RaftConfiguration members = members();
      for (RaftPeer voter : members.getCurrentPeers()) {
        peers.add(new PeerStatus.Peer(voter.getId().toString(), voter.getAddress(), true));
      }
      for (RaftPeer listener : members.getCurrentPeers(RaftPeerRole.LISTENER)) {
        peers.add(new PeerStatus.Peer(listener.getId().toString(), listener.getAddress(), false));
      }
    } catch (IOException e) {
      LOGGER.debug("{} is not open yet", group, e);
    }
    return peers;
  }

  List<ArchivePeers.Member> archiveMembers() {
    String self = node.server().getId().toString();
    return peers().stream()
        .map(peer -> new ArchivePeers.Member(peer.address(), peer.voter(), peer.id().equals(self)))
        .toList();
  }

  /** The leader, if this node knows one. */
  @Nullable
  public RaftPeer leader() {
    try {
      RaftServer.Division division = division();
      RaftPeerId leader = division.getInfo().getLeaderId();
      // Who misses its leader and may not be elected keeps the name of the one it missed.
      return leader == null || division.getInfo().isCandidate()
          ? null
          : division.getRaftConf().getPeer(leader, RaftPeerRole.FOLLOWER, RaftPeerRole.LISTENER);
    } catch (IOException e) {
      return null;
    }
  }

  /** The time since each other member's last Raft response; empty unless this node leads. */
  Map<RaftPeerId, Long> silentMillis() throws IOException {
    Map<RaftPeerId, Long> silence = new HashMap<>();
    DivisionInfo info = division().getInfo();
    // While a log begins, the library has no role for it yet, and cannot say so.
    if (info.isLeader()) {
      for (ServerRpcProto other : info.getRoleInfoProto().getLeaderInfo().getFollowerInfoList()) {
        silence.put(RaftPeerId.valueOf(other.getId().getId()), other.getLastRpcElapsedTimeMs());
      }
    }
    return silence;
  }

  /** Whether a node responds to Raft messages; false unless this node leads. */
  boolean isResponsive(String node) {
    try {
      long silence = silentMillis().getOrDefault(RaftPeerId.valueOf(node), Long.MAX_VALUE);
      return silence < RaftSettings.UNRESPONSIVE_MILLIS;
    } catch (IOException e) {
      return false;
    }
  }

  /** The other voters that have an entry on their disks, where this node leads. */
  List<RaftPeer> votersWithEntry(long index) throws IOException {
    DivisionInfo info = division().getInfo();
    List<ServerRpcProto> followers = info.getRoleInfoProto().getLeaderInfo().getFollowerInfoList();
    long[] matches = info.getFollowerMatchIndices();
    List<RaftPeer> voters = new ArrayList<>();
    if (matches == null || matches.length != followers.size()) {
      // The members change, or it no longer leads: the next look shows more.
      return voters;
    }
    RaftConfiguration members = members();
    for (int i = 0; i < matches.length; i++) {
      RaftPeer voter = members.getPeer(RaftPeerId.valueOf(followers.get(i).getId().getId()));
      if (voter != null && matches[i] >= index) {
        voters.add(voter);
      }
    }
    return voters;
  }

  /** Sets whether this node avoids elections for as long as another node leads. */
  void setAvoidsLeading(boolean let) {
    othersLead = let;
  }

  public boolean avoidsLeading() {
    return othersLead;
  }

  /** A leader counts as one once it has applied all earlier entries, because peers rely on that. */
  ReplicaRole role() throws IOException {
    DivisionInfo info = division().getInfo();
    if (isNonVoter()) {
      return ReplicaRole.LISTENER;
    }
    return switch (info.getCurrentRole()) {
      case LEADER -> info.isLeaderReady() ? ReplicaRole.LEADER : ReplicaRole.CANDIDATE;
      case FOLLOWER -> ReplicaRole.FOLLOWER;
      case CANDIDATE -> ReplicaRole.CANDIDATE;
      case LISTENER -> ReplicaRole.LISTENER;
      case UNRECOGNIZED -> throw new IllegalStateException("Ratis reports an unknown role");
    };
  }

  /** Whether this node is a voter; during a membership change, in the new configuration. */
  public boolean isVoter() throws IOException {
    return members().getCurrentPeers().stream().anyMatch(this::isSelf);
  }

  /**
   * Whether this node knows its vote to be committed. Until a membership change is committed, the
   * old voters count too, and losing another of them may cost the majority.
   */
  public boolean isCommittedVoter() {
    try {
      RaftServer.Division division = division();
      RaftConfiguration members = division.getRaftConf();
      // Each new leader writes the members down again, which decides nothing.
      voteDecided =
          isVoter()
              && (voteDecided
                  || (members.getPreviousPeers().isEmpty()
                      && members.getLogEntryIndex()
                          <= division.getRaftLog().getLastCommittedIndex()));
      return voteDecided;
    } catch (IOException | IllegalStateException e) {
      // The log has not begun here, or is being opened.
      return false;
    }
  }

  /** Whether the log's voters are known, and this node is not one of them. */
  public boolean isNonVoter() throws IOException {
    return !members().getCurrentPeers().isEmpty() && !isVoter();
  }

  /** Resumes or pauses this node's elections. */
  public void mayBeElected(boolean may) throws IOException {
    RaftPeerId self = node.server().getId();
    node.server()
        .leaderElectionManagement(
            may
                ? LeaderElectionManagementRequest.newResume(
                    node.clientId(), self, groupId, node.nextCallId())
                : LeaderElectionManagementRequest.newPause(
                    node.clientId(), self, groupId, node.nextCallId()));
  }

  /**
   * Restarts the election timer after elections were paused, or Ratis would wait for another
   * candidate indefinitely. A synthetic vote request in a new term makes this node a follower
   * again. It claims an empty log, so it gets no vote.
   */
  public void restartElectionTimer() throws IOException {
    DivisionInfo info = division().getInfo();
    Optional<RaftPeer> otherPeer =
        members().getCurrentPeers().stream().filter(peer -> !isSelf(peer)).findAny();
    if (info.isCandidate() && otherPeer.isPresent()) {
      node.server()
          .requestVote(
              RequestVoteRequestProto.newBuilder()
                  .setServerRequest(headerToSelf(otherPeer.get().getId()))
                  .setCandidateTerm(info.getCurrentTerm() + 1)
                  .setCandidateLastEntry(TermIndex.INITIAL_VALUE.toProto())
                  .build());
    }
  }

  /** The header of a synthetic request to this node from another one. */
  public RaftRpcRequestProto headerToSelf(RaftPeerId from) {
    return RaftRpcRequestProto.newBuilder()
        .setRequestorId(from.toByteString())
        .setReplyId(node.server().getId().toByteString())
        .setRaftGroupId(RaftGroupIdProto.newBuilder().setId(groupId.toByteString()))
        .build();
  }

  /** Whether nobody else can have acknowledged anything: this node has the only vote. */
  boolean isOnlyVoter() {
    try {
      Collection<RaftPeer> voters = members().getCurrentPeers();
      return voters.size() == 1 && isSelf(voters.iterator().next());
    } catch (IOException e) {
      return false;
    }
  }

  boolean isSelf(RaftPeer peer) {
    return peer.getId().equals(node.server().getId());
  }

  @Override
  public CompletableFuture<AppendResult> append(long callId, byte[] entry) {
    try {
      if (!division().getInfo().isLeader()) {
        return CompletableFuture.completedFuture(AppendResult.NOT_APPENDED);
      }
      RaftClientRequest request =
          RaftClientRequest.newBuilder()
              .setClientId(node.clientId())
              .setServerId(node.server().getId())
              .setGroupId(groupId)
              .setCallId(callId)
              .setType(RaftClientRequest.writeRequestType())
              .setMessage(Message.valueOf(UnsafeByteOperations.unsafeWrap(entry)))
              .setRepliedCallIds(takeRepliedCallIds())
              .build();
      return submit(request)
          .handle((reply, failure) -> {
            if (reply != null) {
              repliedCallIds.add(callId);
            }
            return appendResultOf(reply, failure);
          });
    } catch (IOException e) {
      return CompletableFuture.completedFuture(AppendResult.UNKNOWN);
    }
  }

  /** Notifies followers of a commit that no later entry will announce. Only on the leader. */
  void notifyCommitted(long index) {
    node.notifyCommitted(groupId, index);
  }

  /**
   * Changes the group's members. Only on the leader.
   *
   * @param decidedFor the expected current members; the change is rejected if they differ
   */
  CompletableFuture<RaftClientReply> changeMembers(
      RaftConfiguration decidedFor, Collection<RaftPeer> voters, Collection<RaftPeer> listeners)
      throws IOException {
    SetConfigurationRequest.Arguments arguments =
        SetConfigurationRequest.Arguments.newBuilder()
            .setServersInNewConf(List.copyOf(voters))
            .setListenersInNewConf(List.copyOf(listeners))
            .setServersInCurrentConf(List.copyOf(decidedFor.getCurrentPeers()))
            .setListenersInCurrentConf(
                List.copyOf(decidedFor.getCurrentPeers(RaftPeerRole.LISTENER)))
            .setMode(SetConfigurationRequest.Mode.COMPARE_AND_SET)
            .build();
    return node.server()
        .setConfigurationAsync(
            new SetConfigurationRequest(
                node.clientId(), node.server().getId(), groupId, node.nextCallId(), arguments));
  }

  /** Hands the leadership over, where this node leads; the target needs the highest priority. */
  CompletableFuture<RaftClientReply> transferLeadership(RaftPeerId target, long timeoutMillis)
      throws IOException {
    return node.server()
        .transferLeadershipAsync(
            new TransferLeadershipRequest(
                node.clientId(),
                node.server().getId(),
                groupId,
                node.nextCallId(),
                target,
                timeoutMillis));
  }

  /** Straight to the division where it allows that: the server would hop to another thread. */
  private CompletableFuture<RaftClientReply> submit(RaftClientRequest request) throws IOException {
    return division() instanceof RaftClientAsynchronousProtocol division
        ? division.submitClientRequestAsync(request)
        : node.server().submitClientRequestAsync(request);
  }

  private List<Long> takeRepliedCallIds() {
    List<Long> callIds = new ArrayList<>(4);
    Long callId;
    while ((callId = repliedCallIds.poll()) != null) {
      callIds.add(callId);
    }
    return callIds;
  }

  /** After a loss of leadership, the outcome of submitted entries is unknown. */
  private static AppendResult appendResultOf(RaftClientReply reply, Throwable failure) {
    if (failure == null && reply.isSuccess()) {
      return AppendResult.APPLIED;
    }
    Throwable cause = failure == null ? reply.getException() : failure;
    return cause instanceof LeaderNotReadyException || cause instanceof LeaderSteppingDownException
        ? AppendResult.NOT_APPENDED
        : AppendResult.UNKNOWN;
  }
}
