package io.seatkeeper.server.metrics;

import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.state.WaitingRoomView;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongSupplier;

/**
 * The metrics of active waiting rooms, from their replicated state. The rooms that most people have
 * joined have their own series, and all others share those of {@value EventMetrics#OTHER}. That is
 * why these are gauges, even where an event's own value never falls.
 */
final class WaitingRoomMetrics {
  static final int MAX_NAMED = 50;

  private static final String EVENT = "event";

  private final AdmissionStallDetector doors;

  WaitingRoomMetrics(LongSupplier nanoTime) {
    this.doors = new AdmissionStallDetector(nanoTime);
  }

  record Room(String event, WaitingRoomStatistics figures, AdmissionStallDetector.Door door) {}

  static final class Gathering {
    private final Map<Integer, Room> rooms = new HashMap<>();

    /** An event that is moving may be added by two shards. */
    void see(ShardView view) {
      for (EventView event : view.eventsWithRooms()) {
        WaitingRoomView room = Objects.requireNonNull(event.room());
        WaitingRoomStatistics figures = WaitingRoomStatistics.of(view, event, room);
        see(
            event.event(),
            new Room(event.key(), figures, AdmissionStallDetector.Door.of(event, room, figures)));
      }
    }

    void see(int event, Room room) {
      rooms.put(event, room);
    }
  }

  private record Shown(String event, WaitingRoomStatistics figures, double stillSeconds) {
    private static final Shown NOBODY =
        new Shown(EventMetrics.OTHER, new WaitingRoomStatistics(0, 0, 0, 0, 0, 0, 0), 0);

    Shown plus(Shown more) {
      WaitingRoomStatistics one = figures;
      WaitingRoomStatistics other = more.figures;
      return new Shown(
          EventMetrics.OTHER,
          new WaitingRoomStatistics(
              one.people() + other.people(),
              one.called() + other.called(),
              one.came() + other.came(),
              one.guests() + other.guests(),
              one.choosing() + other.choosing(),
              one.looking() + other.looking(),
              one.free() + other.free()),
          Math.max(stillSeconds, more.stillSeconds));
    }
  }

  synchronized void show(Gathering gathered, MetricFamilies families) {
    doors.keep(gathered.rooms.keySet());
    List<Shown> rooms =
        gathered.rooms.entrySet().stream()
            .map(room -> shown(room.getKey(), room.getValue()))
            .sorted(Comparator.comparingLong((Shown room) -> room.figures().people()).reversed())
            .toList();
    int named = 0;
    Shown rest = null;
    for (Shown room : rooms) {
      // An event may be called like the rest: it is among them.
      if (named < MAX_NAMED && !room.event().equals(EventMetrics.OTHER)) {
        show(room, families);
        named++;
      } else {
        rest = rest == null ? room.plus(Shown.NOBODY) : rest.plus(room);
      }
    }
    if (rest != null) {
      show(rest, families);
    }
  }

  private Shown shown(int event, Room room) {
    return new Shown(room.event(), room.figures(), doors.seconds(event, room.door()));
  }

  private static void show(Shown room, MetricFamilies families) {
    String event = room.event();
    WaitingRoomStatistics figures = room.figures();
    families.gauge("room_people", "Visitors who joined the queue", figures.people(), EVENT, event);
    families.gauge("room_called", "Queue positions called", figures.called(), EVENT, event);
    letIn(event, "line", figures.came(), families);
    letIn(event, "guest", figures.guests(), families);
    families.gauge(
        "room_choosing",
        "Admitted visitors who have time left and have not ordered yet",
        (long) figures.choosing(),
        EVENT,
        event);
    families.gauge(
        "room_door_still_seconds",
        "Time without admissions while visitors wait, seats are available and nothing is paused",
        room.stillSeconds(),
        EVENT,
        event);
  }

  private static void letIn(String event, String way, long people, MetricFamilies families) {
    families.gauge(
        "room_let_in",
        "Visitors admitted from the queue or as guests",
        people,
        EVENT,
        event,
        "way",
        way);
  }
}
