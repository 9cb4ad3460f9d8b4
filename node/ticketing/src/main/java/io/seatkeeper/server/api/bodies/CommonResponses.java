package io.seatkeeper.server.api.bodies;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.ResponseSchema;
import org.jspecify.annotations.Nullable;

/** The response bodies that several features share. */
public final class CommonResponses {
  private CommonResponses() {}

  /** A held or booked object. */
  @Json
  @ResponseSchema
  public record TakenObject(
      @ApiDoc("The event's key; only in requests for several events.") @Nullable String event,
      @ApiDoc("The object's label.") String label,
      @ApiDoc("The quantity.") int quantity,
      @ApiDoc("The category's key.") String category) {}

  /** An object as it stands after an update. */
  @Json
  @ResponseSchema
  public record UpdatedObject(
      @ApiDoc("The object's label.") String label,
      @ApiDoc("free, held, booked or a custom status; always free for areas.") String status,
      @ApiDoc("The Seatkeeper order that reserves it for its buyer.") @Nullable String keptByOrder,
      @ApiDoc(
              "Sentences that explain what the update does not do, such as release a seat that is"
                  + " taken.")
          @Nullable String note) {}
}
