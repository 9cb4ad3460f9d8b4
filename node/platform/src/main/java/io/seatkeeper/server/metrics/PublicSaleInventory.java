package io.seatkeeper.server.metrics;

import io.seatkeeper.core.command.SaleState;
import io.seatkeeper.core.state.EventView;

/**
 * An event's remaining inventory for the general public; zero while it is not on sale. Seats in a
 * channel do not count: an event whose available seats are all in channels is sold out for most
 * buyers.
 *
 * @param free to be had now
 * @param held to be had when a hold ends
 */
public record PublicSaleInventory(long free, long held) {
  static final PublicSaleInventory NONE = new PublicSaleInventory(0, 0);

  public static PublicSaleInventory of(EventView event) {
    return event.sale().state() == SaleState.ON_SALE
        ? new PublicSaleInventory(event.freeToPublic(), event.counts().held())
        : NONE;
  }

  /**
   * Whether enough inventory remains that demand should lead to sales. With nothing available, a
   * few holds mean a normal sell-out, whereas many mean that nobody can pay.
   */
  public boolean hasSignificantStock(long bookedCount) {
    return free > 0 || held > bookedCount / 10;
  }

  PublicSaleInventory plus(PublicSaleInventory other) {
    return new PublicSaleInventory(free + other.free, held + other.held);
  }
}
