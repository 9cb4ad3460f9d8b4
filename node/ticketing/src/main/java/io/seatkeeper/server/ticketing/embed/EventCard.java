package io.seatkeeper.server.ticketing.embed;

import static io.seatkeeper.server.ticketing.page.PageDocument.escape;

import io.seatkeeper.core.command.Prices;
import io.seatkeeper.server.ticketing.page.EventListingPage;
import io.seatkeeper.server.ticketing.page.EventListingSource.PricedListing;
import io.seatkeeper.server.ticketing.page.EventListingTexts;
import io.seatkeeper.server.ticketing.page.PublicEventListing;
import java.util.List;
import java.util.stream.Collectors;

/** One event in the embedded frame, with its ticket types and a link to its page. */
final class EventCard {
  private EventCard() {}

  static String render(PricedListing priced, EventListingTexts words) {
    PublicEventListing event = priced.listing();
    boolean onSale = event.sale() == PublicEventListing.Sale.ON_SALE;
    return """
    <article class="event"><div class="show">%s<div class="about">%s<h1>%s</h1>%s%s</div></div>
    <div class="offer">%s%s<a class="%s" href="%s">%s</a></div></article>
    """
        .formatted(
            event.picture().isEmpty()
                ? ""
                : "<img src=\"/v1/pictures/%s\" alt=\"\">".formatted(escape(event.picture())),
            line("when", words.formatDates(List.of(event))),
            escape(event.name()),
            line("subtitle", event.subtitle()),
            line("place", event.place().nameAndTown()),
            event.sale().showsPrices() ? priceList(priced.prices(), words) : "",
            line("status", onSale ? "" : words.saleStatus(event)),
            onSale ? "button primary" : "button",
            escape(EventListingPage.eventPath(event)),
            escape(onSale ? words.text("shop.getTickets") : words.text("shows.viewEvent")));
  }

  private static String priceList(Prices prices, EventListingTexts words) {
    if (prices.isFree()) {
      return line("status", words.text("shop.freeEntry"));
    }
    boolean hasFees = prices.feePerTicket() + prices.feePerOrder() > 0;
    return prices.ticketTypes().stream()
            .map(type -> priceRow(type, prices, words))
            .collect(Collectors.joining("", "<dl>", "</dl>"))
        + line("hint", hasFees ? words.text("shop.feesIncluded") : "");
  }

  private static String priceRow(Prices.TicketType type, Prices prices, EventListingTexts words) {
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
    String range =
        amounts.size() == 1
            ? amounts.getFirst()
            : words
                .text("map.priceRange")
                .replace("{least}", amounts.getFirst())
                .replace("{most}", amounts.getLast());
    return "<div><dt>%s</dt><dd>%s</dd></div>".formatted(escape(type.name()), escape(range));
  }

  static String line(String className, String text) {
    return text.isEmpty() ? "" : "<p class=\"%s\">%s</p>".formatted(className, escape(text));
  }
}
