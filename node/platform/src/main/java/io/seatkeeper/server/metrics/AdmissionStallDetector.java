package io.seatkeeper.server.metrics;

import io.seatkeeper.core.command.SaleState;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.WaitingRoomView;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Measures how long waiting rooms have admitted nobody although they should. It relies on this
 * node's own checks, because the state records how far admission has got but not since when.
 *
 * <p>Confined to one thread at a time.
 */
final class AdmissionStallDetector {
  private final Map<Integer, Still> doors = new HashMap<>();
  private final LongSupplier nanoTime;

  AdmissionStallDetector(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /**
   * The admission progress of a waiting room.
   *
   * @param due whether admission should be advancing
   * @param drawn whether the queue positions have been drawn
   * @param drawMillis the time allowed for the draw if the sale opens early
   */
  record Door(boolean due, long called, long admitted, boolean drawn, long drawMillis) {
    /**
     * Admission is due while the event is on sale and not paused, visitors are waiting, and
     * available seats outnumber the admitted visitors who are still browsing.
     */
    static Door of(EventView event, WaitingRoomView room, WaitingRoomStatistics figures) {
      boolean open =
          event.sale().state() == SaleState.ON_SALE
              && !event.sale().stopped()
              && !room.rule().paused();
      return new Door(
          open && figures.people() > figures.called() && figures.free() > figures.looking(),
          room.called(),
          room.admitted(),
          room.isDrawn(),
          room.plan().drawBeforeMillis());
    }
  }

  private record Still(Door door, long sinceNanos) {}

  /** Returns 0 if admission has advanced or is not due. */
  double seconds(int event, Door door) {
    long nowNanos = nanoTime.getAsLong();
    Still still = doors.get(event);
    if (still == null || !still.door().equals(door)) {
      doors.put(event, new Still(door, nowNanos));
      return 0;
    }
    if (!door.due()) {
      return 0;
    }
    long millis = TimeUnit.NANOSECONDS.toMillis(nowNanos - still.sinceNanos());
    return Math.max(0, millis - (door.drawn() ? 0 : door.drawMillis())) / 1000.0;
  }

  void keep(Set<Integer> events) {
    doors.keySet().retainAll(events);
  }
}
