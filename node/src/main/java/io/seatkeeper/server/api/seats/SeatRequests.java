package io.seatkeeper.server.api.seats;

import io.avaje.jsonb.Json;
import io.seatkeeper.core.engine.Limits;
import io.seatkeeper.server.api.ask.Requests;
import io.seatkeeper.server.api.ask.Requests.EventObjects;
import io.seatkeeper.server.api.ask.Requests.ObjectRef;
import io.seatkeeper.server.json.Bounds;
import io.seatkeeper.server.json.Says;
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
  @Says("Either objects or bestAvailable.")
  public record Hold(
      @Says("A hold token from POST /v1/hold-tokens.") @Bounds(least = 1, most = Requests.TOKEN)
          String holdToken,
      @Says(Requests.OBJECTS) @Bounds(most = Limits.OBJECTS_PER_COMMAND, later = true)
          @Nullable List<ObjectRef> objects,
      @Nullable BestAvailable bestAvailable,
      @Says(value = CHANNELS, each = "A channel's key.") @Bounds(most = 32, each = Requests.CHANNEL)
          @Nullable List<String> channels,
      @Says(IGNORE_CHANNELS) @Nullable Boolean ignoreChannels,
      @Says(Requests.PRESALE_CODE) @Bounds(least = 1, most = 64) @Nullable String presaleCode) {}

  /** A list of labels as somebody pasted it. */
  @Json
  @Says
  public record Pasted(
      @Says(value = "The list's lines.", each = "One label or several.")
          @Bounds(most = Bounds.MOST_ITEMS)
          List<String> lines) {}

  /** What a buyer may use besides what everybody may. */
  @Json
  @Says
  public record Means(
      @Says(
              value = "Channels whose objects the buyer may take besides those of none.",
              each = "A channel's key.")
          @Bounds(most = 32, each = Requests.CHANNEL)
          @Nullable List<String> channels,
      @Says("The code of a presale.") @Bounds(least = 1, most = 64) @Nullable String presaleCode) {}

  /** What the best places must be like. */
  @Json
  @Says
  public record BestAvailable(
      @Says("How many people.") @Bounds(least = 1, most = 50) int count,
      @Says(
              value = "Category keys in order of preference; any when left out.",
              each = "A category's key.")
          @Bounds(most = 64)
          @Nullable List<String> categories,
      @Says("Only this section.") @Nullable String section,
      @Says("Only this zone.") @Nullable String zone,
      @Says(
              "True: only accessible places; otherwise none of them. Companions' seats are never"
                  + " chosen.")
          @Nullable Boolean accessible,
      @Says("What is allowed when no neighbours are left.")
          @Bounds(
              most = 3,
              words = {"scattered", "acrossSections", "area"})
          @Nullable List<String> fallbacks) {}

  /** Objects of several events to hold. */
  @Json
  @Says
  public record HoldAcross(
      @Says("A hold token from POST /v1/hold-tokens.") @Bounds(least = 1, most = Requests.TOKEN)
          String holdToken,
      @Says(SELECTIONS) @Bounds(most = 100) List<EventObjects> selections,
      @Says(value = CHANNELS, each = "A channel's key.") @Bounds(most = 32, each = Requests.CHANNEL)
          @Nullable List<String> channels,
      @Says(IGNORE_CHANNELS) @Nullable Boolean ignoreChannels,
      @Says(Requests.PRESALE_CODE) @Bounds(least = 1, most = 64) @Nullable String presaleCode) {}

  /** Objects of one event to sell. */
  @Json
  @Says
  public record Book(
      @Says(Requests.OBJECTS) @Bounds(most = Limits.OBJECTS_PER_COMMAND, later = true)
          List<ObjectRef> objects,
      @Says("Book what this token holds; without it, free objects are booked.")
          @Bounds(least = 1, most = Requests.TOKEN)
          @Nullable String holdToken,
      @Says(
              "The order's reference. Booking the same objects under it again changes nothing, for"
                  + " ever. Left out when booking: one derived from the idempotency key.")
          @Bounds(least = 1, most = Requests.ORDER)
          @Nullable String order,
      @Says(
              "The shop's pseudonym for the buyer, counted against purchase limits; no personal"
                  + " data.")
          @Bounds(least = 1, most = 64)
          @Nullable String buyer,
      @Says(value = CHANNELS, each = "A channel's key.") @Bounds(most = 32, each = Requests.CHANNEL)
          @Nullable List<String> channels,
      @Says(IGNORE_CHANNELS) @Nullable Boolean ignoreChannels,
      @Says(Requests.PRESALE_CODE) @Bounds(least = 1, most = 64) @Nullable String presaleCode) {}

  /** Objects of several events to sell. */
  @Json
  @Says
  public record BookAcross(
      @Says(SELECTIONS) @Bounds(most = 100) List<EventObjects> selections,
      @Says("Book what this token holds; without it, free objects are booked.")
          @Bounds(least = 1, most = Requests.TOKEN)
          @Nullable String holdToken,
      @Says(
              "The order's reference. Booking the same objects under it again changes nothing, for"
                  + " ever. Left out when booking: one derived from the idempotency key.")
          @Bounds(least = 1, most = Requests.ORDER)
          @Nullable String order,
      @Says(
              "The shop's pseudonym for the buyer, counted against purchase limits; no personal"
                  + " data.")
          @Bounds(least = 1, most = 64)
          @Nullable String buyer,
      @Says(value = CHANNELS, each = "A channel's key.") @Bounds(most = 32, each = Requests.CHANNEL)
          @Nullable List<String> channels,
      @Says(IGNORE_CHANNELS) @Nullable Boolean ignoreChannels,
      @Says(Requests.PRESALE_CODE) @Bounds(least = 1, most = 64) @Nullable String presaleCode) {}

  /** Objects of one event to free. */
  @Json
  @Says(
      "With neither token nor order, whoever has the object loses it (secret key); areas need one"
          + " of the two.")
  public record Release(
      @Says(Requests.OBJECTS) @Bounds(most = Limits.OBJECTS_PER_COMMAND, later = true)
          List<ObjectRef> objects,
      @Says("Release only what this token holds.") @Bounds(least = 1, most = Requests.TOKEN)
          @Nullable String holdToken,
      @Says("Release only what this order booked.") @Bounds(least = 1, most = Requests.ORDER)
          @Nullable String order) {}

  /** Objects of several events to free. */
  @Json
  @Says
  public record ReleaseAcross(
      @Says(SELECTIONS) @Bounds(most = 100) List<EventObjects> selections,
      @Says("Release only what this token holds.") @Bounds(least = 1, most = Requests.TOKEN)
          @Nullable String holdToken,
      @Says("Release only what this order booked.") @Bounds(least = 1, most = Requests.ORDER)
          @Nullable String order) {}

  /** A status for objects of one event. */
  @Json
  @Says
  public record ChangeStatus(
      @Says(Requests.OBJECTS) @Bounds(most = Limits.OBJECTS_PER_COMMAND, later = true)
          List<ObjectRef> objects,
      @Says("free or a custom status, [A-Za-z0-9_-]{1,32}; not held or booked.")
          @Bounds(least = 1, most = Requests.STATUS)
          String status,
      @Says(value = "When not empty: refuse objects in any other status.", each = "A status.")
          @Bounds(most = 64, each = Requests.STATUS)
          @Nullable List<String> allowedPrevious,
      @Says(value = "Refuse objects in one of these.", each = "A status.")
          @Bounds(most = 64, each = Requests.STATUS)
          @Nullable List<String> rejectedPrevious) {}

  /** A status for objects of several events. */
  @Json
  @Says
  public record ChangeStatusAcross(
      @Says(SELECTIONS) @Bounds(most = 100) List<EventObjects> selections,
      @Says("free or a custom status, [A-Za-z0-9_-]{1,32}; not held or booked.")
          @Bounds(least = 1, most = Requests.STATUS)
          String status,
      @Says(value = "When not empty: refuse objects in any other status.", each = "A status.")
          @Bounds(most = 64, each = Requests.STATUS)
          @Nullable List<String> allowedPrevious,
      @Says(value = "Refuse objects in one of these.", each = "A status.")
          @Bounds(most = 64, each = Requests.STATUS)
          @Nullable List<String> rejectedPrevious) {}

  /** A hold token to make. */
  @Json
  @Says
  public record NewHoldToken(
      @Says("How long it holds; 900000 when left out. With a public key an hour at most.")
          @Bounds(least = 1000, most = 86_400_000)
          @Nullable Long holdMillis,
      @Says(
              "The shop's pseudonym for the buyer, counted against purchase limits; left out, the"
                  + " token itself counts.")
          @Bounds(least = 1, most = 64)
          @Nullable String buyer,
      @Says(
              "With a public key, the shop's signature of buyer: HMAC-SHA-256, hexadecimal, whose"
                  + " key is the SHA-256 of the secret key as 64 lower-case hexadecimal"
                  + " characters.")
          @Bounds(least = 64, most = 64)
          @Nullable String buyerSignature) {}

  /** How much longer a hold token is to live. */
  @Json
  @Says
  public record Extension(
      @Says("By how much; as long as the token was made for when left out.")
          @Bounds(least = 1000, most = 86_400_000)
          @Nullable Long extendMillis) {}

  /** Properties of objects to change. */
  @Json
  @Says
  public record ObjectsPatch(
      @Says("One for each object.")
          @Bounds(least = 1, most = Limits.OBJECTS_PER_COMMAND, later = true)
          List<ObjectPatch> updates) {}

  /** Properties of one object; what is left out stays as it is. */
  @Json
  @Says("What is left out stays as it is.")
  public record ObjectPatch(
      @Says("An object's label, such as Stalls-A-1.") @Bounds(least = 1, most = Requests.LABEL)
          String label,
      @Says("Whether it may be held and booked.") @Nullable Boolean forSale,
      @Says("Why it is taken off sale; empty to unblock.") @Bounds(most = 256)
          @Nullable String blockReason,
      @Says("The channel it belongs to; empty for none; not for areas.") @Bounds(most = 64)
          @Nullable String channel,
      @Says("An area's allotments, replacing all earlier ones.") @Bounds(most = 64)
          @Nullable List<Allotment> channelCapacities,
      @Says("The organiser's own text, up to 1 KiB; empty to clear.") @Nullable String extraData) {}

  /** The part of an area's capacity set aside for a channel. */
  @Json
  @Says
  public record Allotment(
      @Says("The channel's key.") @Bounds(least = 1, most = 64) String channel,
      @Says("People.") int capacity) {}
}
