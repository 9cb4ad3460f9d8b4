package io.seatkeeper.server.payment;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A first-come, first-served queue of payments waiting for provider capacity. An order that has
 * been paid in the meantime, perhaps through another node, does not block the queue.
 */
final class PaymentQueue {
  /** The number of dequeued payments in one sample of the queue's speed. */
  private static final int ENOUGH = 25;

  /** The weight of the latest sample in the moving average. */
  private static final double WEIGHT = 0.3;

  /** The interval at which orders that were paid elsewhere are dropped. */
  private static final long LOOK_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** A payment that starts less than this late does not delay those behind it. */
  private static final long LITTLE_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final LongSupplier paceNanos;
  private final Predicate<OrderName> open;
  private final PaymentClock clock;
  private final Deque<Place> places = new ArrayDeque<>();
  private double everyNanos;
  private boolean moving;
  private int called;
  private int left;
  private long leftSinceNanos;
  private volatile boolean closed;

  /** The start time of the last payment; written only by the queue's thread. */
  private volatile long begunNanos;

  /**
   * Creates an empty queue.
   *
   * @param paceNanos the current minimum interval between the starts of two payments
   * @param open whether an order is still to be paid
   */
  PaymentQueue(LongSupplier paceNanos, Predicate<OrderName> open, PaymentClock clock) {
    this.paceNanos = paceNanos;
    this.open = open;
    this.clock = clock;
    this.everyNanos = paceNanos.getAsLong();
    this.begunNanos = clock.nanos() - (long) everyNanos;
  }

  static final class Place {
    private final OrderName order;
    private final CountDownLatch turn = new CountDownLatch(1);

    /** The number of entries ahead, including those released since the last renumbering. */
    private int rank;

    private Place(OrderName order) {
      this.order = order;
    }

    /** Waits for this entry's turn; false on timeout. */
    boolean await(long nanos) throws InterruptedException {
      return turn.await(nanos, TimeUnit.NANOSECONDS);
    }

    boolean isCalled() {
      return turn.getCount() == 0;
    }
  }

  synchronized Place join(OrderName order) {
    Place place = new Place(order);
    place.rank = places.size() + called;
    places.add(place);
    if (!moving) {
      moving = true;
      left = 0;
      leftSinceNanos = clock.nanos();
      Thread.ofVirtual().name("payment-line").start(this::move);
    }
    return place;
  }

  synchronized int length() {
    return places.size();
  }

  /** The number of entries ahead of the given one, or of a new one for null. */
  synchronized int ahead(@Nullable Place place) {
    return place == null ? places.size() : Math.max(0, place.rank - called);
  }

  /** The estimated wait with the given number of entries ahead. */
  synchronized long waitMillis(int ahead) {
    long firstNanos = Math.max(0, begunNanos + (long) everyNanos - clock.nanos());
    return TimeUnit.NANOSECONDS.toMillis(firstNanos + (long) (ahead * everyNanos));
  }

  private void move() {
    long lookedNanos = clock.nanos();
    try {
      for (Place next = first(); next != null; next = first()) {
        long beginNanos = isOpen(next.order) ? awaitBegin() : 0;
        if (isOpen(next.order)) {
          begunNanos = beginNanos;
        }
        call(next);
        if (clock.nanos() - lookedNanos > LOOK_NANOS) {
          drop(waiting().stream().filter(place -> !isOpen(place.order)).toList());
          lookedNanos = clock.nanos();
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns the first entry without removing it; null if none is left, which ends the thread. */
  private synchronized @Nullable Place first() {
    moving = !places.isEmpty();
    return places.peek();
  }

  private synchronized List<Place> waiting() {
    return List.copyOf(places);
  }

  private synchronized void call(Place first) {
    places.remove();
    called++;
    first.turn.countDown();
    learn(1);
  }

  /** Releases and removes entries whose orders no longer need payment. */
  private synchronized void drop(List<Place> over) {
    over.forEach(place -> place.turn.countDown());
    places.removeIf(Place::isCalled);
    called = 0;
    int rank = 0;
    for (Place place : places) {
      place.rank = rank++;
    }
    learn(over.size());
  }

  private void learn(int count) {
    left += count;
    if (left >= ENOUGH) {
      long now = clock.nanos();
      everyNanos += WEIGHT * ((double) (now - leftSinceNanos) / left - everyNanos);
      left = 0;
      leftSinceNanos = now;
    }
  }

  /** An order whose lookup fails keeps its turn, at which its buyer gets the error. */
  private boolean isOpen(OrderName order) {
    try {
      return !closed && open.test(order);
    } catch (RuntimeException _) {
      return true;
    }
  }

  /** Waits until the next payment may start, and returns the time from which it could. */
  private long awaitBegin() throws InterruptedException {
    long atNanos = begunNanos + paceNanos.getAsLong();
    long leftNanos = atNanos - clock.nanos();
    while (leftNanos > 0 && !closed) {
      clock.pause(Math.min(leftNanos, LITTLE_NANOS));
      atNanos = begunNanos + paceNanos.getAsLong();
      leftNanos = atNanos - clock.nanos();
    }
    return leftNanos > -LITTLE_NANOS ? atNanos : clock.nanos();
  }

  /** Releases all entries without further pacing. */
  void close() {
    closed = true;
  }
}
