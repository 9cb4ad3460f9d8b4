package io.seatkeeper.server.api.inventory.charts;

import io.seatkeeper.server.problem.Problems;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Limits how many imports of drawings and seat lists run at once, because each needs memory.
 *
 * <p>Each import runs on its own thread. Requests share one thread per processor, so computing for
 * seconds on one of those would block other requests.
 */
public final class ImportLimiter {
  private static final int MAX_CONCURRENT = 2;
  private static final int RETRY_SECONDS = 2;

  /** A heap that fits the import of one large venue, but not two. */
  private static final long SMALL_HEAP_BYTES = 512L << 20;

  /** The memory needed to parse the largest venue. */
  private static final long MAX_NEEDED_BYTES = 96L << 20;

  /** Memory per byte of input. Seat lists need more, because they are little more than labels. */
  private static final int DRAWING_FACTOR = 12;

  private static final int TABLE_FACTOR = 80;

  private static final long SMALL_BODY_BYTES = 1 << 20;

  private final Semaphore slots;
  private final HeapGuard guard;

  ImportLimiter(long heapBytes, HeapGuard guard) {
    this.slots = new Semaphore(heapBytes > SMALL_HEAP_BYTES ? MAX_CONCURRENT : 1);
    this.guard = guard;
  }

  /**
   * Acquires a slot, which {@link #release} releases.
   *
   * @param timeoutMillis the maximum wait, during which the request body stays in memory
   * @param neededBytes the result of {@link #estimateMemory}
   * @throws io.seatkeeper.server.problem.ProblemException if no slot or too little memory is free
   */
  void acquire(long timeoutMillis, long neededBytes) throws InterruptedException {
    if (!slots.tryAcquire(timeoutMillis, TimeUnit.MILLISECONDS)) {
      throw Problems.overloaded(RETRY_SECONDS).toException();
    }
    try {
      guard.requireFreeBytes(neededBytes);
    } catch (RuntimeException e) {
      release();
      throw e;
    }
  }

  /**
   * Only small bodies may wait for a slot: they are cheap to retain, and a user who corrects a list
   * sends several in a row.
   */
  static long timeoutMillis(long bodyBytes) {
    return bodyBytes <= SMALL_BODY_BYTES ? 10_000 : 0;
  }

  static long estimateMemory(long bodyBytes, boolean isTable) {
    return Math.min(MAX_NEEDED_BYTES, bodyBytes * (isTable ? TABLE_FACTOR : DRAWING_FACTOR));
  }

  void release() {
    slots.release();
  }

  /** Parses a spreadsheet while holding a slot. */
  public <T> T readTable(long bodyBytes, Callable<T> work)
      throws InterruptedException, ExecutionException {
    acquire(timeoutMillis(bodyBytes), estimateMemory(bodyBytes, true));
    try {
      return runOnOwnThread(work);
    } finally {
      release();
    }
  }

  /** Runs CPU-heavy work on a new platform thread, and waits for it. */
  static <T> T runOnOwnThread(Callable<T> work) throws InterruptedException, ExecutionException {
    FutureTask<T> task = new FutureTask<>(work);
    Thread.ofPlatform().daemon().name("import").start(task);
    return task.get();
  }
}
