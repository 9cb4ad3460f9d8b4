package io.seatkeeper.replication.raft;

import io.seatkeeper.replication.peer.PeerChannels;
import io.seatkeeper.replication.peer.PeerMethod;
import io.seatkeeper.replication.peer.PeerPort;
import io.seatkeeper.replication.peer.PeerService;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;

/** A second member of a node's log whom the test plays: it says yes to whoever asks for a vote. */
final class PlayedPeer implements AutoCloseable {
  static final RaftPeerId ID = RaftPeerId.valueOf("played");

  private static final long SECONDS = 60;

  private final PeerChannels channels = new PeerChannels(null);
  private final PeerPort port;
  private final String nodeAddress;
  private final RaftPeerId node;
  private final RaftGroupId log;

  /**
   * Listens.
   *
   * @param node whom it talks to
   * @param onVote hears of each question for a vote before it is answered
   * @param onEntries hears of all that a leader sends
   */
  PlayedPeer(
      RaftPeerId node,
      String address,
      RaftGroupId log,
      Consumer<RequestVoteRequestProto> onVote,
      Consumer<AppendEntriesRequestProto> onEntries)
      throws IOException {
    this.node = node;
    this.log = log;
    this.nodeAddress = address;
    PeerService service = new PeerService();
    service.registerBlocking(
        PeerMethod.VOTE,
        bytes -> {
          RequestVoteRequestProto request = RequestVoteRequestProto.parseFrom(bytes);
          onVote.accept(request);
          return grant(request).toByteArray();
        });
    for (PeerMethod method : List.of(PeerMethod.ENTRIES, PeerMethod.HEARTBEAT)) {
      service.register(
          method,
          bytes -> {
            onEntries.accept(
                RaftMemberRpcClient.parseMessage(AppendEntriesRequestProto.parser(), bytes));
            // It never answers a leader.
            return new CompletableFuture<>();
          });
    }
    this.port =
        new PeerPort(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), null, service);
  }

  private static RequestVoteReplyProto grant(RequestVoteRequestProto request) {
    RaftRpcRequestProto question = request.getServerRequest();
    return RequestVoteReplyProto.newBuilder()
        .setTerm(request.getCandidateTerm())
        .setServerReply(
            RaftRpcReplyProto.newBuilder()
                .setRequestorId(question.getRequestorId())
                .setReplyId(question.getReplyId())
                .setRaftGroupId(question.getRaftGroupId())
                .setCallId(question.getCallId())
                .setSuccess(true))
        .build();
  }

  String address() {
    return "127.0.0.1:" + port.port();
  }

  private byte[] call(PeerMethod method, MessageLite request) {
    return channels
        .call(nodeAddress, method, request.toByteArray(), TimeUnit.SECONDS.toMillis(SECONDS))
        .join();
  }

  /** Asks the node for its vote. */
  RequestVoteReplyProto askForVote(long term) {
    return askForVote(ID, term, TermIndex.valueOf(0, 0), false);
  }

  /** The same as any member, whose log ends so; whether it would get the vote, or for the vote. */
  RequestVoteReplyProto askForVote(
      RaftPeerId asker, long term, TermIndex lastEntry, boolean whetherOnly) {
    RequestVoteRequestProto request =
        RequestVoteRequestProto.newBuilder()
            .setServerRequest(question(asker))
            .setCandidateTerm(term)
            .setCandidateLastEntry(lastEntry.toProto())
            .setPreVote(whetherOnly)
            .build();
    return RaftMemberRpcClient.parseMessage(
        RequestVoteReplyProto.parser(), call(PeerMethod.VOTE, request));
  }

  /** Tells the node that it leads, and waits for the answer. */
  AppendEntriesReplyProto lead(long term) {
    return lead(ID, term);
  }

  /** The same as any member. */
  AppendEntriesReplyProto lead(RaftPeerId leader, long term) {
    return lead(leader, term, false, -1, List.of());
  }

  /** Brings a node that joins the log's first entry. The node has not joined by that. */
  AppendEntriesReplyProto bringMembers(long term, RaftPeerId... members) {
    return lead(ID, term, true, -1, List.of(membersEntry(term, 0, members)));
  }

  /** Brings a member the log's entry after the first: who is a member now. */
  AppendEntriesReplyProto changeMembers(long term, RaftPeerId... members) {
    return lead(ID, term, false, 0, List.of(membersEntry(term, 1, members)));
  }

  /** Tells the node that a majority has the log up to an entry. */
  AppendEntriesReplyProto commit(long term, long index) {
    return lead(ID, term, false, index, List.of());
  }

  private LogEntryProto membersEntry(long term, long index, RaftPeerId... members) {
    RaftConfigurationProto.Builder list = RaftConfigurationProto.newBuilder();
    for (RaftPeerId member : members) {
      list.addPeers(
          RaftPeer.newBuilder().setId(member).setAddress(address()).build().getRaftPeerProto());
    }
    return LogEntryProto.newBuilder()
        .setTerm(term)
        .setIndex(index)
        .setConfigurationEntry(list)
        .build();
  }

  private AppendEntriesReplyProto lead(
      RaftPeerId leader, long term, boolean joins, long committed, List<LogEntryProto> entries) {
    AppendEntriesRequestProto.Builder message =
        AppendEntriesRequestProto.newBuilder()
            .setServerRequest(question(leader))
            .setLeaderTerm(term)
            .setLeaderCommit(committed)
            .setInitializing(joins)
            .addAllEntries(entries);
    long before = entries.isEmpty() ? committed : entries.getFirst().getIndex() - 1;
    if (before >= 0) {
      message.setPreviousLog(TermIndex.valueOf(term, before).toProto());
    }
    return RaftMemberRpcClient.parseMessage(
        AppendEntriesReplyProto.parser(), call(PeerMethod.ENTRIES, message.build()));
  }

  private RaftRpcRequestProto question(RaftPeerId from) {
    return RaftRpcRequestProto.newBuilder()
        .setRequestorId(from.toByteString())
        .setReplyId(node.toByteString())
        .setRaftGroupId(RaftGroupIdProto.newBuilder().setId(log.toByteString()))
        .build();
  }

  @Override
  public void close() {
    channels.close();
    port.close();
  }
}
