package io.seatkeeper.server.events.cancellation.store;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.FieldLimits;
import io.seatkeeper.server.json.ResponseSchema;
import org.jspecify.annotations.Nullable;

/** The bodies of event cancellations. */
public final class EventCancellationBodies {
  static final int NOTE = 1000;

  private EventCancellationBodies() {}

  /** A request to cancel an event. */
  @Json
  @ApiDoc("Cancels the event. This cannot be undone.")
  public record CallOff(
      @ApiDoc("Shown to buyers on the event's page.") @FieldLimits(max = NOTE)
          @Nullable String note,
      @ApiDoc(
              "Whether to refund automatically through the node's payment provider; defaults to"
                  + " true. Otherwise refunds are only listed as due.")
          @Nullable Boolean returnMoney) {}

  /**
   * A stored event cancellation.
   *
   * @param at ISO 8601 in UTC
   */
  @Json
  public record CalledOff(String at, String note, boolean returnMoney) {}

  /** The progress of cancelling and refunding an event's orders. */
  @Json
  @ResponseSchema
  public record CallOffProgress(
      @ApiDoc("When the event was cancelled, in UTC.") @Nullable String at,
      @ApiDoc("The note shown to buyers on the event's page.") String note,
      @ApiDoc("Whether refunds are made automatically through the payment provider.")
          boolean returnMoney,
      @ApiDoc("Orders that are still to be cancelled.") int left,
      @ApiDoc("Cancelled orders with no captured payment.") int cancelled,
      @ApiDoc("Cancelled orders with a refund still due.") int refundDue,
      @ApiDoc("Refunded orders.") int refunded,
      @ApiDoc(
              "Places that are booked without an order. A cancellation voids their tickets, but you"
                  + " must notify and refund their buyers yourself.")
          int bookedWithoutOrder) {}
}
