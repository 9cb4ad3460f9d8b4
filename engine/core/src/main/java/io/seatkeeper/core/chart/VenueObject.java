package io.seatkeeper.core.chart;

/**
 * One sellable object of a venue.
 *
 * @param label its name in the API; unique in the venue
 * @param category the index of its category
 * @param section the index of its section
 * @param x across, in tenths of a drawing unit
 * @param y down, in tenths of a drawing unit
 * @param distance to the focal point, in tenths of a drawing unit; best available takes the least
 *     sum
 * @param capacity people: 1 for a seat or booth, the chairs of a whole table, the capacity of an
 *     area; 0 when the object is gone
 * @param displayedLabel shown to buyers instead of the label; empty for none
 * @param companion whether the seat is for a wheelchair user's companion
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

  /** Whether the object was removed from the chart, and only its index remains. */
  public boolean isRemoved() {
    return capacity == 0;
  }
}
