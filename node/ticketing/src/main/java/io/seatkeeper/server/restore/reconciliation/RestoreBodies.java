package io.seatkeeper.server.restore.reconciliation;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.events.details.EventDetailsBodies.Show;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.FieldLimits;
import io.seatkeeper.server.json.ResponseSchema;
import io.seatkeeper.server.restore.records.LaterEventChanges.LaterCapacity;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The bodies of the restore routes. */
public final class RestoreBodies {
  private RestoreBodies() {}

  @Json
  @ResponseSchema("The cluster's latest restore. The times are absent if it was never restored.")
  public record RestoreStatus(
      @ApiDoc("Whether the cluster is read-only and contacts nobody until it is promoted.")
          boolean quarantined,
      @ApiDoc("How many of the workspace's later sales and changes of events await a decision.")
          long pending,
      @ApiDoc(value = "The time to which the cluster was restored.", format = "date-time")
          @Nullable String restorePoint,
      @ApiDoc(
              value = "The end of the backup. Nothing is known of sales after it.",
              format = "date-time")
          @Nullable String backupEnd) {}

  @Json
  @ResponseSchema("An order or booking that changed after the restore point.")
  public record PendingSale(
      @ApiDoc("The key of its first event.") String event,
      @ApiDoc("The reference of the order or booking.") String order,
      @ApiDoc("The main change: sold, paid, moved, cancelled, refunded or changed.") String change,
      @ApiDoc("The labels of the objects that it gained. They are off sale until it is decided.")
          List<String> taken,
      @ApiDoc("The labels of the objects that it gave up.") List<String> returned,
      @ApiDoc("The order's total at the end of the backup, in minor units; absent for a booking.")
          @Nullable Long total,
      @ApiDoc("The currency of the total; empty for a free order.") @Nullable String currency,
      @ApiDoc("The number of decimal places of that currency.") @Nullable Integer digits) {}

  @Json
  @ResponseSchema(
      "A change of an event after the restore point. The event sells nothing until it is decided.")
  public record PendingEventChange(
      @ApiDoc("The event's key.") String event,
      @ApiDoc("The change: date, venue, capacity, cancellation or deletion.") String change,
      @ApiDoc("For a date or venue: the event's details at the restore point.")
          @Nullable Show restored,
      @ApiDoc("For a date or venue: its details at the end of the backup.") @Nullable Show later,
      @ApiDoc("For a capacity: the standing areas that it concerns.")
          @Nullable List<LaterCapacity> capacities) {}

  @Json
  @ResponseSchema
  public record PendingSalePage(
      @ApiDoc("The pending sales, by event and reference.") List<PendingSale> items,
      @ApiDoc("On the first page: all pending changes of events; absent if there are none.")
          @Nullable List<PendingEventChange> eventChanges,
      @ApiDoc("Pass it as after to get the next page; absent on the last one.")
          @Nullable String next) {}

  @Json
  @ApiDoc
  public record ReconciliationRequest(
      @ApiDoc(
              "apply: give the orders and events their state at the end of the backup. discard:"
                  + " keep the restored state, and release the withheld seats. Only an event's"
                  + " cancellation moves money.")
          @FieldLimits(allowed = {"apply", "discard"})
          String decision,
      @ApiDoc("Only the sales and changes of the event with this key. Defaults to all events.")
          @FieldLimits(min = 1, max = 129)
          @Nullable String event,
      @ApiDoc(
              "Only the sales with these references. Without orders and changes, everything is"
                  + " decided.")
          @FieldLimits(min = 1, max = 1000, maxItemLength = 64)
          @Nullable List<String> orders,
      @ApiDoc("Only these changes of events: date, venue, capacity, cancellation or deletion.")
          @FieldLimits(min = 1, max = 5, maxItemLength = 16)
          @Nullable List<String> changes) {}

  @Json
  @ResponseSchema
  public record ReconciliationResult(
      @ApiDoc("How many sales and changes of events were applied or discarded.") int decided,
      @ApiDoc("How many of the workspace's sales and changes still await a decision.") long pending,
      @ApiDoc("The chosen sales that could not be decided; at most 1,000.")
          List<SaleConflict> conflicts,
      @ApiDoc("The chosen changes of events that could not be applied; absent if there are none.")
          @Nullable List<EventChangeConflict> eventConflicts) {}

  @Json
  @ResponseSchema
  public record EventChangeConflict(
      @ApiDoc("The event's key.") String event,
      @ApiDoc("The change: date, venue, capacity, cancellation or deletion.") String change,
      @ApiDoc("A sentence that explains the conflict.") String reason) {}

  @Json
  @ResponseSchema
  public record SaleConflict(
      @ApiDoc("The key of its first event.") String event,
      @ApiDoc("The reference of the order or booking.") String order,
      @ApiDoc("A sentence that explains the conflict.") String reason) {}

  @Json
  @ApiDoc
  public record Promotion() {}
}
