package io.seatkeeper.core.chart;

/**
 * One sellable object of a venue.
 *
 * @param label unique in the venue, what the API calls the object
 * @param category the index of its category
 * @param section the index of its section
 * @param x across, in tenths of a drawing unit
 * @param y down, in tenths of a drawing unit
 * @param distance to the focal point, in tenths of a drawing unit; best available takes the least
 *     sum
 * @param accessible whether the place is accessible
 * @param capacity people: 1 for a seat or booth, the chairs of a whole table, the capacity of an
 *     area; 0 when the object is gone
 * @param displayedLabel what buyers read instead of the label, empty when that is the label
 * @param companion whether the seat is for who comes along with somebody in a wheelchair
 * @param restrictedView whether something stands between the place and what there is to see
 */
public record VenueObject(
    String label,
    ObjectKind kind,
    int category,
    int section,
    int x,
    int y,
    int distance,
    boolean accessible,
    int capacity,
    String displayedLabel,
    boolean companion,
    boolean restrictedView) {
  /** An object that buyers know by its label. */
  public VenueObject(
      String label,
      ObjectKind kind,
      int category,
      int section,
      int x,
      int y,
      int distance,
      boolean accessible,
      int capacity) {
    this(label, kind, category, section, x, y, distance, accessible, capacity, "", false, false);
  }

  /** Whether an earlier version of the chart had it, and this one only keeps its index. */
  public boolean isGone() {
    return capacity == 0;
  }
}
