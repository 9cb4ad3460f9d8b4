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
  static String script(List<PublicEventListing> shows, String origin) {
    JsonArray all = new JsonArray();
    shows.forEach(show -> all.add(event(show, origin)));
    // Within a script element only an end of it means anything.
    String json = all.encode().replace("<", "\\u003c");
    return "<script type=\"application/ld+json\">" + json + "</script>";
  }

  /** The Open Graph tags for link previews. */
  static String preview(PublicEventListing show, EventListingTexts texts, String origin) {
    Instant starts = show.starts();
    String when =
        starts == null
            ? ""
            : texts.day(starts, show.zone()) + ", " + texts.time(starts, show.zone());
    String about =
        Stream.of(when, show.place().brief(), PlainTextRenderer.of(show.text()))
            .filter(part -> !part.isEmpty())
            .collect(Collectors.joining(" · "));
    return meta("og:type", "website")
        + meta("og:site_name", show.house().name())
        + meta("og:title", show.name())
        + meta("og:url", origin + EventListingPage.path(show))
        + meta("og:description", about.length() > 300 ? about.substring(0, 300) : about)
        + (show.picture().isEmpty() ? "" : meta("og:image", picture(show, origin)));
  }

  private static String meta(String property, String content) {
    return content.isEmpty()
        ? ""
        : "<meta property=\"%s\" content=\"%s\">\n"
            .formatted(property, PageDocument.escape(content));
  }

  private static JsonObject event(PublicEventListing show, String origin) {
    JsonObject event =
        new JsonObject()
            .put("@context", "https://schema.org")
            .put("@type", "Event")
            .put("name", show.name())
            .put("url", origin + EventListingPage.path(show))
            .put("eventStatus", SCHEMA + status(show))
            .put("eventAttendanceMode", SCHEMA + "OfflineEventAttendanceMode");
    put(event, "startDate", time(show, show.starts()));
    put(event, "endDate", time(show, show.ends()));
    put(event, "doorTime", time(show, show.doors()));
    put(
        event,
        "description",
        show.text().isEmpty() ? show.subtitle() : PlainTextRenderer.of(show.text()));
    if (!show.picture().isEmpty()) {
      event.put("image", new JsonArray().add(picture(show, origin)));
    }
    if (!show.place().name().isEmpty()) {
      event.put("location", place(show.place()));
    }
    if (!show.organiser().isEmpty()) {
      JsonObject organiser =
          new JsonObject().put("@type", "Organization").put("name", show.organiser());
      put(organiser, "url", show.website());
      event.put("organizer", organiser);
    }
    return event.put("offers", offer(show, origin));
  }

  private static String status(PublicEventListing show) {
    return show.sale() == PublicEventListing.Sale.CALLED_OFF ? "EventCancelled" : "EventScheduled";
  }

  private static JsonObject place(PublicEventListing.Place place) {
    JsonObject address = new JsonObject().put("@type", "PostalAddress");
    put(address, "streetAddress", place.street());
    put(address, "postalCode", place.postalCode());
    put(address, "addressLocality", place.town());
    put(address, "addressCountry", place.country());
    return new JsonObject().put("@type", "Place").put("name", place.name()).put("address", address);
  }

  private static JsonObject offer(PublicEventListing show, String origin) {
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
            .put("url", origin + EventListingPage.path(show))
            .put("availability", SCHEMA + availability);
    if (show.leastAmount() >= 0 && !show.currency().isEmpty()) {
      Currency currency = Currency.getInstance(show.currency());
      offer
          .put("price", EventListingTexts.major(show.leastAmount(), currency).toPlainString())
          .put("priceCurrency", show.currency());
    }
    put(offer, "validFrom", time(show, show.onSaleAt()));
    return offer;
  }

  private static String time(PublicEventListing show, @Nullable Instant time) {
    return time == null
        ? ""
        : DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(time.atZone(show.zone()));
  }

  private static String picture(PublicEventListing show, String origin) {
    return origin + "/v1/pictures/" + show.picture();
  }

  private static void put(JsonObject object, String name, String text) {
    if (!text.isEmpty()) {
      object.put(name, text);
    }
  }
}
