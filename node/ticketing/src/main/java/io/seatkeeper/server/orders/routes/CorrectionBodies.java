package io.seatkeeper.server.orders.routes;

import io.avaje.jsonb.Json;
import io.seatkeeper.core.engine.Limits;
import io.seatkeeper.server.api.bodies.CommonRequests;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.FieldLimits;
import io.seatkeeper.server.json.ResponseSchema;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The request and response bodies of order corrections. */
public final class CorrectionBodies {
  static final long MAX_MONEY = 1_000_000_000_000L;

  private CorrectionBodies() {}

  /** An event to which a buyer may want to be moved. */
  @Json
  @ResponseSchema
  public record OtherDate(
      @ApiDoc("The event's key.") String event,
      @ApiDoc("The event's name.") String name,
      @ApiDoc(value = "The start time, if set.", format = "date-time") @Nullable String startsAt,
      @ApiDoc("The venue's time zone.") @Nullable String timeZone,
      @ApiDoc(
              "Why the order cannot be moved to this event: over, called-off, other-group, stopped,"
                  + " other-currency, or was-free (the order was free, but this event is not)."
                  + " Absent if it can be moved.")
          @Nullable String hindrance,
      @ApiDoc(value = "The end time; absent if not set.", format = "date-time")
          @Nullable String endsAt) {}

  @Json
  @ResponseSchema
  public record OtherDateList(@ApiDoc("The events, sorted by start time.") List<OtherDate> items) {}

  /** A change of a part of a paid order. */
  @Json
  @ApiDoc
  public record Correction(
      @ApiDoc(
              "The order's current number of corrections. The request is rejected if the order has"
                  + " changed since. Omit it to skip this check.")
          @FieldLimits(max = 50)
          @Nullable Integer corrections,
      @ApiDoc(
              "The places to return. Of equal tickets, unused ones that the buyer still has are"
                  + " returned first.")
          @FieldLimits(min = 1, max = 100)
          @Nullable List<ReturnedPlace> returned,
      @ApiDoc("The places to add.") @FieldLimits(min = 1, max = 100)
          @Nullable List<TakenPlace> taken,
      @ApiDoc("The amount to retain from the price of the returned places, in minor units.")
          @FieldLimits(max = MAX_MONEY)
          @Nullable Long kept,
      @ApiDoc("An additional reduction of the order total, in minor units.")
          @FieldLimits(max = MAX_MONEY)
          @Nullable Long allowance,
      @ApiDoc(
              "Whether to also refund what is then due, through the payment provider. Whatever it"
                  + " cannot refund stays in refundDue. Defaults to false.")
          @Nullable Boolean refund,
      @ApiDoc(
              "The numbers of tickets to return besides those places, as the order's list of"
                  + " holders shows them. Needs feature version 33.")
          @FieldLimits(min = 1, max = Limits.ISSUED_PLACES)
          @Nullable List<String> tickets) {}

  @Json
  @ApiDoc
  public record ReturnedPlace(
      @ApiDoc("The object's label.") @FieldLimits(min = 1, max = CommonRequests.MAX_LABEL)
          String label,
      @ApiDoc("The event's key; defaults to the event in the path.") @FieldLimits(min = 1, max = 64)
          @Nullable String event,
      @ApiDoc("For areas, the number of places; defaults to 1.") @FieldLimits(min = 1)
          @Nullable Integer quantity,
      @ApiDoc("The ticket type's key; defaults to tickets of any type.")
          @FieldLimits(min = 1, max = 64)
          @Nullable String ticketType) {}

  @Json
  @ApiDoc
  public record TakenPlace(
      @ApiDoc("The object's label.") @FieldLimits(min = 1, max = CommonRequests.MAX_LABEL)
          String label,
      @ApiDoc("The key of an event in the same placement group; defaults to the event in the path.")
          @FieldLimits(min = 1, max = 64)
          @Nullable String event,
      @ApiDoc("For areas, the number of places; defaults to 1.") @FieldLimits(min = 1)
          @Nullable Integer quantity,
      @ApiDoc("The ticket type's key; defaults to the event's first type.")
          @FieldLimits(min = 1, max = 64)
          @Nullable String ticketType,
      @ApiDoc(
              "The price of one ticket including all fees, in minor units; defaults to the event's"
                  + " current price.")
          @FieldLimits(max = MAX_MONEY)
          @Nullable Long price) {}
}
