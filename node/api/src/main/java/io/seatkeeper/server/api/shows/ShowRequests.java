package io.seatkeeper.server.api.shows;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.api.context.Requests;
import io.seatkeeper.server.api.salesrules.SaleRequests;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.FieldLimits;
import io.seatkeeper.server.json.ResponseSchema;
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
  @ApiDoc("Everything may be left out.")
  public record Show(
      @ApiDoc("A line below the name.") @FieldLimits(most = LINE) @Nullable String subtitle,
      @ApiDoc("When it begins, ISO 8601 with its offset.") @FieldLimits(least = 1, most = TIME)
          @Nullable String startsAt,
      @ApiDoc("When it ends.") @FieldLimits(least = 1, most = TIME) @Nullable String endsAt,
      @ApiDoc("When the doors open.") @FieldLimits(least = 1, most = TIME) @Nullable String doorsAt,
      @ApiDoc(
              "The venue's time zone by its IANA name. When left out: that of the sale's schedule,"
                  + " or the one that startsAt has.")
          @FieldLimits(most = 64)
          @Nullable String timeZone,
      @Nullable Place place,
      @ApiDoc("What it is about; an empty line begins a paragraph.") @Nullable String text,
      @ApiDoc("Who organises it.") @FieldLimits(most = LINE) @Nullable String organiser,
      @ApiDoc("The organiser's page, with https://.") @FieldLimits(most = ADDRESS)
          @Nullable String website,
      @ApiDoc("The youngest age that is let in.") @FieldLimits(most = 99)
          @Nullable Integer ageLimit,
      @ApiDoc("How people with disabilities get in, and whom they ask.") @FieldLimits(most = NOTES)
          @Nullable String access,
      @ApiDoc("A picture, by the name that POST /v1/pictures gave it.") @FieldLimits(most = 80)
          @Nullable String picture,
      @ApiDoc("Whether the page / lists it.") @Nullable Boolean listed,
      @ApiDoc("When the sale ends by itself.") @FieldLimits(least = 1, most = TIME)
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
  @ApiDoc
  public record Place(
      @ApiDoc("What the venue is called.") @FieldLimits(least = 1, most = LINE) String name,
      @ApiDoc("Street and number.") @FieldLimits(most = LINE) @Nullable String street,
      @ApiDoc("The postal code.") @FieldLimits(most = 20) @Nullable String postalCode,
      @ApiDoc("The town.") @FieldLimits(most = LINE) @Nullable String town,
      @ApiDoc("The country's code of two letters, ISO 3166.") @FieldLimits(most = 2)
          @Nullable String country) {}

  /** What a house says of itself. */
  @Json
  @ApiDoc("Everything may be left out.")
  public record Profile(
      @ApiDoc("What the house is called on lists, tickets and mails.") @FieldLimits(most = LINE)
          @Nullable String name,
      @ApiDoc("A JPEG or PNG of up to 200 KB, by the name that POST /v1/pictures gave it.")
          @FieldLimits(most = 80)
          @Nullable String logo,
      @ApiDoc("The country's code of two letters, ISO 3166.") @FieldLimits(most = 2)
          @Nullable String country) {
    /** Nothing is said. */
    public static final Profile NONE = new Profile(null, null, null);
  }

  /** Further dates of a show. */
  @Json
  @ApiDoc("Each date becomes an event with the same chart, prices, channels, blocks and rules.")
  public record Copies(
      @ApiDoc("One event each, at most 100 in a request.") @FieldLimits(least = 1, most = 100)
          List<CopyDate> dates,
      @ApiDoc(
              "Whether they are on sale, or announced, as the event is that they are copied from;"
                  + " drafts when left out.")
          @Nullable Boolean sameSale,
      @ApiDoc(
              "Whether they belong to the event's placement group, so that buyers can be moved from"
                  + " date to date. One shard then sells them all.")
          @Nullable Boolean sameGroup) {}

  /** A date of a show. */
  @Json
  @ApiDoc
  public record CopyDate(
      @ApiDoc("When it begins, ISO 8601 with its offset.") @FieldLimits(least = 1, most = TIME)
          String startsAt,
      @ApiDoc("The new event's key; made of the copied one's and the date when left out.")
          @FieldLimits(least = 1, most = Requests.KEY)
          @Nullable String key) {}

  /** A show as it is kept, with the event that it belongs to. */
  @Json
  @ResponseSchema
  public record KeptShow(
      @ApiDoc("The event's key.") String event,
      @ApiDoc("The event's name.") String name,
      @ApiDoc("Rises with each change; 0 when nobody has said anything.") long revision,
      Show show,
      @ApiDoc(
              "Only when the show does not take place: the organiser's word to buyers, which may be"
                  + " empty.")
          @Nullable String calledOff,
      @ApiDoc("What the house calls itself; absent where it has not said it.")
          @Nullable String house,
      @ApiDoc("The name of the house's logo among the pictures.") @Nullable String logo,
      @ApiDoc("The listed shows of the same name that are to come; absent when there are none.")
          @Nullable List<FurtherDate> otherDates) {}

  /** Another evening of the same show. */
  @Json
  @ResponseSchema
  public record FurtherDate(
      @ApiDoc("The event's key.") String event,
      @ApiDoc(value = "When it begins.", format = "date-time") String startsAt,
      @ApiDoc("In which its time is told.") String timeZone,
      @ApiDoc("Whether nothing is left.") boolean soldOut) {}

  /** The events that were made of dates. */
  @Json
  @ResponseSchema
  public record Copied(
      @ApiDoc("The new events, in the order of the dates.") List<CopiedEvent> items) {}

  /** An event that was made of a date. */
  @Json
  @ResponseSchema
  public record CopiedEvent(
      @ApiDoc("The new event's key.") String key,
      @ApiDoc(value = "When it begins.", format = "date-time") String startsAt) {}

  /** A picture that was stored. */
  @Json
  @ResponseSchema
  public record StoredPicture(
      @ApiDoc("The picture's name.") String picture, @ApiDoc("Its length.") int bytes) {}
}
