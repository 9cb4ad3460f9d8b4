package io.seatkeeper.server.sales.seats;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.api.bodies.CommonResponses.TakenObject;
import io.seatkeeper.server.api.bodies.CommonResponses.UpdatedObject;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.FieldLimits;
import io.seatkeeper.server.json.ResponseSchema;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Response bodies for seats. */
public final class SeatResponses {
  private SeatResponses() {}

  /** The result of a hold. */
  @Json
  @ResponseSchema
  public record Held(
      @ApiDoc("The token.") String holdToken,
      @ApiDoc("Time until the token expires.") long remainingMillis,
      @ApiDoc("The held objects.") List<TakenObject> objects) {}

  /** The result of a booking. */
  @Json
  @ResponseSchema
  public record Booked(
      @ApiDoc("The order's reference.") String order,
      @ApiDoc("The booked objects.") List<TakenObject> objects,
      @ApiDoc("The number of objects that this request booked; 0 if the order already had them.")
          int booked) {}

  /** The result of a release. */
  @Json
  @ResponseSchema
  public record Released(@ApiDoc("The number of objects released.") int released) {}

  /** The result of a status change. */
  @Json
  @ResponseSchema
  public record StatusChanged(@ApiDoc("The number of objects whose status changed.") int changed) {}

  /** The result of a property update. */
  @Json
  @ResponseSchema
  public record Updated(
      @ApiDoc("How many objects were updated.") int updated,
      @ApiDoc("The state of each object after the update, in request order.")
          List<UpdatedObject> objects) {}

  /** A new hold token. */
  @Json
  @ResponseSchema
  public record NewToken(
      @ApiDoc("The signed token. Send it back unmodified.") String holdToken,
      @ApiDoc("Time until the token expires.") long remainingMillis) {}

  /** A hold token's lifetime and holds. */
  @Json
  @ResponseSchema
  public record TokenState(
      @ApiDoc("Time until the token expires.") long remainingMillis,
      @ApiDoc("The number of extensions left.") int extensionsLeft,
      @ApiDoc("The held objects.") List<HeldObject> objects) {}

  /** The result of a hold token extension. */
  @Json
  @ResponseSchema
  public record Extended(
      @ApiDoc("Time until the token expires.") long remainingMillis,
      @ApiDoc("The number of extensions left.") int extensionsLeft,
      @ApiDoc("Time left to pay for its open order, which is not extended.")
          @Nullable Long payWithinMillis) {}

  /** An object that a token holds. */
  @Json
  @ResponseSchema
  public record HeldObject(
      @ApiDoc("The event's key.") String event,
      @ApiDoc("The object's label.") String label,
      @ApiDoc("The quantity.") int quantity) {}

  /** An event's allocations: objects by channel, and blocked ones by reason. */
  @Json
  @ResponseSchema
  public record Plan(
      @ApiDoc("The event version that this response reflects.") long version,
      @ApiDoc("Objects by channel.") List<Share> channels,
      @ApiDoc("Blocked objects by reason.") List<BlockedShare> blocks,
      @ApiDoc("Areas by channel.") List<AreaShares> areas) {}

  /** The objects withheld from the caller. */
  @Json
  @ResponseSchema
  public record Kept(
      @ApiDoc(
              "Pairs of first index and length, one for each run of objects. An area is included if"
                  + " the buyer may take none of its places.")
          List<Integer> ranges,
      @ApiDoc("Whether the submitted presale code unlocks a presale now; absent if none was sent.")
          @Nullable Boolean codeOpens) {}

  /** The result of a label lookup. */
  @Json
  @ResponseSchema
  public record Found(
      @ApiDoc("The objects' labels as they appear in the chart.") List<String> labels,
      @ApiDoc("Entries that match no object, or more than one.") List<String> unknown) {}

  /** The objects of a channel. */
  @Json
  @ResponseSchema
  public record Share(
      @ApiDoc("The channel.") String channel, @ApiDoc("Its objects.") List<String> labels) {}

  /** The objects that are blocked for a reason. */
  @Json
  @ResponseSchema
  public record BlockedShare(
      @ApiDoc("The reason for the block.") String reason,
      @ApiDoc("The blocked objects.") List<String> labels) {}

  /** An area's allotments by channel. */
  @Json
  @ResponseSchema
  public record AreaShares(
      @ApiDoc("The area.") String label,
      @ApiDoc(
              "How its capacity is allotted. The first allotment, without a name, is the"
                  + " remainder.")
          List<AllotmentState> allotments) {}

  /** An object, as everybody may see it; what only the shop may see is null to others. */
  @Json
  @ResponseSchema
  public record ObjectState(
      @ApiDoc("The label.") String label,
      @ApiDoc("The kind of object.") @FieldLimits(allowed = {"seat", "table", "booth", "area"})
          String kind,
      @ApiDoc("The category's key.") String category,
      @ApiDoc("The section's label; empty for none.") String section,
      @ApiDoc("free, held, booked or a custom status.") String status,
      @ApiDoc("Whether it may be held and booked.") boolean forSale,
      @ApiDoc("Whether it is blocked from sale.") boolean blocked,
      @ApiDoc("Whether it is accessible.") boolean accessible,
      @ApiDoc("Whether it is a seat for a wheelchair user's companion.") boolean companion,
      @ApiDoc("Whether it has a restricted view.") boolean restrictedView,
      @ApiDoc("The number of places.") int capacity,
      @Nullable AreaState area,
      @ApiDoc("The order that booked it. Secret key only.") @Nullable String order,
      @ApiDoc(
              "The Seatkeeper order that reserves it; cancel that order to release it. Secret key"
                  + " only.")
          @Nullable String keptByOrder,
      @ApiDoc("An identifier that distinguishes hold tokens. Secret key only.")
          @Nullable String token,
      @ApiDoc("Why it is blocked. Secret key only.") @Nullable String blockReason,
      @ApiDoc("Its channel. Secret key only.") @Nullable String channel,
      @ApiDoc("The organiser's own text. Secret key only.") @Nullable String extraData,
      @ApiDoc("An area's allotments. Secret key only.") @Nullable List<AllotmentState> allotments,
      @ApiDoc("The owners of an area's places, with their quantities. Secret key only.")
          @Nullable List<Owner> owners) {}

  /** An area's occupancy. */
  @Json
  @ResponseSchema
  public record AreaState(
      @ApiDoc("The number of places.") int capacity,
      @ApiDoc("The number of places.") int held,
      @ApiDoc("The number of places.") int booked,
      @ApiDoc("The number of places.") int free) {}

  /** An allotment's occupancy. */
  @Json
  @ResponseSchema
  public record AllotmentState(
      @ApiDoc("Empty for the general allotment.") String channel,
      @ApiDoc("The number of places.") int capacity,
      @ApiDoc("The number of places.") int held,
      @ApiDoc("The number of places.") int booked) {}

  /** The owner of an object, or of a part of an area. */
  @Json
  @ResponseSchema
  public record Owner(
      @ApiDoc("The object's label.") String label,
      @ApiDoc("Whether it is held or booked.") @FieldLimits(allowed = {"held", "booked"})
          String status,
      @ApiDoc("The quantity.") int quantity,
      @ApiDoc("The order that booked it.") @Nullable String order,
      @ApiDoc("An identifier that distinguishes hold tokens. It cannot be used to hold.")
          @Nullable String token,
      @ApiDoc("The area allotment that it comes from.") @Nullable String channel) {}

  /** A page of owners. */
  @Json
  @ResponseSchema
  public record Owners(
      @ApiDoc("The event version that this response reflects.") long version,
      @ApiDoc("Objects with an owner, sorted by index.") List<Owner> items,
      @ApiDoc("Pass it as after to get the next page; absent on the last page.")
          @Nullable Long next) {}
}
