package io.seatkeeper.server.metrics;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The outcomes of the commands submitted to this node, per second over the last ten minutes. Safe
 * for concurrent use; counting allocates once a second.
 */
public final class CommandRates {
  public static final int SECONDS = 600;

  /** A power of two; the spare slots keep the current second apart from those being read. */
  private static final int SLOTS = 1024;

  private static final int COMMITTED = 0;
  private static final int HOLDS = 1;
  private static final int REJECTED = 2;
  private static final int LATENCIES = 3;

  /** Four buckets per doubling from 2^6 to 2^26 microseconds: an error of at most a fifth. */
  private static final int STEPS_PER_DOUBLING = 4;

  private static final int MIN_DOUBLING = 6;
  private static final int DOUBLINGS = 20;
  private static final int BUCKETS = DOUBLINGS * STEPS_PER_DOUBLING + 1;

  private static final AtomicIntegerArray EMPTY_COUNTS =
      new AtomicIntegerArray(LATENCIES + BUCKETS);

  private final AtomicReferenceArray<@Nullable Second> slots = new AtomicReferenceArray<>(SLOTS);
  private final LongSupplier nanoTime;
  private final long originNanos;

  private record Second(long number, AtomicIntegerArray counts) {
    Second(long number) {
      this(number, new AtomicIntegerArray(LATENCIES + BUCKETS));
    }
  }

  /**
   * Values per completed second, oldest first.
   *
   * @param holds the committed commands that are holds
   * @param rejected commands that were rejected or got no reply
   * @param medianMicros median latency from submission to the durable reply; 0 if there was none
   * @param p99Micros the 99th percentile of that latency
   */
  public record Series(
      List<Integer> committed,
      List<Integer> holds,
      List<Integer> rejected,
      List<Integer> medianMicros,
      List<Integer> p99Micros) {}

  CommandRates(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.originNanos = nanoTime.getAsLong();
  }

  void recordCommit(boolean hold, long nanos) {
    AtomicIntegerArray counts = currentCounts();
    counts.incrementAndGet(COMMITTED);
    counts.incrementAndGet(LATENCIES + bucketIndex(TimeUnit.NANOSECONDS.toMicros(nanos)));
    if (hold) {
      counts.incrementAndGet(HOLDS);
    }
  }

  /** Counts a command that was rejected or got no reply. */
  void recordRejection() {
    currentCounts().incrementAndGet(REJECTED);
  }

  /** The last whole seconds, 1 to {@link #SECONDS}. */
  public Series series(int seconds) {
    Series series =
        new Series(
            new ArrayList<>(seconds),
            new ArrayList<>(seconds),
            new ArrayList<>(seconds),
            new ArrayList<>(seconds),
            new ArrayList<>(seconds));
    long end = currentSecond();
    for (long number = end - seconds; number < end; number++) {
      Second slot = slots.get((int) number & (SLOTS - 1));
      AtomicIntegerArray counts =
          slot != null && slot.number() == number ? slot.counts() : EMPTY_COUNTS;
      series.committed().add(counts.get(COMMITTED));
      series.holds().add(counts.get(HOLDS));
      series.rejected().add(counts.get(REJECTED));
      series.medianMicros().add(quantile(counts, 50));
      series.p99Micros().add(quantile(counts, 99));
    }
    return series;
  }

  private static int quantile(AtomicIntegerArray counts, int percent) {
    long total = 0;
    for (int bucket = 0; bucket < BUCKETS; bucket++) {
      total += counts.get(LATENCIES + bucket);
    }
    long rank = Math.ceilDiv(total * percent, 100);
    long countBelow = 0;
    for (int bucket = 0; bucket < BUCKETS && total > 0; bucket++) {
      countBelow += counts.get(LATENCIES + bucket);
      if (countBelow >= rank) {
        return upperBoundMicros(bucket);
      }
    }
    return 0;
  }

  private static int bucketIndex(long micros) {
    long value = Math.max(micros, 1);
    int doubling = 63 - Long.numberOfLeadingZeros(value);
    if (doubling < MIN_DOUBLING) {
      return 0;
    }
    int step = (int) ((value >>> (doubling - 2)) & (STEPS_PER_DOUBLING - 1));
    return Math.min(BUCKETS - 1, (doubling - MIN_DOUBLING) * STEPS_PER_DOUBLING + step + 1);
  }

  private static int upperBoundMicros(int bucket) {
    int doubling = MIN_DOUBLING + bucket / STEPS_PER_DOUBLING;
    return (1 << doubling) + (bucket % STEPS_PER_DOUBLING) * (1 << (doubling - 2));
  }

  private AtomicIntegerArray currentCounts() {
    long number = currentSecond();
    int slot = (int) number & (SLOTS - 1);
    while (true) {
      Second current = slots.get(slot);
      if (current != null && current.number() >= number) {
        return current.counts();
      }
      Second newSecond = new Second(number);
      if (slots.compareAndSet(slot, current, newSecond)) {
        return newSecond.counts();
      }
    }
  }

  /** Seconds since the origin. */
  private long currentSecond() {
    return TimeUnit.NANOSECONDS.toSeconds(nanoTime.getAsLong() - originNanos);
  }
}
