package io.seatkeeper.replication.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.raft.FollowerProgress.SentRequest;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.util.Timestamp;
import org.junit.jupiter.api.Test;

/** A leader's view of a follower whose answers the test plays. */
final class FollowerProgressTest {
  private long nextIndex = 1;
  private long matchIndex = -1;
  private long nowNanos;
  private final FollowerProgress progress = new FollowerProgress(follower(), () -> nowNanos);

  @Test
  void shouldSendOneRequestUntilTheLogIsKnownToFit() {
    SentRequest first = send();
    assertThat(progress.canSend()).isFalse();

    assertThat(progress.onAcknowledged(first, first.last())).isTrue();

    assertThat(sendAll()).hasSize(FollowerProgress.MAX_IN_FLIGHT);
  }

  @Test
  void shouldSendAgainFromTheFirstRequestThatWasLost() {
    List<SentRequest> underWay = fitAndSendAll();

    underWay.forEach(progress::onLost);

    assertThat(progress.canSend()).isFalse();
    pass(1);
    assertThat(sendAll())
        .extracting(SentRequest::first)
        .containsExactly(underWay.getFirst().first());
  }

  @Test
  void shouldNotCountEntriesThatTheFollowerHasNotWrittenYet() {
    SentRequest first = send();

    assertThat(progress.onAcknowledged(first, -1)).isFalse();

    assertThat(matchIndex).isEqualTo(-1);
    assertThat(nextIndex).isEqualTo(first.first());
  }

  @Test
  void shouldCountALateResponseWithoutRewinding() {
    List<SentRequest> underWay = fitAndSendAll();
    progress.onLost(underWay.getFirst());

    assertThat(progress.onAcknowledged(underWay.get(2), underWay.get(2).last())).isTrue();
    progress.onMismatch(underWay.getLast(), 0);

    assertThat(nextIndex).isEqualTo(underWay.get(2).last() + 1);
  }

  @Test
  void shouldBackOffUpToABound() {
    List<Long> pauses = new ArrayList<>();
    for (int failure = 0; failure < 10; failure++) {
      progress.onLost(send());
      long millis = 0;
      for (; !progress.canSend(); millis++) {
        pass(1);
      }
      pauses.add(millis);
    }

    assertThat(pauses).containsExactly(1L, 2L, 4L, 8L, 16L, 32L, 64L, 128L, 200L, 200L);
  }

  @Test
  void shouldRequestAWakeUpForAPauseThatHasJustEnded() {
    progress.onLost(send());
    assertThat(progress.canSend()).isFalse();

    pass(5);

    assertThat(progress.pauseMillis()).isOne();
  }

  private List<SentRequest> fitAndSendAll() {
    SentRequest first = send();
    progress.onAcknowledged(first, first.last());
    return sendAll();
  }

  private List<SentRequest> sendAll() {
    List<SentRequest> sent = new ArrayList<>();
    while (progress.canSend()) {
      sent.add(send());
    }
    return sent;
  }

  private SentRequest send() {
    return progress.onSent(
        AppendEntriesRequestProto.newBuilder()
            .addEntries(LogEntryProto.newBuilder().setIndex(nextIndex))
            .build());
  }

  private void pass(long millis) {
    nowNanos += TimeUnit.MILLISECONDS.toNanos(millis);
  }

  /** The library's own is not public. */
  private FollowerInfo follower() {
    return (FollowerInfo)
        Proxy.newProxyInstance(
            FollowerInfo.class.getClassLoader(),
            new Class<?>[] {FollowerInfo.class},
            (_, method, arguments) ->
                answer(method.getName(), arguments == null ? 0 : (long) arguments[0]));
  }

  private long goOnAt(long index) {
    nextIndex = index;
    return index;
  }

  private Object answer(String question, long index) {
    return switch (question) {
      case "getMatchIndex" -> matchIndex;
      case "getLastRpcResponseTime" -> Timestamp.currentTime();
      case "setNextIndex", "increaseNextIndex" -> goOnAt(index);
      case "updateNextIndex" -> goOnAt(Math.max(nextIndex, index));
      case "updateMatchIndex" -> {
        boolean more = index > matchIndex;
        matchIndex = Math.max(matchIndex, index);
        yield more;
      }
      default -> throw new AssertionError(question);
    };
  }
}
