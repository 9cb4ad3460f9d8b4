package io.seatkeeper.server.pages.embed;

import io.seatkeeper.core.command.Prices;
import io.seatkeeper.server.pages.listing.EventListingPage;
import io.seatkeeper.server.pages.listing.EventListingSource.PricedListing;
import io.seatkeeper.server.pages.listing.EventListingTexts;
import io.seatkeeper.server.pages.listing.PublicEventListing;
import java.util.List;

/** One event in the embedded frame, with its ticket types and a link to its page. */
record EventCard(
    String url,
    String picture,
    String when,
    String name,
    String subtitle,
    String place,
    boolean onSale,
    String status,
    boolean showsPrices,
    boolean free,
    boolean hasFees,
    List<PriceRow> prices) {
  record PriceRow(String ticketType, String range) {}

  static EventCard of(PricedListing priced, EventListingTexts words) {
    PublicEventListing event = priced.listing();
    Prices prices = priced.prices();
    return new EventCard(
        EventListingPage.eventPath(event),
        event.picture(),
        words.formatDates(List.of(event)),
        event.name(),
        event.subtitle(),
        event.place().nameAndTown(),
        event.sale() == PublicEventListing.Sale.ON_SALE,
        words.saleStatus(event),
        event.sale().showsPrices(),
        prices.isFree(),
        prices.feePerTicket() + prices.feePerOrder() > 0,
        prices.ticketTypes().stream()
            .map(type -> new PriceRow(type.name(), priceRange(type, prices, words)))
            .filter(row -> !row.range().isEmpty())
            .toList());
  }

  /** Empty if the type has no price. */
  private static String priceRange(Prices.TicketType type, Prices prices, EventListingTexts words) {
    List<String> amounts =
        prices.prices().stream()
            .filter(price -> price.ticketType().equals(type.key()))
            .map(price -> prices.withFees(price.amount()))
            .sorted()
            .distinct()
            .map(amount -> words.formatPrice(amount, prices.currency()))
            .toList();
    if (amounts.isEmpty()) {
      return "";
    }
    return amounts.size() == 1
        ? amounts.getFirst()
        : words
            .text("map.priceRange")
            .replace("{least}", amounts.getFirst())
            .replace("{most}", amounts.getLast());
  }
}
