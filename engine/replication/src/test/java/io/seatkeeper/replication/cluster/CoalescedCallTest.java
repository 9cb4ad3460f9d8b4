package io.seatkeeper.replication.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Who shares an answer, and with whom. */
final class CoalescedCallTest {
  private final List<CompletableFuture<String>> asked = new ArrayList<>();
  private final CoalescedCall<String> call =
      new CoalescedCall<>(() -> {
        asked.add(new CompletableFuture<>());
        return asked.getLast();
      });

  @Test
  void shouldCallOnceMoreForAllCallersThatArrivedMeanwhile() {
    CompletableFuture<String> first = call.call();
    List<CompletableFuture<String>> meanwhile = List.of(call.call(), call.call());

    asked.getFirst().complete("old");

    assertThat(first).isCompletedWithValue("old");
    assertThat(meanwhile).noneMatch(CompletableFuture::isDone);
    assertThat(asked).hasSize(2);

    asked.getLast().complete("new");

    assertThat(meanwhile).allSatisfy(answer -> assertThat(answer).isCompletedWithValue("new"));
    assertThat(asked).hasSize(2);
  }

  @Test
  void shouldCallAgainAfterAFailure() {
    CompletableFuture<String> failed = call.call();
    CompletableFuture<String> meanwhile = call.call();

    asked.getFirst().completeExceptionally(new IllegalStateException("nobody leads"));
    asked.getLast().complete("new");

    assertThat(failed).isCompletedExceptionally();
    assertThat(meanwhile).isCompletedWithValue("new");
    assertThat(call.call()).isNotDone();
    assertThat(asked).hasSize(3);
  }
}
