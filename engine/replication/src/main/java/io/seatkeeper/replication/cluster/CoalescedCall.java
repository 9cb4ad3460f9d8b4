package io.seatkeeper.replication.cluster;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A question that costs something, asked once for everybody who wants to know at a time. Whoever
 * comes while an answer is under way waits for the next one, so that no answer is older than the
 * call it is for.
 */
final class CoalescedCall<T> {
  private final Supplier<CompletableFuture<T>> question;
  private @Nullable CompletableFuture<T> underWay;
  private @Nullable CompletableFuture<T> next;

  CoalescedCall(Supplier<CompletableFuture<T>> question) {
    this.question = question;
  }

  /** Completes as the question does that is asked after this call. */
  CompletableFuture<T> ask() {
    CompletableFuture<T> answer;
    synchronized (this) {
      if (underWay != null) {
        answer = next == null ? new CompletableFuture<>() : next;
        next = answer;
        return answer;
      }
      answer = new CompletableFuture<>();
      underWay = answer;
    }
    begin(answer);
    return answer;
  }

  private void begin(CompletableFuture<T> answer) {
    var _ =
        question
            .get()
            .whenComplete(
                (value, failure) -> {
                  CompletableFuture<T> following = goOn();
                  if (following != null) {
                    begin(following);
                  }
                  if (failure == null) {
                    answer.complete(value);
                  } else {
                    answer.completeExceptionally(failure);
                  }
                });
  }

  private synchronized @Nullable CompletableFuture<T> goOn() {
    underWay = next;
    next = null;
    return underWay;
  }
}
