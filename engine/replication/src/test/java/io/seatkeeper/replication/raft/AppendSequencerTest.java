package io.seatkeeper.replication.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Requests of a leader for a log whose disk the test plays. */
final class AppendSequencerTest {
  private final RaftGroupId group = RaftGroupId.randomId();
  private final List<List<Long>> came = new ArrayList<>();
  private final List<CompletableFuture<AppendEntriesReplyProto>> writing = new ArrayList<>();

  private long committed = -1;
  private final RaftLog log = played(RaftLog.class, _ -> committed);

  /** Has the log, and equals whatever it is compared with. */
  private final RaftServer.Division division =
      played(RaftServer.Division.class, argument -> argument == null ? log : true);

  private final AppendSequencer sequencer =
      new AppendSequencer(
          played(
              RaftServer.class,
              argument -> argument instanceof RaftGroupId ? division : write(argument)));

  @Test
  void shouldWriteOneRequestAfterTheOther() {
    var first = send(1, 2);
    var second = send(3);
    assertThat(came).containsExactly(List.of(1L, 2L));

    written(0);

    assertThat(came).containsExactly(List.of(1L, 2L), List.of(3L));
    assertThat(first).isCompleted();
    assertThat(second).isNotDone();
  }

  @Test
  void shouldNotTreatAResentRequestAsWritten() {
    var _ = send(1);

    var again = send(1, 2);
    written(1);

    assertThat(came).containsExactly(List.of(1L), List.of());
    assertThat(again).isCompletedWithValueMatching(reply -> !reply.getIsHearbeat());
  }

  @Test
  void shouldWriteARequestThatIsResentLater() {
    var _ = send(1);
    written(0);

    var _ = send(1, 2);

    assertThat(came).containsExactly(List.of(1L), List.of(1L, 2L));
  }

  @Test
  void shouldContinueAfterAFailedRequest() {
    var first = send(1);
    writing.getFirst().completeExceptionally(new IOException("in the way"));

    var _ = send(1);

    assertThatThrownBy(first::join).hasMessageContaining("in the way");
    assertThat(came).containsExactly(List.of(1L), List.of(1L));
  }

  @Test
  void shouldAcceptHeartbeatsWhileTheDiskHangs() {
    var _ = send(1);

    var _ = send();

    assertThat(came).containsExactly(List.of(1L), List.of());
  }

  @Test
  void shouldAcknowledgeResentEntriesThatAreCommitted() {
    committed = 2;

    var again = send(1, 2);
    writing.getFirst().complete(doesNotFit(3));

    assertThat(again)
        .isCompletedWithValueMatching(
            reply -> reply.getResult() == AppendResult.SUCCESS && reply.getMatchIndex() == 2);
  }

  @Test
  void shouldNotAcknowledgeUncommittedEntries() {
    committed = 1;

    var again = send(1, 2);
    writing.getFirst().complete(doesNotFit(2));

    assertThat(again).isCompletedWithValue(doesNotFit(2));
  }

  private static AppendEntriesReplyProto doesNotFit(long nextIndex) {
    return AppendEntriesReplyProto.newBuilder()
        .setResult(AppendResult.INCONSISTENCY)
        .setNextIndex(nextIndex)
        .build();
  }

  private CompletableFuture<AppendEntriesReplyProto> send(long... indices) {
    return sequencer.submit(
        AppendEntriesRequestProto.newBuilder()
            .setServerRequest(
                RaftRpcRequestProto.newBuilder()
                    .setRaftGroupId(RaftGroupIdProto.newBuilder().setId(group.toByteString())))
            .addAllEntries(
                LongStream.of(indices)
                    .mapToObj(index -> LogEntryProto.newBuilder().setIndex(index).build())
                    .toList())
            .build());
  }

  private CompletableFuture<AppendEntriesReplyProto> write(@Nullable Object request) {
    came.add(
        ((AppendEntriesRequestProto) Objects.requireNonNull(request))
            .getEntriesList().stream().map(LogEntryProto::getIndex).toList());
    writing.add(new CompletableFuture<>());
    return writing.getLast();
  }

  private void written(int request) {
    writing.get(request).complete(AppendEntriesReplyProto.newBuilder().setIsHearbeat(true).build());
  }

  /** What answers one question with one argument, or none. */
  private interface Answer {
    Object to(@Nullable Object argument);
  }

  private static <T> T played(Class<T> type, Answer answer) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (_, _, arguments) -> answer.to(arguments == null ? null : arguments[0])));
  }
}
