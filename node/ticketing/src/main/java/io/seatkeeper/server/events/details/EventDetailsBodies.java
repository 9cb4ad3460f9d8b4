package io.seatkeeper.server.events.details;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.api.bodies.ApiTimes;
import io.seatkeeper.server.api.bodies.CommonRequests;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.FieldLimits;
import io.seatkeeper.server.json.ResponseSchema;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The request and response bodies of event details. */
public final class EventDetailsBodies {
  static final int MAX_TIME = ApiTimes.MAX_TIME;
  public static final int MAX_LINE = 200;
  public static final int MAX_NOTES = 1000;
  public static final int MAX_URL = 500;
  public static final String NOTIFY_BUYERS =
      "Whether buyers, ticket holders and waiting fans are emailed about a new start, door time or"
          + " venue. Defaults to true.";
  static final String ALLOW_SAME_TIME =
      "Whether a date may start at the same time as another of its run, as in a second hall.";

  private EventDetailsBodies() {}

  /** An event's public details, apart from its name. */
  @Json
  @ApiDoc("All fields are optional.")
  public record Show(
      @ApiDoc("The subtitle.") @FieldLimits(max = MAX_LINE) @Nullable String subtitle,
      @ApiDoc("The start time, in ISO 8601 with an offset.") @FieldLimits(min = 1, max = MAX_TIME)
          @Nullable String startsAt,
      @ApiDoc("The end time.") @FieldLimits(min = 1, max = MAX_TIME) @Nullable String endsAt,
      @ApiDoc("When the doors open.") @FieldLimits(min = 1, max = MAX_TIME)
          @Nullable String doorsAt,
      @ApiDoc(
              "The venue's IANA time zone; defaults to that of the sale schedule, or else to the"
                  + " offset of startsAt.")
          @FieldLimits(max = 64)
          @Nullable String timeZone,
      @Nullable Place place,
      @ApiDoc("The description. A blank line starts a new paragraph.") @Nullable String text,
      @ApiDoc("The organiser's name.") @FieldLimits(max = MAX_LINE) @Nullable String organiser,
      @ApiDoc("The organiser's website, with https://.") @FieldLimits(max = MAX_URL)
          @Nullable String website,
      @ApiDoc("The minimum age.") @FieldLimits(max = 99) @Nullable Integer ageLimit,
      @ApiDoc("Access information and a contact for disabled visitors.")
          @FieldLimits(max = MAX_NOTES)
          @Nullable String access,
      @ApiDoc("A picture name returned by POST /v1/pictures.") @FieldLimits(max = 80)
          @Nullable String picture,
      @ApiDoc("Whether the event is listed on the home page (/).") @Nullable Boolean listed,
      @ApiDoc("When the sale closes. It reopens if you move this to the future.")
          @FieldLimits(min = 1, max = MAX_TIME)
          @Nullable String saleEndsAt,
      @Nullable Rescheduling rescheduling) {
    public static final Show NONE =
        new Show(
            null, null, null, null, null, null, null, null, null, null, null, null, null, null,
            null);

    /** The details to store, without the options of their request. */
    public Show withoutRescheduling() {
      return withTimes(startsAt, endsAt, doorsAt, timeZone, saleEndsAt);
    }

    Show withZone(String zone) {
      return withTimes(startsAt, endsAt, doorsAt, zone, saleEndsAt);
    }

    public Show withTimes(
        @Nullable String starts,
        @Nullable String ends,
        @Nullable String doors,
        @Nullable String zone,
        @Nullable String saleEnds) {
      return new Show(
          subtitle, starts, ends, doors, zone, place, text, organiser, website, ageLimit, access,
          picture, listed, saleEnds, null);
    }
  }

  /** The organiser's choices for one change of an event's details. */
  @Json
  @ApiDoc("Only in requests: what follows a change of the start, the door time or the venue.")
  public record Rescheduling(
      @ApiDoc(
              value =
                  "What does not move with a new start. By default, tiers, payment deadlines and"
                      + " all times that you send unchanged do.",
              itemDescription = "A time.")
          @FieldLimits(
              max = 20,
              allowed = {"doors", "end", "sales-end", "tiers", "payment-deadlines"})
          @Nullable List<String> keep,
      @ApiDoc(NOTIFY_BUYERS) @Nullable Boolean notifyBuyers,
      @ApiDoc(ALLOW_SAME_TIME) @Nullable Boolean allowSameTime) {
    public static final Rescheduling DEFAULT = new Rescheduling(null, null, null);

    public boolean keeps(String time) {
      return keep != null && keep.contains(time);
    }
  }

  /** A venue's name and address. */
  @Json
  @ApiDoc
  public record Place(
      @ApiDoc("The venue's name.") @FieldLimits(min = 1, max = MAX_LINE) String name,
      @ApiDoc("Street and number.") @FieldLimits(max = MAX_LINE) @Nullable String street,
      @ApiDoc("The postal code.") @FieldLimits(max = 20) @Nullable String postalCode,
      @ApiDoc("The town.") @FieldLimits(max = MAX_LINE) @Nullable String town,
      @ApiDoc("The two-letter ISO 3166 country code.") @FieldLimits(max = 2)
          @Nullable String country) {}

  /** An organiser's public profile. */
  @Json
  @ApiDoc("All fields are optional.")
  public record Profile(
      @ApiDoc("The organiser's name in listings, tickets and emails.") @FieldLimits(max = MAX_LINE)
          @Nullable String name,
      @ApiDoc("A JPEG or PNG of up to 200 KB, by the name that POST /v1/pictures returned.")
          @FieldLimits(max = 80)
          @Nullable String logo,
      @ApiDoc("The two-letter ISO 3166 country code.") @FieldLimits(max = 2)
          @Nullable String country) {
    public static final Profile NONE = new Profile(null, null, null);
  }

  /** Further dates of a show. */
  @Json
  @ApiDoc("Each date becomes an event with the same chart, prices, channels, blocks and rules.")
  public record Copies(
      @ApiDoc("One event per date, at most 100 per request.") @FieldLimits(min = 1, max = 100)
          List<CopyDate> dates,
      @ApiDoc(
              "Whether the copies are on sale or scheduled like the original event. By default they"
                  + " are drafts, as dates in the past always are.")
          @Nullable Boolean sameSale,
      @ApiDoc(
              "Whether the copies join the event's placement group, so that buyers can be moved"
                  + " between dates. One shard then sells them all.")
          @Nullable Boolean sameGroup,
      @ApiDoc(ALLOW_SAME_TIME) @Nullable Boolean allowSameTime) {}

  /** A date of a show. */
  @Json
  @ApiDoc
  public record CopyDate(
      @ApiDoc("The start time, in ISO 8601 with an offset.") @FieldLimits(min = 1, max = MAX_TIME)
          String startsAt,
      @ApiDoc("The new event's key; defaults to one derived from the original key and the date.")
          @FieldLimits(min = 1, max = CommonRequests.MAX_KEY)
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
      @ApiDoc("The new events, in the order of the dates.") List<CopiedEvent> items,
      @ApiDoc("The events that the run already had at requested times; absent for none.")
          @Nullable List<CopiedEvent> existing) {}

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
