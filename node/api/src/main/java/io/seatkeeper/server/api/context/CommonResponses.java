package io.seatkeeper.server.api.context;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.ResponseSchema;
import org.jspecify.annotations.Nullable;

/** The response bodies that several features share. */
public final class CommonResponses {
  private CommonResponses() {}

  /** An object with what was asked of it; {@code event} only where several events are asked. */
  @Json
  @ResponseSchema
  public record TakenObject(
      @ApiDoc("The event's key; only where several events are asked.") @Nullable String event,
      @ApiDoc("The object's label.") String label,
      @ApiDoc("How many.") int quantity,
      @ApiDoc("The category's key.") String category) {}

  /** An object as it stands after an update. */
  @Json
  @ResponseSchema
  public record UpdatedObject(
      @ApiDoc("The object's label.") String label,
      @ApiDoc("free, held, booked, or a status of the shop's own; free for areas.") String status,
      @ApiDoc("The order, opened here, that keeps it for its buyer.") @Nullable String keptByOrder,
      @ApiDoc("What the update does not do, such as free a seat that somebody has: in sentences.")
          @Nullable String note) {}
}
