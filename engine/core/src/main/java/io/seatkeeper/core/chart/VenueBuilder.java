package io.seatkeeper.core.chart;

import java.util.ArrayList;
import java.util.List;
import org.agrona.collections.Object2IntHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Builds a {@link Venue} object by object. Importers report errors in users' charts beforehand, so
 * an error found here is the caller's bug and is thrown.
 */
public final class VenueBuilder {
  private final String name;
  private final List<Category> categories = new ArrayList<>();
  private final List<Zone> zones = new ArrayList<>();
  private final List<Section> sections = new ArrayList<>();
  private final List<Decoration> decorations = new ArrayList<>();
  private final List<Outline> outlines = new ArrayList<>();
  private final List<VenueObject> objects = new ArrayList<>();
  private final Object2IntHashMap<String> indexes = new Object2IntHashMap<>(-1);
  private final List<int[]> runs = new ArrayList<>();
  private int @Nullable [] objectOfSpot;

  public VenueBuilder(String name) {
    this.name = name;
  }

  /** Adds a category and returns its index. */
  public int category(Category category) {
    categories.add(category);
    return categories.size() - 1;
  }

  public void zone(Zone zone) {
    zones.add(zone);
  }

  /** Adds a section and returns its index. */
  public int section(Section section) {
    sections.add(section);
    return sections.size() - 1;
  }

  public void decoration(Decoration decoration) {
    decorations.add(decoration);
  }

  /**
   * Adds an object that has no neighbours and returns its index.
   *
   * @throws IllegalArgumentException when its label, category, section or capacity is not possible
   */
  public int object(VenueObject object) {
    if (object.label().isEmpty() || indexes.containsKey(object.label())) {
      throw new IllegalArgumentException("label missing or used twice: '" + object.label() + "'");
    }
    if (object.category() < 0 || object.category() >= categories.size()) {
      throw new IllegalArgumentException(object.label() + " has no category");
    }
    if (object.section() < 0 || object.section() >= sections.size()) {
      throw new IllegalArgumentException(object.label() + " has no section");
    }
    boolean several = object.kind() == ObjectKind.TABLE || object.kind() == ObjectKind.AREA;
    if (object.capacity() < 1 || (object.capacity() > 1 && !several) || object.distance() < 0) {
      throw new IllegalArgumentException(
          object.label() + " has an impossible capacity or distance");
    }
    indexes.put(object.label(), objects.size());
    objects.add(object);
    return objects.size() - 1;
  }

  /**
   * Adds the outline of an existing object. Outlines must be added in object order, at most one
   * each.
   *
   * @throws IllegalArgumentException when the object is missing, or it or a later one has an
   *     outline
   */
  public void outline(Outline outline) {
    int last = outlines.isEmpty() ? -1 : outlines.getLast().object();
    if (outline.object() <= last
        || outline.object() >= objects.size()
        || objects.get(outline.object()).isRemoved()) {
      throw new IllegalArgumentException("no outline may follow for object " + outline.object());
    }
    outlines.add(outline);
  }

  /**
   * Adds adjacent seats, in order.
   *
   * @throws IllegalArgumentException when one is not a seat, or {@link #object} rejects it
   */
  public void addRun(List<VenueObject> seats) {
    int start = objects.size();
    for (VenueObject seat : seats) {
      if (seat.kind() != ObjectKind.SEAT) {
        throw new IllegalArgumentException(seat.label() + " is no seat and has no neighbours");
      }
      object(seat);
    }
    if (objects.size() > start) {
      runs.add(new int[] {start, objects.size()});
    }
  }

  /**
   * Reserves the index of a removed object, whose label may have been reused. {@link
   * #setChartOrder} must be called afterwards.
   */
  public void addRemoved(VenueObject object) {
    if (!object.isRemoved()) {
      throw new IllegalArgumentException(object.label() + " is not gone");
    }
    objects.add(object);
  }

  /**
   * Sets the chart order where it differs from the index order. Call it after adding all objects.
   *
   * @param objectOfSpot the index of every object that was not removed, in chart order
   * @param runs first spot and one more than the last of each run, in order
   * @throws IllegalArgumentException when an object is missing or named twice, or a run has
   *     something else than seats
   */
  public void setChartOrder(int[] objectOfSpot, List<int[]> runs) {
    boolean[] seen = new boolean[objects.size()];
    for (int object : objectOfSpot) {
      if (object < 0 || object >= seen.length || seen[object] || objects.get(object).isRemoved()) {
        throw new IllegalArgumentException("no spot is possible for object " + object);
      }
      seen[object] = true;
    }
    if (objectOfSpot.length == 0 || objectOfSpot.length != indexes.size()) {
      throw new IllegalArgumentException("some objects have no spot");
    }
    int end = 0;
    for (int[] run : runs) {
      if (run[0] < end || run[1] <= run[0] || run[1] > objectOfSpot.length) {
        throw new IllegalArgumentException("a run lies outside of the venue");
      }
      end = run[1];
      for (int spot = run[0]; spot < end; spot++) {
        if (objects.get(objectOfSpot[spot]).kind() != ObjectKind.SEAT) {
          throw new IllegalArgumentException("only seats have neighbours");
        }
      }
    }
    this.objectOfSpot = objectOfSpot.clone();
    this.runs.clear();
    this.runs.addAll(runs);
  }

  public Venue build() {
    int[] starts = runs.stream().mapToInt(run -> run[0]).toArray();
    int[] ends = runs.stream().mapToInt(run -> run[1]).toArray();
    return new Venue(
        name,
        categories,
        zones,
        sections,
        decorations,
        outlines,
        objects,
        indexes,
        objectOfSpot,
        starts,
        ends);
  }
}
