package io.seatkeeper.server.accounting.settlements;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.FieldLimits;
import io.seatkeeper.server.json.ResponseSchema;
import io.seatkeeper.server.payment.method.NamedPaymentMethod;
import io.seatkeeper.server.payment.tills.TillRequests.Till;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The response bodies of settlements. All amounts are in minor units and include tax. */
public final class SettlementBodies {
  static final String WAY =
      "The payment method; `shop` means that your server took the payment, and `mixed` that it came"
          + " in parts by several methods. Empty for free orders.";

  private SettlementBodies() {}

  /** The settlement of an event or a date range. */
  @Json
  @ResponseSchema(schemaName = "Settlement")
  public record Books(
      @ApiDoc("One sheet per currency.") List<BooksSheet> sheets,
      @ApiDoc("For a date range: the tills that were open during it.") List<Till> tills,
      @ApiDoc(
              "For a single event: the places that are booked without an order. They have no price,"
                  + " so the sheets omit them.")
          @Nullable Integer bookedWithoutOrder) {}

  @Json
  @ResponseSchema
  public record DailySales(
      @ApiDoc("The days with sales, earliest first.") List<DayOfSales> items,
      @ApiDoc("The same tickets by ticket type, the best-selling first.")
          List<TicketTypeSales> ticketTypes,
      @ApiDoc(
              "The same tickets by source: the ten best-selling, then all others, then direct"
                  + " sales.")
          @Nullable List<SourceSales> sources) {}

  /** One source's booked tickets in one currency. */
  @Json
  @ResponseSchema
  public record SourceSales(
      @ApiDoc("One source, the sum of the smaller ones, or the orders without a source.")
          @FieldLimits(allowed = {"named", "other", "direct"})
          String kind,
      @ApiDoc(
              "The orders' utm_source, or else ref, or else another parameter, in lower case; empty"
                  + " unless it is named.")
          String source,
      @ApiDoc("The number of tickets, including unpaid reservations.") int tickets,
      @ApiDoc("Their prices and fees per ticket, in minor units.") long amount,
      @ApiDoc("ISO 4217; empty for events without prices.") String currency,
      @ApiDoc("The currency's number of decimal places.") int currencyDigits) {}

  /** One ticket type's booked tickets in one currency. */
  @Json
  @ResponseSchema
  public record TicketTypeSales(
      @ApiDoc("The ticket type's key; empty for events without prices.") String ticketType,
      @ApiDoc("Its current name, or its name in the orders if it was removed.") String name,
      @ApiDoc("The number of tickets, including unpaid reservations.") int tickets,
      @ApiDoc("Their prices and fees per ticket, in minor units.") long amount,
      @ApiDoc("ISO 4217; empty for events without prices.") String currency,
      @ApiDoc("The currency's number of decimal places.") int currencyDigits) {}

  /** One day's booked tickets in one currency. */
  @Json
  @ResponseSchema
  public record DayOfSales(
      @ApiDoc("The day, such as 2027-03-05.") String day,
      @ApiDoc("The number of tickets, including unpaid reservations.") int tickets,
      @ApiDoc("Their prices and fees per ticket, in minor units.") long amount,
      @ApiDoc("ISO 4217; empty for events without prices.") String currency,
      @ApiDoc("The currency's number of decimal places.") int currencyDigits) {}

  @Json
  @ResponseSchema(schemaName = "SettlementSheet")
  public record BooksSheet(
      @ApiDoc("ISO 4217; empty for events without prices.") String currency,
      @ApiDoc("The currency's number of decimal places.") int currencyDigits,
      @ApiDoc(
              "Rows by category, ticket type, price and payment method, followed by order-level"
                  + " amounts.")
          List<BooksRow> rows,
      BooksSums sums,
      @ApiDoc("Tax by rate, highest first.") List<BooksTax> taxes,
      @ApiDoc(
              "Amounts by payment method. Their sum plus toPay, otherDates and returnedTwice, minus"
                  + " toReturn, equals the total.")
          List<BooksMoney> money,
      @ApiDoc("Additional charges on changed orders that are not paid yet.") long toPay,
      @ApiDoc("Refunds that are due but not made yet.") long toReturn,
      @ApiDoc(
              "For a single event: the amount paid through orders for other dates; negative if this"
                  + " event's orders paid for other dates. For a date range: what was paid or"
                  + " refunded on other days for its receipts, less what moved within it for those"
                  + " of other days.")
          long otherDates,
      @ApiDoc("Totals by event, earliest first.") List<BooksEvening> evenings,
      @ApiDoc(
              "Received for reservations that are not paid in full yet; absent for none. It is not"
                  + " part of money or the total until the tickets are issued.")
          @Nullable Long deposits,
      @ApiDoc(
              "What buyers got back beyond their payments, such as by a chargeback of money that"
                  + " was already refunded; absent for none. Negative if it came back within the"
                  + " dates.")
          @Nullable Long returnedTwice) {}

  /** Identical tickets, or one kind of order-level amount. */
  @Json
  @ResponseSchema(schemaName = "SettlementRow")
  public record BooksRow(
      @ApiDoc(
              "`kept`: the amount retained for returned tickets. `allowance`: a goodwill refund"
                  + " without a returned ticket.")
          @FieldLimits(allowed = {"ticket", "order-fee", "kept", "allowance"})
          String kind,
      @ApiDoc("The category's display name; empty for other kinds.") String category,
      @ApiDoc("The ticket type's display name.") String ticketType,
      @ApiDoc(WAY) String paidBy,
      @ApiDoc("The price of one ticket.") long price,
      BooksSums sums,
      @Nullable NamedPaymentMethod paymentMethod) {}

  /** The columns of a settlement. */
  @Json
  @ResponseSchema(schemaName = "SettlementSums")
  public record BooksSums(
      @ApiDoc("Tickets sold.") long sold,
      @ApiDoc("Tickets returned.") long returned,
      @ApiDoc("Ticket sales, excluding fees.") long sales,
      @ApiDoc("Booking fees.") long fees,
      @ApiDoc("Refunded prices and fees.") long refunds,
      @ApiDoc("Sales plus fees minus refunds.") long total,
      @ApiDoc("The tax included in the total.") long tax) {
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

  @Json
  @ResponseSchema(schemaName = "SettlementTax")
  public record BooksTax(String percent, long net, long tax, long total) {}

  @Json
  @ResponseSchema(schemaName = "SettlementMoney")
  public record BooksMoney(
      @FieldLimits(allowed = {"cash", "terminal", "card", "transfer", "counter", "shop"})
          String way,
      long taken,
      long returned,
      @Nullable NamedPaymentMethod paymentMethod) {}

  @Json
  @ResponseSchema(schemaName = "SettlementEvening")
  public record BooksEvening(
      @ApiDoc("The event's key.") String event,
      String name,
      @ApiDoc(value = "The start time.", format = "date-time") @Nullable String startsAt,
      @ApiDoc("The time zone for displaying the start time.") String timeZone,
      @ApiDoc("Tickets sold minus tickets returned.") long tickets,
      long total) {}
}
