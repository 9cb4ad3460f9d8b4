package io.seatkeeper.replication.raft;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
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
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.Server;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;

/** A second member of a node's log whom the test plays: it says yes to whoever asks for a vote. */
final class PlayedPeer implements AutoCloseable {
  static final RaftPeerId ID = RaftPeerId.valueOf("played");

  private static final long SECONDS = 60;

  private final Server server;
  private final ManagedChannel channel;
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
    this.channel = NettyChannelBuilder.forTarget(address).usePlaintext().build();
    this.server =
        NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
            .addService(new Service(onVote, onEntries))
            .build()
            .start();
  }

  private static final class Service
      extends RaftServerProtocolServiceGrpc.RaftServerProtocolServiceImplBase {
    private final Consumer<RequestVoteRequestProto> onVote;
    private final Consumer<AppendEntriesRequestProto> onEntries;

    Service(
        Consumer<RequestVoteRequestProto> onVote, Consumer<AppendEntriesRequestProto> onEntries) {
      this.onVote = onVote;
      this.onEntries = onEntries;
    }

    @Override
    public void requestVote(
        RequestVoteRequestProto request, StreamObserver<RequestVoteReplyProto> answer) {
      onVote.accept(request);
      RaftRpcRequestProto question = request.getServerRequest();
      answer.onNext(
          RequestVoteReplyProto.newBuilder()
              .setTerm(request.getCandidateTerm())
              .setServerReply(
                  RaftRpcReplyProto.newBuilder()
                      .setRequestorId(question.getRequestorId())
                      .setReplyId(question.getReplyId())
                      .setRaftGroupId(question.getRaftGroupId())
                      .setCallId(question.getCallId())
                      .setSuccess(true))
              .build());
      answer.onCompleted();
    }

    @Override
    public StreamObserver<AppendEntriesRequestProto> appendEntries(
        StreamObserver<AppendEntriesReplyProto> answers) {
      return new StreamObserver<>() {
        @Override
        public void onNext(AppendEntriesRequestProto request) {
          onEntries.accept(request);
        }

        @Override
        public void onError(Throwable failure) {
          // The node went away.
        }

        @Override
        public void onCompleted() {
          answers.onCompleted();
        }
      };
    }
  }

  String address() {
    return "127.0.0.1:" + server.getPort();
  }

  /** Asks the node for its vote. */
  RequestVoteReplyProto askForVote(long term) {
    return askForVote(ID, term, TermIndex.valueOf(0, 0), false);
  }

  /** The same as any member, whose log ends so; whether it would get the vote, or for the vote. */
  RequestVoteReplyProto askForVote(
      RaftPeerId asker, long term, TermIndex lastEntry, boolean whetherOnly) {
    return RaftServerProtocolServiceGrpc.newBlockingStub(channel)
        .withWaitForReady()
        .withDeadlineAfter(SECONDS, TimeUnit.SECONDS)
        .requestVote(
            RequestVoteRequestProto.newBuilder()
                .setServerRequest(question(asker))
                .setCandidateTerm(term)
                .setCandidateLastEntry(lastEntry.toProto())
                .setPreVote(whetherOnly)
                .build());
  }

  /** Tells the node that it leads, and waits for the answer. */
  AppendEntriesReplyProto lead(long term) throws InterruptedException {
    return lead(ID, term);
  }

  /** The same as any member. */
  AppendEntriesReplyProto lead(RaftPeerId leader, long term) throws InterruptedException {
    return lead(leader, term, false, -1, List.of());
  }

  /** Brings a node that joins the log's first entry. The node has not joined by that. */
  AppendEntriesReplyProto bringMembers(long term, RaftPeerId... members)
      throws InterruptedException {
    return lead(ID, term, true, -1, List.of(membersEntry(term, 0, members)));
  }

  /** Brings a member the log's entry after the first: who is a member now. */
  AppendEntriesReplyProto changeMembers(long term, RaftPeerId... members)
      throws InterruptedException {
    return lead(ID, term, false, 0, List.of(membersEntry(term, 1, members)));
  }

  /** Tells the node that a majority has the log up to an entry. */
  AppendEntriesReplyProto commit(long term, long index) throws InterruptedException {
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
      RaftPeerId leader, long term, boolean joins, long committed, List<LogEntryProto> entries)
      throws InterruptedException {
    BlockingQueue<AppendEntriesReplyProto> answers = new ArrayBlockingQueue<>(1);
    StreamObserver<AppendEntriesRequestProto> questions =
        RaftServerProtocolServiceGrpc.newStub(channel)
            .withDeadlineAfter(SECONDS, TimeUnit.SECONDS)
            .appendEntries(
                new StreamObserver<>() {
                  @Override
                  public void onNext(AppendEntriesReplyProto answer) {
                    answers.add(answer);
                  }

                  @Override
                  public void onError(Throwable failure) {
                    // The test then misses the answer.
                  }

                  @Override
                  public void onCompleted() {
                    // The only answer is there.
                  }
                });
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
    questions.onNext(message.build());
    AppendEntriesReplyProto answer = answers.poll(SECONDS, TimeUnit.SECONDS);
    questions.onCompleted();
    if (answer == null) {
      throw new AssertionError("the node did not answer its leader");
    }
    return answer;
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
    channel.shutdownNow();
    server.shutdownNow();
  }
}
