package io.seatkeeper.server.api.shows;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.api.ask.Requests;
import io.seatkeeper.server.api.terms.SaleRequests;
import io.seatkeeper.server.json.Answered;
import io.seatkeeper.server.json.Bounds;
import io.seatkeeper.server.json.Says;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The bodies that say what a show is about. */
public final class ShowRequests {
  static final int TIME = SaleRequests.TIME;
  public static final int LINE = 200;
  public static final int NOTES = 1000;
  public static final int ADDRESS = 500;

  private ShowRequests() {}

  /** What people read of a show besides its name. */
  @Json
  @Says("Everything may be left out.")
  public record Show(
      @Says("A line below the name.") @Bounds(most = LINE) @Nullable String subtitle,
      @Says("When it begins, ISO 8601 with its offset.") @Bounds(least = 1, most = TIME)
          @Nullable String startsAt,
      @Says("When it ends.") @Bounds(least = 1, most = TIME) @Nullable String endsAt,
      @Says("When the doors open.") @Bounds(least = 1, most = TIME) @Nullable String doorsAt,
      @Says(
              "The venue's time zone by its IANA name. When left out: that of the sale's schedule,"
                  + " or the one that startsAt has.")
          @Bounds(most = 64)
          @Nullable String timeZone,
      @Nullable Place place,
      @Says("What it is about; an empty line begins a paragraph.") @Nullable String text,
      @Says("Who organises it.") @Bounds(most = LINE) @Nullable String organiser,
      @Says("The organiser's page, with https://.") @Bounds(most = ADDRESS)
          @Nullable String website,
      @Says("The youngest age that is let in.") @Bounds(most = 99) @Nullable Integer ageLimit,
      @Says("How people with disabilities get in, and whom they ask.") @Bounds(most = NOTES)
          @Nullable String access,
      @Says("A picture, by the name that POST /v1/pictures gave it.") @Bounds(most = 80)
          @Nullable String picture,
      @Says("Whether the page / lists it.") @Nullable Boolean listed,
      @Says("When the sale ends by itself.") @Bounds(least = 1, most = TIME)
          @Nullable String saleEndsAt) {
    /** Nothing is said. */
    public static final Show NONE =
        new Show(
            null, null, null, null, null, null, null, null, null, null, null, null, null, null);

    /** The same with the venue's time zone. */
    Show in(String zone) {
      return at(startsAt, endsAt, doorsAt, zone, saleEndsAt);
    }

    /** The same at other times. */
    Show at(
        @Nullable String starts,
        @Nullable String ends,
        @Nullable String doors,
        @Nullable String zone,
        @Nullable String saleEnds) {
      return new Show(
          subtitle, starts, ends, doors, zone, place, text, organiser, website, ageLimit, access,
          picture, listed, saleEnds);
    }
  }

  /** Where a show takes place. */
  @Json
  @Says
  public record Place(
      @Says("What the venue is called.") @Bounds(least = 1, most = LINE) String name,
      @Says("Street and number.") @Bounds(most = LINE) @Nullable String street,
      @Says("The postal code.") @Bounds(most = 20) @Nullable String postalCode,
      @Says("The town.") @Bounds(most = LINE) @Nullable String town,
      @Says("The country's code of two letters, ISO 3166.") @Bounds(most = 2)
          @Nullable String country) {}

  /** What a house says of itself. */
  @Json
  @Says("Everything may be left out.")
  public record Profile(
      @Says("What the house is called on lists, tickets and mails.") @Bounds(most = LINE)
          @Nullable String name,
      @Says("A JPEG or PNG of up to 200 KB, by the name that POST /v1/pictures gave it.")
          @Bounds(most = 80)
          @Nullable String logo,
      @Says("The country's code of two letters, ISO 3166.") @Bounds(most = 2)
          @Nullable String country) {
    /** Nothing is said. */
    public static final Profile NONE = new Profile(null, null, null);
  }

  /** Further dates of a show. */
  @Json
  @Says("Each date becomes an event with the same chart, prices, channels, blocks and rules.")
  public record Copies(
      @Says("One event each, at most 100 in a request.") @Bounds(least = 1, most = 100)
          List<CopyDate> dates,
      @Says(
              "Whether they are on sale, or announced, as the event is that they are copied from;"
                  + " drafts when left out.")
          @Nullable Boolean sameSale,
      @Says(
              "Whether they belong to the event's placement group, so that buyers can be moved from"
                  + " date to date. One shard then sells them all.")
          @Nullable Boolean sameGroup) {}

  /** A date of a show. */
  @Json
  @Says
  public record CopyDate(
      @Says("When it begins, ISO 8601 with its offset.") @Bounds(least = 1, most = TIME)
          String startsAt,
      @Says("The new event's key; made of the copied one's and the date when left out.")
          @Bounds(least = 1, most = Requests.KEY)
          @Nullable String key) {}

  /** A show as it is kept, with the event that it belongs to. */
  @Json
  @Answered
  public record KeptShow(
      @Says("The event's key.") String event,
      @Says("The event's name.") String name,
      @Says("Rises with each change; 0 when nobody has said anything.") long revision,
      Show show,
      @Says(
              "Only when the show does not take place: the organiser's word to buyers, which may be"
                  + " empty.")
          @Nullable String calledOff,
      @Says("What the house calls itself; absent where it has not said it.") @Nullable String house,
      @Says("The name of the house's logo among the pictures.") @Nullable String logo,
      @Says("The listed shows of the same name that are to come; absent when there are none.")
          @Nullable List<FurtherDate> otherDates) {}

  /** Another evening of the same show. */
  @Json
  @Answered
  public record FurtherDate(
      @Says("The event's key.") String event,
      @Says(value = "When it begins.", format = "date-time") String startsAt,
      @Says("In which its time is told.") String timeZone,
      @Says("Whether nothing is left.") boolean soldOut) {}

  /** The events that were made of dates. */
  @Json
  @Answered
  public record Copied(
      @Says("The new events, in the order of the dates.") List<CopiedEvent> items) {}

  /** An event that was made of a date. */
  @Json
  @Answered
  public record CopiedEvent(
      @Says("The new event's key.") String key,
      @Says(value = "When it begins.", format = "date-time") String startsAt) {}

  /** A picture that was stored. */
  @Json
  @Answered
  public record StoredPicture(
      @Says("The picture's name.") String picture, @Says("Its length.") int bytes) {}
}
