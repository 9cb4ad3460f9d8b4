package io.seatkeeper.server.api.shows;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.FieldLimits;
import io.seatkeeper.server.json.ResponseSchema;
import org.jspecify.annotations.Nullable;

/** The bodies of event cancellations. */
public final class EventCancellationBodies {
  static final int NOTE = 1000;

  private EventCancellationBodies() {}

  /** What an organiser says when a show is called off. */
  @Json
  @ApiDoc("The show does not take place. This cannot be taken back.")
  public record CallOff(
      @ApiDoc("Shown to buyers on the event's page.") @FieldLimits(most = NOTE)
          @Nullable String note,
      @ApiDoc(
              "Whether the node's payment provider returns the money by itself; true when left out."
                  + " Otherwise it is only listed as due.")
          @Nullable Boolean returnMoney) {}

  /**
   * A show that was called off, as it is kept.
   *
   * @param at when, ISO 8601 in UTC
   */
  @Json
  public record CalledOff(String at, String note, boolean returnMoney) {}

  /** How far the orders of a show have come that was called off. */
  @Json
  @ResponseSchema
  public record CallOffProgress(
      @ApiDoc("When the show was called off, in UTC.") @Nullable String at,
      @ApiDoc("What buyers read on the event's page.") String note,
      @ApiDoc("Whether the payment provider returns the money by itself.") boolean returnMoney,
      @ApiDoc("Orders that are still to be cancelled.") int left,
      @ApiDoc("Cancelled orders of which no money was taken.") int cancelled,
      @ApiDoc("Cancelled orders whose money is still to be returned.") int refundDue,
      @ApiDoc("Orders whose money was returned.") int refunded) {}
}
