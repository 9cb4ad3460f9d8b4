package io.seatkeeper.server.events.seatingcharts;

import io.seatkeeper.server.charts.drawing.DrawingLimits;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.sheets.formats.TableFile;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Limits how many imports are parsed at once, and reserves their memory until they end.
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

  private static final long BYTES_PER_PLACE = MAX_NEEDED_BYTES / DrawingLimits.MAX_OBJECTS;
  private static final int PLACES_PER_STEP = 10_000;

  private static final long SMALL_BODY_BYTES = 1 << 20;

  private final Semaphore slots;
  private final HeapGuard guard;

  ImportLimiter(long heapBytes, HeapGuard guard) {
    this.slots = new Semaphore(heapBytes > SMALL_HEAP_BYTES ? MAX_CONCURRENT : 1);
    this.guard = guard;
  }

  /**
   * Acquires a slot for parsing, with the memory for it.
   *
   * @param timeoutMillis the maximum wait, during which the request body stays in memory
   * @param neededBytes the result of {@link #estimateMemory}
   * @throws io.seatkeeper.server.problem.ProblemException if no slot or too little memory is free
   */
  Permit acquire(long timeoutMillis, long neededBytes) throws InterruptedException {
    if (!slots.tryAcquire(timeoutMillis, TimeUnit.MILLISECONDS)) {
      throw Problems.overloaded(RETRY_SECONDS).toException();
    }
    Permit permit = new Permit();
    try {
      permit.growTo(neededBytes);
      return permit;
    } catch (RuntimeException e) {
      permit.close();
      throw e;
    }
  }

  /** Acquires a slot for parsing a spreadsheet. */
  public Permit acquireForTable(long bodyBytes) throws InterruptedException {
    return acquire(timeoutMillis(bodyBytes), estimateMemory(bodyBytes, true));
  }

  /** One import's slot and memory. Only one thread at a time may use it. */
  public final class Permit implements AutoCloseable {
    private final HeapGuard.Reservation reservation = guard.newReservation();
    private long parsingBytes = -1;
    private boolean hasSlot = true;

    private Permit() {}

    private void growTo(long bytes) {
      if (bytes > parsingBytes) {
        reservation.resize(bytes);
        parsingBytes = bytes;
      }
    }

    /** A short seat list can name a large venue, so its size says too little. */
    void growToPlaces(int places) {
      growTo((long) Math.ceilDiv(places, PLACES_PER_STEP) * PLACES_PER_STEP * BYTES_PER_PLACE);
    }

    /**
     * Replaces the reservation with what the import needs from now on.
     *
     * @param items what takes {@code bytesPerItem}, in the plural, for the rejection
     * @throws io.seatkeeper.server.problem.ProblemException if that would fill the heap
     */
    public void reserve(long bytes, long bytesPerItem, String items) {
      reservation.resize(bytes, bytesPerItem, items);
    }

    /** Parses the body, and then gives up the slot. The memory stays reserved. */
    public <T> T parse(Callable<T> work) throws InterruptedException, ExecutionException {
      try {
        return runOnOwnThread(work);
      } finally {
        releaseSlot();
      }
    }

    private void releaseSlot() {
      if (hasSlot) {
        hasSlot = false;
        slots.release();
      }
    }

    @Override
    public void close() {
      reservation.release();
      releaseSlot();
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
    // A table is read into one array, which is copied once.
    long copies = 2 * Math.min(bodyBytes, TableFile.MAX_BYTES);
    return isTable
        ? Math.min(MAX_NEEDED_BYTES + copies, bodyBytes * TABLE_FACTOR)
        : Math.min(MAX_NEEDED_BYTES, bodyBytes * DRAWING_FACTOR);
  }

  /** Runs CPU-heavy work on a new platform thread, and waits for it. */
  static <T> T runOnOwnThread(Callable<T> work) throws InterruptedException, ExecutionException {
    FutureTask<T> task = new FutureTask<>(work);
    Thread.ofPlatform().daemon().name("import").start(task);
    return task.get();
  }
}
