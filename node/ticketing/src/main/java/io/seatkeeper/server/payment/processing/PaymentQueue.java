package io.seatkeeper.server.payment.processing;

import io.seatkeeper.server.payment.OrderName;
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
  private static final int SAMPLE_SIZE = 25;

  /** The weight of the latest sample in the moving average. */
  private static final double WEIGHT = 0.3;

  /** The interval at which orders that were paid elsewhere are dropped. */
  private static final long PRUNE_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** A payment that starts less than this late does not delay those behind it. */
  private static final long SLACK_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final LongSupplier paceNanos;
  private final Predicate<OrderName> open;
  private final PaymentClock clock;
  private final Deque<Entry> entries = new ArrayDeque<>();
  private double intervalNanos;
  private boolean draining;
  private int released;
  private int sampleCount;
  private long sampleStartNanos;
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
    this.intervalNanos = paceNanos.getAsLong();
    this.begunNanos = clock.nanos() - (long) intervalNanos;
  }

  static final class Entry {
    private final OrderName order;
    private final CountDownLatch turn = new CountDownLatch(1);

    /** The number of entries ahead, including those released since the last renumbering. */
    private int rank;

    private Entry(OrderName order) {
      this.order = order;
    }

    /** Waits for this entry's turn; false on timeout. */
    boolean await(long nanos) throws InterruptedException {
      return turn.await(nanos, TimeUnit.NANOSECONDS);
    }

    boolean isReleased() {
      return turn.getCount() == 0;
    }
  }

  synchronized Entry join(OrderName order) {
    Entry entry = new Entry(order);
    entry.rank = entries.size() + released;
    entries.add(entry);
    if (!draining) {
      draining = true;
      sampleCount = 0;
      sampleStartNanos = clock.nanos();
      Thread.ofVirtual().name("payment-line").start(this::drain);
    }
    return entry;
  }

  synchronized int length() {
    return entries.size();
  }

  /** The number of entries ahead of the given one, or of a new one for null. */
  synchronized int countAhead(@Nullable Entry entry) {
    return entry == null ? entries.size() : Math.max(0, entry.rank - released);
  }

  /** The estimated wait with the given number of entries ahead. */
  synchronized long waitMillis(int position) {
    long firstNanos = Math.max(0, begunNanos + (long) intervalNanos - clock.nanos());
    return TimeUnit.NANOSECONDS.toMillis(firstNanos + (long) (position * intervalNanos));
  }

  private void drain() {
    long prunedNanos = clock.nanos();
    try {
      for (Entry next = peekFirst(); next != null; next = peekFirst()) {
        long beginNanos = isOrderOpen(next.order) ? awaitNextStart() : 0;
        if (isOrderOpen(next.order)) {
          begunNanos = beginNanos;
        }
        release(next);
        if (clock.nanos() - prunedNanos > PRUNE_NANOS) {
          dropEntries(copyEntries().stream().filter(entry -> !isOrderOpen(entry.order)).toList());
          prunedNanos = clock.nanos();
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns the first entry without removing it; null if none is left, which ends the thread. */
  private synchronized @Nullable Entry peekFirst() {
    draining = !entries.isEmpty();
    return entries.peek();
  }

  private synchronized List<Entry> copyEntries() {
    return List.copyOf(entries);
  }

  private synchronized void release(Entry first) {
    entries.remove();
    released++;
    first.turn.countDown();
    updateSpeedEstimate(1);
  }

  /** Releases and removes entries whose orders no longer need payment. */
  private synchronized void dropEntries(List<Entry> droppedEntries) {
    droppedEntries.forEach(entry -> entry.turn.countDown());
    entries.removeIf(Entry::isReleased);
    released = 0;
    int rank = 0;
    for (Entry entry : entries) {
      entry.rank = rank++;
    }
    updateSpeedEstimate(droppedEntries.size());
  }

  private void updateSpeedEstimate(int count) {
    sampleCount += count;
    if (sampleCount >= SAMPLE_SIZE) {
      long now = clock.nanos();
      intervalNanos += WEIGHT * ((double) (now - sampleStartNanos) / sampleCount - intervalNanos);
      sampleCount = 0;
      sampleStartNanos = now;
    }
  }

  /** An order whose lookup fails keeps its turn, at which its buyer gets the error. */
  private boolean isOrderOpen(OrderName order) {
    try {
      return !closed && open.test(order);
    } catch (RuntimeException _) {
      return true;
    }
  }

  /** Waits until the next payment may start, and returns the time from which it could. */
  private long awaitNextStart() throws InterruptedException {
    long atNanos = begunNanos + paceNanos.getAsLong();
    long leftNanos = atNanos - clock.nanos();
    while (leftNanos > 0 && !closed) {
      clock.pause(Math.min(leftNanos, SLACK_NANOS));
      atNanos = begunNanos + paceNanos.getAsLong();
      leftNanos = atNanos - clock.nanos();
    }
    return leftNanos > -SLACK_NANOS ? atNanos : clock.nanos();
  }

  /** Releases all entries without further pacing. */
  void close() {
    closed = true;
  }
}
