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

  private final @Nullable Arrival[] slots = new Arrival[SLOTS];
  private long slot;
  private int waiting;

  BuyerTimerWheel(long nowNanos) {
    slot = Math.floorDiv(nowNanos, SLOT_NANOS);
  }

  /** Schedules a buyer for {@link Arrival#wakeNanos}, capped at the wheel's horizon. */
  void add(Arrival arrival) {
    long dueSlot =
        Math.clamp(Math.ceilDiv(arrival.wakeNanos, SLOT_NANOS), slot + 1, slot + SLOTS - 1);
    int at = (int) Math.floorMod(dueSlot, (long) SLOTS);
    arrival.next = slots[at];
    slots[at] = arrival;
    waiting++;
  }

  void moveDue(long nowNanos, ConnectionWaitQueue queue) {
    long now = Math.floorDiv(nowNanos, SLOT_NANOS);
    while (slot < now) {
      slot++;
      int at = (int) Math.floorMod(slot, (long) SLOTS);
      Arrival arrival = slots[at];
      slots[at] = null;
      while (arrival != null) {
        Arrival next = arrival.next;
        arrival.next = null;
        arrival.dueNanos = nowNanos;
        queue.add(arrival);
        waiting--;
        arrival = next;
      }
    }
  }

  int size() {
    return waiting;
  }

  void dropBuyersWithoutHolds() {
    Arrival[] all = Arrays.copyOf(slots, SLOTS);
    Arrays.fill(slots, null);
    waiting = 0;
    for (Arrival first : all) {
      Arrival arrival = first;
      while (arrival != null) {
        Arrival next = arrival.next;
        if (arrival.step == Arrival.Step.BOOKING) {
          add(arrival);
        }
        arrival = next;
      }
    }
  }
}
