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
   * Where a door is.
   *
   * @param due whether it should move
   * @param drawn whether the places in line are known
   * @param drawMillis how long the draw may take when the sale is opened early
   */
  record Door(boolean due, long called, long admitted, boolean drawn, long drawMillis) {
    /**
     * The door of an event. It should move while the event is on sale, people wait to be called,
     * nobody has paused it, and more places are free than people look for some.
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

  /** A door that has not moved since some time. */
  private record Still(Door door, long sinceNanos) {}

  /** For how many seconds an event's door has stood still; 0 when it moves or need not. */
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

  /** Forgets the doors of all other events. */
  void keep(Set<Integer> events) {
    doors.keySet().retainAll(events);
  }
}
