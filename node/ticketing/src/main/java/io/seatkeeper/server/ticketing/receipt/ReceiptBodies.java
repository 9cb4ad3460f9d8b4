package io.seatkeeper.server.ticketing.receipt;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.FieldLimits;
import io.seatkeeper.server.json.ResponseSchema;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Receipts as the API shows them. All amounts are in minor units. */
public final class ReceiptBodies {
  private ReceiptBodies() {}

  /**
   * The receipts of an order.
   *
   * @param seller who sells
   * @param recipient to whom they are made out; null when that is not known
   */
  @Json
  @ResponseSchema
  public record Receipts(
      @ApiDoc("The order's reference.") String order,
      @ApiDoc("The key of the event whose numbers they have.") String event,
      @ApiDoc(
              "`unpaid`: there will be a receipt once the money has come. `none`: nothing was paid"
                  + " for.")
          @FieldLimits(words = {"paid", "unpaid", "none"})
          String state,
      @ApiDoc("What is still to be paid, in minor units.") long toPay,
      @ApiDoc("ISO 4217.") String currency,
      @ApiDoc("Digits behind the point of an amount.") int currencyDigits,
      @ApiDoc("Whether they are of a test workspace, and worth nothing.") boolean test,
      ReceiptSeller seller,
      @Nullable Recipient recipient,
      @ApiDoc("Whether prices are told with their tax. Left out where no taxes are told.")
          @Nullable Boolean taxIncluded,
      @ApiDoc("What the tax is called; left out for VAT.") @Nullable String taxName,
      @ApiDoc("How the order was paid; `shop`: your server took the money.")
          @FieldLimits(words = {"card", "transfer", "counter", "cash", "terminal", "shop"})
          @Nullable String paidBy,
      @ApiDoc("The first one, then its corrections.") List<Receipt> receipts,
      @ApiDoc("The path of a page with them, with the order's key.") String link,
      @ApiDoc("The same, as a link that works anywhere.") String url) {}

  /** Who sells; empty for what nobody has told. */
  @Json
  @ResponseSchema
  public record ReceiptSeller(
      String name, @ApiDoc("Line by line.") String address, String taxNumber, String vatNumber) {}

  /** To whom receipts are made out. */
  @Json
  @ResponseSchema
  public record Recipient(String name, @ApiDoc("Line by line.") String address, String vatNumber) {}

  /** A receipt, or a correction of the first one. What a correction takes back is below 0. */
  @Json
  @ResponseSchema
  public record Receipt(
      @ApiDoc("Unique for the seller.") String number,
      @ApiDoc("The number of the first one, in a correction.") @Nullable String corrects,
      @ApiDoc(value = "In the venue.", format = "date") String date,
      @ApiDoc("What a correction takes back is below 0.") List<ReceiptLine> lines,
      @ApiDoc("By rate; left out where no taxes are told.") @Nullable List<ReceiptTax> taxes,
      @ApiDoc("Without tax, in minor units.") long net,
      long tax,
      @ApiDoc("With tax.") long total) {}

  /** A line of a receipt. */
  @Json
  @ResponseSchema
  public record ReceiptLine(
      @ApiDoc("`kept`: for places that were given back.")
          @FieldLimits(words = {"ticket", "fee", "kept", "allowance"})
          String kind,
      @ApiDoc("The event's key; empty for what is of the whole order.") String event,
      String eventName,
      @ApiDoc("When the show begins.") @Nullable String startsAt,
      @ApiDoc("The venue's.") String timeZone,
      @ApiDoc("What people call the place.") String place,
      @ApiDoc("The parts of that name, for a seat in a row.") @Nullable ReceiptSeat seat,
      String ticketTypeName,
      int quantity,
      @ApiDoc("Of one, as buyers read it: without its tax where that comes on top.") long price,
      @ApiDoc("Of all.") long amount,
      @ApiDoc("The rate of its tax.") @Nullable String percent) {}

  /** A seat as its ticket names it. */
  @Json
  @ResponseSchema
  public record ReceiptSeat(@ApiDoc("Empty for none.") String section, String row, String number) {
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
  @ResponseSchema
  public record ReceiptTax(
      String percent,
      @ApiDoc("Why no tax is due.") String reason,
      long net,
      long tax,
      long total) {}
}
