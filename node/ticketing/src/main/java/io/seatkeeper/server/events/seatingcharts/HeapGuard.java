package io.seatkeeper.server.events.seatingcharts;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.charts.drawing.ImportError;
import io.seatkeeper.server.metrics.HeapUsage;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.Problem.DrawingFault;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import java.time.Duration;
import java.util.List;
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

  private static final int SMALL_PERCENT = 2;
  private static final int RETRY_SECONDS = 60;

  private final Heap heap;
  private final TimeSource time;
  private long collectedNanos;
  private long reservedBytes;

  HeapGuard(HeapUsage usage, TimeSource time) {
    this(new JvmHeap(usage), time);
  }

  HeapGuard(Heap heap, TimeSource time) {
    this.heap = heap;
    this.time = time;
    this.collectedNanos = time.nanos() - COLLECT_EVERY_NANOS;
  }

  @Override
  public @Nullable Rejected intercept(Shard shard, Command command) {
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
  synchronized void requireFreeBytes(long bytes) {
    requireHeadroom();
    long limit = heap.maxBytes() - reservedBytes;
    if (limit - Math.min(heap.usedBytes(), heap.liveBytes()) >= bytes) {
      return;
    }
    long freeBytes = freeAfterCollection(limit);
    if (freeBytes < bytes) {
      throw tooLarge(bytes, freeBytes, "Split the file");
    }
  }

  /** The same for data that stays in the heap, and must therefore leave the sales their share. */
  private void requireRoom(long bytes, long bytesPerItem, String items) {
    long limit = heap.maxBytes() / 100 * FULL_PERCENT - reservedBytes;
    // The last measurement misses what was stored since, which only a small import can afford.
    long usedBytes =
        bytes < heap.maxBytes() / 100 * SMALL_PERCENT
            ? Math.min(heap.usedBytes(), heap.liveBytes())
            : heap.usedBytes();
    if (limit - usedBytes >= bytes) {
      return;
    }
    long room = freeAfterCollection(limit);
    if (room < bytes) {
      throw tooLarge(bytes, room, "Import at most %d %s".formatted(room / bytesPerItem, items));
    }
  }

  private long freeAfterCollection(long limit) {
    heap.collectGarbage();
    // A node can be started so that it may not clear the heap itself.
    return Math.max(0, limit - Math.min(heap.usedBytes(), heap.liveBytes()));
  }

  private RuntimeException tooLarge(long bytes, long freeBytes, String advice) {
    String detail =
        "This import needs up to %d MiB of memory, but the node has only %d MiB left%s. Nothing was imported. %s, or give the node more memory."
            .formatted(
                Math.ceilDiv(bytes, 1 << 20),
                freeBytes >> 20,
                reservedBytes > 0 ? " while other imports run" : "",
                advice);
    return Problem.of(ProblemCode.MEMORY_LOW, detail)
        .withFaults(List.of(new DrawingFault("", "", detail, ImportError.Code.TOO_LARGE.name())))
        .retryAfter(RETRY_SECONDS)
        .toException();
  }

  Reservation newReservation() {
    return new Reservation();
  }

  /** The memory that one running import may still take, which no other can count on. */
  final class Reservation {
    private long bytes;

    /** Reserves memory that is free again after the import. */
    void resize(long newBytes) {
      resize(newBytes, () -> requireFreeBytes(newBytes));
    }

    /** Reserves memory for items that stay. A rejection says how many of them fit. */
    void resize(long newBytes, long bytesPerItem, String items) {
      resize(newBytes, () -> requireRoom(newBytes, bytesPerItem, items));
    }

    void release() {
      resize(0, () -> {});
    }

    private void resize(long newBytes, Runnable check) {
      synchronized (HeapGuard.this) {
        reservedBytes -= bytes;
        bytes = 0;
        check.run();
        bytes = newBytes;
        reservedBytes += newBytes;
      }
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
