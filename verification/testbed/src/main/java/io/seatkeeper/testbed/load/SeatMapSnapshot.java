package io.seatkeeper.testbed.load;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A snapshot of the live map, shared by all buyers.
 *
 * <p>Seats, tables and booths count as 1, and areas by their quantities.
 */
final class SeatMapSnapshot {
  private static final int STATUS_BITS = 0x3f;
  private static final int OFF_SALE_BITS = 0xc0;
  private static final int FREE = 0;
  private static final int HELD = 1;
  private static final int BOOKED = 2;

  private final long version;
  private final boolean fenced;
  private final byte[] states;
  private final Map<Integer, AreaCount> areas;
  private final int[] freeBestFirst;
  private final int[] openAreas;
  private final long free;
  private final long held;
  private final long booked;

  record AreaCount(int capacity, int held, int booked, int free) {}

  private SeatMapSnapshot(
      ClientVenueModel venue,
      long version,
      boolean fenced,
      byte[] states,
      Map<Integer, AreaCount> areas) {
    this.version = version;
    this.fenced = fenced;
    this.states = states;
    this.areas = areas;
    int[] order = venue.bestFirst();
    int freeObjects = 0;
    long[] byStatus = new long[3];
    for (int object : order) {
      int state = states[object] & 0xff;
      int status = state & STATUS_BITS;
      if (status == FREE && (state & OFF_SALE_BITS) == 0) {
        order[freeObjects++] = object;
        byStatus[FREE]++;
      } else if (status == HELD || status == BOOKED) {
        byStatus[status]++;
      }
    }
    this.freeBestFirst = Arrays.copyOf(order, freeObjects);
    int[] openAreas = new int[areas.size()];
    int openCount = 0;
    for (Map.Entry<Integer, AreaCount> entry : areas.entrySet()) {
      AreaCount area = entry.getValue();
      byStatus[HELD] += area.held();
      byStatus[BOOKED] += area.booked();
      if ((states[entry.getKey()] & OFF_SALE_BITS) == 0 && area.free() > 0) {
        openAreas[openCount++] = entry.getKey();
        byStatus[FREE] += area.free();
      }
    }
    this.openAreas = Arrays.copyOf(openAreas, openCount);
    this.free = byStatus[FREE];
    this.held = byStatus[HELD];
    this.booked = byStatus[BOOKED];
  }

  /**
   * Reads the response to {@code GET /v1/events/{event}/objects}.
   *
   * @throws IllegalArgumentException when it does not fit the venue
   * @throws io.vertx.core.json.DecodeException when it is not JSON
   */
  static SeatMapSnapshot parse(ClientVenueModel venue, String json) {
    JsonObject response = new JsonObject(json);
    JsonArray names = response.getJsonArray("statuses");
    if (names.size() <= BOOKED
        || !"free".equals(names.getString(FREE))
        || !"held".equals(names.getString(HELD))
        || !"booked".equals(names.getString(BOOKED))) {
      throw new IllegalArgumentException("the map's statuses begin with " + names.encode());
    }
    byte[] states = Base64.getDecoder().decode(response.getString("objects"));
    if (states.length != venue.objectCount()) {
      throw new IllegalArgumentException(
          "the map has " + states.length + " objects, the chart " + venue.objectCount());
    }
    Map<Integer, AreaCount> areas = new HashMap<>();
    for (Map.Entry<String, Object> entry : response.getJsonObject("areas")) {
      JsonObject area = (JsonObject) entry.getValue();
      areas.put(
          Integer.valueOf(entry.getKey()),
          new AreaCount(
              area.getInteger("capacity"),
              area.getInteger("held"),
              area.getInteger("booked"),
              area.getInteger("free")));
    }
    return new SeatMapSnapshot(
        venue, response.getLong("version"), response.getBoolean("fenced", false), states, areas);
  }

  long version() {
    return version;
  }

  /** Whether the event sells nothing any more because a promise broke in it. */
  boolean fenced() {
    return fenced;
  }

  /** Whether an object that is no area can be had. */
  boolean isFree(int object) {
    return states[object] == FREE;
  }

  boolean isHeld(int object) {
    return (states[object] & STATUS_BITS) == HELD;
  }

  boolean isBooked(int object) {
    return (states[object] & STATUS_BITS) == BOOKED;
  }

  /** Returns the status of an object that is not an area; {@code other} if it is unavailable. */
  String status(int object) {
    return switch (states[object] & STATUS_BITS) {
      case FREE -> "free";
      case HELD -> "held";
      case BOOKED -> "booked";
      default -> "other";
    };
  }

  /** The areas by object. */
  Map<Integer, AreaCount> areas() {
    return areas;
  }

  /** Excludes areas. */
  int freeObjectCount() {
    return freeBestFirst.length;
  }

  /** The object at a rank among those that can be had; rank 0 is the best. */
  int freeObject(int rank) {
    return freeBestFirst[rank];
  }

  int openAreaCount() {
    return openAreas.length;
  }

  int openArea(int number) {
    return openAreas[number];
  }

  long free() {
    return free;
  }

  long held() {
    return held;
  }

  long booked() {
    return booked;
  }

  /** Whether nothing is left to sell and nothing can come back. */
  boolean soldOut() {
    return free == 0 && held == 0;
  }

  /** Returns the labels of the available objects other than areas, best first. */
  List<String> freeLabels(ClientVenueModel venue) {
    return Arrays.stream(freeBestFirst).mapToObj(venue::label).toList();
  }
}
