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
  /** People a fan buys for, on average. */
  static final double PARTY = 2.5;

  /** Fans let in for each thing that is left, so that the last ones are fought over, as usual. */
  private static final int RIVALS = 3;

  /** So many parties behind its pace, a sale wants buyers. */
  private static final int PARTIES_BEHIND = 10;

  private final Pace pace;
  private final int fans;
  private final int rivals;
  private final Semaphore open = new Semaphore(0);

  /** Those who shop, and places inside that nobody has taken yet. */
  private final AtomicInteger inside = new AtomicInteger();

  private final Set<Thread> resting = ConcurrentHashMap.newKeySet();
  private volatile boolean over;

  /** How much should be taken after a time. */
  @FunctionalInterface
  interface Pace {
    /** Everything at once. */
    Pace AT_ONCE = (_, seats) -> seats;

    /** Places that should be held or booked after so long, of so many. */
    long taken(long elapsedMillis, long seats);

    /** Evenly, until everything is sold. */
    static Pace evenly(long millis) {
      return (elapsed, seats) ->
          elapsed >= millis ? seats : Math.min(seats, 1 + seats * elapsed / millis);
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

  /** One that keeps nobody out as long as anything is left: the event has a door of its own. */
  static BuyerPacer atWaitingRoom(int fans) {
    return new BuyerPacer(Pace.AT_ONCE, fans, fans);
  }

  /** Waits to be let in; false when the sale is over. */
  boolean enter() throws InterruptedException {
    open.acquire();
    return !over;
  }

  /** A fan has gone. */
  void leave() {
    inside.decrementAndGet();
  }

  /** Waits outside and comes back in; false when the sale is over before. */
  boolean stepOut(long millis) throws InterruptedException {
    inside.decrementAndGet();
    try {
      return rest(millis);
    } finally {
      inside.incrementAndGet();
    }
  }

  /** Waits, wherever one is; false when the sale is over before. */
  boolean rest(long millis) throws InterruptedException {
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
   * Lets in whoever may come now, and takes back places that nobody has come for when fewer may.
   * Called again and again by one thread.
   *
   * @return whether the sale wants buyers: things are free, and not only because it keeps its pace
   */
  synchronized boolean turn(SeatMapSnapshot snapshot, long elapsedMillis) {
    long seats = snapshot.free() + snapshot.held() + snapshot.booked();
    long lacking = pace.taken(elapsedMillis, seats) - snapshot.held() - snapshot.booked();
    long wanted = Math.min(snapshot.free(), (long) Math.ceil(lacking / PARTY));
    boolean unhurried = lacking < snapshot.free();
    long crowd = unhurried ? wanted : Math.min(rivals * things(snapshot), fans);
    int let = Math.clamp(crowd - inside.get(), -fans, fans);
    if (let > 0) {
      inside.addAndGet(let);
      open.release(let);
    } else if (let < 0 && !over) {
      int unused = open.drainPermits();
      int back = Math.min(unused, -let);
      inside.addAndGet(-back);
      open.release(unused - back);
    }
    return snapshot.free() > 0 && (!unhurried || lacking >= PARTIES_BEHIND * PARTY);
  }

  /** Single purchases that are left: an area's room in parties, everything else one by one. */
  private static long things(SeatMapSnapshot snapshot) {
    return snapshot.freeObjects()
        + Math.ceilDiv(snapshot.free() - snapshot.freeObjects(), (long) Math.ceil(PARTY));
  }

  /** Sends everybody home: whoever waits, and whoever will. */
  synchronized void close() {
    if (!over) {
      over = true;
      open.release(Integer.MAX_VALUE / 2);
      resting.forEach(LockSupport::unpark);
    }
  }

  boolean over() {
    return over;
  }
}
