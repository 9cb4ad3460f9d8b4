package io.seatkeeper.server.api.inventory.charts;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.outcome.Outcome.Refused;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.api.inventory.context.CommandDispatcher;
import io.seatkeeper.server.metrics.HeapUsage;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Rejects imports that would not fit in the heap, and all imports and new events when it is nearly
 * full. A node that runs out of heap exits and interrupts all its sales.
 */
final class HeapGuard implements CommandDispatcher.BeforeCommand {
  /** The rest of the heap is left to the sales that are under way. */
  private static final int FULL_PERCENT = 85;

  /** A full collection pauses the sales, so repeated requests must not cause one each. */
  private static final long COLLECT_EVERY_NANOS = Duration.ofMinutes(1).toNanos();

  private static final int RETRY_SECONDS = 60;

  private final Heap heap;
  private final TimeSource time;
  private long collectedNanos;

  HeapGuard(HeapUsage usage, TimeSource time) {
    this(new JvmHeap(usage), time);
  }

  HeapGuard(Heap heap, TimeSource time) {
    this.heap = heap;
    this.time = time;
    this.collectedNanos = time.nanos() - COLLECT_EVERY_NANOS;
  }

  @Override
  public @Nullable Refused intercept(Shard shard, Command command) {
    if (command instanceof Command.CreateEvent) {
      requireHeadroom();
    }
    return null;
  }

  private synchronized void requireHeadroom() {
    if (livePercent() >= FULL_PERCENT && time.nanos() - collectedNanos >= COLLECT_EVERY_NANOS) {
      heap.collectGarbage();
      collectedNanos = time.nanos();
    }
    long percent = livePercent();
    if (percent >= FULL_PERCENT) {
      throw Problem.of(
              ProblemCode.MEMORY_LOW,
              "The node needs %d %% of its memory, so it accepts no new events or imports. Sales"
                      .formatted(percent)
                  + " continue. Give it more memory, or wait until finished events are archived.")
          .retryAfter(RETRY_SECONDS)
          .toException();
    }
  }

  private long livePercent() {
    return 100 * Math.min(heap.usedBytes(), heap.liveBytes()) / heap.maxBytes();
  }

  /** Heap statistics, in bytes. */
  interface Heap {
    long maxBytes();

    /** Includes garbage. */
    long usedBytes();

    /** Returns the approximate size of live objects at the last measurement. */
    long liveBytes();

    /** Runs a stop-the-world collection. */
    void collectGarbage();
  }

  /** Rejects the request unless this many bytes are free, collecting garbage if necessary. */
  void requireFreeBytes(long bytes) {
    requireHeadroom();
    if (heap.maxBytes() - heap.usedBytes() >= bytes
        || heap.maxBytes() - heap.liveBytes() >= bytes) {
      return;
    }
    heap.collectGarbage();
    // A node can be started so that it may not clear the heap itself.
    long free = heap.maxBytes() - Math.min(heap.usedBytes(), heap.liveBytes());
    if (free < bytes) {
      throw Problem.of(
              ProblemCode.UNAVAILABLE,
              "This import needs up to "
                  + (bytes >> 20)
                  + " MiB of memory, but the node has only "
                  + (free >> 20)
                  + " MiB left. Nothing was executed. Give the node more memory, or split the"
                  + " venue.")
          .toException();
    }
  }

  private record JvmHeap(HeapUsage usage) implements Heap {
    @Override
    public long maxBytes() {
      return usage.maxBytes();
    }

    @Override
    public long usedBytes() {
      return usage.usedBytes();
    }

    @Override
    public long liveBytes() {
      return usage.neededBytes();
    }

    @Override
    public void collectGarbage() {
      System.gc();
    }
  }
}
