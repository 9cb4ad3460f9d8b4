package io.seatkeeper.replication.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Who shares an answer, and with whom. */
final class CoalescedCallTest {
  private final List<CompletableFuture<String>> calls = new ArrayList<>();
  private final CoalescedCall<String> call =
      new CoalescedCall<>(() -> {
        calls.add(new CompletableFuture<>());
        return calls.getLast();
      });

  @Test
  void shouldCallOnceMoreForAllCallersThatArrivedMeanwhile() {
    CompletableFuture<String> first = call.call();
    List<CompletableFuture<String>> meanwhile = List.of(call.call(), call.call());

    calls.getFirst().complete("old");

    assertThat(first).isCompletedWithValue("old");
    assertThat(meanwhile).noneMatch(CompletableFuture::isDone);
    assertThat(calls).hasSize(2);

    calls.getLast().complete("new");

    assertThat(meanwhile).allSatisfy(answer -> assertThat(answer).isCompletedWithValue("new"));
    assertThat(calls).hasSize(2);
  }

  @Test
  void shouldCallAgainAfterAFailure() {
    CompletableFuture<String> failed = call.call();
    CompletableFuture<String> meanwhile = call.call();

    calls.getFirst().completeExceptionally(new IllegalStateException("nobody leads"));
    calls.getLast().complete("new");

    assertThat(failed).isCompletedExceptionally();
    assertThat(meanwhile).isCompletedWithValue("new");
    assertThat(call.call()).isNotDone();
    assertThat(calls).hasSize(3);
  }
}
