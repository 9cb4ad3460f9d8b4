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
  private final Venue drawing;

  /** The previous index of each spot in the new chart, or {@link #NONE}. */
  private final int[] indexes;

  /** For each previous index, whether it was matched in the new chart. */
  private final boolean[] found;

  private IndexPreservingVenueRevision(Venue before, Venue drawing) {
    this.before = before;
    this.drawing = drawing;
    this.indexes = new int[drawing.spotCount()];
    this.found = new boolean[before.objectCount()];
    Arrays.fill(indexes, NONE);
  }

  private record Place(int kind, int x, int y) {
    static Place of(VenueObject object) {
      return new Place(object.kind().number(), object.x(), object.y());
    }
  }

  /** Returns the new chart with the indexes of the venue that it replaces. */
  public static Venue of(Venue before, Venue drawing) {
    IndexPreservingVenueRevision renewed = new IndexPreservingVenueRevision(before, drawing);
    renewed.matchLabels();
    renewed.matchPlaces();
    renewed.matchGone();
    return renewed.build();
  }

  /**
   * Whether every index of a venue refers to the same object in the next one, or to a removed one.
   * Always true for the result of {@link #of}.
   */
  public static boolean continues(Venue before, Venue next) {
    if (next.objectCount() < before.objectCount()) {
      return false;
    }
    for (int index = 0; index < before.objectCount(); index++) {
      VenueObject old = before.object(index);
      VenueObject now = next.object(index);
      int called = old.isGone() ? NONE : next.indexOf(old.label());
      boolean elsewhere =
          called >= 0 && called != index && next.object(called).kind() == old.kind();
      boolean same =
          now.isGone()
              || now.label().equals(old.label())
              || (!old.isGone() && Place.of(now).equals(Place.of(old)));
      if (now.kind() != old.kind() || elsewhere || !same) {
        return false;
      }
    }
    return true;
  }

  /** Returns the venue with its indexes in chart order, and without removed objects. */
  public static Venue drawn(Venue venue) {
    if (!venue.isRenewed()) {
      return venue;
    }
    VenueBuilder drawing = builder(venue);
    int spot = 0;
    for (int run = 0; run < venue.runCount(); run++) {
      for (; spot < venue.runStart(run); spot++) {
        drawing.object(venue.drawn(spot));
      }
      List<VenueObject> seats = new ArrayList<>();
      for (; spot < venue.runEnd(run); spot++) {
        seats.add(venue.drawn(spot));
      }
      drawing.run(seats);
    }
    for (; spot < venue.spotCount(); spot++) {
      drawing.object(venue.drawn(spot));
    }
    venue.outlines().stream()
        .map(outline -> new Outline(venue.spotOf(outline.object()), outline.points()))
        .sorted(Comparator.comparingInt(Outline::object))
        .forEach(drawing::outline);
    return drawing.build();
  }

  /** Returns a builder with everything but the venue's objects. */
  private static VenueBuilder builder(Venue venue) {
    VenueBuilder builder = new VenueBuilder(venue.name());
    venue.categories().forEach(builder::category);
    venue.zones().forEach(builder::zone);
    venue.sections().forEach(builder::section);
    venue.decorations().forEach(builder::decoration);
    return builder;
  }

  private void matchLabels() {
    for (int spot = 0; spot < indexes.length; spot++) {
      VenueObject object = drawing.drawn(spot);
      int index = before.indexOf(object.label());
      if (index >= 0 && before.object(index).kind() == object.kind()) {
        match(spot, index);
      }
    }
  }

  private void matchPlaces() {
    Object2IntHashMap<Place> left = new Object2IntHashMap<>(NONE);
    for (int index = 0; index < found.length; index++) {
      if (!found[index] && !before.object(index).isGone()) {
        addOnly(left, Place.of(before.object(index)), index);
      }
    }
    Object2IntHashMap<Place> fresh = new Object2IntHashMap<>(NONE);
    for (int spot = 0; spot < indexes.length; spot++) {
      if (indexes[spot] == NONE) {
        addOnly(fresh, Place.of(drawing.drawn(spot)), spot);
      }
    }
    for (int spot = 0; spot < indexes.length; spot++) {
      Place place = Place.of(drawing.drawn(spot));
      if (left.getValue(place) >= 0 && fresh.getValue(place) == spot) {
        match(spot, left.getValue(place));
      }
    }
  }

  private static void addOnly(Object2IntHashMap<Place> places, Place place, int number) {
    places.put(place, places.containsKey(place) ? SEVERAL : number);
  }

  /** An object that is added again gets its old index back. */
  private void matchGone() {
    Object2IntHashMap<String> gone = new Object2IntHashMap<>(NONE);
    for (int index = 0; index < found.length; index++) {
      VenueObject object = before.object(index);
      if (object.isGone()) {
        gone.put(object.kind().number() + object.label(), index);
      }
    }
    for (int spot = 0; spot < indexes.length; spot++) {
      VenueObject object = drawing.drawn(spot);
      int index = gone.getValue(object.kind().number() + object.label());
      if (indexes[spot] == NONE && index >= 0) {
        match(spot, index);
      }
    }
  }

  private void match(int spot, int index) {
    indexes[spot] = index;
    found[index] = true;
  }

  private Venue build() {
    List<@Nullable VenueObject> objects = new ArrayList<>();
    for (int index = 0; index < found.length; index++) {
      objects.add(found[index] ? null : gone(before.object(index)));
    }
    for (int spot = 0; spot < indexes.length; spot++) {
      if (indexes[spot] == NONE) {
        indexes[spot] = objects.size();
        objects.add(null);
      }
      objects.set(indexes[spot], drawing.drawn(spot));
    }
    VenueBuilder venue = builder(drawing);
    for (VenueObject object : objects) {
      if (object != null && object.isGone()) {
        venue.gone(object);
      } else if (object != null) {
        venue.object(object);
      }
    }
    outlines().forEach(venue::outline);
    List<int[]> runs = new ArrayList<>();
    for (int run = 0; run < drawing.runCount(); run++) {
      runs.add(new int[] {drawing.runStart(run), drawing.runEnd(run)});
    }
    venue.arrange(indexes, runs);
    return venue.build();
  }

  /** A removed object keeps its label, because earlier orders refer to it. */
  private VenueObject gone(VenueObject object) {
    int category = drawing.categoryIndexOf(before.categories().get(object.category()).key());
    int section = drawing.sectionIndexOf(before.sections().get(object.section()).label());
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

  private List<Outline> outlines() {
    List<Outline> outlines = new ArrayList<>();
    for (Outline outline : drawing.outlines()) {
      int index = indexes[drawing.spotOf(outline.object())];
      outlines.add(new Outline(index, outline.points()));
    }
    outlines.sort((one, other) -> Integer.compare(one.object(), other.object()));
    return outlines;
  }
}
