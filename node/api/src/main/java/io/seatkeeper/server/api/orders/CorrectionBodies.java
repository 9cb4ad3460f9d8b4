package io.seatkeeper.server.api.orders;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.api.context.Requests;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.FieldLimits;
import io.seatkeeper.server.json.ResponseSchema;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Corrections of orders as the API takes and shows them. */
public final class CorrectionBodies {
  static final long MAX_MONEY = 1_000_000_000_000L;

  private CorrectionBodies() {}

  /** An event to which a buyer may want to be moved. */
  @Json
  @ResponseSchema
  public record OtherDate(
      @ApiDoc("Its key.") String event,
      @ApiDoc("What it is called.") String name,
      @ApiDoc(value = "When it begins, where somebody said so.", format = "date-time")
          @Nullable String startsAt,
      @ApiDoc("The venue's.") @Nullable String timeZone,
      @ApiDoc(
              "Why the order cannot have places there: over, called-off, other-group, stopped,"
                  + " other-currency, or was-free (the order cost nothing, and tickets there do)."
                  + " Missing where it can.")
          @Nullable String hindrance) {}

  /** All such events, by the time when they begin. */
  @Json
  @ResponseSchema
  public record OtherDateList(@ApiDoc("By the time when they begin.") List<OtherDate> items) {}

  /** A change of a part of a paid order. */
  @Json
  @ApiDoc
  public record Correction(
      @ApiDoc(
              "How often the order was changed before, as its document says: whoever has not seen"
                  + " the last change is refused. Left out: it does not matter.")
          @FieldLimits(most = 50)
          @Nullable Integer corrections,
      @ApiDoc("Places that it gives back.") @FieldLimits(least = 1, most = 100)
          @Nullable List<ReturnedPlace> returned,
      @ApiDoc("Places that it gets.") @FieldLimits(least = 1, most = 100)
          @Nullable List<TakenPlace> taken,
      @ApiDoc("How much of the price of the places given back is kept, in minor units.")
          @FieldLimits(most = MAX_MONEY)
          @Nullable Long kept,
      @ApiDoc("By how much the order costs less besides, in minor units.")
          @FieldLimits(most = MAX_MONEY)
          @Nullable Long allowance) {}

  /** Tickets that an order gives back. */
  @Json
  @ApiDoc
  public record ReturnedPlace(
      @ApiDoc("The object's label.") @FieldLimits(least = 1, most = Requests.LABEL) String label,
      @ApiDoc("The event's key; that of the path when left out.") @FieldLimits(least = 1, most = 64)
          @Nullable String event,
      @ApiDoc("How many people, in areas; 1 when left out.") @FieldLimits(least = 1)
          @Nullable Integer quantity,
      @ApiDoc("The ticket type's key; tickets of any type when left out.")
          @FieldLimits(least = 1, most = 64)
          @Nullable String ticketType) {}

  /** Tickets that an order gets. */
  @Json
  @ApiDoc
  public record TakenPlace(
      @ApiDoc("The object's label.") @FieldLimits(least = 1, most = Requests.LABEL) String label,
      @ApiDoc("The event's key, of the same placement group; that of the path when left out.")
          @FieldLimits(least = 1, most = 64)
          @Nullable String event,
      @ApiDoc("How many people, in areas; 1 when left out.") @FieldLimits(least = 1)
          @Nullable Integer quantity,
      @ApiDoc("The ticket type's key; the event's first when left out.")
          @FieldLimits(least = 1, most = 64)
          @Nullable String ticketType,
      @ApiDoc(
              "The price of one ticket with all fees, in minor units; what the event asks now when"
                  + " left out.")
          @FieldLimits(most = MAX_MONEY)
          @Nullable Long price) {}
}
