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
  private final Map<Integer, Observation> observations = new HashMap<>();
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
  record Progress(boolean due, long called, long admitted, boolean drawn, long drawMillis) {
    /**
     * Admission is due while the event is on sale and not paused, visitors are waiting, and
     * available seats outnumber the admitted visitors who are still browsing.
     */
    static Progress of(EventView event, WaitingRoomView room, WaitingRoomStatistics figures) {
      boolean open =
          event.sale().state() == SaleState.ON_SALE
              && !event.sale().stopped()
              && !room.policy().paused();
      return new Progress(
          open && figures.people() > figures.called() && figures.free() > figures.looking(),
          room.calledCount(),
          room.admissionLimit(),
          room.isDrawn(),
          room.settings().drawBeforeMillis());
    }
  }

  private record Observation(Progress progress, long sinceNanos) {}

  /** Returns 0 if admission has advanced or is not due. */
  double stallSeconds(int event, Progress progress) {
    long nowNanos = nanoTime.getAsLong();
    Observation observation = observations.get(event);
    if (observation == null || !observation.progress().equals(progress)) {
      observations.put(event, new Observation(progress, nowNanos));
      return 0;
    }
    if (!progress.due()) {
      return 0;
    }
    long millis = TimeUnit.NANOSECONDS.toMillis(nowNanos - observation.sinceNanos());
    return Math.max(0, millis - (progress.drawn() ? 0 : progress.drawMillis())) / 1000.0;
  }

  void retainEvents(Set<Integer> events) {
    observations.keySet().retainAll(events);
  }
}
