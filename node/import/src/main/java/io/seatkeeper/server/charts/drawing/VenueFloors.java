package io.seatkeeper.server.charts.drawing;

import io.seatkeeper.core.chart.Outline;
import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.chart.VenueObject;
import io.seatkeeper.server.charts.drawing.Drawing.Position;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Recovers a venue's floors and their focal points. A venue has a single map with each floor below
 * the previous one; only the objects' distances reveal where a floor begins.
 */
public final class VenueFloors {
  private static final int MAX_BORDERS = 200;

  /**
   * A floor.
   *
   * @param start its first object; it has all up to the next floor's
   * @param upper its upper edge, in tenths
   * @param focus null where none explains its distances
   */
  public record VenueFloor(int start, int upper, @Nullable Position focus) {}

  private final Venue venue;
  private final int[] uppers;
  private final int[] lowers;
  private final Map<String, Position> zones = new HashMap<>();
  private final List<VenueFloor> floors;

  public VenueFloors(Venue venue) {
    this.venue = venue;
    this.uppers = new int[venue.objectCount()];
    this.lowers = new int[venue.objectCount()];
    Position point =
        FocalPointFinder.findFor(venue, IntStream.range(0, venue.objectCount()).toArray());
    if (point != null || venue.objectCount() == 0) {
      this.floors = List.of(new VenueFloor(0, Integer.MIN_VALUE, point));
    } else {
      findZones();
      this.floors = findFloors();
    }
  }

  public List<VenueFloor> floors() {
    return floors;
  }

  /** Returns null if the zone uses its floor's focal point. */
  public @Nullable Position focusOfZone(String key) {
    return zones.get(key);
  }

  private void findZones() {
    Map<String, IntStream.Builder> objects = new HashMap<>();
    for (int object = 0; object < venue.objectCount(); object++) {
      String zone = zoneOf(object);
      if (!zone.isEmpty()) {
        objects.computeIfAbsent(zone, _ -> IntStream.builder()).add(object);
      }
    }
    objects.forEach((zone, inIt) -> {
      Position focus = FocalPointFinder.findFor(venue, inIt.build().toArray());
      if (focus != null) {
        zones.put(zone, focus);
      }
    });
  }

  private String zoneOf(int object) {
    return venue.sections().get(venue.object(object).section()).zone();
  }

  /** Takes as much into each floor as one focus explains. */
  private List<VenueFloor> findFloors() {
    List<Integer> borders = findFloorBoundaries();
    List<VenueFloor> result = new ArrayList<>();
    int first = 0;
    while (first < borders.size() - 1) {
      int next = first + 1;
      while (next < borders.size() - 1 && isOneFloor(borders.get(first), borders.get(next + 1))) {
        next++;
      }
      int start = borders.get(first);
      result.add(
          new VenueFloor(
              start,
              start == 0 ? Integer.MIN_VALUE : uppers[start],
              FocalPointFinder.findFor(venue, objectsWithoutZoneFocus(start, borders.get(next)))));
      first = next;
    }
    return result;
  }

  private boolean isOneFloor(int start, int end) {
    int[] objects = objectsWithoutZoneFocus(start, end);
    return objects.length == 0 || FocalPointFinder.findFor(venue, objects) != null;
  }

  /** The objects in a part of the venue that are not measured from a zone's own focus. */
  private int[] objectsWithoutZoneFocus(int start, int end) {
    return IntStream.range(start, end)
        .filter(object -> !zones.containsKey(zoneOf(object)))
        .toArray();
  }

  /**
   * The objects that a floor can begin with: all from there on stand a floor's gap below all before
   * it. The first is 0, the last is one more than the last object.
   */
  private List<Integer> findFloorBoundaries() {
    for (int object = 0; object < venue.objectCount(); object++) {
      VenueObject venueObject = venue.object(object);
      uppers[object] = venueObject.y();
      lowers[object] = venueObject.y();
    }
    for (Outline outline : venue.outlines()) {
      for (Outline.Point corner : outline.points()) {
        uppers[outline.object()] = Math.min(uppers[outline.object()], corner.y());
        lowers[outline.object()] = Math.max(lowers[outline.object()], corner.y());
      }
    }
    Arrays.parallelPrefix(lowers, Math::max);
    for (int object = uppers.length - 2; object >= 0; object--) {
      uppers[object] = Math.min(uppers[object], uppers[object + 1]);
    }
    List<Integer> borders = new ArrayList<>(List.of(0));
    for (int object = 1; object < uppers.length; object++) {
      if (uppers[object] == lowers[object - 1] + VenueAssembler.FLOOR_GAP) {
        borders.add(object);
      }
    }
    borders.add(uppers.length);
    return borders.size() > MAX_BORDERS ? List.of(0, uppers.length) : borders;
  }
}
