package io.seatkeeper.server.accounting.receipts;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.ApiEnum;
import io.seatkeeper.server.json.FieldLimits;
import io.seatkeeper.server.json.ResponseSchema;
import io.seatkeeper.server.payment.method.NamedPaymentMethod;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Response bodies for receipts. All amounts are in minor units. */
public final class ReceiptBodies {
  private ReceiptBodies() {}

  /**
   * The receipts of an order.
   *
   * @param recipient null if unknown
   */
  @Json
  @ResponseSchema
  public record Receipts(
      @ApiDoc("The order's reference.") String order,
      @ApiDoc("The key of the event whose number sequence the receipts use.") String event,
      @ApiDoc(
              "`unpaid`: a receipt will be issued once the payment arrives. `none`: nothing was"
                  + " paid for. `deferred`: the order is paid, and its receipts will be issued once"
                  + " the seller has a name.")
          ReceiptState state,
      @ApiDoc("The outstanding amount, in minor units.") long toPay,
      @ApiDoc("ISO 4217.") String currency,
      @ApiDoc("The number of decimal places in an amount.") int currencyDigits,
      @ApiDoc("Whether the receipts are from a test workspace and have no value.") boolean test,
      ReceiptSeller seller,
      @Nullable Recipient recipient,
      @ApiDoc("Whether prices are shown including tax. Omitted if no taxes are shown.")
          @Nullable Boolean taxIncluded,
      @ApiDoc("The name of the tax; omitted for VAT.") @Nullable String taxName,
      @ApiDoc("The payment method; `shop`: your server collected the payment.")
          @FieldLimits(allowed = {"card", "transfer", "counter", "cash", "terminal", "shop"})
          @Nullable String paidBy,
      @ApiDoc("The original receipt, then its corrections.") List<Receipt> receipts,
      @ApiDoc("The path of the receipts page, including the order's key.") String link,
      @ApiDoc("The same link as an absolute URL.") String url,
      @Nullable NamedPaymentMethod paymentMethod) {}

  /** The seller's details. Missing fields are empty. */
  @Json
  @ResponseSchema
  public record ReceiptSeller(
      String name,
      @ApiDoc("The address, with line breaks.") String address,
      String taxNumber,
      String vatNumber) {
    public static final ReceiptSeller NONE = new ReceiptSeller("", "", "", "");

    public boolean hasName() {
      return !name.isBlank();
    }
  }

  @Json
  @ResponseSchema
  public record Recipient(
      String name,
      @ApiDoc("The address, with line breaks.") String address,
      String vatNumber,
      @ApiDoc("Present if the buyer was erased. Only a secret key can then change the recipient.")
          @Nullable Boolean retained) {}

  /** A receipt, or a correction of the first one. Reversed amounts are negative. */
  @Json
  @ResponseSchema
  public record Receipt(
      @ApiDoc("Unique for the seller.") String number,
      @ApiDoc("In a correction, the number of the original receipt.") @Nullable String corrects,
      @ApiDoc(value = "The date in the venue's time zone.", format = "date") String date,
      @ApiDoc("Lines that a correction reverses are negative.") List<ReceiptLine> lines,
      @ApiDoc("Totals by tax rate; omitted if no taxes are shown.")
          @Nullable List<ReceiptTax> taxes,
      @ApiDoc("Excluding tax, in minor units.") long net,
      long tax,
      @ApiDoc("Including tax.") long total) {}

  @Json
  @ResponseSchema
  public record ReceiptLine(
      @ApiDoc("`kept`: an amount retained for returned tickets.")
          @FieldLimits(allowed = {"ticket", "fee", "kept", "allowance"})
          String kind,
      @ApiDoc("The event's key; empty for a line that applies to the whole order.") String event,
      String eventName,
      @ApiDoc("When the event starts.") @Nullable String startsAt,
      @ApiDoc("The venue's time zone.") String timeZone,
      @ApiDoc("The display name of the seat or standing place.") String place,
      @ApiDoc("The parts of that name, for a seat in a row.") @Nullable ReceiptSeat seat,
      String ticketTypeName,
      int quantity,
      @ApiDoc("The unit price as shown to buyers: excluding tax where tax is added on top.")
          long price,
      @ApiDoc("The total for the line.") long amount,
      @ApiDoc("The tax rate.") @Nullable String percent) {}

  /** A seat as its ticket names it. */
  @Json
  @ResponseSchema
  public record ReceiptSeat(@ApiDoc("Empty for none.") String section, String row, String number) {
    /** Splits a label into its parts; null for an object that is not in a row. */
    public static @Nullable ReceiptSeat of(String label, String section, String row) {
      String before = (label.startsWith(section + "-") ? section + "-" : "") + row + "-";
      return row.isEmpty() || !label.startsWith(before)
          ? null
          : new ReceiptSeat(section, row, label.substring(before.length()));
    }
  }

  @Json
  @ResponseSchema
  public record ReceiptTax(
      String percent,
      @ApiDoc("Why no tax is due.") String reason,
      long net,
      long tax,
      long total) {}

  @ApiEnum
  public enum ReceiptState {
    PAID,
    UNPAID,
    NONE,
    DEFERRED
  }
}
