package io.seatkeeper.testbed.load;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * Admits simulated buyers at the configured pace and, towards the end, only as many as the
 * remaining inventory can serve. A buyer who is not admitted uses no resources, and one who was
 * told to retry later does not occupy a slot.
 */
final class BuyerPacer {
  /** The average party size. */
  static final double PARTY = 2.5;

  /** Buyers admitted per remaining purchase, so that the last seats are contended. */
  private static final int RIVALS = 3;

  /** The lag, in parties, at which a paced sale wants buyers. */
  private static final int PARTIES_BEHIND = 10;

  private final Pace pace;
  private final int fans;
  private final int rivals;
  private final Semaphore open = new Semaphore(0);

  /** Active buyers plus unclaimed permits. */
  private final AtomicInteger inside = new AtomicInteger();

  private final Set<Thread> resting = ConcurrentHashMap.newKeySet();
  private volatile boolean over;

  @FunctionalInterface
  interface Pace {
    Pace AT_ONCE = (_, seats) -> seats;

    /** Returns the number of places that should be held or booked by that time. */
    long targetTaken(long elapsedMillis, long seats);

    /** Evenly, until everything is sold. */
    static Pace evenly(long millis) {
      return (elapsedMillis, seats) ->
          elapsedMillis >= millis ? seats : Math.min(seats, 1 + seats * elapsedMillis / millis);
    }
  }

  BuyerPacer(Pace pace, int fans) {
    this(pace, fans, RIVALS);
  }

  private BuyerPacer(Pace pace, int fans, int rivals) {
    this.pace = pace;
    this.fans = fans;
    this.rivals = rivals;
  }

  /**
   * Returns a pacer that admits everyone while seats remain, since the waiting room limits
   * admission.
   */
  static BuyerPacer atWaitingRoom(int fans) {
    return new BuyerPacer(Pace.AT_ONCE, fans, fans);
  }

  /** Waits to be let in; false when the sale is over. */
  boolean awaitAdmission() throws InterruptedException {
    open.acquire();
    return !over;
  }

  void releaseSlot() {
    inside.decrementAndGet();
  }

  /** Sleeps without occupying a slot; false if the sale ends first. */
  boolean sleepWithoutSlot(long millis) throws InterruptedException {
    inside.decrementAndGet();
    try {
      return sleepUnlessClosed(millis);
    } finally {
      inside.incrementAndGet();
    }
  }

  /** Returns false if the sale ends first. */
  boolean sleepUnlessClosed(long millis) throws InterruptedException {
    long endNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
    Thread self = Thread.currentThread();
    resting.add(self);
    try {
      for (long left = endNanos - System.nanoTime();
          left > 0 && !over;
          left = endNanos - System.nanoTime()) {
        LockSupport.parkNanos(this, left);
        if (Thread.interrupted()) {
          throw new InterruptedException();
        }
      }
      return !over;
    } finally {
      resting.remove(self);
    }
  }

  /**
   * Issues or withdraws permits to match the pace. Called repeatedly by one thread.
   *
   * @return whether the sale wants buyers: things are free, and not only because it keeps its pace
   */
  synchronized boolean adjustPermits(SeatMapSnapshot snapshot, long elapsedMillis) {
    long seats = snapshot.free() + snapshot.held() + snapshot.booked();
    long shortfall = pace.targetTaken(elapsedMillis, seats) - snapshot.held() - snapshot.booked();
    long target = Math.min(snapshot.free(), (long) Math.ceil(shortfall / PARTY));
    boolean unhurried = shortfall < snapshot.free();
    long crowd = unhurried ? target : Math.min(rivals * remainingPurchases(snapshot), fans);
    int let = Math.clamp(crowd - inside.get(), -fans, fans);
    if (let > 0) {
      inside.addAndGet(let);
      open.release(let);
    } else if (let < 0 && !over) {
      int unused = open.drainPermits();
      int surplus = Math.min(unused, -let);
      inside.addAndGet(-surplus);
      open.release(unused - surplus);
    }
    return snapshot.free() > 0 && (!unhurried || shortfall >= PARTIES_BEHIND * PARTY);
  }

  /** Counts areas in parties, and other objects singly. */
  private static long remainingPurchases(SeatMapSnapshot snapshot) {
    return snapshot.freeObjectCount()
        + Math.ceilDiv(snapshot.free() - snapshot.freeObjectCount(), (long) Math.ceil(PARTY));
  }

  /** Releases all current and future waiters. */
  synchronized void close() {
    if (!over) {
      over = true;
      open.release(Integer.MAX_VALUE / 2);
      resting.forEach(LockSupport::unpark);
    }
  }

  boolean isClosed() {
    return over;
  }
}
