package io.seatkeeper.core.chartchange;

import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.EventView.AllotmentView;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds the seats and standing places that block an event's switch to a newer venue: those that are
 * taken and would not exist there.
 */
public final class ChartChangeConflictFinder {
  private ChartChangeConflictFinder() {}

  /**
   * Returns the indexes of held, ordered and booked objects that the next venue removes or makes
   * too small. A taken table must keep its number of chairs.
   *
   * @param next a venue that preserves the event's indexes
   */
  public static List<Integer> findConflicts(Venue next, EventView event) {
    List<Integer> lostObjects = new ArrayList<>();
    Venue venue = event.venue();
    for (int object = 0; object < venue.objectCount(); object++) {
      int capacity = next.object(object).capacity();
      if (venue.areaOf(object) >= 0
          ? !fitsCapacity(capacity, event, object)
          : isTaken(event.statusCode(object)) && capacity != venue.object(object).capacity()) {
        lostObjects.add(object);
      }
    }
    return lostObjects;
  }

  private static boolean isTaken(int status) {
    return status == EventView.HELD || status == EventView.BOOKED;
  }

  /** Whether a capacity covers an area's holds, bookings and channel allotments. */
  private static boolean fitsCapacity(int capacity, EventView event, int object) {
    if (capacity == 0) {
      return event.areaHeld(object) + event.areaBooked(object) == 0;
    }
    int generalCapacity = capacity;
    int takenCount = 0;
    for (AllotmentView part : event.allotments(object)) {
      if (part.channel().isEmpty()) {
        takenCount = part.held() + part.booked();
      } else {
        generalCapacity -= part.capacity();
      }
    }
    return generalCapacity >= takenCount;
  }
}
