package io.seatkeeper.server.payment.paylater;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.accounting.seller.SellerRequests.Seller;
import io.seatkeeper.server.events.details.EventDetailsBodies;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.FieldLimits;
import io.seatkeeper.server.json.ResponseSchema;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The bodies of events' payment methods, and of payment instructions. */
public final class PaymentMethodRequests {
  static final int MAX_DAYS = 90;
  static final int HOLDER = 70;

  private PaymentMethodRequests() {}

  /** An event's payment method settings. */
  @Json
  @ApiDoc("Omitted payment methods are not offered, except cards.")
  public record Ways(
      @ApiDoc("Whether the page accepts cards, if the node does; defaults to true.")
          @Nullable Boolean card,
      @ApiDoc("By bank transfer.") @Nullable BankTransfer transfer,
      @ApiDoc("At the counter.") @Nullable Counter counter) {
    /** Cards alone. */
    public static final Ways NONE = new Ways(null, null, null);

    public boolean hasCard() {
      return !Boolean.FALSE.equals(card);
    }
  }

  /**
   * Payment by bank transfer. It is offered only while its deadline is not after the event's start.
   */
  @Json
  @ApiDoc
  public record BankTransfer(
      @ApiDoc("Days until payment is due. The last day ends at midnight, venue time.")
          @FieldLimits(min = 1, max = MAX_DAYS)
          int days,
      @ApiDoc("The account holder.") @FieldLimits(min = 1, max = HOLDER) String holder,
      @ApiDoc("The account's IBAN, with or without spaces.") @FieldLimits(max = 42)
          @Nullable String iban,
      @ApiDoc("The bank's BIC, if buyers need it.") @FieldLimits(max = 11) @Nullable String bic,
      @ApiDoc("Details of an account without an IBAN, as multi-line text.") @FieldLimits(max = 400)
          @Nullable String account,
      @ApiDoc("Additional payment instructions.") @FieldLimits(max = EventDetailsBodies.MAX_NOTES)
          @Nullable String text) {}

  @Json
  @ApiDoc("Specify hours, days or both. The earlier deadline applies.")
  public record Counter(
      @ApiDoc("Unpaid reservations are released this many hours before the event.")
          @FieldLimits(max = 1000)
          @Nullable Integer hoursBefore,
      @ApiDoc("Unpaid reservations are released after this many days.")
          @FieldLimits(min = 1, max = MAX_DAYS)
          @Nullable Integer days,
      @ApiDoc("Where and when buyers can pay.") @FieldLimits(max = EventDetailsBodies.MAX_NOTES)
          @Nullable String text) {}

  /** An event's payment methods. The full settings are null without the secret key. */
  @Json
  @ResponseSchema
  public record KeptWays(
      @ApiDoc("The event's key.") String event,
      @ApiDoc("Increases with each change; 0 if never set.") long revision,
      @ApiDoc("The payment methods currently available to buyers.") List<OfferedWay> offered,
      @ApiDoc("The venue's time zone.") String timeZone,
      Seller seller,
      @ApiDoc(
              "Whether the event's page requires an email address. It does if the purchase limit"
                  + " counts by address, or if the nodes send email and the address is not"
                  + " optional.")
          boolean asksMail,
      @Nullable Ways ways) {}

  @Json
  @ResponseSchema
  public record OfferedWay(
      @ApiDoc("The payment method.") @FieldLimits(allowed = {"card", "transfer", "counter"})
          String way,
      @ApiDoc(value = "The payment deadline for an order placed now.", format = "date-time")
          @Nullable String until,
      @ApiDoc("For card: the other methods in the provider's form; absent if there are none.")
          @Nullable List<OfferedMethod> methods) {}

  @Json
  @ResponseSchema
  public record OfferedMethod(
      @ApiDoc("The method's key, such as ideal or paypal. More may be added.") String method,
      @ApiDoc("The display name.") String name,
      @ApiDoc(
              "The lowest order total, in minor units; absent if the method has no limit of its"
                  + " own.")
          @Nullable Long minAmount,
      @ApiDoc(
              "The highest order total, in minor units; absent if the method has no limit of its"
                  + " own.")
          @Nullable Long maxAmount) {}

  /**
   * All that a buyer needs to pay an order that is booked.
   *
   * @param giroCode for banking apps; null where there is none
   */
  @Json
  @ResponseSchema
  public record Instructions(
      @ApiDoc("The payment method.") @FieldLimits(allowed = {"transfer", "counter"}) String way,
      @ApiDoc(value = "The payment deadline.", format = "date-time") String until,
      @ApiDoc("The venue's time zone.") String timeZone,
      @ApiDoc("The amount due, in minor units.") long amount,
      @ApiDoc("ISO 4217.") String currency,
      @ApiDoc("The currency's number of decimal places.") int currencyDigits,
      @ApiDoc("The payment reference to quote.") String purpose,
      @ApiDoc("The account holder.") @Nullable String holder,
      @ApiDoc("The IBAN, in groups of four.") @Nullable String iban,
      @ApiDoc("The bank's BIC.") @Nullable String bic,
      @ApiDoc("Details of an account without an IBAN, as multi-line text.")
          @Nullable String account,
      @ApiDoc("The organiser's additional payment instructions.") @Nullable String text,
      @Nullable GiroCode giroCode) {}

  @Json
  @ResponseSchema
  public record GiroCode(
      @ApiDoc("The QR code's content (EPC069-12).") String text,
      @ApiDoc("Modules per side, including the quiet zone.") int size,
      @ApiDoc("The dark modules, as an SVG path.") String path) {}
}
