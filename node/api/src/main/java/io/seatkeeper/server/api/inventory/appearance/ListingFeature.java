package io.seatkeeper.server.api.inventory.appearance;

import io.seatkeeper.server.api.inventory.prices.PricesFeature;
import io.seatkeeper.server.api.inventory.seats.SeatsFeature;
import io.seatkeeper.server.api.inventory.shows.EventDetailsFeature;
import io.seatkeeper.server.api.inventory.shows.EventListingCache;
import io.seatkeeper.server.api.inventory.shows.EventSchedule;
import io.seatkeeper.server.api.inventory.wiring.ApiContext;
import io.seatkeeper.server.api.inventory.wiring.ApiFeature;

/** Supplies the public list of events. */
public final class ListingFeature extends ApiFeature {
  private final EventListingCache listings;

  public ListingFeature(
      ApiContext context,
      PricesFeature prices,
      SeatsFeature seats,
      EventDetailsFeature details,
      AppearanceFeature appearance) {
    listings =
        new EventListingCache(
            context.catalogue(),
            context.events(),
            context.stores(),
            context.time(),
            details.store(),
            new EventSchedule(details.store().documents()),
            details.cancellations(),
            prices.promoCodes(),
            seats.onlineSale(),
            appearance.profiles(),
            context.cells());
  }

  public EventListingCache listings() {
    return listings;
  }
}
