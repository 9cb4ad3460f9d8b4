package io.seatkeeper.server.sales.seats;

import io.avaje.jsonb.Json;
import io.seatkeeper.core.engine.Limits;
import io.seatkeeper.server.api.bodies.CommonRequests;
import io.seatkeeper.server.api.bodies.CommonRequests.EventObjects;
import io.seatkeeper.server.api.bodies.CommonRequests.ObjectRef;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.FieldLimits;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Request bodies for holding, booking, releasing and updating seats. */
public final class SeatRequests {
  static final String SELECTIONS = "Objects by event. The events must share a placement group.";
  public static final String CHANNELS =
      "Channels whose objects may be taken, in addition to objects without a channel. An area's"
          + " allotments are used in this order. Secret key only.";
  public static final String IGNORE_CHANNELS = "Whether channels are ignored; secret key only.";

  public static final String TOKEN_BUYER =
      "The shop's pseudonym for the buyer, counted against purchase limits. If omitted,"
          + " limits apply to the token itself.";

  public static final String BUYER_SIGNATURE =
      "With a public key, the shop's signature of buyer: HMAC-SHA-256, hexadecimal, whose"
          + " key is the SHA-256 of the secret key as 64 lower-case hexadecimal"
          + " characters.";

  private SeatRequests() {}

  /** A hold of specific or best available objects in one event. */
  @Json
  @ApiDoc("Either objects or bestAvailable.")
  public record Hold(
      @ApiDoc("A hold token from POST /v1/hold-tokens.")
          @FieldLimits(min = 1, max = CommonRequests.MAX_TOKEN)
          String holdToken,
      @ApiDoc(CommonRequests.OBJECTS)
          @FieldLimits(max = Limits.OBJECTS_PER_COMMAND, deferMax = true)
          @Nullable List<ObjectRef> objects,
      @Nullable BestAvailable bestAvailable,
      @ApiDoc(value = CHANNELS, itemDescription = "A channel's key.")
          @FieldLimits(max = 32, maxItemLength = CommonRequests.MAX_CHANNEL)
          @Nullable List<String> channels,
      @ApiDoc(IGNORE_CHANNELS) @Nullable Boolean ignoreChannels,
      @ApiDoc(CommonRequests.PRESALE_CODE) @FieldLimits(min = 1, max = 64)
          @Nullable String presaleCode)
      implements SaleRequest.ChannelFields {}

  /** A list of labels as somebody pasted it. */
  @Json
  @ApiDoc
  public record Pasted(
      @ApiDoc(value = "The list's lines.", itemDescription = "One label or several.")
          @FieldLimits(max = FieldLimits.MAX_ITEMS)
          List<String> lines) {}

  /** A buyer's additional access: channels or a presale code. */
  @Json
  @ApiDoc
  public record Means(
      @ApiDoc(
              value =
                  "Channels whose objects the buyer may take, in addition to objects without a"
                      + " channel.",
              itemDescription = "A channel's key.")
          @FieldLimits(max = 32, maxItemLength = CommonRequests.MAX_CHANNEL)
          @Nullable List<String> channels,
      @ApiDoc("A presale code.") @FieldLimits(min = 1, max = 64) @Nullable String presaleCode) {}

  /** The criteria for best available places. */
  @Json
  @ApiDoc
  public record BestAvailable(
      @ApiDoc("The number of places.") @FieldLimits(min = 1, max = 50) int count,
      @ApiDoc(
              value = "Category keys in order of preference; defaults to any category.",
              itemDescription = "A category's key.")
          @FieldLimits(max = 64)
          @Nullable List<String> categories,
      @ApiDoc("Only this section.") @Nullable String section,
      @ApiDoc("Only this zone.") @Nullable String zone,
      @ApiDoc(
              "If true, only accessible places; otherwise they are excluded. Companion seats are"
                  + " never chosen.")
          @Nullable Boolean accessible,
      @ApiDoc("The fallbacks allowed when no adjacent seats are left.")
          @FieldLimits(
              max = 3,
              allowed = {"scattered", "acrossSections", "area"})
          @Nullable List<String> fallbacks) {}

  /** Objects of several events to hold. */
  @Json
  @ApiDoc
  public record HoldAcross(
      @ApiDoc("A hold token from POST /v1/hold-tokens.")
          @FieldLimits(min = 1, max = CommonRequests.MAX_TOKEN)
          String holdToken,
      @ApiDoc(SELECTIONS) @FieldLimits(max = 100) List<EventObjects> selections,
      @ApiDoc(value = CHANNELS, itemDescription = "A channel's key.")
          @FieldLimits(max = 32, maxItemLength = CommonRequests.MAX_CHANNEL)
          @Nullable List<String> channels,
      @ApiDoc(IGNORE_CHANNELS) @Nullable Boolean ignoreChannels,
      @ApiDoc(CommonRequests.PRESALE_CODE) @FieldLimits(min = 1, max = 64)
          @Nullable String presaleCode)
      implements SaleRequest.ChannelFields {}

  /** Objects of one event to sell. */
  @Json
  @ApiDoc
  public record Book(
      @ApiDoc(CommonRequests.OBJECTS)
          @FieldLimits(max = Limits.OBJECTS_PER_COMMAND, deferMax = true)
          List<ObjectRef> objects,
      @ApiDoc("Books objects held by this token. Without it, available objects are booked.")
          @FieldLimits(min = 1, max = CommonRequests.MAX_TOKEN)
          @Nullable String holdToken,
      @ApiDoc(
              "The order's reference. Booking the same objects with it again never has any effect."
                  + " Defaults to a reference derived from the idempotency key.")
          @FieldLimits(min = 1, max = CommonRequests.MAX_ORDER)
          @Nullable String order,
      @ApiDoc(
              "The shop's pseudonym for the buyer, counted against purchase limits; no personal"
                  + " data.")
          @FieldLimits(min = 1, max = 64)
          @Nullable String buyer,
      @ApiDoc(value = CHANNELS, itemDescription = "A channel's key.")
          @FieldLimits(max = 32, maxItemLength = CommonRequests.MAX_CHANNEL)
          @Nullable List<String> channels,
      @ApiDoc(IGNORE_CHANNELS) @Nullable Boolean ignoreChannels,
      @ApiDoc(CommonRequests.PRESALE_CODE) @FieldLimits(min = 1, max = 64)
          @Nullable String presaleCode) {}

  /** Objects of several events to sell. */
  @Json
  @ApiDoc
  public record BookAcross(
      @ApiDoc(SELECTIONS) @FieldLimits(max = 100) List<EventObjects> selections,
      @ApiDoc("Books objects held by this token. Without it, available objects are booked.")
          @FieldLimits(min = 1, max = CommonRequests.MAX_TOKEN)
          @Nullable String holdToken,
      @ApiDoc(
              "The order's reference. Booking the same objects with it again never has any effect."
                  + " Defaults to a reference derived from the idempotency key.")
          @FieldLimits(min = 1, max = CommonRequests.MAX_ORDER)
          @Nullable String order,
      @ApiDoc(
              "The shop's pseudonym for the buyer, counted against purchase limits; no personal"
                  + " data.")
          @FieldLimits(min = 1, max = 64)
          @Nullable String buyer,
      @ApiDoc(value = CHANNELS, itemDescription = "A channel's key.")
          @FieldLimits(max = 32, maxItemLength = CommonRequests.MAX_CHANNEL)
          @Nullable List<String> channels,
      @ApiDoc(IGNORE_CHANNELS) @Nullable Boolean ignoreChannels,
      @ApiDoc(CommonRequests.PRESALE_CODE) @FieldLimits(min = 1, max = 64)
          @Nullable String presaleCode)
      implements SaleRequest.ChannelFields {}

  /** Objects of one event to free. */
  @Json
  @ApiDoc(
      "Without a token or order, the object is released whoever has it (secret key only). Areas"
          + " require one of the two.")
  public record Release(
      @ApiDoc(CommonRequests.OBJECTS)
          @FieldLimits(max = Limits.OBJECTS_PER_COMMAND, deferMax = true)
          List<ObjectRef> objects,
      @ApiDoc("Release only what this token holds.")
          @FieldLimits(min = 1, max = CommonRequests.MAX_TOKEN)
          @Nullable String holdToken,
      @ApiDoc("Release only what this order booked.")
          @FieldLimits(min = 1, max = CommonRequests.MAX_ORDER)
          @Nullable String order) {}

  /** Objects of several events to free. */
  @Json
  @ApiDoc
  public record ReleaseAcross(
      @ApiDoc(SELECTIONS) @FieldLimits(max = 100) List<EventObjects> selections,
      @ApiDoc("Release only what this token holds.")
          @FieldLimits(min = 1, max = CommonRequests.MAX_TOKEN)
          @Nullable String holdToken,
      @ApiDoc("Release only what this order booked.")
          @FieldLimits(min = 1, max = CommonRequests.MAX_ORDER)
          @Nullable String order) {}

  /** A status for objects of one event. */
  @Json
  @ApiDoc
  public record ChangeStatus(
      @ApiDoc(CommonRequests.OBJECTS)
          @FieldLimits(max = Limits.OBJECTS_PER_COMMAND, deferMax = true)
          List<ObjectRef> objects,
      @ApiDoc("free or a custom status, [A-Za-z0-9_-]{1,32}; not held or booked.")
          @FieldLimits(min = 1, max = CommonRequests.MAX_STATUS)
          String status,
      @ApiDoc(
              value = "If not empty, rejects objects in any other status.",
              itemDescription = "A status.")
          @FieldLimits(max = 64, maxItemLength = CommonRequests.MAX_STATUS)
          @Nullable List<String> allowedPrevious,
      @ApiDoc(value = "Rejects objects in any of these statuses.", itemDescription = "A status.")
          @FieldLimits(max = 64, maxItemLength = CommonRequests.MAX_STATUS)
          @Nullable List<String> rejectedPrevious) {}

  /** A status for objects of several events. */
  @Json
  @ApiDoc
  public record ChangeStatusAcross(
      @ApiDoc(SELECTIONS) @FieldLimits(max = 100) List<EventObjects> selections,
      @ApiDoc("free or a custom status, [A-Za-z0-9_-]{1,32}; not held or booked.")
          @FieldLimits(min = 1, max = CommonRequests.MAX_STATUS)
          String status,
      @ApiDoc(
              value = "If not empty, rejects objects in any other status.",
              itemDescription = "A status.")
          @FieldLimits(max = 64, maxItemLength = CommonRequests.MAX_STATUS)
          @Nullable List<String> allowedPrevious,
      @ApiDoc(value = "Rejects objects in any of these statuses.", itemDescription = "A status.")
          @FieldLimits(max = 64, maxItemLength = CommonRequests.MAX_STATUS)
          @Nullable List<String> rejectedPrevious) {}

  /** A hold token to make. */
  @Json
  @ApiDoc
  public record NewHoldToken(
      @ApiDoc("The token's lifetime; defaults to 900000. At most an hour with a public key.")
          @FieldLimits(min = 1000, max = 86_400_000)
          @Nullable Long holdMillis,
      @ApiDoc(TOKEN_BUYER) @FieldLimits(min = 1, max = 64) @Nullable String buyer,
      @ApiDoc(BUYER_SIGNATURE) @FieldLimits(min = 64, max = 64) @Nullable String buyerSignature) {}

  /** A hold token extension. */
  @Json
  @ApiDoc
  public record Extension(
      @ApiDoc("The duration to add; defaults to the token's original lifetime.")
          @FieldLimits(min = 1000, max = 86_400_000)
          @Nullable Long extendMillis) {}

  /** Properties of objects to change. */
  @Json
  @ApiDoc
  public record ObjectsPatch(
      @ApiDoc("One update per object.")
          @FieldLimits(min = 1, max = Limits.OBJECTS_PER_COMMAND, deferMax = true)
          List<ObjectPatch> updates) {}

  /** Properties of one object; what is left out stays as it is. */
  @Json
  @ApiDoc("Omitted fields are unchanged.")
  public record ObjectPatch(
      @ApiDoc("An object's label, such as Stalls-A-1.")
          @FieldLimits(min = 1, max = CommonRequests.MAX_LABEL)
          String label,
      @ApiDoc("Whether it may be held and booked.") @Nullable Boolean forSale,
      @ApiDoc("The reason for blocking it; empty to unblock.") @FieldLimits(max = 256)
          @Nullable String blockReason,
      @ApiDoc("The channel it belongs to; empty for none; not for areas.") @FieldLimits(max = 64)
          @Nullable String channel,
      @ApiDoc("An area's allotments, replacing all existing ones.") @FieldLimits(max = 64)
          @Nullable List<Allotment> channelCapacities,
      @ApiDoc("The organiser's own text, up to 1 KiB; empty to clear.")
          @Nullable String extraData) {}

  /** The part of an area's capacity set aside for a channel. */
  @Json
  @ApiDoc
  public record Allotment(
      @ApiDoc("The channel's key.") @FieldLimits(min = 1, max = 64) String channel,
      @ApiDoc("The number of places.") int capacity) {}
}
