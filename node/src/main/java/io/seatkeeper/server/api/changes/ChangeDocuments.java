package io.seatkeeper.server.api.changes;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.json.Answered;
import io.seatkeeper.server.json.Says;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Changes as shops are told of them. */
public final class ChangeDocuments {
  private ChangeDocuments() {}

  /** Something that has happened. It has no personal data and no secrets. */
  @Json
  @Answered("Something that has happened.")
  public record WorkspaceChange(
      @Says("The same whenever this change is told again: drop what you have seen by it.")
          String id,
      @Says(
              "What happened, such as order.paid: docs/SHOPS.md lists the types. Pass over those"
                  + " that you do not know.")
          String type,
      @Says(value = "When, by the node's clock.", format = "date-time") String timestamp,
      ChangeData data) {}

  /** What a change is about. */
  @Json
  @Answered("What a change is about. Its type decides which fields are there.")
  public record ChangeData(
      @Says("The event's key; of an order over several events, the first.") String event,
      @Says(
              "Higher for each later change of the event. Absent for scans and for changes of the"
                  + " show.")
          @Nullable Long version,
      @Says("The name of the secret key that asked for it.") @Nullable String by,
      @Says("The order that it is about, or that has the place.") @Nullable String order,
      @Says("Your own reference of that order.") @Nullable String reference,
      @Says("The state of the order, or of the event's sale, after the change.")
          @Nullable String state,
      @Says("What the order costs after the change, in minor units.") @Nullable Long total,
      @Nullable ChangedPlace place,
      @Says("Where a ticket was scanned.") @Nullable String entrance) {}

  /** A place after a change. */
  @Json
  @Answered("A place after a change.")
  public record ChangedPlace(
      @Says("The object's label.") String label,
      @Says("How many people came or left, in an area; otherwise 1.") int quantity,
      @Says("free, held, booked or a status of your own; absent for areas and scans.")
          @Nullable String status,
      @Says("Whether it is blocked; absent for scans.") @Nullable Boolean blocked,
      @Says("Whether it is for sale; absent for scans.") @Nullable Boolean forSale,
      @Says("The reference under which it was booked without an order.")
          @Nullable String booking) {}

  /** Changes after a cursor. */
  @Json
  @Answered
  public record ChangePage(
      @Says("The oldest first.") List<WorkspaceChange> items,
      @Says("Send it as after for what comes next. Always there, also when there are no items.")
          String cursor,
      @Says("Whether more can be read at once.") boolean more) {}
}
