package io.seatkeeper.server.ticketing.page;

import io.seatkeeper.server.text.PlainTextRenderer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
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

  /** A script element with the shows as structured data; it runs nothing. */
  static String jsonLdScript(List<PublicEventListing> shows, String origin) {
    JsonArray all = new JsonArray();
    shows.forEach(show -> all.add(eventJson(show, origin)));
    // Within a script element only an end of it means anything.
    String json = all.encode().replace("<", "\\u003c");
    return "<script type=\"application/ld+json\">" + json + "</script>";
  }

  /** The Open Graph tags for link previews. */
  static String openGraphTags(PublicEventListing show, EventListingTexts texts, String origin) {
    Instant starts = show.starts();
    String when =
        starts == null
            ? ""
            : texts.formatDay(starts, show.zone()) + ", " + texts.formatTime(starts, show.zone());
    String about =
        Stream.of(when, show.place().nameAndTown(), PlainTextRenderer.render(show.text()))
            .filter(part -> !part.isEmpty())
            .collect(Collectors.joining(" · "));
    return metaTag("og:type", "website")
        + metaTag("og:site_name", show.letterhead().name())
        + metaTag("og:title", show.name())
        + metaTag("og:url", origin + EventListingPage.eventPath(show))
        + metaTag("og:description", about.length() > 300 ? about.substring(0, 300) : about)
        + (show.picture().isEmpty() ? "" : metaTag("og:image", pictureUrl(show, origin)));
  }

  private static String metaTag(String property, String content) {
    return content.isEmpty()
        ? ""
        : "<meta property=\"%s\" content=\"%s\">\n"
            .formatted(property, PageDocument.escape(content));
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
        show.text().isEmpty() ? show.subtitle() : PlainTextRenderer.render(show.text()));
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
      Currency currency = Currency.getInstance(show.currency());
      offer
          .put("price", EventListingTexts.toMajorUnits(show.minAmount(), currency).toPlainString())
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
