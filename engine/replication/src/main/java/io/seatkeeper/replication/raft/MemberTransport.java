package io.seatkeeper.replication.raft;

import io.seatkeeper.replication.peer.PeerMethod;
import io.seatkeeper.replication.peer.PeerPort;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionReplyProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.server.ServerFactory;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.jspecify.annotations.Nullable;

/** The Raft library's transport, over this node's own connections. */
final class MemberTransport implements ServerFactory, RaftServerRpc {
  private final MemberNetwork network;
  private final VoteSendPreconditions steps;
  private final Map<RaftGroupId, String> logs;
  private final RaftMemberRpcClient calls;
  private final Map<RaftGroupId, Set<LogReplicator>> senders = new HashMap<>();
  private volatile @Nullable RaftRpcHandler handler;
  private volatile @Nullable PeerPort port;

  /**
   * @param logs the names of all logs that this node may have
   */
  MemberTransport(
      MemberNetwork network, VoteSendPreconditions steps, Map<RaftGroupId, String> logs) {
    this.network = network;
    this.steps = steps;
    this.logs = Map.copyOf(logs);
    this.calls = new RaftMemberRpcClient(network.peers());
    logs.keySet().forEach(log -> senders.put(log, ConcurrentHashMap.newKeySet()));
  }

  MemberNetwork network() {
    return network;
  }

  RaftMemberRpcClient rpcClient() {
    return calls;
  }

  /** Sends the commit index to the followers of a log that this node leads. */
  void notifyCommitted(RaftGroupId log, long index) {
    sendersOf(log).forEach(sender -> sender.notifyCommitted(index));
  }

  private Set<LogReplicator> sendersOf(RaftGroupId log) {
    return Objects.requireNonNull(senders.get(log));
  }

  @Override
  public RaftServerRpc newRaftServerRpc(RaftServer server) {
    RaftRpcHandler rpcHandler = new RaftRpcHandler(server, steps, logs);
    rpcHandler.registerWith(network.service());
    handler = rpcHandler;
    return this;
  }

  @Override
  public LogAppender newLogAppender(
      RaftServer.Division division, LeaderState leader, FollowerInfo follower) {
    Set<LogReplicator> replicators = sendersOf(division.getMemberId().getGroupId());
    return new LogReplicator(division, leader, follower, calls, steps, replicators);
  }

  @Override
  public RpcType getRpcType() {
    return new RaftMemberRpcType();
  }

  @Override
  public void start() throws IOException {
    port = network.listen();
  }

  @Override
  public InetSocketAddress getInetSocketAddress() {
    return new InetSocketAddress(network.cluster().port());
  }

  @Override
  public void addRaftPeers(Collection<RaftPeer> peers) {
    calls.addMembers(peers);
  }

  @Override
  public RequestVoteReplyProto requestVote(RequestVoteRequestProto request) throws IOException {
    RaftRpcRequestProto head = request.getServerRequest();
    steps.beforeVoteRequest(
        RaftGroupId.valueOf(head.getRaftGroupId().getId()), request.getCandidateTerm());
    return calls.callAndWait(PeerMethod.VOTE, head, request, RequestVoteReplyProto.parser());
  }

  @Override
  public StartLeaderElectionReplyProto startLeaderElection(StartLeaderElectionRequestProto request)
      throws IOException {
    return calls.callAndWait(
        PeerMethod.STAND,
        request.getServerRequest(),
        request,
        StartLeaderElectionReplyProto.parser());
  }

  @Override
  public AppendEntriesReplyProto appendEntries(AppendEntriesRequestProto request) {
    throw new UnsupportedOperationException("LogReplicator sends entries");
  }

  @Override
  public InstallSnapshotReplyProto installSnapshot(InstallSnapshotRequestProto request) {
    throw new UnsupportedOperationException("LogReplicator offers snapshots");
  }

  @Override
  public void handleException(RaftPeerId peer, Exception failure, boolean reconnect) {
    // Connections are made anew by themselves.
  }

  @Override
  public void close() {
    Optional.ofNullable(port).ifPresent(PeerPort::close);
    Optional.ofNullable(handler).ifPresent(RaftRpcHandler::close);
  }
}
