package io.seatkeeper.core.state;

import io.seatkeeper.core.chart.Venue;

/**
 * An event's inventory counts by availability. An area counts its standing places; every other
 * object counts as one.
 *
 * @param free available
 * @param held by hold tokens and open orders
 * @param booked by orders
 * @param blocked free, but blocked or not for sale
 * @param other in a custom status
 */
public record InventoryCounts(long free, long held, long booked, long blocked, long other) {
  private static final int STATUS = 0x3F;
  private static final int WITHDRAWN = 0xC0;

  /** The counts of an event, object by object. */
  static InventoryCounts of(EventView event) {
    Venue venue = event.venue();
    InventoryCounts counts = new InventoryCounts(0, 0, 0, 0, 0);
    for (int object = 0; object < venue.objectCount(); object++) {
      if (venue.object(object).isRemoved()) {
        continue;
      }
      int state = event.stateByte(object);
      boolean withdrawn = (state & WITHDRAWN) != 0;
      if (venue.areaOf(object) >= 0) {
        int capacity = venue.object(object).capacity();
        counts =
            counts.plusArea(capacity, event.areaHeld(object), event.areaBooked(object), withdrawn);
      } else {
        counts =
            switch (state & STATUS) {
              case EventView.FREE -> counts.plusFree(1, withdrawn);
              case EventView.HELD -> counts.plus(new InventoryCounts(0, 1, 0, 0, 0));
              case EventView.BOOKED -> counts.plus(new InventoryCounts(0, 0, 1, 0, 0));
              default -> counts.plus(new InventoryCounts(0, 0, 0, 0, 1));
            };
      }
    }
    return counts;
  }

  InventoryCounts plusArea(int capacity, int areaHeld, int areaBooked, boolean withdrawn) {
    return plus(new InventoryCounts(0, areaHeld, areaBooked, 0, 0))
        .plusFree(capacity - areaHeld - areaBooked, withdrawn);
  }

  private InventoryCounts plusFree(long places, boolean withdrawn) {
    return plus(
        withdrawn
            ? new InventoryCounts(0, 0, 0, places, 0)
            : new InventoryCounts(places, 0, 0, 0, 0));
  }

  public InventoryCounts plus(InventoryCounts addend) {
    return new InventoryCounts(
        free + addend.free,
        held + addend.held,
        booked + addend.booked,
        blocked + addend.blocked,
        other + addend.other);
  }
}
