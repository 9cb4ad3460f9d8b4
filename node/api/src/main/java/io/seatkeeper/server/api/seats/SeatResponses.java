package io.seatkeeper.server.api.seats;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.api.context.CommonResponses.TakenObject;
import io.seatkeeper.server.api.context.CommonResponses.UpdatedObject;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.FieldLimits;
import io.seatkeeper.server.json.ResponseSchema;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The response bodies about seats. */
public final class SeatResponses {
  private SeatResponses() {}

  /** Objects are held. */
  @Json
  @ResponseSchema
  public record Held(
      @ApiDoc("The token.") String holdToken,
      @ApiDoc("How long the token still holds.") long remainingMillis,
      @ApiDoc("What is held.") List<TakenObject> objects) {}

  /** Objects are sold. */
  @Json
  @ResponseSchema
  public record Booked(
      @ApiDoc("The order's reference.") String order,
      @ApiDoc("What is booked.") List<TakenObject> objects,
      @ApiDoc("How many objects this request booked; 0 when the order had them already.")
          int booked) {}

  /** Objects are free. */
  @Json
  @ResponseSchema
  public record Released(@ApiDoc("How many objects became free.") int released) {}

  /** Objects have another status. */
  @Json
  @ResponseSchema
  public record StatusChanged(@ApiDoc("How many objects have another status now.") int changed) {}

  /** Objects have other properties. */
  @Json
  @ResponseSchema
  public record Updated(
      @ApiDoc("How many objects were updated.") int updated,
      @ApiDoc("Each object of the request as it stands after it, in the request's order.")
          List<UpdatedObject> objects) {}

  /** A hold token was made. */
  @Json
  @ResponseSchema
  public record NewToken(
      @ApiDoc("The token: signed, to be sent back as it is.") String holdToken,
      @ApiDoc("How long it holds.") long remainingMillis) {}

  /** What a hold token has. */
  @Json
  @ResponseSchema
  public record TokenState(
      @ApiDoc("How long it still holds.") long remainingMillis,
      @ApiDoc("How often it may still be extended.") int extensionsLeft,
      @ApiDoc("What it holds.") List<HeldObject> objects) {}

  /** A hold token lives longer. */
  @Json
  @ResponseSchema
  public record Extended(
      @ApiDoc("How long it still holds.") long remainingMillis,
      @ApiDoc("How often it may still be extended.") int extensionsLeft,
      @ApiDoc("What is left to pay its open order, which is not extended.")
          @Nullable Long payWithinMillis) {}

  /** An object that a token holds. */
  @Json
  @ResponseSchema
  public record HeldObject(
      @ApiDoc("The event's key.") String event,
      @ApiDoc("The object's label.") String label,
      @ApiDoc("How many.") int quantity) {}

  /** What the organiser has set aside: objects by channel, and blocked ones by reason. */
  @Json
  @ResponseSchema
  public record Plan(
      @ApiDoc("The event's version it shows.") long version,
      @ApiDoc("Objects by channel.") List<Share> channels,
      @ApiDoc("Blocked objects by reason.") List<BlockedShare> blocks,
      @ApiDoc("Areas by channel.") List<AreaShares> areas) {}

  /** What is kept for others than who asks. */
  @Json
  @ResponseSchema
  public record Kept(
      @ApiDoc(
              "Of each run of objects in turn the index of the first, and how many. An area is"
                  + " among them when none of its places are for the buyer.")
          List<Integer> ranges,
      @ApiDoc("Whether the presale code that was sent opens a presale now; absent when none was.")
          @Nullable Boolean codeOpens) {}

  /** What somebody's list of labels names. */
  @Json
  @ResponseSchema
  public record Found(
      @ApiDoc("The objects' labels as they are drawn.") List<String> labels,
      @ApiDoc("What is not there, or could be several objects.") List<String> unknown) {}

  /** The objects of a channel. */
  @Json
  @ResponseSchema
  public record Share(
      @ApiDoc("The channel.") String channel, @ApiDoc("Its objects.") List<String> labels) {}

  /** The objects that are blocked for a reason. */
  @Json
  @ResponseSchema
  public record BlockedShare(
      @ApiDoc("Why.") String reason, @ApiDoc("The blocked objects.") List<String> labels) {}

  /** How an area's capacity is shared among channels; the first, without a name, is the rest. */
  @Json
  @ResponseSchema
  public record AreaShares(
      @ApiDoc("The area.") String label,
      @ApiDoc("How its capacity is shared; the first, without a name, is the rest.")
          List<AllotmentState> allotments) {}

  /** An object, as everybody may see it; what only the shop may see is null to others. */
  @Json
  @ResponseSchema
  public record ObjectState(
      @ApiDoc("The label.") String label,
      @ApiDoc("What it is.") @FieldLimits(words = {"seat", "table", "booth", "area"}) String kind,
      @ApiDoc("The category's key.") String category,
      @ApiDoc("The section's label; empty for none.") String section,
      @ApiDoc("free, held, booked or a custom status.") String status,
      @ApiDoc("Whether it may be held and booked.") boolean forSale,
      @ApiDoc("Whether it is taken off sale.") boolean blocked,
      @ApiDoc("Whether it is accessible.") boolean accessible,
      @ApiDoc("Whether it is the seat of who comes along with somebody in a wheelchair.")
          boolean companion,
      @ApiDoc("Whether something stands in the way of the eye.") boolean restrictedView,
      @ApiDoc("People.") int capacity,
      @Nullable AreaState area,
      @ApiDoc("Secret key: the order that booked it.") @Nullable String order,
      @ApiDoc("Secret key: the order, opened here, that keeps it; cancel that to free it.")
          @Nullable String keptByOrder,
      @ApiDoc("Secret key: tells tokens apart.") @Nullable String token,
      @ApiDoc("Secret key: why it is blocked.") @Nullable String blockReason,
      @ApiDoc("Secret key: its channel.") @Nullable String channel,
      @ApiDoc("Secret key: the organiser's text.") @Nullable String extraData,
      @ApiDoc("Secret key: an area's parts.") @Nullable List<AllotmentState> allotments,
      @ApiDoc("Secret key: who has how much of an area.") @Nullable List<Owner> owners) {}

  /** How full an area is. */
  @Json
  @ResponseSchema
  public record AreaState(
      @ApiDoc("People.") int capacity,
      @ApiDoc("People.") int held,
      @ApiDoc("People.") int booked,
      @ApiDoc("People.") int free) {}

  /** How full a part of an area is; the channel is empty for the general part. */
  @Json
  @ResponseSchema
  public record AllotmentState(
      @ApiDoc("Empty for the general part.") String channel,
      @ApiDoc("People.") int capacity,
      @ApiDoc("People.") int held,
      @ApiDoc("People.") int booked) {}

  /** Who has an object, or a part of an area. */
  @Json
  @ResponseSchema
  public record Owner(
      @ApiDoc("The object's label.") String label,
      @ApiDoc("How it is owned.") @FieldLimits(words = {"held", "booked"}) String status,
      @ApiDoc("How many.") int quantity,
      @ApiDoc("The order that booked it.") @Nullable String order,
      @ApiDoc("Tells tokens apart; cannot be used to hold.") @Nullable String token,
      @ApiDoc("The allotment of an area it comes from.") @Nullable String channel) {}

  /** A page of owners; {@code next} goes on from here, null at the end. */
  @Json
  @ResponseSchema
  public record Owners(
      @ApiDoc("The event's version it shows.") long version,
      @ApiDoc("Objects with an owner, by their index.") List<Owner> items,
      @ApiDoc("Send it as after for the next page; absent at the end.") @Nullable Long next) {}
}
