package io.seatkeeper.server.ticketing.receipt;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.FieldLimits;
import io.seatkeeper.server.json.ResponseSchema;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The bodies that say which tax is in an event's prices. */
public final class TaxRequests {
  static final int REASON = 200;
  static final String PERCENT =
      "Percent of the net price, less than 100, with at most three digits behind the point: `7`,"
          + " `8.875`.";
  static final String REASON_SAYS =
      "Why no tax is due; receipts name it. Needed where percent is 0.";

  private TaxRequests() {}

  /** The taxes of an event. */
  @Json
  @ApiDoc
  public record Taxes(
      @ApiDoc(
              "Whether buyers are shown prices with their tax in them, as in Europe. Otherwise they"
                  + " read the net price, the tax and the sum. What a ticket costs in `prices` is"
                  + " what its buyer pays, either way.")
          boolean included,
      @ApiDoc(
              "What receipts call the tax, such as `Sales tax`; VAT in their language when left"
                  + " out.")
          @FieldLimits(most = 40)
          @Nullable String name,
      @ApiDoc("The rate of all tickets but those in ticketTypes.") Rate tickets,
      @ApiDoc("The rate of the booking fees; that of the tickets when left out.")
          @Nullable Rate fees,
      @ApiDoc("The ticket types that have another rate.") @FieldLimits(most = 100)
          @Nullable List<TypeRate> ticketTypes) {}

  /** A rate. */
  @Json
  @ApiDoc(as = "TaxRate")
  public record Rate(
      @ApiDoc(PERCENT) @FieldLimits(least = 1, most = 6) String percent,
      @ApiDoc(REASON_SAYS) @FieldLimits(most = REASON) @Nullable String reason) {}

  /** The rate of a ticket type. */
  @Json
  @ApiDoc(as = "TicketTaxRate")
  public record TypeRate(
      @ApiDoc("The ticket type's key.") @FieldLimits(least = 1, most = 64) String ticketType,
      @ApiDoc(PERCENT) @FieldLimits(least = 1, most = 6) String percent,
      @ApiDoc(REASON_SAYS) @FieldLimits(most = REASON) @Nullable String reason) {}

  /** Taxes as they are kept. */
  @Json
  @ResponseSchema
  public record KeptTaxes(
      @ApiDoc("The event's key.") String event,
      @ApiDoc(value = "From when on orders have them.", format = "date-time")
          @Nullable String since,
      @Nullable Taxes taxes) {}

  /** To whom a receipt is made out. */
  @Json
  @ApiDoc("With an empty name it is made out to the buyer of the order again.")
  public record NewRecipient(
      @ApiDoc("The company or person.") @FieldLimits(most = 200) String name,
      @ApiDoc("Street, town, country; line by line.") @FieldLimits(most = 400)
          @Nullable String address,
      @ApiDoc("Its VAT number, if it has one.") @FieldLimits(most = 40) @Nullable String vatNumber,
      @ApiDoc("The order's key, with which its buyer says this. A shop leaves it out.")
          @FieldLimits(least = 1, most = 64)
          @Nullable String key) {}
}
