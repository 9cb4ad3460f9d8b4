package io.seatkeeper.core.chart;

import java.util.Arrays;
import java.util.List;
import org.agrona.collections.Object2IntHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The engine's model of a seating chart: immutable, with objects numbered from 0 in a fixed order.
 *
 * <p>An object keeps its index in every later chart version that {@link
 * IndexPreservingVenueRevision renews} this one. Its <em>spot</em> is its position in chart order,
 * which equals the index unless the venue was renewed. An object removed from a renewed venue is
 * <em>gone</em>: it has an index but no spot.
 *
 * <p>Seats are adjacent only within a <em>run</em>: a row, or the part of a row between aisles. A
 * run's objects have consecutive spots. Objects outside runs (tables, booths, areas) have no
 * neighbours.
 */
public final class Venue {
  private final String name;
  private final List<Category> categories;
  private final List<Zone> zones;
  private final List<Section> sections;
  private final List<Decoration> decorations;
  private final List<Outline> outlines;
  private final VenueObject[] objects;
  private final int[] runStarts;
  private final int[] runEnds;
  private final int[] runOfSpot;
  private final int @Nullable [] objectOfSpot;
  private final int @Nullable [] spotOfObject;
  private final int[] areaOfObject;
  private final int[] objectOfArea;
  private final Object2IntHashMap<String> objectByLabel;
  private final long seatCount;

  Venue(
      String name,
      List<Category> categories,
      List<Zone> zones,
      List<Section> sections,
      List<Decoration> decorations,
      List<Outline> outlines,
      List<VenueObject> objects,
      Object2IntHashMap<String> objectByLabel,
      int @Nullable [] objectOfSpot,
      int[] runStarts,
      int[] runEnds) {
    this.name = name;
    this.categories = List.copyOf(categories);
    this.zones = List.copyOf(zones);
    this.sections = List.copyOf(sections);
    this.decorations = List.copyOf(decorations);
    this.outlines = List.copyOf(outlines);
    this.objects = objects.toArray(new VenueObject[0]);
    this.objectByLabel = new Object2IntHashMap<>(objectByLabel);
    this.runStarts = runStarts;
    this.runEnds = runEnds;
    this.objectOfSpot = objectOfSpot;
    this.spotOfObject =
        objectOfSpot == null ? null : invertSpots(objectOfSpot, this.objects.length);
    this.runOfSpot = new int[spotCount()];
    Arrays.fill(runOfSpot, -1);
    for (int run = 0; run < runStarts.length; run++) {
      Arrays.fill(runOfSpot, runStarts[run], runEnds[run], run);
    }
    this.areaOfObject = new int[this.objects.length];
    int[] areas = new int[this.objects.length];
    int areaCount = 0;
    for (int object = 0; object < this.objects.length; object++) {
      areaOfObject[object] = -1;
      if (this.objects[object].kind() == ObjectKind.AREA) {
        areaOfObject[object] = areaCount;
        areas[areaCount++] = object;
      }
    }
    this.objectOfArea = Arrays.copyOf(areas, areaCount);
    this.seatCount = countSeats(this.objects);
  }

  private static int[] invertSpots(int[] objectOfSpot, int objects) {
    int[] spots = new int[objects];
    Arrays.fill(spots, -1);
    for (int spot = 0; spot < objectOfSpot.length; spot++) {
      spots[objectOfSpot[spot]] = spot;
    }
    return spots;
  }

  public String name() {
    return name;
  }

  public List<Category> categories() {
    return categories;
  }

  public List<Zone> zones() {
    return zones;
  }

  public List<Section> sections() {
    return sections;
  }

  public List<Decoration> decorations() {
    return decorations;
  }

  /** The outlines in object order; at most one per object. */
  public List<Outline> outlines() {
    return outlines;
  }

  /** The number of indexes, including those of removed objects. An area is one object. */
  public int objectCount() {
    return objects.length;
  }

  public VenueObject object(int index) {
    return objects[index];
  }

  /** The number of objects, excluding removed ones. */
  public int spotCount() {
    return objectOfSpot == null ? objects.length : objectOfSpot.length;
  }

  /** The index of the object at a spot from 0 to {@code spotCount() - 1}. */
  public int objectAt(int spot) {
    return objectOfSpot == null ? spot : objectOfSpot[spot];
  }

  /** The spot of the object with an index, or -1 when it is gone. */
  public int spotOf(int object) {
    return spotOfObject == null ? object : spotOfObject[object];
  }

  public VenueObject objectAtSpot(int spot) {
    return objects[objectAt(spot)];
  }

  /**
   * Whether its indexes are those of an earlier version, so that they may differ from the spots.
   */
  public boolean hasInheritedIndexes() {
    return objectOfSpot != null;
  }

  /** The index of the object with a label, or -1. */
  public int indexOf(String label) {
    return objectByLabel.getValue(label);
  }

  /** The index of the category with a key, or -1. */
  public int categoryIndexOf(String key) {
    for (int category = 0; category < categories.size(); category++) {
      if (categories.get(category).key().equals(key)) {
        return category;
      }
    }
    return -1;
  }

  /** The index of the section with a label, or -1. */
  public int sectionIndexOf(String label) {
    for (int section = 0; section < sections.size(); section++) {
      if (sections.get(section).label().equals(label)) {
        return section;
      }
    }
    return -1;
  }

  public boolean hasZone(String key) {
    return zones.stream().anyMatch(zone -> zone.key().equals(key));
  }

  public int runCount() {
    return runStarts.length;
  }

  /** The first spot of a run. */
  public int runStart(int run) {
    return runStarts[run];
  }

  /** One more than the last spot of a run. */
  public int runEnd(int run) {
    return runEnds[run];
  }

  /** The run a spot belongs to, or -1. */
  public int runAt(int spot) {
    return runOfSpot[spot];
  }

  public int areaCount() {
    return objectOfArea.length;
  }

  /** An area's number among the areas, or -1 when the object is none. */
  public int areaOf(int object) {
    return areaOfObject[object];
  }

  /** The object of the area with a number from 0 to {@code areaCount() - 1}. */
  public int objectOfArea(int area) {
    return objectOfArea[area];
  }

  public boolean hasDisplayedLabels() {
    return sections.stream().anyMatch(section -> !section.displayedLabel().isEmpty())
        || Arrays.stream(objects).anyMatch(object -> !object.displayedLabel().isEmpty());
  }

  public boolean hasCompanions() {
    return Arrays.stream(objects).anyMatch(VenueObject::companion);
  }

  /** Whether any place has a restricted view, or any decoration is more than a rectangle. */
  public boolean hasRestrictedViewsOrPolygons() {
    return Arrays.stream(objects).anyMatch(VenueObject::restrictedView)
        || decorations.stream().anyMatch(decoration -> !decoration.corners().isEmpty());
  }

  /** The capacity in people, counting every chair of every table. */
  public long totalCapacity() {
    long people = 0;
    for (VenueObject object : objects) {
      people += object.capacity();
    }
    return people;
  }

  /** The number of tickets: an area counts its capacity, any other object 1. */
  public long seatCount() {
    return seatCount;
  }

  private static long countSeats(VenueObject[] objects) {
    long seats = 0;
    for (VenueObject object : objects) {
      seats += object.kind() == ObjectKind.AREA ? object.capacity() : object.isRemoved() ? 0 : 1;
    }
    return seats;
  }
}
