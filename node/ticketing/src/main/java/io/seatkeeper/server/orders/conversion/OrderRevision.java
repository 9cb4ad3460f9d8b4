package io.seatkeeper.server.orders.conversion;

import java.util.List;

/**
 * The state of a paid order after one change.
 *
 * @param booked whether it still had seats
 * @param total in minor units
 * @param returned the number of lines returned, wholly or in part
 * @param taken the seats added
 */
record OrderRevision(
    long wallMillis, boolean booked, long total, int returned, List<AddedTickets> taken) {
  OrderRevision {
    taken = List.copyOf(taken);
  }

  record AddedTickets(int event, int object, int quantity) {}

  /** Whether the order was changed in between. */
  boolean isCorrectionOf(OrderRevision before) {
    return booked && (returned > 0 || !taken.isEmpty() || total != before.total);
  }
}
