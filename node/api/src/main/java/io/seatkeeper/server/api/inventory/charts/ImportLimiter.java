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
  private static final int AT_ONCE = 2;
  private static final int LATER_SECONDS = 2;

  /** A heap in which one large house has room, and two have not. */
  private static final long SMALL_HEAP_BYTES = 512L << 20;

  /** What the largest house takes while it is read. */
  private static final long MAX_NEEDED_BYTES = 96L << 20;

  /** What a byte of a drawing takes, or of a list: those have little more than the labels. */
  private static final int DRAWING_FACTOR = 12;

  private static final int TABLE_FACTOR = 80;

  private static final long SMALL_BODY_BYTES = 1 << 20;

  private final Semaphore places;
  private final HeapGuard guard;

  ImportLimiter(long heapBytes, HeapGuard guard) {
    this.places = new Semaphore(heapBytes > SMALL_HEAP_BYTES ? AT_ONCE : 1);
    this.guard = guard;
  }

  /**
   * Takes a place, which {@link #end} gives back.
   *
   * @param patienceMillis how long to wait for one; whoever waits keeps the body that was sent
   * @param neededBytes what {@link #needed} says
   * @throws io.seatkeeper.server.problem.ProblemException when there is none, or no memory
   */
  void begin(long patienceMillis, long neededBytes) throws InterruptedException {
    if (!places.tryAcquire(patienceMillis, TimeUnit.MILLISECONDS)) {
      throw Problems.overloaded(LATER_SECONDS).thrown();
    }
    try {
      guard.require(neededBytes);
    } catch (RuntimeException e) {
      end();
      throw e;
    }
  }

  /**
   * How long a body may wait for its turn: a small one costs nothing meanwhile, and whoever
   * corrects a list in the box office sends one after the other.
   */
  static long patienceMillis(long bodyBytes) {
    return bodyBytes <= SMALL_BODY_BYTES ? 10_000 : 0;
  }

  /** What memory it may take to read a body. */
  static long needed(long bodyBytes, boolean isTable) {
    return Math.min(MAX_NEEDED_BYTES, bodyBytes * (isTable ? TABLE_FACTOR : DRAWING_FACTOR));
  }

  void end() {
    places.release();
  }

  /** Reads a table of so many bytes, when it is its turn. */
  public <T> T readTable(long bodyBytes, Callable<T> work)
      throws InterruptedException, ExecutionException {
    begin(patienceMillis(bodyBytes), needed(bodyBytes, true));
    try {
      return compute(work);
    } finally {
      end();
    }
  }

  /**
   * Does what takes the processor for long.
   *
   * @throws ExecutionException with what {@code work} has thrown
   */
  static <T> T compute(Callable<T> work) throws InterruptedException, ExecutionException {
    FutureTask<T> task = new FutureTask<>(work);
    Thread.ofPlatform().daemon().name("import").start(task);
    return task.get();
  }
}
