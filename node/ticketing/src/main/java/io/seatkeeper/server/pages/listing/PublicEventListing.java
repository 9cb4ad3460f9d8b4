package io.seatkeeper.server.pages.listing;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.text.Letterhead;
import io.seatkeeper.server.text.SearchText;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An event's public listing, for buyers and search engines. Missing texts are empty.
 *
 * @param event the event's key
 * @param starts null if not set
 * @param onSaleAt the scheduled start of the sale; null for none
 * @param minAmount the cheapest ticket's price with all fees, in minor units; -1 if nothing has a
 *     price
 * @param currency ISO 4217; empty for a free event
 * @param listed whether it appears in the public list
 * @param changed the time of the last change or of the cancellation
 */
@Json
public record PublicEventListing(
    String event,
    String name,
    String subtitle,
    @Nullable Instant starts,
    @Nullable Instant ends,
    @Nullable Instant doors,
    ZoneId zone,
    Place place,
    String text,
    String organiser,
    String website,
    String picture,
    Sale sale,
    @Nullable Instant onSaleAt,
    long minAmount,
    String currency,
    boolean listed,
    Instant created,
    Instant changed,
    Branding letterhead,
    LegalPages legal) {
  /** The venue's address. Missing parts are empty. */
  public record Place(String name, String street, String postalCode, String town, String country) {
    public static final Place NONE = new Place("", "", "", "", "");

    private static final List<String> TOWN_FIRST =
        List.of("GB", "IE", "US", "CA", "AU", "NZ", "IN", "ZA");

    public String nameAndTown() {
      return name.isEmpty() || town.isEmpty() ? name + town : name + ", " + town;
    }

    String fullAddress() {
      String line =
          (TOWN_FIRST.contains(country) ? town + " " + postalCode : postalCode + " " + town)
              .strip();
      return String.join(
          ", ",
          java.util.stream.Stream.of(name, street, line).filter(part -> !part.isEmpty()).toList());
    }
  }

  public enum Sale {
    /** Not on sale, and no start is scheduled. */
    NOT_YET,
    /** The sale opens at a scheduled time. */
    ANNOUNCED,
    ON_SALE,
    PAUSED,
    SOLD_OUT,
    OVER,
    CALLED_OFF;

    public boolean showsPrices() {
      return this == ON_SALE || this == ANNOUNCED;
    }
  }

  /** The text by which visitors find it. */
  SearchText searchText() {
    return SearchText.of(String.join(" ", name, subtitle, place.nameAndTown()));
  }

  /** A {@link Letterhead} without the bytes of its logo, which pages link to by name. */
  public record Branding(String name, String logo) {}
}
