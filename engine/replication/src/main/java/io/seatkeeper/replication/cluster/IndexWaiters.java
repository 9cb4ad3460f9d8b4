package io.seatkeeper.replication.cluster;

import io.seatkeeper.replication.ShardOverloadedException;
import io.seatkeeper.replication.ShardUnavailableException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Readers that wait until a log index has been applied. */
final class IndexWaiters {
  private final int maxWaiters;
  private final Executor readers;
  private final PriorityQueue<Waiter> waiters =
      new PriorityQueue<>(Comparator.comparingLong(Waiter::index));
  private volatile long lowestIndex = Long.MAX_VALUE;

  private record Waiter(long index, CompletableFuture<Void> reached) {}

  /**
   * @param readers runs the waiters' callbacks, to keep them off the apply thread
   */
  IndexWaiters(int maxWaiters, Executor readers) {
    this.maxWaiters = maxWaiters;
    this.readers = readers;
  }

  /** Completes once {@link #releaseUpTo} is called with the index or a later one. */
  CompletableFuture<Void> await(long index, Duration bound) {
    CompletableFuture<Void> future = new CompletableFuture<>();
    Waiter waiter = new Waiter(index, future);
    synchronized (waiters) {
      if (waiters.size() >= maxWaiters) {
        return CompletableFuture.failedFuture(
            new ShardOverloadedException(
                "Too many reads are waiting. Try again in a second.", 1000));
      }
      waiters.add(waiter);
      updateLowestIndex();
    }
    // The timeout ends when the index is reached, however long the reader then waits for a thread.
    return future
        .orTimeout(bound.toNanos(), TimeUnit.NANOSECONDS)
        .thenRunAsync(() -> {}, readers)
        .exceptionallyCompose(failure -> {
          remove(waiter);
          return CompletableFuture.failedFuture(translateFailure(failure));
        });
  }

  /** Everything up to an index has been applied. */
  void releaseUpTo(long index) {
    if (index < lowestIndex) {
      return;
    }
    List<Waiter> dueWaiters = new ArrayList<>();
    synchronized (waiters) {
      Waiter next;
      while ((next = waiters.peek()) != null && next.index() <= index) {
        dueWaiters.add(waiters.remove());
      }
      updateLowestIndex();
    }
    for (Waiter waiter : dueWaiters) {
      waiter.reached().complete(null);
    }
  }

  private void remove(Waiter waiter) {
    synchronized (waiters) {
      waiters.remove(waiter);
      updateLowestIndex();
    }
  }

  private void updateLowestIndex() {
    Waiter next = waiters.peek();
    lowestIndex = next == null ? Long.MAX_VALUE : next.index();
  }

  private static Throwable translateFailure(Throwable failure) {
    Throwable cause =
        failure instanceof CompletionException && failure.getCause() != null
            ? failure.getCause()
            : failure;
    return cause instanceof TimeoutException
        ? new ShardUnavailableException(
            "This node has not caught up with the token yet. Try again in a second.")
        : cause;
  }
}
