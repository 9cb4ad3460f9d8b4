package io.seatkeeper.server.api.payments;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.api.receipts.SellerRequests.Seller;
import io.seatkeeper.server.api.shows.ShowRequests;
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

  /** How an event can be paid. */
  @Json
  @ApiDoc("What is left out is not offered, but cards.")
  public record Ways(
      @ApiDoc("Whether the page takes cards, where the node does; yes when left out.")
          @Nullable Boolean card,
      @ApiDoc("By bank transfer.") @Nullable BankTransfer transfer,
      @ApiDoc("At the counter.") @Nullable Counter counter) {
    /** Cards alone. */
    public static final Ways NONE = new Ways(null, null, null);

    boolean hasCard() {
      return !Boolean.FALSE.equals(card);
    }
  }

  /** Payment by bank transfer. It is offered as long as its time ends before the show begins. */
  @Json
  @ApiDoc
  public record BankTransfer(
      @ApiDoc("Days until the money must be there; they end at midnight in the venue.")
          @FieldLimits(least = 1, most = MAX_DAYS)
          int days,
      @ApiDoc("Whose account it is.") @FieldLimits(least = 1, most = HOLDER) String holder,
      @ApiDoc("The account's IBAN, with or without spaces.") @FieldLimits(most = 42)
          @Nullable String iban,
      @ApiDoc("The bank's BIC, if buyers need it.") @FieldLimits(most = 11) @Nullable String bic,
      @ApiDoc("An account without an IBAN, as people read it; line by line.")
          @FieldLimits(most = 400)
          @Nullable String account,
      @ApiDoc("What else there is to say.") @FieldLimits(most = ShowRequests.NOTES)
          @Nullable String text) {}

  /** Payment at the counter. */
  @Json
  @ApiDoc("Say hours, days or both: the earlier end counts.")
  public record Counter(
      @ApiDoc("The places are kept until so many hours before the show.") @FieldLimits(most = 1000)
          @Nullable Integer hoursBefore,
      @ApiDoc("The places are kept for so many days.") @FieldLimits(least = 1, most = MAX_DAYS)
          @Nullable Integer days,
      @ApiDoc("Where and when people can pay.") @FieldLimits(most = ShowRequests.NOTES)
          @Nullable String text) {}

  /**
   * Ways as they are kept; what only the shop may see is null to others.
   *
   * @param seller from whom buyers buy
   */
  @Json
  @ResponseSchema
  public record KeptWays(
      @ApiDoc("The event's key.") String event,
      @ApiDoc("Rises with each change; 0 when nobody has said anything.") long revision,
      @ApiDoc("The ways from which buyers can choose now.") List<OfferedWay> offered,
      @ApiDoc("The venue's.") String timeZone,
      Seller seller,
      @ApiDoc(
              "Whether the event's page sells only to who says a mail address: unless that is"
                  + " optional, or the nodes send no mail.")
          boolean asksMail,
      @Nullable Ways ways) {}

  /** A way in which the event's page sells now. */
  @Json
  @ResponseSchema
  public record OfferedWay(
      @ApiDoc("How it is paid.") @FieldLimits(words = {"card", "transfer", "counter"}) String way,
      @ApiDoc(value = "When an order of this moment would have to be paid.", format = "date-time")
          @Nullable String until) {}

  /**
   * All that a buyer needs to pay an order that is booked.
   *
   * @param giroCode for banking apps; null where there is none
   */
  @Json
  @ResponseSchema
  public record Instructions(
      @ApiDoc("How it is to be paid.") @FieldLimits(words = {"transfer", "counter"}) String way,
      @ApiDoc(value = "When the time to pay is over.", format = "date-time") String until,
      @ApiDoc("The venue's.") String timeZone,
      @ApiDoc("What is to be paid, in minor units.") long amount,
      @ApiDoc("ISO 4217.") String currency,
      @ApiDoc("Digits behind the point of an amount.") int currencyDigits,
      @ApiDoc("The text that the money must come with.") String purpose,
      @ApiDoc("Whose account it is.") @Nullable String holder,
      @ApiDoc("The account, in groups of four.") @Nullable String iban,
      @ApiDoc("The bank.") @Nullable String bic,
      @ApiDoc("An account without an IBAN, line by line.") @Nullable String account,
      @ApiDoc("What else the organiser has to say.") @Nullable String text,
      @Nullable GiroCode giroCode) {}

  /** A QR code that fills in a transfer. */
  @Json
  @ResponseSchema
  public record GiroCode(
      @ApiDoc("What the QR code says, as banks have it (EPC069-12).") String text,
      @ApiDoc("Modules of a side, with the quiet zone.") int size,
      @ApiDoc("The dark modules, as an SVG path.") String path) {}
}
