package io.seatkeeper.server.api.changes;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.ResponseSchema;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The bodies of the change feed and of webhook messages. */
public final class ChangeBodies {
  private ChangeBodies() {}

  /** Something that has happened. It has no personal data and no secrets. */
  @Json
  @ResponseSchema("Something that has happened.")
  public record WorkspaceChange(
      @ApiDoc("The same whenever this change is told again: drop what you have seen by it.")
          String id,
      @ApiDoc(
              "What happened, such as order.paid: docs/developers/shop-integration.md lists the"
                  + " types. Pass over those that you do not know.")
          String type,
      @ApiDoc(value = "When, by the node's clock.", format = "date-time") String timestamp,
      ChangeData data) {}

  /** What a change is about. */
  @Json
  @ResponseSchema("What a change is about. Its type decides which fields are there.")
  public record ChangeData(
      @ApiDoc("The event's key; of an order over several events, the first.") String event,
      @ApiDoc(
              "Higher for each later change of the event. Absent for scans and for changes of the"
                  + " show.")
          @Nullable Long version,
      @ApiDoc("The name of the secret key that asked for it.") @Nullable String by,
      @ApiDoc("The order that it is about, or that has the place.") @Nullable String order,
      @ApiDoc("Your own reference of that order.") @Nullable String reference,
      @ApiDoc("The state of the order, or of the event's sale, after the change.")
          @Nullable String state,
      @ApiDoc("What the order costs after the change, in minor units.") @Nullable Long total,
      @Nullable ChangedPlace place,
      @ApiDoc("Where a ticket was scanned.") @Nullable String entrance) {}

  /** A place after a change. */
  @Json
  @ResponseSchema("A place after a change.")
  public record ChangedPlace(
      @ApiDoc("The object's label.") String label,
      @ApiDoc("How many people came or left, in an area; otherwise 1.") int quantity,
      @ApiDoc("free, held, booked or a status of your own; absent for areas and scans.")
          @Nullable String status,
      @ApiDoc("Whether it is blocked; absent for scans.") @Nullable Boolean blocked,
      @ApiDoc("Whether it is for sale; absent for scans.") @Nullable Boolean forSale,
      @ApiDoc("The reference under which it was booked without an order.")
          @Nullable String booking) {}

  /** Changes after a cursor. */
  @Json
  @ResponseSchema
  public record ChangePage(
      @ApiDoc("The oldest first.") List<WorkspaceChange> items,
      @ApiDoc("Send it as after for what comes next. Always there, also when there are no items.")
          String cursor,
      @ApiDoc("Whether more can be read at once.") boolean more) {}
}
