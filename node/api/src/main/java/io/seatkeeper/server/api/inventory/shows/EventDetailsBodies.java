package io.seatkeeper.server.api.inventory.shows;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.api.inventory.context.CommonRequests;
import io.seatkeeper.server.api.inventory.salesrules.SaleRequests;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.FieldLimits;
import io.seatkeeper.server.json.ResponseSchema;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The request and response bodies of event details. */
public final class EventDetailsBodies {
  static final int TIME = SaleRequests.TIME;
  public static final int LINE = 200;
  public static final int NOTES = 1000;
  public static final int ADDRESS = 500;

  private EventDetailsBodies() {}

  /** An event's public details, apart from its name. */
  @Json
  @ApiDoc("All fields are optional.")
  public record Show(
      @ApiDoc("The subtitle.") @FieldLimits(most = LINE) @Nullable String subtitle,
      @ApiDoc("The start time, in ISO 8601 with an offset.") @FieldLimits(least = 1, most = TIME)
          @Nullable String startsAt,
      @ApiDoc("The end time.") @FieldLimits(least = 1, most = TIME) @Nullable String endsAt,
      @ApiDoc("When the doors open.") @FieldLimits(least = 1, most = TIME) @Nullable String doorsAt,
      @ApiDoc(
              "The venue's IANA time zone; defaults to that of the sale schedule, or else to the"
                  + " offset of startsAt.")
          @FieldLimits(most = 64)
          @Nullable String timeZone,
      @Nullable Place place,
      @ApiDoc("The description. A blank line starts a new paragraph.") @Nullable String text,
      @ApiDoc("The organiser's name.") @FieldLimits(most = LINE) @Nullable String organiser,
      @ApiDoc("The organiser's website, with https://.") @FieldLimits(most = ADDRESS)
          @Nullable String website,
      @ApiDoc("The minimum age.") @FieldLimits(most = 99) @Nullable Integer ageLimit,
      @ApiDoc("Access information and a contact for disabled visitors.") @FieldLimits(most = NOTES)
          @Nullable String access,
      @ApiDoc("A picture name returned by POST /v1/pictures.") @FieldLimits(most = 80)
          @Nullable String picture,
      @ApiDoc("Whether the event is listed on the home page (/).") @Nullable Boolean listed,
      @ApiDoc("When the sale ends automatically.") @FieldLimits(least = 1, most = TIME)
          @Nullable String saleEndsAt) {
    public static final Show NONE =
        new Show(
            null, null, null, null, null, null, null, null, null, null, null, null, null, null);

    Show in(String zone) {
      return at(startsAt, endsAt, doorsAt, zone, saleEndsAt);
    }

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

  /** A venue's name and address. */
  @Json
  @ApiDoc
  public record Place(
      @ApiDoc("The venue's name.") @FieldLimits(least = 1, most = LINE) String name,
      @ApiDoc("Street and number.") @FieldLimits(most = LINE) @Nullable String street,
      @ApiDoc("The postal code.") @FieldLimits(most = 20) @Nullable String postalCode,
      @ApiDoc("The town.") @FieldLimits(most = LINE) @Nullable String town,
      @ApiDoc("The two-letter ISO 3166 country code.") @FieldLimits(most = 2)
          @Nullable String country) {}

  /** An organiser's public profile. */
  @Json
  @ApiDoc("All fields are optional.")
  public record Profile(
      @ApiDoc("The organiser's name in listings, tickets and emails.") @FieldLimits(most = LINE)
          @Nullable String name,
      @ApiDoc("A JPEG or PNG of up to 200 KB, by the name that POST /v1/pictures returned.")
          @FieldLimits(most = 80)
          @Nullable String logo,
      @ApiDoc("The two-letter ISO 3166 country code.") @FieldLimits(most = 2)
          @Nullable String country) {
    public static final Profile NONE = new Profile(null, null, null);
  }

  /** Further dates of a show. */
  @Json
  @ApiDoc("Each date becomes an event with the same chart, prices, channels, blocks and rules.")
  public record Copies(
      @ApiDoc("One event per date, at most 100 per request.") @FieldLimits(least = 1, most = 100)
          List<CopyDate> dates,
      @ApiDoc(
              "Whether the copies are on sale or scheduled like the original event. By default they"
                  + " are drafts.")
          @Nullable Boolean sameSale,
      @ApiDoc(
              "Whether the copies join the event's placement group, so that buyers can be moved"
                  + " between dates. One shard then sells them all.")
          @Nullable Boolean sameGroup) {}

  /** A date of a show. */
  @Json
  @ApiDoc
  public record CopyDate(
      @ApiDoc("The start time, in ISO 8601 with an offset.") @FieldLimits(least = 1, most = TIME)
          String startsAt,
      @ApiDoc("The new event's key; defaults to one derived from the original key and the date.")
          @FieldLimits(least = 1, most = CommonRequests.KEY)
          @Nullable String key) {}

  /** Another date of the same show. */
  @Json
  @ResponseSchema
  public record FurtherDate(
      @ApiDoc("The event's key.") String event,
      @ApiDoc(value = "The start time.", format = "date-time") String startsAt,
      @ApiDoc("The time zone for displaying the start time.") String timeZone,
      @ApiDoc("Whether it is sold out.") boolean soldOut) {}

  /** The events created for additional dates. */
  @Json
  @ResponseSchema
  public record Copied(
      @ApiDoc("The new events, in the order of the dates.") List<CopiedEvent> items) {}

  /** An event created for an additional date. */
  @Json
  @ResponseSchema
  public record CopiedEvent(
      @ApiDoc("The new event's key.") String key,
      @ApiDoc(value = "The start time.", format = "date-time") String startsAt) {}

  /** A picture that was stored. */
  @Json
  @ResponseSchema
  public record StoredPicture(
      @ApiDoc("The picture's name.") String picture, @ApiDoc("The file size.") int bytes) {}
}
