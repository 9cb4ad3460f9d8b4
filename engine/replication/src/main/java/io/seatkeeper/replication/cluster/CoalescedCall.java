package io.seatkeeper.replication.cluster;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Coalesces concurrent callers of an expensive query into one call. A caller that arrives while a
 * call is in flight waits for the next one, so that no result is older than its request.
 */
final class CoalescedCall<T> {
  private final Supplier<CompletableFuture<T>> query;
  private @Nullable CompletableFuture<T> inFlight;
  private @Nullable CompletableFuture<T> next;

  CoalescedCall(Supplier<CompletableFuture<T>> query) {
    this.query = query;
  }

  /** Completes with the result of a call that starts no earlier than now. */
  CompletableFuture<T> call() {
    CompletableFuture<T> result;
    synchronized (this) {
      if (inFlight != null) {
        result = next == null ? new CompletableFuture<>() : next;
        next = result;
        return result;
      }
      result = new CompletableFuture<>();
      inFlight = result;
    }
    startCall(result);
    return result;
  }

  private void startCall(CompletableFuture<T> result) {
    var _ =
        query
            .get()
            .whenComplete((value, failure) -> {
              CompletableFuture<T> nextCall = promoteNextCall();
              if (nextCall != null) {
                startCall(nextCall);
              }
              if (failure == null) {
                result.complete(value);
              } else {
                result.completeExceptionally(failure);
              }
            });
  }

  private synchronized @Nullable CompletableFuture<T> promoteNextCall() {
    inFlight = next;
    next = null;
    return inFlight;
  }
}
