package io.seatkeeper.replication.raft;

import io.seatkeeper.replication.NodeHealth;
import io.seatkeeper.replication.peer.PeerMethod;
import io.seatkeeper.replication.peer.PeerRejectedException;
import io.seatkeeper.replication.peer.PeerService;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.jspecify.annotations.Nullable;

/**
 * Handles the Raft calls of a log's other members by delegating to the Raft library, with a few
 * corrections. No response is sent before the {@link VoteSendPreconditions} for its vote or term
 * are complete.
 */
final class RaftRpcHandler implements AutoCloseable {
  private final RaftServer server;
  private final VoteSendPreconditions steps;
  private final AppendSequencer sequencer;
  private final Map<RaftGroupId, Object> offerLocks = new ConcurrentHashMap<>();

  /** A log may have to wait for its lock: that holds up no other log, and no connection. */
  private final Map<RaftGroupId, ExecutorService> threads = new HashMap<>();

  /**
   * @param logs the names of all logs that this node may have
   */
  RaftRpcHandler(RaftServer server, VoteSendPreconditions steps, Map<RaftGroupId, String> logs) {
    this.server = server;
    this.steps = steps;
    this.sequencer = new AppendSequencer(server);
    logs.forEach((log, name) ->
        threads.put(
            log,
            Executors.newSingleThreadExecutor(
                Thread.ofPlatform().name(name + "-intake").daemon().factory())));
  }

  void registerWith(PeerService service) {
    service.register(PeerMethod.ENTRIES, this::handleAppend);
    service.register(PeerMethod.HEARTBEAT, this::handleAppend);
    service.registerBlocking(PeerMethod.VOTE, this::handleVote);
    service.registerBlocking(PeerMethod.SNAPSHOT_OFFER, this::handleSnapshotOffer);
    service.registerBlocking(PeerMethod.STAND, this::handleStartElection);
  }

  /**
   * Returns a message's log, and rejects messages that are meant for another node.
   *
   * <p>Those arrive when this node has the address of one that lost its data. Ratis responds to
   * anything, so the lost voter would look alive and never be replaced.
   */
  private RaftGroupId requireOwnLog(RaftRpcRequestProto head) {
    RaftGroupId log = RaftGroupId.valueOf(head.getRaftGroupId().getId());
    if (!head.getReplyId().equals(server.getId().toByteString()) || !threads.containsKey(log)) {
      throw new PeerRejectedException("A different node is now at this address.");
    }
    return log;
  }

  private CompletableFuture<byte[]> handleAppend(byte[] bytes) {
    AppendEntriesRequestProto request =
        RaftMemberRpcClient.parseMessage(AppendEntriesRequestProto.parser(), bytes);
    RaftGroupId log = requireOwnLog(request.getServerRequest());
    return CompletableFuture.completedFuture(request)
        .thenComposeAsync(sequencer::submit, threads.get(log))
        .thenApply(reply -> {
          // The library's first answer to a new leader names the term before.
          ensureTermDurable(log, Math.max(request.getLeaderTerm(), reply.getTerm()));
          return correctNextIndex(log, reply).toByteArray();
        });
  }

  /**
   * Corrects the next index in an inconsistency reply. If a snapshot replaced older entries while
   * the node was stopped, Ratis asks for entries before it, which the leader knows to be
   * replicated. The two would repeat that exchange indefinitely.
   */
  private AppendEntriesReplyProto correctNextIndex(RaftGroupId log, AppendEntriesReplyProto reply) {
    return reply.getResult() == AppendResult.INCONSISTENCY
        ? reply.toBuilder().setNextIndex(nextIndexAfterSnapshot(log, reply.getNextIndex())).build()
        : reply;
  }

  /**
   * Skips past the log's snapshot if that covers the missing index. A fetched snapshot counts only
   * once Ratis has installed it; otherwise the leader would stop offering it.
   */
  private long nextIndexAfterSnapshot(RaftGroupId group, long index) {
    try {
      RaftLog log = server.getDivision(group).getRaftLog();
      long snapshotIndex = log.getSnapshotIndex();
      return snapshotIndex < index || log.getTermIndex(index) != null ? index : snapshotIndex + 1;
    } catch (IOException e) {
      return index;
    }
  }

  /**
   * Ratis tells a candidate that is not a voter to shut down. Here such a node must stay as a
   * non-voter, which it learns from the next entries, so it gets a plain rejection.
   */
  private byte[] handleVote(byte[] bytes) throws IOException {
    RequestVoteRequestProto request =
        RaftMemberRpcClient.parseMessage(RequestVoteRequestProto.parser(), bytes);
    RaftGroupId log = requireOwnLog(request.getServerRequest());
    JoiningVoterActivator.activate(server, request);
    RequestVoteReplyProto reply = server.requestVote(request);
    try {
      steps.beforeVote(log, reply.getTerm());
    } catch (IOException e) {
      throw voteNotDurableError(e);
    }
    return reply.toBuilder().setShouldShutdown(false).build().toByteArray();
  }

  private byte[] handleSnapshotOffer(byte[] bytes) throws IOException {
    InstallSnapshotRequestProto request =
        RaftMemberRpcClient.parseMessage(InstallSnapshotRequestProto.parser(), bytes);
    RaftGroupId log = requireOwnLog(request.getServerRequest());
    InstallSnapshotReplyProto declined = declineIfCaughtUp(server.getDivision(log), request);
    InstallSnapshotReplyProto reply = declined == null ? installSnapshot(log, request) : declined;
    ensureTermDurable(log, Math.max(request.getLeaderTerm(), reply.getTerm()));
    return reply.toByteArray();
  }

  /**
   * One at a time: on a slow node offers overlap, and Ratis stores their members without a lock.
   */
  private InstallSnapshotReplyProto installSnapshot(
      RaftGroupId log, InstallSnapshotRequestProto offer) throws IOException {
    synchronized (offerLocks.computeIfAbsent(log, _ -> new Object())) {
      return server.installSnapshot(offer);
    }
  }

  /**
   * A leader offers its snapshot to every member that it adds again, and would then resend all
   * later entries. Committed entries match the leader's, so it can continue after those.
   */
  private static @Nullable InstallSnapshotReplyProto declineIfCaughtUp(
      RaftServer.Division division, InstallSnapshotRequestProto offer) {
    RaftRpcRequestProto head = offer.getServerRequest();
    if (!RaftPeerId.valueOf(head.getRequestorId()).equals(division.getInfo().getLeaderId())) {
      return null;
    }
    // Read before the term, so that no later leader has committed it.
    long commitIndex = division.getRaftLog().getLastCommittedIndex();
    if (offer.getLeaderTerm() != division.getInfo().getCurrentTerm()
        || commitIndex <= offer.getNotification().getFirstAvailableTermIndex().getIndex()) {
      return null;
    }
    return InstallSnapshotReplyProto.newBuilder()
        .setServerReply(
            RaftRpcReplyProto.newBuilder()
                .setRequestorId(head.getRequestorId())
                .setReplyId(head.getReplyId())
                .setRaftGroupId(head.getRaftGroupId())
                .setSuccess(true))
        .setTerm(offer.getLeaderTerm())
        .setResult(InstallSnapshotResult.ALREADY_INSTALLED)
        .setSnapshotIndex(commitIndex)
        .build();
  }

  private byte[] handleStartElection(byte[] bytes) throws IOException {
    StartLeaderElectionRequestProto request =
        RaftMemberRpcClient.parseMessage(StartLeaderElectionRequestProto.parser(), bytes);
    requireOwnLog(request.getServerRequest());
    return server.startLeaderElection(request).toByteArray();
  }

  private void ensureTermDurable(RaftGroupId log, long term) {
    try {
      steps.beforeSendingTerm(log, term);
    } catch (IOException e) {
      throw voteNotDurableError(e);
    }
  }

  private static PeerRejectedException voteNotDurableError(IOException cause) {
    return new PeerRejectedException(
        "This node cannot guarantee its vote: " + NodeHealth.rootMessage(cause));
  }

  @Override
  public void close() {
    threads.values().forEach(ExecutorService::shutdown);
  }
}
