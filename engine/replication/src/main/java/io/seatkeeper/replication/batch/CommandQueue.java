package io.seatkeeper.replication.batch;

import io.seatkeeper.replication.CommandTooLargeException;
import io.seatkeeper.replication.NodeConfig.Batching;
import io.seatkeeper.replication.ShardException;
import io.seatkeeper.replication.ShardOverloadedException;
import io.seatkeeper.replication.batch.Batch.QueuedCommand;
import io.seatkeeper.replication.entry.EntryFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The queue of requests for the log, bounded by count and bytes. A request counts until its
 * response is being delivered, so that slow responses cannot pile up either. The last quarter of
 * the capacity is reserved for requests that do not start a purchase.
 */
public final class CommandQueue {
  private static final long RETRY_AFTER_MILLIS = 1000;

  private final Batching bounds;
  private final PriorityLanes<QueuedCommand> waiting = new PriorityLanes<>();
  private final AtomicInteger queued = new AtomicInteger();
  private final AtomicInteger pending = new AtomicInteger();
  private final AtomicLong queuedBytes = new AtomicLong();
  private final LongAdder rejected = new LongAdder();

  CommandQueue(Batching bounds) {
    this.bounds = bounds;
  }

  /** Enqueues a request; returns the rejection, or null on success. */
  @Nullable ShardException offer(QueuedCommand command) {
    int length = command.bytes().length;
    if (EntryFormat.HEADER_BYTES + EntryFormat.BYTES_PER_COMMAND + length > bounds.batchBytes()) {
      return new CommandTooLargeException(
          "The request is "
              + length
              + " bytes, but a log entry holds at most "
              + bounds.batchBytes()
              + ". Split it into several requests.");
    }
    int max =
        command.startsPurchase()
            ? newPurchaseLimit(bounds.queueCommands())
            : bounds.queueCommands();
    if (pending.incrementAndGet() > max) {
      pending.decrementAndGet();
      return rejectOverloaded();
    }
    if (queuedBytes.addAndGet(length) > bounds.queueBytes()) {
      queuedBytes.addAndGet(-length);
      pending.decrementAndGet();
      return rejectOverloaded();
    }
    queued.incrementAndGet();
    waiting.add(command, command.startsPurchase());
    return null;
  }

  /** The part of a capacity that is open to requests that start a purchase. */
  static int newPurchaseLimit(int places) {
    return places - places / 4;
  }

  /** Takes what fits into one entry, starting with requests that complete a purchase. */
  List<QueuedCommand> takeBatch() {
    List<QueuedCommand> batch = new ArrayList<>();
    long left = (long) bounds.batchBytes() - EntryFormat.HEADER_BYTES;
    QueuedCommand next;
    while ((next = takeUpTo(left)) != null) {
      left -= entryBytes(next);
      batch.add(next);
    }
    return batch;
  }

  private @Nullable QueuedCommand takeUpTo(long bytes) {
    return takeIf(head -> entryBytes(head) <= bytes);
  }

  private static long entryBytes(QueuedCommand command) {
    return (long) EntryFormat.BYTES_PER_COMMAND + command.bytes().length;
  }

  /** Takes one that has waited since before {@code nanos}. */
  @Nullable QueuedCommand takeOlderThan(long nanos) {
    return takeIf(head -> head.enqueuedNanos() - nanos < 0);
  }

  @Nullable QueuedCommand poll() {
    return takeIf(_ -> true);
  }

  private @Nullable QueuedCommand takeIf(Predicate<QueuedCommand> test) {
    QueuedCommand head = waiting.takeIf(test);
    if (head != null) {
      queued.decrementAndGet();
      queuedBytes.addAndGet(-head.bytes().length);
    }
    return head;
  }

  boolean isEmpty() {
    return waiting.isEmpty();
  }

  void releaseSlots(int callers) {
    pending.addAndGet(-callers);
  }

  public int size() {
    return queued.get();
  }

  public long bytes() {
    return queuedBytes.get();
  }

  public long rejectedCount() {
    return rejected.sum();
  }

  ShardOverloadedException rejectOverloaded() {
    rejected.increment();
    return new ShardOverloadedException(
        "Too many requests are waiting. Retry in a second with the same idempotency key.",
        RETRY_AFTER_MILLIS);
  }
}
