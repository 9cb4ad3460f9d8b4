package io.seatkeeper.server.ticketing.receipt;

import java.util.List;

/**
 * The state of a paid order after one change.
 *
 * @param booked whether it still had places
 * @param total what it cost then, in minor units
 * @param returned how many of its lines were given back, wholly or in part
 * @param taken places that it got
 */
public record OrderRevision(
    long wallMillis, boolean booked, long total, int returned, List<Taken> taken) {
  public OrderRevision {
    taken = List.copyOf(taken);
  }

  /** Tickets for an object that an order got. */
  public record Taken(int event, int object, int quantity) {}

  /** Whether the order was changed in between. */
  boolean isCorrectionOf(OrderRevision before) {
    return booked && (returned > 0 || !taken.isEmpty() || total != before.total);
  }
}
