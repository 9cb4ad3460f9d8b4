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
  /** From so many that have left the line, one can tell how long each takes. */
  private static final int ENOUGH = 25;

  /** The weight of the latest of them in the mean time that one takes. */
  private static final double WEIGHT = 0.3;

  /** So often orders are dropped that were paid elsewhere. */
  private static final long LOOK_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** A payment that is called a little late does not put off those behind. */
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

  /** When the last payment began; only the one thread that moves the line changes it. */
  private volatile long begunNanos;

  /**
   * A line.
   *
   * @param paceNanos how long after one payment the next may begin, as things are
   * @param open whether an order is still to be paid
   */
  PaymentQueue(LongSupplier paceNanos, Predicate<OrderName> open, PaymentClock clock) {
    this.paceNanos = paceNanos;
    this.open = open;
    this.clock = clock;
    this.everyNanos = paceNanos.getAsLong();
    this.begunNanos = clock.nanos() - (long) everyNanos;
  }

  /** A place in the line. */
  static final class Place {
    private final OrderName order;
    private final CountDownLatch turn = new CountDownLatch(1);

    /** How many came before it, and before all that were called since then. */
    private int rank;

    private Place(OrderName order) {
      this.order = order;
    }

    /** Waits until it is called; false when that takes longer. */
    boolean await(long nanos) throws InterruptedException {
      return turn.await(nanos, TimeUnit.NANOSECONDS);
    }

    boolean isCalled() {
      return turn.getCount() == 0;
    }
  }

  /** Takes the last place. */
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

  /** How many are in the line. */
  synchronized int length() {
    return places.size();
  }

  /** How many come before a place, or before who comes now. */
  synchronized int ahead(@Nullable Place place) {
    return place == null ? places.size() : Math.max(0, place.rank - called);
  }

  /** About how long somebody waits who has so many before. */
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

  /** The first place, which stays in the line until it is called; null at the end. */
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

  /** Sends those away who have nothing to pay any more. */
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

  /** An order that cannot be looked up has a turn all the same: its buyer hears why there. */
  private boolean isOpen(OrderName order) {
    try {
      return !closed && open.test(order);
    } catch (RuntimeException _) {
      return true;
    }
  }

  /**
   * Waits until the next payment may begin.
   *
   * @return since when it may
   */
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

  /** Calls everybody at once. */
  void close() {
    closed = true;
  }
}
