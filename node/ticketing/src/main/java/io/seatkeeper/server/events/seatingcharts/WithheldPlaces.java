package io.seatkeeper.server.events.seatingcharts;

import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.state.EventView;
import java.util.List;
import java.util.stream.IntStream;

/** An event's objects that are not wholly on public sale, by index. */
record WithheldPlaces(List<Integer> objects) {
  static WithheldPlaces of(EventView event) {
    Venue venue = event.venue();
    return new WithheldPlaces(
        IntStream.range(0, venue.objectCount())
            .filter(object -> exists(venue, object))
            .filter(object ->
                event.freeToPublic(object)
                    < (venue.areaOf(object) < 0 ? 1 : venue.object(object).capacity()))
            .boxed()
            .toList());
  }

  /**
   * The labels of those that an update removes while it adds other places. A seat that is both
   * renamed and moved looks like that, as does a table that is now sold by the chair. Both would
   * lose their block or allocation.
   */
  List<String> replacedBetween(Venue before, Venue after) {
    boolean adds =
        IntStream.range(0, after.objectCount())
            .anyMatch(object -> exists(after, object) && !exists(before, object));
    return objects.stream()
        .filter(object -> adds && exists(before, object) && !exists(after, object))
        .map(object -> before.object(object).label())
        .toList();
  }

  private static boolean exists(Venue venue, int object) {
    return object < venue.objectCount() && !venue.object(object).isRemoved();
  }
}
