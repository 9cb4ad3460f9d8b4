package io.seatkeeper.server.events.reports;

import io.seatkeeper.core.order.ReturnIndex;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;

/**
 * Counts an event's sold places. A ticket that is offered for return is paid and valid, although
 * its place is on sale again.
 */
public final class SoldPlaces {
  private SoldPlaces() {}

  public static long count(ShardView view, EventView event) {
    return event.counts().booked()
        + event.returnOffers().stream().filter(offer -> !isRebooked(view, offer)).count();
  }

  /** The place then counts as booked already, while its next buyer has yet to pay. */
  private static boolean isRebooked(ShardView view, ReturnIndex.Offer offer) {
    OrderView next = view.order(offer.ticket().event(), offer.ticket().buyerOrder());
    return next != null && next.state().isBooked();
  }
}
