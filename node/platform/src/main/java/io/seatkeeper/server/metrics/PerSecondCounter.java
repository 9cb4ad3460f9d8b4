package io.seatkeeper.server.metrics;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * A per-second counter that keeps the last {@value #SECONDS} seconds. Counting allocates nothing.
 * Safe for concurrent use.
 */
final class PerSecondCounter {
  static final int SECONDS = 600;

  /** A power of two; the spare slots keep the current second apart from those being read. */
  private static final int SLOTS = 1024;

  /** In each slot the second in the high half and its count in the low one. */
  private final AtomicLongArray slots = new AtomicLongArray(SLOTS);

  /** Ignores a second whose slot has already been reused. */
  void add(int second, int count) {
    int slot = second & (SLOTS - 1);
    while (true) {
      long before = slots.get(slot);
      int stamp = (int) (before >>> 32);
      if (stamp > second) {
        return;
      }
      int sum = (stamp == second ? (int) before : 0) + count;
      if (slots.compareAndSet(slot, before, ((long) second << 32) | (sum & 0xFFFFFFFFL))) {
        return;
      }
    }
  }

  /** The counts of the seconds before {@code end}, the oldest first. */
  List<Integer> countsBefore(int end) {
    List<Integer> counts = new ArrayList<>(SECONDS);
    for (int second = end - SECONDS; second < end; second++) {
      long slot = second < 1 ? 0 : slots.get(second & (SLOTS - 1));
      counts.add((int) (slot >>> 32) == second ? (int) slot : 0);
    }
    return counts;
  }
}
