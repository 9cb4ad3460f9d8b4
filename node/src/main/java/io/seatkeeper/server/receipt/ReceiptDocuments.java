package io.seatkeeper.server.receipt;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.json.Answered;
import io.seatkeeper.server.json.Bounds;
import io.seatkeeper.server.json.Says;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Receipts as the API shows them. All amounts are in minor units. */
public final class ReceiptDocuments {
  private ReceiptDocuments() {}

  /**
   * The receipts of an order.
   *
   * @param seller who sells
   * @param recipient to whom they are made out; null when that is not known
   */
  @Json
  @Answered
  public record Receipts(
      @Says("The order's reference.") String order,
      @Says("The key of the event whose numbers they have.") String event,
      @Says(
              "`unpaid`: there will be a receipt once the money has come. `none`: nothing was paid"
                  + " for.")
          @Bounds(words = {"paid", "unpaid", "none"})
          String state,
      @Says("What is still to be paid, in minor units.") long toPay,
      @Says("ISO 4217.") String currency,
      @Says("Digits behind the point of an amount.") int currencyDigits,
      @Says("Whether they are of a test workspace, and worth nothing.") boolean test,
      ReceiptSeller seller,
      @Nullable Recipient recipient,
      @Says("Whether prices are told with their tax. Left out where no taxes are told.")
          @Nullable Boolean taxIncluded,
      @Says("What the tax is called; left out for VAT.") @Nullable String taxName,
      @Says("How the order was paid; `shop`: your server took the money.")
          @Bounds(words = {"card", "transfer", "counter", "cash", "terminal", "shop"})
          @Nullable String paidBy,
      @Says("The first one, then its corrections.") List<Receipt> receipts,
      @Says("The path of a page with them, with the order's key.") String link,
      @Says("The same, as a link that works anywhere.") String url) {}

  /** Who sells; empty for what nobody has told. */
  @Json
  @Answered
  public record ReceiptSeller(
      String name, @Says("Line by line.") String address, String taxNumber, String vatNumber) {}

  /** To whom receipts are made out. */
  @Json
  @Answered
  public record Recipient(String name, @Says("Line by line.") String address, String vatNumber) {}

  /** A receipt, or a correction of the first one. What a correction takes back is below 0. */
  @Json
  @Answered
  public record Receipt(
      @Says("Unique for the seller.") String number,
      @Says("The number of the first one, in a correction.") @Nullable String corrects,
      @Says(value = "In the venue.", format = "date") String date,
      @Says("What a correction takes back is below 0.") List<ReceiptLine> lines,
      @Says("By rate; left out where no taxes are told.") @Nullable List<ReceiptTax> taxes,
      @Says("Without tax, in minor units.") long net,
      long tax,
      @Says("With tax.") long total) {}

  /** A line of a receipt. */
  @Json
  @Answered
  public record ReceiptLine(
      @Says("`kept`: for places that were given back.")
          @Bounds(words = {"ticket", "fee", "kept", "allowance"})
          String kind,
      @Says("The event's key; empty for what is of the whole order.") String event,
      String eventName,
      @Says("When the show begins.") @Nullable String startsAt,
      @Says("The venue's.") String timeZone,
      @Says("What people call the place.") String place,
      @Says("The parts of that name, for a seat in a row.") @Nullable ReceiptSeat seat,
      String ticketTypeName,
      int quantity,
      @Says("Of one, as buyers read it: without its tax where that comes on top.") long price,
      @Says("Of all.") long amount,
      @Says("The rate of its tax.") @Nullable String percent) {}

  /** A seat as its ticket names it. */
  @Json
  @Answered
  public record ReceiptSeat(@Says("Empty for none.") String section, String row, String number) {
    /** The parts of a label; null for what is in no row. */
    public static @Nullable ReceiptSeat of(String label, String section, String row) {
      String before = (label.startsWith(section + "-") ? section + "-" : "") + row + "-";
      return row.isEmpty() || !label.startsWith(before)
          ? null
          : new ReceiptSeat(section, row, label.substring(before.length()));
    }
  }

  /** What is of one rate. */
  @Json
  @Answered
  public record ReceiptTax(
      String percent, @Says("Why no tax is due.") String reason, long net, long tax, long total) {}
}
