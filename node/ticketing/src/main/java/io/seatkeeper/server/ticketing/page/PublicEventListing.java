package io.seatkeeper.server.ticketing.page;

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
 * @param starts when it begins; null when nobody said
 * @param zone in which its times are told
 * @param sale where its sale stands
 * @param onSaleAt when its sale opens by itself; null when it does not
 * @param leastAmount what its cheapest ticket costs with all fees, in minor units; -1 when nothing
 *     has a price
 * @param currency ISO 4217; empty for a free event
 * @param listed whether the list of shows has it
 * @param created when its event was made
 * @param changed when it was last changed, or called off
 * @param house whose it is
 */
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
    long leastAmount,
    String currency,
    boolean listed,
    Instant created,
    Instant changed,
    Letterhead house,
    LegalPages legal) {
  /** Where it takes place; empty texts for what nobody gave. */
  public record Place(String name, String street, String postalCode, String town, String country) {
    /** Nobody said where. */
    public static final Place NONE = new Place("", "", "", "", "");

    private static final List<String> TOWN_FIRST =
        List.of("GB", "IE", "US", "CA", "AU", "NZ", "IN", "ZA");

    /** The name and the town, with what there is of them. */
    String brief() {
      return name.isEmpty() || town.isEmpty() ? name + town : name + ", " + town;
    }

    /** The address in one line. */
    String whole() {
      String line =
          (TOWN_FIRST.contains(country) ? town + " " + postalCode : postalCode + " " + town)
              .strip();
      return String.join(
          ", ",
          java.util.stream.Stream.of(name, street, line).filter(part -> !part.isEmpty()).toList());
    }
  }

  /** What buyers meet. */
  public enum Sale {
    /** Nothing can be bought, and nobody said when. */
    NOT_YET,
    /** It opens by itself. */
    ANNOUNCED,
    ON_SALE,
    PAUSED,
    SOLD_OUT,
    OVER,
    /** The show does not take place. */
    CALLED_OFF
  }

  /** The text by which visitors find it. */
  SearchText searchText() {
    return SearchText.of(String.join(" ", name, subtitle, place.brief()));
  }
}
