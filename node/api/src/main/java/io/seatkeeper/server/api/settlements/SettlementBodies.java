package io.seatkeeper.server.api.settlements;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.api.payments.TillRequests.Till;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.FieldLimits;
import io.seatkeeper.server.json.ResponseSchema;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A settlement as the API shows it. All amounts are in minor units, with their tax. */
public final class SettlementBodies {
  static final String WAY =
      "How it was paid; `shop`: your server took the money. Empty for orders that cost nothing.";

  private SettlementBodies() {}

  /** What was sold for an evening, or within some days. */
  @Json
  @ResponseSchema(as = "Settlement")
  public record Books(
      @ApiDoc("One for each currency.") List<BooksSheet> sheets,
      @ApiDoc("For days: the tills that were open within them.") List<Till> tills) {}

  /** All that is of one currency. */
  @Json
  @ResponseSchema(as = "SettlementSheet")
  public record BooksSheet(
      @ApiDoc("ISO 4217; empty for events without prices.") String currency,
      @ApiDoc("Digits behind the point of an amount.") int currencyDigits,
      @ApiDoc("By category, ticket type, price and way of payment; then what is of whole orders.")
          List<BooksRow> rows,
      BooksSums sums,
      @ApiDoc("By rate, the highest first.") List<BooksTax> taxes,
      @ApiDoc("By way. With toPay and otherDates, less toReturn, it comes to the total.")
          List<BooksMoney> money,
      @ApiDoc("What changed orders cost more, and nobody has paid yet.") long toPay,
      @ApiDoc("What was given back, and nobody has returned yet.") long toReturn,
      @ApiDoc(
              "For an evening: what was paid with orders of other dates; below 0 for the other way"
                  + " round.")
          long otherDates,
      @ApiDoc("By evening, the first one first.") List<BooksEvening> evenings) {}

  /** Tickets that are alike, or something of whole orders. */
  @Json
  @ResponseSchema(as = "SettlementRow")
  public record BooksRow(
      @ApiDoc("`kept`: for places that were given back. `allowance`: money back without a place.")
          @FieldLimits(words = {"ticket", "order-fee", "kept", "allowance"})
          String kind,
      @ApiDoc("What people call the category; empty for other kinds.") String category,
      @ApiDoc("What people call the ticket type.") String ticketType,
      @ApiDoc(WAY) String paidBy,
      @ApiDoc("Of one ticket.") long price,
      BooksSums sums) {}

  /** The columns of a settlement. */
  @Json
  @ResponseSchema(as = "SettlementSums")
  public record BooksSums(
      @ApiDoc("Tickets that were sold.") long sold,
      @ApiDoc("Tickets that were given back.") long returned,
      @ApiDoc("What the sold ones cost, without fees.") long sales,
      @ApiDoc("Booking fees.") long fees,
      @ApiDoc("Prices and fees that were given back.") long refunds,
      @ApiDoc("Sales and fees less refunds.") long total,
      @ApiDoc("The tax in the total.") long tax) {
    static final BooksSums NONE = new BooksSums(0, 0, 0, 0, 0, 0, 0);

    BooksSums plus(BooksSums other) {
      return new BooksSums(
          sold + other.sold,
          returned + other.returned,
          sales + other.sales,
          fees + other.fees,
          refunds + other.refunds,
          total + other.total,
          tax + other.tax);
    }
  }

  /** What is of one rate. */
  @Json
  @ResponseSchema(as = "SettlementTax")
  public record BooksTax(String percent, long net, long tax, long total) {}

  /** Money that came and went in one way. */
  @Json
  @ResponseSchema(as = "SettlementMoney")
  public record BooksMoney(
      @FieldLimits(words = {"cash", "terminal", "card", "transfer", "counter", "shop"}) String way,
      long taken,
      long returned) {}

  /** What is of one evening. */
  @Json
  @ResponseSchema(as = "SettlementEvening")
  public record BooksEvening(
      @ApiDoc("The event's key.") String event,
      String name,
      @ApiDoc(value = "When it begins.", format = "date-time") @Nullable String startsAt,
      @ApiDoc("In which that time is told.") String timeZone,
      @ApiDoc("Sold, less given back.") long tickets,
      long total) {}
}
