package io.seatkeeper.core.chart;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.agrona.collections.Object2IntHashMap;
import org.jspecify.annotations.Nullable;

/**
 * A newer version of a venue in which every object keeps its index, so that an event can switch to
 * it while commands, holds and orders still use the old indexes.
 *
 * <p>Objects match by label and kind. The remaining ones match by kind and position in the chart if
 * that is unique on both sides, which counts as a corrected label. New objects get new indexes.
 * Indexes of removed objects are never reused.
 */
public final class IndexPreservingVenueRevision {
  private static final int NONE = -1;
  private static final int SEVERAL = -2;

  private final Venue before;
  private final Venue chart;

  /** The previous index of each spot in the new chart, or {@link #NONE}. */
  private final int[] indexes;

  /** For each previous index, whether it was matched in the new chart. */
  private final boolean[] matched;

  private IndexPreservingVenueRevision(Venue before, Venue chart) {
    this.before = before;
    this.chart = chart;
    this.indexes = new int[chart.spotCount()];
    this.matched = new boolean[before.objectCount()];
    Arrays.fill(indexes, NONE);
  }

  private record Position(int kind, int x, int y) {
    static Position of(VenueObject object) {
      return new Position(object.kind().number(), object.x(), object.y());
    }
  }

  /** Returns the new chart with the indexes of the venue that it replaces. */
  public static Venue of(Venue before, Venue drawing) {
    IndexPreservingVenueRevision revision = new IndexPreservingVenueRevision(before, drawing);
    revision.matchLabels();
    revision.matchPositions();
    revision.matchRemoved();
    return revision.build();
  }

  /**
   * Whether every index of a venue refers to the same object in the next one, or to a removed one.
   * Always true for the result of {@link #of}.
   */
  public static boolean preservesIndexes(Venue before, Venue next) {
    if (next.objectCount() < before.objectCount()) {
      return false;
    }
    for (int index = 0; index < before.objectCount(); index++) {
      VenueObject old = before.object(index);
      VenueObject now = next.object(index);
      int sameLabel = old.isRemoved() ? NONE : next.indexOf(old.label());
      boolean elsewhere =
          sameLabel >= 0 && sameLabel != index && next.object(sameLabel).kind() == old.kind();
      boolean same =
          now.isRemoved()
              || now.label().equals(old.label())
              || (!old.isRemoved() && Position.of(now).equals(Position.of(old)));
      if (now.kind() != old.kind() || elsewhere || !same) {
        return false;
      }
    }
    return true;
  }

  /** Returns the venue with its indexes in chart order, and without removed objects. */
  public static Venue inChartOrder(Venue venue) {
    if (!venue.hasInheritedIndexes()) {
      return venue;
    }
    VenueBuilder drawing = builderWithoutObjects(venue);
    int spot = 0;
    for (int run = 0; run < venue.runCount(); run++) {
      for (; spot < venue.runStart(run); spot++) {
        drawing.object(venue.objectAtSpot(spot));
      }
      List<VenueObject> seats = new ArrayList<>();
      for (; spot < venue.runEnd(run); spot++) {
        seats.add(venue.objectAtSpot(spot));
      }
      drawing.addRun(seats);
    }
    for (; spot < venue.spotCount(); spot++) {
      drawing.object(venue.objectAtSpot(spot));
    }
    venue.outlines().stream()
        .map(outline -> new Outline(venue.spotOf(outline.object()), outline.points()))
        .sorted(Comparator.comparingInt(Outline::object))
        .forEach(drawing::outline);
    return drawing.build();
  }

  /** Returns a builder with everything but the venue's objects. */
  private static VenueBuilder builderWithoutObjects(Venue venue) {
    VenueBuilder builder = new VenueBuilder(venue.name());
    venue.categories().forEach(builder::category);
    venue.zones().forEach(builder::zone);
    venue.sections().forEach(builder::section);
    venue.decorations().forEach(builder::decoration);
    return builder;
  }

  private void matchLabels() {
    for (int spot = 0; spot < indexes.length; spot++) {
      VenueObject object = chart.objectAtSpot(spot);
      int index = before.indexOf(object.label());
      if (index >= 0 && before.object(index).kind() == object.kind()) {
        match(spot, index);
      }
    }
  }

  private void matchPositions() {
    Object2IntHashMap<Position> left = new Object2IntHashMap<>(NONE);
    for (int index = 0; index < matched.length; index++) {
      if (!matched[index] && !before.object(index).isRemoved()) {
        putIfUnique(left, Position.of(before.object(index)), index);
      }
    }
    Object2IntHashMap<Position> newByPosition = new Object2IntHashMap<>(NONE);
    for (int spot = 0; spot < indexes.length; spot++) {
      if (indexes[spot] == NONE) {
        putIfUnique(newByPosition, Position.of(chart.objectAtSpot(spot)), spot);
      }
    }
    for (int spot = 0; spot < indexes.length; spot++) {
      Position place = Position.of(chart.objectAtSpot(spot));
      if (left.getValue(place) >= 0 && newByPosition.getValue(place) == spot) {
        match(spot, left.getValue(place));
      }
    }
  }

  private static void putIfUnique(Object2IntHashMap<Position> places, Position place, int number) {
    places.put(place, places.containsKey(place) ? SEVERAL : number);
  }

  /** An object that is added again gets its old index back. */
  private void matchRemoved() {
    Object2IntHashMap<String> removedByLabel = new Object2IntHashMap<>(NONE);
    for (int index = 0; index < matched.length; index++) {
      VenueObject object = before.object(index);
      if (object.isRemoved()) {
        removedByLabel.put(object.kind().number() + object.label(), index);
      }
    }
    for (int spot = 0; spot < indexes.length; spot++) {
      VenueObject object = chart.objectAtSpot(spot);
      int index = removedByLabel.getValue(object.kind().number() + object.label());
      if (indexes[spot] == NONE && index >= 0) {
        match(spot, index);
      }
    }
  }

  private void match(int spot, int index) {
    indexes[spot] = index;
    matched[index] = true;
  }

  private Venue build() {
    List<@Nullable VenueObject> objects = new ArrayList<>();
    for (int index = 0; index < matched.length; index++) {
      objects.add(matched[index] ? null : asRemoved(before.object(index)));
    }
    for (int spot = 0; spot < indexes.length; spot++) {
      if (indexes[spot] == NONE) {
        indexes[spot] = objects.size();
        objects.add(null);
      }
      objects.set(indexes[spot], chart.objectAtSpot(spot));
    }
    VenueBuilder venue = builderWithoutObjects(chart);
    for (VenueObject object : objects) {
      if (object != null && object.isRemoved()) {
        venue.addRemoved(object);
      } else if (object != null) {
        venue.object(object);
      }
    }
    reindexOutlines().forEach(venue::outline);
    List<int[]> runs = new ArrayList<>();
    for (int run = 0; run < chart.runCount(); run++) {
      runs.add(new int[] {chart.runStart(run), chart.runEnd(run)});
    }
    venue.setChartOrder(indexes, runs);
    return venue.build();
  }

  /** A removed object keeps its label, because earlier orders refer to it. */
  private VenueObject asRemoved(VenueObject object) {
    int category = chart.categoryIndexOf(before.categories().get(object.category()).key());
    int section = chart.sectionIndexOf(before.sections().get(object.section()).label());
    return new VenueObject(
        object.label(),
        object.kind(),
        Math.max(0, category),
        Math.max(0, section),
        object.x(),
        object.y(),
        object.distance(),
        object.accessible(),
        0,
        object.displayedLabel(),
        object.companion(),
        object.restrictedView());
  }

  private List<Outline> reindexOutlines() {
    List<Outline> outlines = new ArrayList<>();
    for (Outline outline : chart.outlines()) {
      int index = indexes[chart.spotOf(outline.object())];
      outlines.add(new Outline(index, outline.points()));
    }
    outlines.sort((first, other) -> Integer.compare(first.object(), other.object()));
    return outlines;
  }
}
