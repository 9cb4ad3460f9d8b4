package io.seatkeeper.server.api.charts;

import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;

/**
 * Rejects imports that would not fit in the heap. A node that runs out of heap exits and interrupts
 * all its sales, so a large import must be rejected before it starts.
 */
final class HeapGuard {
  private final Heap heap;

  /** The heap of this process. */
  HeapGuard() {
    this(new OwnHeap());
  }

  HeapGuard(Heap heap) {
    this.heap = heap;
  }

  /** What there is to know of a heap, in bytes. */
  interface Heap {
    long most();

    /** With what nobody needs any more. */
    long used();

    /** What was still needed when that was last looked at, about. */
    long lastNeeded();

    /** Clears away what nobody needs; everything stands still meanwhile. */
    void clear();
  }

  /**
   * Makes sure that there is room.
   *
   * @throws io.seatkeeper.server.problem.ProblemException when there is not
   */
  void require(long bytes) {
    if (heap.most() - heap.used() >= bytes || heap.most() - heap.lastNeeded() >= bytes) {
      return;
    }
    heap.clear();
    // A node can be started so that it may not clear the heap itself.
    long free = heap.most() - Math.min(heap.used(), heap.lastNeeded());
    if (free < bytes) {
      throw Problem.of(
              ProblemCode.UNAVAILABLE,
              "This import needs up to "
                  + (bytes >> 20)
                  + " MiB of memory, but the node has only "
                  + (free >> 20)
                  + " MiB left. Nothing was executed. Give the node more memory, or split the"
                  + " venue.")
          .thrown();
    }
  }

  private static final class OwnHeap implements Heap {
    @Override
    public long most() {
      return Runtime.getRuntime().maxMemory();
    }

    @Override
    public long used() {
      return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }

    @Override
    public long lastNeeded() {
      long needed = 0;
      for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
        // Only what is kept for long has a threshold.
        if (pool.getType() == MemoryType.HEAP && pool.isUsageThresholdSupported()) {
          MemoryUsage last = pool.getCollectionUsage();
          needed +=
              last == null || last.getUsed() == 0 ? pool.getUsage().getUsed() : last.getUsed();
        }
      }
      return needed;
    }

    @Override
    public void clear() {
      System.gc();
    }
  }
}
