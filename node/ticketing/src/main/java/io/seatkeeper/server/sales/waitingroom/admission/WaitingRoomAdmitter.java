package io.seatkeeper.server.sales.waitingroom.admission;

import io.seatkeeper.core.command.RoomCommand.MoveDoor;
import io.seatkeeper.core.command.SaleState;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.state.WaitingRoomView;
import io.seatkeeper.server.metrics.WaitingRoomStatistics;
import java.util.HashMap;
import java.util.Map;
import org.agrona.collections.LongArrayList;
import org.jspecify.annotations.Nullable;

/**
 * Admits people from waiting rooms, based on the state and the latency of holds. Confined to one
 * thread; a new instance resumes from the state.
 */
public final class WaitingRoomAdmitter {
  private final Map<Integer, RoomState> rooms = new HashMap<>();

  private static final class RoomState {
    private final AdmissionRateController controller;

    /** The queue positions of the visitors who have entered, in order of arrival. */
    private final LongArrayList positions = new LongArrayList();

    RoomState(WaitingRoomStatistics figures) {
      controller = new AdmissionRateController(figures.choosing(), figures.came());
    }

    /** Counts the arrivals within a range of positions. */
    long countArrivals(long from, long until) {
      long count = 0;
      for (int i = 0; i < positions.size(); i++) {
        long position = positions.getLong(i);
        count += position >= from && position < until ? 1 : 0;
      }
      return count;
    }

    void readArrivals(WaitingRoomView room) {
      if (room.admissionCount() < positions.size()) {
        positions.clear();
      }
      for (int entry = positions.size(); entry < room.admissionCount(); entry++) {
        positions.addLong(room.admission(entry).position());
      }
    }
  }

  /**
   * The command that raises an event's admission limits; null if none is needed.
   *
   * @param nowMillis monotonic time
   * @param quick whether hold latency was on target since the last call
   */
  public @Nullable MoveDoor nextAdmission(
      ShardView view, EventView event, long nowMillis, boolean quick) {
    WaitingRoomView room = event.room();
    if (room == null
        || !room.isDrawn()
        || room.policy().paused()
        || event.sale().state() != SaleState.ON_SALE) {
      rooms.remove(event.event());
      return null;
    }
    WaitingRoomStatistics figures = WaitingRoomStatistics.of(view, event, room);
    RoomState state = rooms.computeIfAbsent(event.event(), _ -> new RoomState(figures));
    state.readArrivals(room);
    AdmissionRateController.Step step =
        state.controller.nextStep(nowMillis, figures, room.policy(), quick, state::countArrivals);
    return step.called() > room.calledCount() || step.admitted() > room.admissionLimit()
        ? new MoveDoor(event.event(), step.called(), step.admitted())
        : null;
  }
}
