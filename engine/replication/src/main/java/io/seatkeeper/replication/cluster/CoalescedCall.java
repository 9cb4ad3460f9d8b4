package io.seatkeeper.replication.cluster;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Coalesces concurrent callers of an expensive query into one call. A caller that arrives while a
 * call is in flight waits for the next one, so that no result is older than its request.
 */
final class CoalescedCall<T> {
  private final Supplier<CompletableFuture<T>> question;
  private @Nullable CompletableFuture<T> underWay;
  private @Nullable CompletableFuture<T> next;

  CoalescedCall(Supplier<CompletableFuture<T>> question) {
    this.question = question;
  }

  /** Completes with the result of a call that starts no earlier than now. */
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
