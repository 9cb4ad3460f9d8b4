package io.seatkeeper.server.api.tickets;

import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.api.ask.EventDirectory;
import io.seatkeeper.server.api.ask.KnownEvent;
import io.seatkeeper.server.problem.Problems;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The lists of who may come in. Many phones ask, and an event's orders are all read for it: a list
 * is made once in a while for all of them.
 */
final class PlaceLists {
  private static final long FRESH_NANOS = Duration.ofSeconds(2).toNanos();

  private final TimeSource time;
  private final EventDirectory events;
  private final DoorNames names;
  private final PlaceBook places;
  private final Map<String, Made> made = new ConcurrentHashMap<>();

  private record Made(int event, long nanos, PlaceList list) {
    boolean isFresh(KnownEvent known, long nowNanos) {
      return event == known.number() && nowNanos - nanos < FRESH_NANOS;
    }
  }

  PlaceLists(EventDirectory events, DoorNames names, PlaceBook places, TimeSource time) {
    this.time = time;
    this.events = events;
    this.names = names;
    this.places = places;
  }

  /**
   * The list of an event, at most two seconds old. Not for event loops.
   *
   * @throws io.seatkeeper.server.problem.ProblemException when there is no such event
   */
  PlaceList of(KnownEvent event) {
    made.values().removeIf(each -> time.nanos() - each.nanos > 10 * FRESH_NANOS);
    return made.compute(
            event.key(),
            (_, before) ->
                before != null && before.isFresh(event, time.nanos()) ? before : make(event))
        .list;
  }

  private Made make(KnownEvent event) {
    long nanos = time.nanos();
    PlaceList.Seen seen = event.shard().read(view -> PlaceList.Seen.of(view, event.number()));
    if (seen == null) {
      // It has moved to another shard, or was deleted.
      KnownEvent there = events.findAgain(event);
      seen = there.shard().read(view -> PlaceList.Seen.of(view, there.number()));
    }
    if (seen == null) {
      throw Problems.eventUnknown(event.key()).thrown();
    }
    PlaceList list =
        PlaceList.of(
            seen, places.of(event.shard(), seen.changed()), names.of(event, seen.orders()));
    return new Made(event.number(), nanos, list);
  }
}
