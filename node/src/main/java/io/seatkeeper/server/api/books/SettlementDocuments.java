package io.seatkeeper.server.api.books;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.api.money.TillRequests.Till;
import io.seatkeeper.server.json.Answered;
import io.seatkeeper.server.json.Bounds;
import io.seatkeeper.server.json.Says;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A settlement as the API shows it. All amounts are in minor units, with their tax. */
public final class SettlementDocuments {
  static final String WAY =
      "How it was paid; `shop`: your server took the money. Empty for orders that cost nothing.";

  private SettlementDocuments() {}

  /** What was sold for an evening, or within some days. */
  @Json
  @Answered(as = "Settlement")
  public record Books(
      @Says("One for each currency.") List<BooksSheet> sheets,
      @Says("For days: the tills that were open within them.") List<Till> tills) {}

  /** All that is of one currency. */
  @Json
  @Answered(as = "SettlementSheet")
  public record BooksSheet(
      @Says("ISO 4217; empty for events without prices.") String currency,
      @Says("Digits behind the point of an amount.") int currencyDigits,
      @Says("By category, ticket type, price and way of payment; then what is of whole orders.")
          List<BooksRow> rows,
      BooksSums sums,
      @Says("By rate, the highest first.") List<BooksTax> taxes,
      @Says("By way. With toPay and otherDates, less toReturn, it comes to the total.")
          List<BooksMoney> money,
      @Says("What changed orders cost more, and nobody has paid yet.") long toPay,
      @Says("What was given back, and nobody has returned yet.") long toReturn,
      @Says(
              "For an evening: what was paid with orders of other dates; below 0 for the other way"
                  + " round.")
          long otherDates,
      @Says("By evening, the first one first.") List<BooksEvening> evenings) {}

  /** Tickets that are alike, or something of whole orders. */
  @Json
  @Answered(as = "SettlementRow")
  public record BooksRow(
      @Says("`kept`: for places that were given back. `allowance`: money back without a place.")
          @Bounds(words = {"ticket", "order-fee", "kept", "allowance"})
          String kind,
      @Says("What people call the category; empty for other kinds.") String category,
      @Says("What people call the ticket type.") String ticketType,
      @Says(WAY) String paidBy,
      @Says("Of one ticket.") long price,
      BooksSums sums) {}

  /** The columns of a settlement. */
  @Json
  @Answered(as = "SettlementSums")
  public record BooksSums(
      @Says("Tickets that were sold.") long sold,
      @Says("Tickets that were given back.") long returned,
      @Says("What the sold ones cost, without fees.") long sales,
      @Says("Booking fees.") long fees,
      @Says("Prices and fees that were given back.") long refunds,
      @Says("Sales and fees less refunds.") long total,
      @Says("The tax in the total.") long tax) {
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
  @Answered(as = "SettlementTax")
  public record BooksTax(String percent, long net, long tax, long total) {}

  /** Money that came and went in one way. */
  @Json
  @Answered(as = "SettlementMoney")
  public record BooksMoney(
      @Bounds(words = {"cash", "terminal", "card", "transfer", "counter", "shop"}) String way,
      long taken,
      long returned) {}

  /** What is of one evening. */
  @Json
  @Answered(as = "SettlementEvening")
  public record BooksEvening(
      @Says("The event's key.") String event,
      String name,
      @Says(value = "When it begins.", format = "date-time") @Nullable String startsAt,
      @Says("In which that time is told.") String timeZone,
      @Says("Sold, less given back.") long tickets,
      long total) {}
}
