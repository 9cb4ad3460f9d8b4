package io.seatkeeper.server.ticketing.waitingroom;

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
  private final Map<Integer, Door> doors = new HashMap<>();

  private static final class Door {
    private final AdmissionRateController pace;

    /** The queue positions of the visitors who have entered, in order of arrival. */
    private final LongArrayList positions = new LongArrayList();

    Door(WaitingRoomStatistics figures) {
      pace = new AdmissionRateController(figures.choosing(), figures.came());
    }

    /** Counts the arrivals within a range of positions. */
    long came(long from, long until) {
      long came = 0;
      for (int at = 0; at < positions.size(); at++) {
        long position = positions.getLong(at);
        came += position >= from && position < until ? 1 : 0;
      }
      return came;
    }

    void read(WaitingRoomView room) {
      if (room.entries() < positions.size()) {
        positions.clear();
      }
      for (int entry = positions.size(); entry < room.entries(); entry++) {
        positions.addLong(room.entry(entry).position());
      }
    }
  }

  /**
   * The command that raises an event's admission limits; null if none is needed.
   *
   * @param nowMillis monotonic time
   * @param quick whether hold latency was on target since the last call
   */
  public @Nullable MoveDoor move(ShardView view, EventView event, long nowMillis, boolean quick) {
    WaitingRoomView room = event.room();
    if (room == null
        || !room.isDrawn()
        || room.rule().paused()
        || event.sale().state() != SaleState.ON_SALE) {
      doors.remove(event.event());
      return null;
    }
    WaitingRoomStatistics figures = WaitingRoomStatistics.of(view, event, room);
    Door door = doors.computeIfAbsent(event.event(), _ -> new Door(figures));
    door.read(room);
    AdmissionRateController.Step step =
        door.pace.next(nowMillis, figures, room.rule(), quick, door::came);
    return step.called() > room.called() || step.admitted() > room.admitted()
        ? new MoveDoor(event.event(), step.called(), step.admitted())
        : null;
  }
}
