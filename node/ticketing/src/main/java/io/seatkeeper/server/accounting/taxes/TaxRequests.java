package io.seatkeeper.server.accounting.taxes;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.FieldLimits;
import io.seatkeeper.server.json.ResponseSchema;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Request and response bodies for the taxes in an event's prices. */
public final class TaxRequests {
  static final int REASON = 200;
  static final String PERCENT =
      "A percentage of the net price, below 100, with at most three decimal places: `7`, `8.875`.";
  static final String REASON_DOC =
      "Why no tax is due; printed on receipts. Required if percent is 0.";

  private TaxRequests() {}

  @Json
  @ApiDoc
  public record Taxes(
      @ApiDoc(
              "Whether buyers see prices including tax, as in Europe. Otherwise they see the net"
                  + " price, the tax and the total. Either way, a ticket's price in `prices` is"
                  + " what its buyer pays.")
          boolean included,
      @ApiDoc(
              "The name of the tax on receipts, such as `Sales tax`. Defaults to VAT in the"
                  + " receipt's language.")
          @FieldLimits(max = 40)
          @Nullable String name,
      @ApiDoc("The rate for all tickets except those in ticketTypes.") Rate tickets,
      @ApiDoc("The rate for booking fees. Defaults to the rate for tickets.") @Nullable Rate fees,
      @ApiDoc("The ticket types that have a different rate.") @FieldLimits(max = 100)
          @Nullable List<TypeRate> ticketTypes) {}

  @Json
  @ApiDoc(schemaName = "TaxRate")
  public record Rate(
      @ApiDoc(PERCENT) @FieldLimits(min = 1, max = 6) String percent,
      @ApiDoc(REASON_DOC) @FieldLimits(max = REASON) @Nullable String reason) {}

  @Json
  @ApiDoc(schemaName = "TicketTaxRate")
  public record TypeRate(
      @ApiDoc("The ticket type's key.") @FieldLimits(min = 1, max = 64) String ticketType,
      @ApiDoc(PERCENT) @FieldLimits(min = 1, max = 6) String percent,
      @ApiDoc(REASON_DOC) @FieldLimits(max = REASON) @Nullable String reason) {}

  @Json
  @ResponseSchema
  public record KeptTaxes(
      @ApiDoc("The event's key.") String event,
      @ApiDoc(value = "The time from which these taxes apply to orders.", format = "date-time")
          @Nullable String since,
      @Nullable Taxes taxes) {}

  @Json
  @ApiDoc("An empty name resets the recipient to the order's buyer.")
  public record NewRecipient(
      @ApiDoc("The company or person.") @FieldLimits(max = 200) String name,
      @ApiDoc("Street, town and country, on separate lines.") @FieldLimits(max = 400)
          @Nullable String address,
      @ApiDoc("Its VAT number, if it has one.") @FieldLimits(max = 40) @Nullable String vatNumber,
      @ApiDoc("The order's key, which authorises its buyer to make this request. A shop omits it.")
          @FieldLimits(min = 1, max = 64)
          @Nullable String key) {}
}
