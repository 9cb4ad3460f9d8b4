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

  private final AdmissionStallDetector stallDetector;

  WaitingRoomMetrics(LongSupplier nanoTime) {
    this.stallDetector = new AdmissionStallDetector(nanoTime);
  }

  record Room(
      String event, WaitingRoomStatistics statistics, AdmissionStallDetector.Progress progress) {}

  static final class Scrape {
    private final Map<Integer, Room> rooms = new HashMap<>();

    /** An event that is moving may be added by two shards. */
    void addShard(ShardView view) {
      for (EventView event : view.eventsWithRooms()) {
        WaitingRoomView room = Objects.requireNonNull(event.room());
        WaitingRoomStatistics figures = WaitingRoomStatistics.of(view, event, room);
        addRoom(
            event.event(),
            new Room(
                event.key(), figures, AdmissionStallDetector.Progress.of(event, room, figures)));
      }
    }

    void addRoom(int event, Room room) {
      rooms.put(event, room);
    }
  }

  private record Sample(String event, WaitingRoomStatistics statistics, double stallSeconds) {
    private static final Sample EMPTY =
        new Sample(EventMetrics.OTHER, new WaitingRoomStatistics(0, 0, 0, 0, 0, 0, 0), 0);

    Sample plus(Sample addend) {
      WaitingRoomStatistics one = statistics;
      WaitingRoomStatistics other = addend.statistics;
      return new Sample(
          EventMetrics.OTHER,
          new WaitingRoomStatistics(
              one.people() + other.people(),
              one.called() + other.called(),
              one.came() + other.came(),
              one.guests() + other.guests(),
              one.choosing() + other.choosing(),
              one.looking() + other.looking(),
              one.free() + other.free()),
          Math.max(stallSeconds, addend.stallSeconds));
    }
  }

  synchronized void export(Scrape scrape, MetricFamilies families) {
    stallDetector.retainEvents(scrape.rooms.keySet());
    List<Sample> rooms =
        scrape.rooms.entrySet().stream()
            .map(room -> sampleRoom(room.getKey(), room.getValue()))
            .sorted(
                Comparator.comparingLong((Sample room) -> room.statistics().people()).reversed())
            .toList();
    int namedCount = 0;
    Sample rest = null;
    for (Sample room : rooms) {
      // An event may be called like the rest: it is among them.
      if (namedCount < MAX_NAMED && !room.event().equals(EventMetrics.OTHER)) {
        export(room, families);
        namedCount++;
      } else {
        rest = rest == null ? room.plus(Sample.EMPTY) : rest.plus(room);
      }
    }
    if (rest != null) {
      export(rest, families);
    }
  }

  private Sample sampleRoom(int event, Room room) {
    return new Sample(
        room.event(), room.statistics(), stallDetector.stallSeconds(event, room.progress()));
  }

  private static void export(Sample room, MetricFamilies families) {
    String event = room.event();
    WaitingRoomStatistics figures = room.statistics();
    families.gauge("room_people", "Visitors who joined the queue", figures.people(), EVENT, event);
    families.gauge("room_called", "Queue positions called", figures.called(), EVENT, event);
    exportAdmitted(event, "line", figures.came(), families);
    exportAdmitted(event, "guest", figures.guests(), families);
    families.gauge(
        "room_choosing",
        "Admitted visitors who have time left and have not ordered yet",
        (long) figures.choosing(),
        EVENT,
        event);
    families.gauge(
        "room_door_still_seconds",
        "Time without admissions while visitors wait, seats are available and nothing is paused",
        room.stallSeconds(),
        EVENT,
        event);
  }

  private static void exportAdmitted(
      String event, String way, long people, MetricFamilies families) {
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
