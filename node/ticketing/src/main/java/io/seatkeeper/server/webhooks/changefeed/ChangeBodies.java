package io.seatkeeper.server.webhooks.changefeed;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.ResponseSchema;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The bodies of the change feed and of webhook messages. */
public final class ChangeBodies {
  private ChangeBodies() {}

  /** Contains no personal data and no secrets. */
  @Json
  @ResponseSchema("A change in the workspace.")
  public record WorkspaceChange(
      @ApiDoc("Stays the same when the change is delivered again. Use it to discard duplicates.")
          String id,
      @ApiDoc(
              "The type of change, such as order.paid. docs/developers/shop-integration.md lists"
                  + " the types. Ignore types that you do not know.")
          String type,
      @ApiDoc(value = "The time of the change, by the node's clock.", format = "date-time")
          String timestamp,
      ChangeData data) {}

  @Json
  @ResponseSchema("The subject of a change. The change type determines which fields are present.")
  public record ChangeData(
      @ApiDoc(
              "The event's key; the first event if the order spans several. Empty for"
                  + " workspace.restored.")
          String event,
      @ApiDoc(
              "Increases with each change to the event. Absent for scans and for changes to the"
                  + " event details.")
          @Nullable Long version,
      @ApiDoc("The name of the secret key that made the request.") @Nullable String by,
      @ApiDoc("The order that changed, or that owns the seat.") @Nullable String order,
      @ApiDoc("Your own reference for the order.") @Nullable String reference,
      @ApiDoc(
              "The state of the order, the event's sale, its waiting list or the entry after the"
                  + " change.")
          @Nullable String state,
      @ApiDoc("The order total after the change, in minor units.") @Nullable Long total,
      @Nullable ChangedPlace place,
      @ApiDoc("The entrance where the ticket was scanned.") @Nullable String entrance,
      @ApiDoc("True if the order changed because one of its tickets was resold; otherwise absent.")
          @Nullable Boolean resold,
      @ApiDoc("The id of the waiting list entry that changed.") @Nullable String entry) {
    public ChangeData(
        String event,
        @Nullable Long version,
        @Nullable String by,
        @Nullable String order,
        @Nullable String reference,
        @Nullable String state,
        @Nullable Long total,
        @Nullable ChangedPlace place,
        @Nullable String entrance) {
      this(event, version, by, order, reference, state, total, place, entrance, null, null);
    }
  }

  @Json
  @ResponseSchema("A seat or area after a change.")
  public record ChangedPlace(
      @ApiDoc("The object's label.") String label,
      @ApiDoc("For areas, the number of places taken or released; otherwise 1.") int quantity,
      @ApiDoc("free, held, booked or a custom status; absent for areas and scans.")
          @Nullable String status,
      @ApiDoc("Whether it is blocked; absent for scans.") @Nullable Boolean blocked,
      @ApiDoc("Whether it is for sale; absent for scans.") @Nullable Boolean forSale,
      @ApiDoc("The booking reference, if it was booked without an order.")
          @Nullable String booking) {}

  @Json
  @ResponseSchema
  public record ChangePage(
      @ApiDoc("The changes, oldest first.") List<WorkspaceChange> items,
      @ApiDoc(
              "Pass it as after to get the next changes. Always present, even when there are no"
                  + " items.")
          String cursor,
      @ApiDoc("Whether more changes are available now.") boolean more) {}
}
