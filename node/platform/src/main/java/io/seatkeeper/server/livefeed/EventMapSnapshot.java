package io.seatkeeper.server.livefeed;

import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.state.EventView;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** An event's state as it was copied between two log entries. */
final class EventMapSnapshot {
  /** The bit of an object that is not for sale. */
  static final int NOT_FOR_SALE = 0x40;

  /** The bit of an object that is blocked. */
  static final int BLOCKED = 0x80;

  private final long index;
  private final int event;
  private final String key;
  private final int chartVersion;
  private final long version;
  private final boolean fenced;
  private final List<String> statuses;
  private final byte[] objects;
  private final int[] areas;

  /** Copies what an event is after the log entry {@code index}; runs under the shard's lock. */
  EventMapSnapshot(long index, EventView view) {
    this.index = index;
    this.event = view.event();
    this.key = view.key();
    this.chartVersion = view.chartVersion();
    this.version = view.version();
    this.fenced = view.fenced();
    this.statuses = statusesOf(view);
    Venue venue = view.venue();
    this.objects = new byte[venue.spotCount()];
    for (int spot = 0; spot < objects.length; spot++) {
      objects[spot] = view.stateByte(venue.objectAt(spot));
    }
    int[] counts = new int[4 * venue.areaCount()];
    int end = 0;
    for (int area = 0; area < venue.areaCount(); area++) {
      int object = venue.objectOfArea(area);
      if (venue.spotOf(object) >= 0) {
        counts[end++] = venue.spotOf(object);
        counts[end++] = venue.object(object).capacity();
        counts[end++] = view.areaHeld(object);
        counts[end++] = view.areaBooked(object);
      }
    }
    this.areas = Arrays.copyOf(counts, end);
  }

  /** The log index that had been applied. */
  long index() {
    return index;
  }

  int event() {
    return event;
  }

  String key() {
    return key;
  }

  /** The version of the chart whose spots the map has. */
  int chartVersion() {
    return chartVersion;
  }

  long version() {
    return version;
  }

  boolean fenced() {
    return fenced;
  }

  /** Names of the status codes, from 0. */
  List<String> statuses() {
    return statuses;
  }

  /**
   * One byte for each spot of the venue, not to be changed: the status code in the low six bits and
   * the two bits above.
   */
  byte[] objects() {
    return objects;
  }

  /** Four numbers for each area, not to be changed: spot, capacity, held, booked. */
  int[] areas() {
    return areas;
  }

  /** The names of an event's status codes, from 0. */
  static List<String> statusesOf(EventView event) {
    List<String> statuses = new ArrayList<>(event.statusCodeCount());
    for (int code = 0; code < event.statusCodeCount(); code++) {
      statuses.add(event.statusName(code));
    }
    return List.copyOf(statuses);
  }
}
