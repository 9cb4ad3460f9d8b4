package io.seatkeeper.server.pages.listing;

import io.seatkeeper.server.api.feature.ApiContext;
import io.seatkeeper.server.api.feature.ApiFeature;
import io.seatkeeper.server.appearance.AppearanceFeature;
import io.seatkeeper.server.events.details.EventDetailsFeature;
import io.seatkeeper.server.events.details.EventSchedule;
import io.seatkeeper.server.sales.prices.PricesFeature;
import io.seatkeeper.server.sales.seats.SeatsFeature;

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
