package io.seatkeeper.server.pages.listing;

import io.seatkeeper.server.text.Markdown;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.Currency;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An event's metadata for search engines and link previews: schema.org events, and Open Graph. */
final class StructuredEventData {
  private static final String SCHEMA = "https://schema.org/";

  private StructuredEventData() {}

  record Property(String key, String value) {}

  /** The shows as structured data, safe to insert into a script element without escaping. */
  static String jsonLd(List<PublicEventListing> shows, String origin) {
    JsonArray all = new JsonArray();
    shows.forEach(show -> all.add(eventJson(show, origin)));
    // Browsers decode no entities in a script element, and only "<" can end it.
    return all.encode().replace("<", "\\u003c");
  }

  /** The Open Graph properties for link previews. */
  static List<Property> openGraph(PublicEventListing show, EventListingTexts texts, String origin) {
    Instant starts = show.starts();
    String when =
        starts == null
            ? ""
            : texts.formatDay(starts, show.zone()) + ", " + texts.formatTime(starts, show.zone());
    String about =
        Stream.of(when, show.place().nameAndTown(), Markdown.toPlainText(show.text()))
            .filter(part -> !part.isEmpty())
            .collect(Collectors.joining(" · "));
    return Stream.of(
            new Property("type", "website"),
            new Property("site_name", show.letterhead().name()),
            new Property("title", show.name()),
            new Property("url", origin + EventListingPage.eventPath(show)),
            new Property("description", about.length() > 300 ? about.substring(0, 300) : about),
            new Property("image", show.picture().isEmpty() ? "" : pictureUrl(show, origin)))
        .filter(property -> !property.value().isEmpty())
        .toList();
  }

  private static JsonObject eventJson(PublicEventListing show, String origin) {
    JsonObject event =
        new JsonObject()
            .put("@context", "https://schema.org")
            .put("@type", "Event")
            .put("name", show.name())
            .put("url", origin + EventListingPage.eventPath(show))
            .put("eventStatus", SCHEMA + status(show))
            .put("eventAttendanceMode", SCHEMA + "OfflineEventAttendanceMode");
    putIfNotEmpty(event, "startDate", isoTime(show, show.starts()));
    putIfNotEmpty(event, "endDate", isoTime(show, show.ends()));
    putIfNotEmpty(event, "doorTime", isoTime(show, show.doors()));
    putIfNotEmpty(
        event,
        "description",
        show.text().isEmpty() ? show.subtitle() : Markdown.toPlainText(show.text()));
    if (!show.picture().isEmpty()) {
      event.put("image", new JsonArray().add(pictureUrl(show, origin)));
    }
    if (!show.place().name().isEmpty()) {
      event.put("location", placeJson(show.place()));
    }
    if (!show.organiser().isEmpty()) {
      JsonObject organiser =
          new JsonObject().put("@type", "Organization").put("name", show.organiser());
      putIfNotEmpty(organiser, "url", show.website());
      event.put("organizer", organiser);
    }
    return event.put("offers", offerJson(show, origin));
  }

  private static String status(PublicEventListing show) {
    return show.sale() == PublicEventListing.Sale.CALLED_OFF ? "EventCancelled" : "EventScheduled";
  }

  private static JsonObject placeJson(PublicEventListing.Place place) {
    JsonObject address = new JsonObject().put("@type", "PostalAddress");
    putIfNotEmpty(address, "streetAddress", place.street());
    putIfNotEmpty(address, "postalCode", place.postalCode());
    putIfNotEmpty(address, "addressLocality", place.town());
    putIfNotEmpty(address, "addressCountry", place.country());
    return new JsonObject().put("@type", "Place").put("name", place.name()).put("address", address);
  }

  private static JsonObject offerJson(PublicEventListing show, String origin) {
    String availability =
        switch (show.sale()) {
          case ON_SALE -> "InStock";
          case SOLD_OUT, OVER, CALLED_OFF -> "SoldOut";
          case ANNOUNCED -> "PreOrder";
          case NOT_YET, PAUSED -> "OutOfStock";
        };
    JsonObject offer =
        new JsonObject()
            .put("@type", "Offer")
            .put("url", origin + EventListingPage.eventPath(show))
            .put("availability", SCHEMA + availability);
    if (show.minAmount() >= 0 && !show.currency().isEmpty()) {
      int digits = Currency.getInstance(show.currency()).getDefaultFractionDigits();
      offer
          .put("price", BigDecimal.valueOf(show.minAmount(), digits).toPlainString())
          .put("priceCurrency", show.currency());
    }
    putIfNotEmpty(offer, "validFrom", isoTime(show, show.onSaleAt()));
    return offer;
  }

  private static String isoTime(PublicEventListing show, @Nullable Instant time) {
    return time == null
        ? ""
        : DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(time.atZone(show.zone()));
  }

  private static String pictureUrl(PublicEventListing show, String origin) {
    return origin + "/v1/pictures/" + show.picture();
  }

  private static void putIfNotEmpty(JsonObject object, String name, String text) {
    if (!text.isEmpty()) {
      object.put(name, text);
    }
  }
}
