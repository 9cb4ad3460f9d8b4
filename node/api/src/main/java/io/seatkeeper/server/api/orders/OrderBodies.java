package io.seatkeeper.server.api.orders;

import io.avaje.jsonb.Json;
import io.seatkeeper.core.engine.Limits;
import io.seatkeeper.server.api.context.Requests;
import io.seatkeeper.server.api.salesrules.SaleRequests;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.FieldLimits;
import io.seatkeeper.server.json.ResponseSchema;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Orders as the API takes and shows them. */
public final class OrderBodies {
  static final int KEY = 64;
  static final int PAYMENT = 128;
  static final String REFERENCE =
      "Your own name for it, such as the number of your cart. No personal data: the log keeps it"
          + " for ever. With a secret key only.";
  static final String METADATA =
      "Texts of your own under names of 1 to 40 ASCII letters, digits, dots, _ and -: 2,048"
          + " characters in all, written as JSON. No personal data: the log keeps it for ever. With"
          + " a secret key only.";
  static final String PAY_MILLIS =
      "How long it may be paid, at most the event's maxHoldMillis; ten minutes when left out. With"
          + " a secret key only.";

  private OrderBodies() {}

  /**
   * An order; what only the shop may see is null to others.
   *
   * @param awaited how and until when it must be paid, where its places are booked before;
   *     otherwise null
   * @param corrected what became of parts of it; null when it is as it was paid
   * @param paymentLine the payments that come before its own, while it is open; null when it takes
   *     no time
   */
  @Json
  @ResponseSchema
  public record Order(
      @ApiDoc("The reference, for people: XXXX-XXXX.") String order,
      @ApiDoc("The key of the first of its events.") String event,
      @ApiDoc("What people read.") String eventName,
      @ApiDoc("Where it stands.")
          @FieldLimits(
              words = {
                "open",
                "confirmed",
                "captured",
                "failed",
                "expired",
                "cancelled",
                "voided",
                "refund-due",
                "refunded"
              })
          String state,
      @ApiDoc("Its tickets.") List<Line> lines,
      @ApiDoc("Booking fee for the order, in minor units.") long orderFee,
      @ApiDoc("What it costs, in minor units.") long total,
      @ApiDoc("ISO 4217; empty when all is free.") String currency,
      @ApiDoc("Digits behind the point of an amount.") int currencyDigits,
      @ApiDoc("Until it ends if it is not paid; 0 once it is not open.") long remainingMillis,
      @ApiDoc(value = "For display.", format = "date-time") String openedAt,
      @ApiDoc(value = "When it came into its state, for display.", format = "date-time")
          String changedAt,
      @ApiDoc("What is to be returned now, in minor units: also of a second payment.")
          long refundDue,
      @ApiDoc("What was returned, in minor units.") long refunded,
      @ApiDoc("Shows the order to who has it; empty for the role reader.") String key,
      @ApiDoc("The order's page, with the key, but for the role reader.") String link,
      @ApiDoc(
              "The order's page as a link that works anywhere: link, where buyers open the pages"
                  + " (mail.pages of the configuration), else at the origin that was asked.")
          String url,
      @ApiDoc("The provider's reference, or the shop's own; with the secret key only.")
          @Nullable String payment,
      @ApiDoc("The reference of the refund that settled it; with the secret key only.")
          @Nullable String refund,
      @ApiDoc("The payments of which something is to be returned; with the secret key only.")
          @Nullable List<DuePayment> paymentsDue,
      @ApiDoc("Everything that was returned; with the secret key only.")
          @Nullable List<Refund> refunds,
      @ApiDoc("The buyer's pseudonym; with the secret key only.") @Nullable String buyer,
      @ApiDoc("Under which the provider is asked; with the secret key only.")
          @Nullable String idempotencyId,
      @Nullable AwaitedPayment awaited,
      @ApiDoc(
              "Only in answers to a payment that the buyer must approve: the secret for the"
                  + " provider's script.")
          @Nullable String approval,
      @Nullable Corrected corrected,
      @ApiDoc(
              "The references of refunds that came back from the buyer's bank; absent when there"
                  + " are none. Secret key only.")
          @Nullable List<String> failedRefunds,
      @ApiDoc("The code that it was opened with; absent for none, and for the role reader.")
          @Nullable String code,
      @ApiDoc("How much less it cost by the code, in minor units.") @Nullable Long saved,
      @ApiDoc("The shop's own name for it; with the secret key only.") @Nullable String reference,
      @ApiDoc("What else the shop said of it; with the secret key only.")
          @Nullable Map<String, String> metadata,
      @ApiDoc("The basket that it was opened in; with the secret key only.")
          @Nullable String basket,
      @Nullable PaymentLine paymentLine) {
    /** The same for who pays it now and has to approve that. */
    public Order toApprove(@Nullable String secret) {
      return with(secret, paymentLine);
    }

    /** The same with the line before its payment. */
    public Order behind(@Nullable PaymentLine line) {
      return with(approval, line);
    }

    private Order with(@Nullable String secret, @Nullable PaymentLine line) {
      return new Order(
          order,
          event,
          eventName,
          state,
          lines,
          orderFee,
          total,
          currency,
          currencyDigits,
          remainingMillis,
          openedAt,
          changedAt,
          refundDue,
          refunded,
          key,
          link,
          url,
          payment,
          refund,
          paymentsDue,
          refunds,
          buyer,
          idempotencyId,
          awaited,
          secret,
          corrected,
          failedRefunds,
          code,
          saved,
          reference,
          metadata,
          basket,
          line);
    }
  }

  /** The payments that come before an order's own, where so many pay at once that they wait. */
  @Json
  @ResponseSchema(
      "The payments that come before the order's own, where so many people pay at once that they"
          + " wait. The places stay kept meanwhile.")
  public record PaymentLine(
      @ApiDoc("How many they are.") int ahead,
      @ApiDoc("About how long they take.") long waitSeconds,
      @ApiDoc("Whether the order lasts until then: otherwise a payment is refused now.")
          boolean inTime) {}

  /** Money that is to come until a time: by bank transfer, or at the counter. */
  @Json
  @ResponseSchema
  public record AwaitedPayment(
      @ApiDoc("How it is to be paid.") @FieldLimits(words = {"transfer", "counter"}) String way,
      @ApiDoc(
              value = "When the time to pay is over: the places are sold to others then.",
              format = "date-time")
          String until) {}

  /** A payment of which that much is to be returned. */
  @Json
  @ResponseSchema
  public record DuePayment(
      @ApiDoc("Its reference.") String payment,
      @ApiDoc("What is to be returned of it, in minor units.") long amount) {}

  /** Money that was returned, and of which payment. */
  @Json
  @ResponseSchema(as = "OrderRefund")
  public record Refund(
      @ApiDoc("Its reference.") String refund,
      @ApiDoc("Of which payment.") String payment,
      @ApiDoc("In minor units.") long amount) {}

  /** Tickets of an order that cost the same; empty names are those of events that are gone. */
  @Json
  @ResponseSchema(as = "OrderLine")
  public record Line(
      @ApiDoc("The event's key.") String event,
      @ApiDoc("The object's label.") String label,
      @ApiDoc(
              "The label that people read: the object's own, unless the drawing has another for"
                  + " buyers.")
          String displayedLabel,
      @ApiDoc("What the object is: seat, table, booth or area.") String kind,
      @ApiDoc("What people call the object's section; empty where there is none.") String section,
      @ApiDoc("What people call a seat's row; empty where there is none.") String row,
      @ApiDoc("Tickets.") int quantity,
      @ApiDoc("The category's key.") String category,
      @ApiDoc("What people read.") String categoryName,
      @ApiDoc("The ticket type's key; empty in a free event.") String ticketType,
      @ApiDoc("What people read.") String ticketTypeName,
      @ApiDoc("Of one ticket, in minor units.") long price,
      @ApiDoc("Booking fee for one ticket, in minor units.") long fee,
      @ApiDoc("Of the line, in minor units.") long total) {}

  /** A page of orders; {@code next} goes on from here, null at the end. */
  @Json
  @ResponseSchema
  public record OrderPage(
      @ApiDoc(
              "An event's orders by reference, or the newest first; a workspace's by the time of"
                  + " their last change; refunds that are due by placement group and reference.")
          List<Order> items,
      @ApiDoc("Send it as after for the next page; absent at the end.") @Nullable String next,
      @ApiDoc(
              "Who bought them, where a name is kept; absent for the role reader, and when none"
                  + " is.")
          @Nullable List<BuyerName> names) {}

  /** Who bought an order. */
  @Json
  @ResponseSchema
  public record BuyerName(
      @ApiDoc("The order's reference.") String order, @ApiDoc("As it was typed.") String name) {}

  /** An order to open; nothing named stands for all that the token holds. */
  @Json
  @ApiDoc
  public record NewOrder(
      @ApiDoc("The hold token that holds what is ordered.")
          @FieldLimits(least = 1, most = Requests.TOKEN)
          String holdToken,
      @ApiDoc(
              "What is ordered; all that the token holds, as tickets of the first type, when left"
                  + " out.")
          @FieldLimits(least = 1, most = 100)
          @Nullable List<Ticket> items,
      @ApiDoc(Requests.PRESALE_CODE) @FieldLimits(least = 1, most = SaleRequests.CODE)
          @Nullable String presaleCode,
      @ApiDoc(
              "A code of the event that opens ticket types or makes tickets cheaper, typed in any"
                  + " way that reads the same.")
          @FieldLimits(least = 1, most = SaleRequests.CODE)
          @Nullable String code,
      @ApiDoc("Whether it has no booking fees, as at a counter; with a secret key only.")
          @Nullable Boolean withoutFees,
      @ApiDoc(PAY_MILLIS) @FieldLimits(least = 1000, most = Limits.LONGEST_HOLD_MILLIS)
          @Nullable Long payMillis,
      @ApiDoc(REFERENCE) @FieldLimits(least = 1, most = Limits.SHOP_REFERENCE_CHARACTERS)
          @Nullable String reference,
      @ApiDoc(METADATA) @FieldLimits(most = 20, each = 500)
          @Nullable Map<String, String> metadata) {}

  /** Tickets of one type for one object. */
  @Json
  @ApiDoc
  public record Ticket(
      @ApiDoc("The object's label.") @FieldLimits(least = 1, most = Requests.LABEL) String label,
      @ApiDoc("How many people, in areas; 1 when left out.") @FieldLimits(least = 1)
          @Nullable Integer quantity,
      @ApiDoc("The ticket type's key; the event's first when left out.")
          @FieldLimits(least = 1, most = 64)
          @Nullable String ticketType) {}

  /** A step about which there is nothing to say but who asks: a buyer shows the order's key. */
  @Json
  @ApiDoc
  public record Shown(
      @ApiDoc("The order's key; a shop that shows its secret key needs none.")
          @FieldLimits(least = 1, most = KEY)
          @Nullable String key) {}

  /** A payment to make through the provider, or another way; no card for a free order. */
  @Json
  @ApiDoc
  public record NewPayment(
      @ApiDoc("The order's key; a shop that shows its secret key needs none.")
          @FieldLimits(least = 1, most = KEY)
          @Nullable String key,
      @ApiDoc("What is paid with; none for an order that is free.") @Nullable PaymentCard card,
      @ApiDoc("How it is paid later instead: the places are booked at once.")
          @FieldLimits(words = {"transfer", "counter"})
          @Nullable String way,
      @ApiDoc("The answer's approval, once the buyer has given it: the payment goes on at once.")
          @FieldLimits(most = 255)
          @Nullable String approval) {}

  /** What is paid with. */
  @Json
  @ApiDoc
  public record PaymentCard(
      @ApiDoc("The card's number, with or without spaces, or the provider's token for a card.")
          @FieldLimits(least = 8, most = 255)
          String number) {
    /** Keeps the number out of logs. */
    @Override
    public String toString() {
      return "a card";
    }
  }

  /** A payment of the shop's own. */
  @Json
  @ApiDoc
  public record OwnPayment(
      @ApiDoc("Your own reference of the payment; empty for a free order.")
          @FieldLimits(most = PAYMENT)
          String payment) {}

  /** Money that the shop took. */
  @Json
  @ApiDoc
  public record TakenPayment(
      @ApiDoc("Your own reference of the payment: another one for each.")
          @FieldLimits(least = 1, most = PAYMENT)
          String payment,
      @ApiDoc(
              "How much was taken, in minor units: it counts for what a changed order costs, and"
                  + " the rest is to be returned. Left out: the price that the order had at first.")
          @FieldLimits(least = 1, most = 1_000_000_000_000L)
          @Nullable Long amount) {}

  /**
   * A refund of the shop's own.
   *
   * @param payment of which payment; null for the first of which something is due
   * @param amount in minor units; null for all that is due of the payment
   */
  @Json
  @ApiDoc
  public record OwnRefund(
      @ApiDoc("Your own reference of the refund.") @FieldLimits(least = 1, most = PAYMENT)
          String refund,
      @ApiDoc("Of which payment; the first in paymentsDue where it is not said.")
          @FieldLimits(least = 1, most = PAYMENT)
          @Nullable String payment,
      @ApiDoc(
              "How much was returned, in minor units; all that is due of the payment where it is"
                  + " not said.")
          @FieldLimits(least = 1)
          @Nullable Long amount) {}

  /** What became of parts of an order. */
  @Json
  @ResponseSchema("What became of parts of an order; absent when it is as it was paid.")
  public record Corrected(
      @ApiDoc("How often it was changed: the next change names it as corrections.") int times,
      @ApiDoc("Tickets that it gave back, with what they had cost.") List<Line> returned,
      @ApiDoc("Kept of their price, in minor units.") long kept,
      @ApiDoc("Given back without places, in minor units.") long allowance,
      @ApiDoc("All that was taken for the order, in minor units.") long paid,
      @ApiDoc("What its buyer still has to pay, in minor units.") long owed) {}
}
