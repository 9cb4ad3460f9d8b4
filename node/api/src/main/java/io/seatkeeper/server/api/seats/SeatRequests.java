package io.seatkeeper.server.api.seats;

import io.avaje.jsonb.Json;
import io.seatkeeper.core.engine.Limits;
import io.seatkeeper.server.api.context.Requests;
import io.seatkeeper.server.api.context.Requests.EventObjects;
import io.seatkeeper.server.api.context.Requests.ObjectRef;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.FieldLimits;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Requests for places. */
public final class SeatRequests {
  static final String SELECTIONS = "Objects by event; the events share a placement group.";
  static final String CHANNELS =
      "Channels whose objects may be taken besides those of none, with the secret key only;"
          + " an area's allotments are used up in this order.";
  static final String IGNORE_CHANNELS = "Whether channels are ignored; secret key only.";

  private SeatRequests() {}

  /** Objects of one event to hold, or what to look for. */
  @Json
  @ApiDoc("Either objects or bestAvailable.")
  public record Hold(
      @ApiDoc("A hold token from POST /v1/hold-tokens.")
          @FieldLimits(least = 1, most = Requests.TOKEN)
          String holdToken,
      @ApiDoc(Requests.OBJECTS) @FieldLimits(most = Limits.OBJECTS_PER_COMMAND, later = true)
          @Nullable List<ObjectRef> objects,
      @Nullable BestAvailable bestAvailable,
      @ApiDoc(value = CHANNELS, each = "A channel's key.")
          @FieldLimits(most = 32, each = Requests.CHANNEL)
          @Nullable List<String> channels,
      @ApiDoc(IGNORE_CHANNELS) @Nullable Boolean ignoreChannels,
      @ApiDoc(Requests.PRESALE_CODE) @FieldLimits(least = 1, most = 64)
          @Nullable String presaleCode) {}

  /** A list of labels as somebody pasted it. */
  @Json
  @ApiDoc
  public record Pasted(
      @ApiDoc(value = "The list's lines.", each = "One label or several.")
          @FieldLimits(most = FieldLimits.MAX_ITEMS)
          List<String> lines) {}

  /** What a buyer may use besides what everybody may. */
  @Json
  @ApiDoc
  public record Means(
      @ApiDoc(
              value = "Channels whose objects the buyer may take besides those of none.",
              each = "A channel's key.")
          @FieldLimits(most = 32, each = Requests.CHANNEL)
          @Nullable List<String> channels,
      @ApiDoc("The code of a presale.") @FieldLimits(least = 1, most = 64)
          @Nullable String presaleCode) {}

  /** What the best places must be like. */
  @Json
  @ApiDoc
  public record BestAvailable(
      @ApiDoc("How many people.") @FieldLimits(least = 1, most = 50) int count,
      @ApiDoc(
              value = "Category keys in order of preference; any when left out.",
              each = "A category's key.")
          @FieldLimits(most = 64)
          @Nullable List<String> categories,
      @ApiDoc("Only this section.") @Nullable String section,
      @ApiDoc("Only this zone.") @Nullable String zone,
      @ApiDoc(
              "True: only accessible places; otherwise none of them. Companions' seats are never"
                  + " chosen.")
          @Nullable Boolean accessible,
      @ApiDoc("What is allowed when no neighbours are left.")
          @FieldLimits(
              most = 3,
              words = {"scattered", "acrossSections", "area"})
          @Nullable List<String> fallbacks) {}

  /** Objects of several events to hold. */
  @Json
  @ApiDoc
  public record HoldAcross(
      @ApiDoc("A hold token from POST /v1/hold-tokens.")
          @FieldLimits(least = 1, most = Requests.TOKEN)
          String holdToken,
      @ApiDoc(SELECTIONS) @FieldLimits(most = 100) List<EventObjects> selections,
      @ApiDoc(value = CHANNELS, each = "A channel's key.")
          @FieldLimits(most = 32, each = Requests.CHANNEL)
          @Nullable List<String> channels,
      @ApiDoc(IGNORE_CHANNELS) @Nullable Boolean ignoreChannels,
      @ApiDoc(Requests.PRESALE_CODE) @FieldLimits(least = 1, most = 64)
          @Nullable String presaleCode) {}

  /** Objects of one event to sell. */
  @Json
  @ApiDoc
  public record Book(
      @ApiDoc(Requests.OBJECTS) @FieldLimits(most = Limits.OBJECTS_PER_COMMAND, later = true)
          List<ObjectRef> objects,
      @ApiDoc("Book what this token holds; without it, free objects are booked.")
          @FieldLimits(least = 1, most = Requests.TOKEN)
          @Nullable String holdToken,
      @ApiDoc(
              "The order's reference. Booking the same objects under it again changes nothing, for"
                  + " ever. Left out when booking: one derived from the idempotency key.")
          @FieldLimits(least = 1, most = Requests.ORDER)
          @Nullable String order,
      @ApiDoc(
              "The shop's pseudonym for the buyer, counted against purchase limits; no personal"
                  + " data.")
          @FieldLimits(least = 1, most = 64)
          @Nullable String buyer,
      @ApiDoc(value = CHANNELS, each = "A channel's key.")
          @FieldLimits(most = 32, each = Requests.CHANNEL)
          @Nullable List<String> channels,
      @ApiDoc(IGNORE_CHANNELS) @Nullable Boolean ignoreChannels,
      @ApiDoc(Requests.PRESALE_CODE) @FieldLimits(least = 1, most = 64)
          @Nullable String presaleCode) {}

  /** Objects of several events to sell. */
  @Json
  @ApiDoc
  public record BookAcross(
      @ApiDoc(SELECTIONS) @FieldLimits(most = 100) List<EventObjects> selections,
      @ApiDoc("Book what this token holds; without it, free objects are booked.")
          @FieldLimits(least = 1, most = Requests.TOKEN)
          @Nullable String holdToken,
      @ApiDoc(
              "The order's reference. Booking the same objects under it again changes nothing, for"
                  + " ever. Left out when booking: one derived from the idempotency key.")
          @FieldLimits(least = 1, most = Requests.ORDER)
          @Nullable String order,
      @ApiDoc(
              "The shop's pseudonym for the buyer, counted against purchase limits; no personal"
                  + " data.")
          @FieldLimits(least = 1, most = 64)
          @Nullable String buyer,
      @ApiDoc(value = CHANNELS, each = "A channel's key.")
          @FieldLimits(most = 32, each = Requests.CHANNEL)
          @Nullable List<String> channels,
      @ApiDoc(IGNORE_CHANNELS) @Nullable Boolean ignoreChannels,
      @ApiDoc(Requests.PRESALE_CODE) @FieldLimits(least = 1, most = 64)
          @Nullable String presaleCode) {}

  /** Objects of one event to free. */
  @Json
  @ApiDoc(
      "With neither token nor order, whoever has the object loses it (secret key); areas need one"
          + " of the two.")
  public record Release(
      @ApiDoc(Requests.OBJECTS) @FieldLimits(most = Limits.OBJECTS_PER_COMMAND, later = true)
          List<ObjectRef> objects,
      @ApiDoc("Release only what this token holds.") @FieldLimits(least = 1, most = Requests.TOKEN)
          @Nullable String holdToken,
      @ApiDoc("Release only what this order booked.") @FieldLimits(least = 1, most = Requests.ORDER)
          @Nullable String order) {}

  /** Objects of several events to free. */
  @Json
  @ApiDoc
  public record ReleaseAcross(
      @ApiDoc(SELECTIONS) @FieldLimits(most = 100) List<EventObjects> selections,
      @ApiDoc("Release only what this token holds.") @FieldLimits(least = 1, most = Requests.TOKEN)
          @Nullable String holdToken,
      @ApiDoc("Release only what this order booked.") @FieldLimits(least = 1, most = Requests.ORDER)
          @Nullable String order) {}

  /** A status for objects of one event. */
  @Json
  @ApiDoc
  public record ChangeStatus(
      @ApiDoc(Requests.OBJECTS) @FieldLimits(most = Limits.OBJECTS_PER_COMMAND, later = true)
          List<ObjectRef> objects,
      @ApiDoc("free or a custom status, [A-Za-z0-9_-]{1,32}; not held or booked.")
          @FieldLimits(least = 1, most = Requests.STATUS)
          String status,
      @ApiDoc(value = "When not empty: refuse objects in any other status.", each = "A status.")
          @FieldLimits(most = 64, each = Requests.STATUS)
          @Nullable List<String> allowedPrevious,
      @ApiDoc(value = "Refuse objects in one of these.", each = "A status.")
          @FieldLimits(most = 64, each = Requests.STATUS)
          @Nullable List<String> rejectedPrevious) {}

  /** A status for objects of several events. */
  @Json
  @ApiDoc
  public record ChangeStatusAcross(
      @ApiDoc(SELECTIONS) @FieldLimits(most = 100) List<EventObjects> selections,
      @ApiDoc("free or a custom status, [A-Za-z0-9_-]{1,32}; not held or booked.")
          @FieldLimits(least = 1, most = Requests.STATUS)
          String status,
      @ApiDoc(value = "When not empty: refuse objects in any other status.", each = "A status.")
          @FieldLimits(most = 64, each = Requests.STATUS)
          @Nullable List<String> allowedPrevious,
      @ApiDoc(value = "Refuse objects in one of these.", each = "A status.")
          @FieldLimits(most = 64, each = Requests.STATUS)
          @Nullable List<String> rejectedPrevious) {}

  /** A hold token to make. */
  @Json
  @ApiDoc
  public record NewHoldToken(
      @ApiDoc("How long it holds; 900000 when left out. With a public key an hour at most.")
          @FieldLimits(least = 1000, most = 86_400_000)
          @Nullable Long holdMillis,
      @ApiDoc(
              "The shop's pseudonym for the buyer, counted against purchase limits; left out, the"
                  + " token itself counts.")
          @FieldLimits(least = 1, most = 64)
          @Nullable String buyer,
      @ApiDoc(
              "With a public key, the shop's signature of buyer: HMAC-SHA-256, hexadecimal, whose"
                  + " key is the SHA-256 of the secret key as 64 lower-case hexadecimal"
                  + " characters.")
          @FieldLimits(least = 64, most = 64)
          @Nullable String buyerSignature) {}

  /** How much longer a hold token is to live. */
  @Json
  @ApiDoc
  public record Extension(
      @ApiDoc("By how much; as long as the token was made for when left out.")
          @FieldLimits(least = 1000, most = 86_400_000)
          @Nullable Long extendMillis) {}

  /** Properties of objects to change. */
  @Json
  @ApiDoc
  public record ObjectsPatch(
      @ApiDoc("One for each object.")
          @FieldLimits(least = 1, most = Limits.OBJECTS_PER_COMMAND, later = true)
          List<ObjectPatch> updates) {}

  /** Properties of one object; what is left out stays as it is. */
  @Json
  @ApiDoc("What is left out stays as it is.")
  public record ObjectPatch(
      @ApiDoc("An object's label, such as Stalls-A-1.")
          @FieldLimits(least = 1, most = Requests.LABEL)
          String label,
      @ApiDoc("Whether it may be held and booked.") @Nullable Boolean forSale,
      @ApiDoc("Why it is taken off sale; empty to unblock.") @FieldLimits(most = 256)
          @Nullable String blockReason,
      @ApiDoc("The channel it belongs to; empty for none; not for areas.") @FieldLimits(most = 64)
          @Nullable String channel,
      @ApiDoc("An area's allotments, replacing all earlier ones.") @FieldLimits(most = 64)
          @Nullable List<Allotment> channelCapacities,
      @ApiDoc("The organiser's own text, up to 1 KiB; empty to clear.")
          @Nullable String extraData) {}

  /** The part of an area's capacity set aside for a channel. */
  @Json
  @ApiDoc
  public record Allotment(
      @ApiDoc("The channel's key.") @FieldLimits(least = 1, most = 64) String channel,
      @ApiDoc("People.") int capacity) {}
}
