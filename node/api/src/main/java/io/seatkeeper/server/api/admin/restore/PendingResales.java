package io.seatkeeper.server.api.admin.restore;

import io.seatkeeper.core.codec.OrderCodec;
import io.seatkeeper.core.order.ReturnIndex.Offer;
import io.seatkeeper.core.order.TicketChange;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.server.api.inventory.quarantine.LaterSale;
import io.seatkeeper.server.api.inventory.quarantine.LaterSale.LaterOrder;
import io.seatkeeper.server.api.inventory.quarantine.LaterSale.LaterPlace;
import java.util.ArrayList;
import java.util.List;

/** Finds the other party to the resale of a pending sale's ticket. */
final class PendingResales {
  private PendingResales() {}

  /**
   * The orders whose returned tickets a sale takes. Applying it before them would resell those
   * tickets again, and make a refund due that has been made.
   */
  static List<String> sellersTo(ShardView shard, LaterSale sale) {
    List<Offer> offers = new ArrayList<>();
    for (LaterPlace place : sale.places()) {
      EventView event = WithheldSeats.eventOf(shard, place);
      if (event != null && place.after() > 0) {
        event.returnOffers(place.object(), true).stream()
            .filter(offer -> offer.ticket().buyerOrder().equals(sale.reference()))
            .forEach(offers::add);
        // An unclaimed standing place was resold when it was withheld.
        if (!WithheldSeats.isArea(shard, place)) {
          offers.addAll(event.returnOffers(place.object(), false));
        }
      }
    }
    return offers.stream().map(Offer::order).toList();
  }

  /**
   * The unpaid orders that have booked a ticket which a sale still offers to others. Applying the
   * sale would drop their claim, and resell the ticket before it is paid.
   */
  static List<String> unpaidBuyersFrom(ShardView shard, LaterSale sale) {
    OrderView order = shard.order(sale.event(), sale.reference());
    LaterOrder later = sale.order();
    if (order == null || later == null) {
      return List.of();
    }
    List<String> buyers = new ArrayList<>();
    for (TicketChange ticket : order.annotations().tickets().offeredTickets()) {
      String buyer = ticket.buyerOrder();
      EventView event = shard.event(ticket.event());
      if (!buyer.isEmpty() && event != null && event.bookedBy(ticket.object(), buyer) > 0) {
        TicketChange laterOffer =
            OrderCodec.decode(later.bytes())
                .annotations()
                .tickets()
                .offerOf(ticket.event(), ticket.object(), ticket.ordinal());
        if (laterOffer != null && !laterOffer.buyerOrder().equals(buyer)) {
          buyers.add(buyer);
        }
      }
    }
    return buyers;
  }
}
