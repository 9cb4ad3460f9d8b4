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

  /** A door that is being moved. */
  private static final class Door {
    private final AdmissionRateController pace;

    /** The places of those who have come in, in that order. */
    private final LongArrayList positions = new LongArrayList();

    Door(WaitingRoomStatistics figures) {
      pace = new AdmissionRateController(figures.choosing(), figures.came());
    }

    /** How many have come in whose places lie between two numbers. */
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
   * What to do about an event's door now; null when it stands as it should.
   *
   * @param nowMillis by a clock that never goes back
   * @param quick whether holds were answered in time since the last call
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
