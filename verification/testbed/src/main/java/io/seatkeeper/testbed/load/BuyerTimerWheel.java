package io.seatkeeper.testbed.load;

import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A timer wheel for buyers who return later, with one list per hundredth of a second. Hundreds of
 * thousands can wait at no cost until they are due.
 */
final class BuyerTimerWheel {
  private static final long SLOT_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  /** More than anybody waits: 82 seconds. */
  private static final int SLOTS = 8192;

  private final @Nullable OpenLoopBuyer[] slots = new OpenLoopBuyer[SLOTS];
  private long slot;
  private int waiting;

  BuyerTimerWheel(long nowNanos) {
    slot = Math.floorDiv(nowNanos, SLOT_NANOS);
  }

  /** Schedules a buyer for {@link OpenLoopBuyer#wakeNanos}, capped at the wheel's horizon. */
  void add(OpenLoopBuyer openLoopBuyer) {
    long due =
        Math.clamp(Math.ceilDiv(openLoopBuyer.wakeNanos, SLOT_NANOS), slot + 1, slot + SLOTS - 1);
    int at = (int) Math.floorMod(due, (long) SLOTS);
    openLoopBuyer.next = slots[at];
    slots[at] = openLoopBuyer;
    waiting++;
  }

  void moveDue(long nowNanos, ConnectionWaitQueue queue) {
    long now = Math.floorDiv(nowNanos, SLOT_NANOS);
    while (slot < now) {
      slot++;
      int at = (int) Math.floorMod(slot, (long) SLOTS);
      OpenLoopBuyer openLoopBuyer = slots[at];
      slots[at] = null;
      while (openLoopBuyer != null) {
        OpenLoopBuyer next = openLoopBuyer.next;
        openLoopBuyer.next = null;
        openLoopBuyer.dueNanos = nowNanos;
        queue.add(openLoopBuyer);
        waiting--;
        openLoopBuyer = next;
      }
    }
  }

  int size() {
    return waiting;
  }

  void dropBuyersWithoutHolds() {
    OpenLoopBuyer[] all = Arrays.copyOf(slots, SLOTS);
    Arrays.fill(slots, null);
    waiting = 0;
    for (OpenLoopBuyer first : all) {
      OpenLoopBuyer openLoopBuyer = first;
      while (openLoopBuyer != null) {
        OpenLoopBuyer next = openLoopBuyer.next;
        if (openLoopBuyer.step == OpenLoopBuyer.Step.BOOKING) {
          add(openLoopBuyer);
        }
        openLoopBuyer = next;
      }
    }
  }
}
