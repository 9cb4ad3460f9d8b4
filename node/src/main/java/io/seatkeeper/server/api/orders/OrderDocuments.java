package io.seatkeeper.server.api.orders;

import io.avaje.jsonb.Json;
import io.seatkeeper.core.engine.Limits;
import io.seatkeeper.server.api.ask.Requests;
import io.seatkeeper.server.api.orders.CorrectionDocuments.Corrected;
import io.seatkeeper.server.api.terms.SaleRequests;
import io.seatkeeper.server.json.Answered;
import io.seatkeeper.server.json.Bounds;
import io.seatkeeper.server.json.Says;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Orders as the API takes and shows them. */
public final class OrderDocuments {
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

  private OrderDocuments() {}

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
  @Answered
  public record Order(
      @Says("The reference, for people: XXXX-XXXX.") String order,
      @Says("The key of the first of its events.") String event,
      @Says("What people read.") String eventName,
      @Says("Where it stands.")
          @Bounds(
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
      @Says("Its tickets.") List<Line> lines,
      @Says("Booking fee for the order, in minor units.") long orderFee,
      @Says("What it costs, in minor units.") long total,
      @Says("ISO 4217; empty when all is free.") String currency,
      @Says("Digits behind the point of an amount.") int currencyDigits,
      @Says("Until it ends if it is not paid; 0 once it is not open.") long remainingMillis,
      @Says(value = "For display.", format = "date-time") String openedAt,
      @Says(value = "When it came into its state, for display.", format = "date-time")
          String changedAt,
      @Says("What is to be returned now, in minor units: also of a second payment.") long refundDue,
      @Says("What was returned, in minor units.") long refunded,
      @Says("Shows the order to who has it; empty for the role reader.") String key,
      @Says("The order's page, with the key, but for the role reader.") String link,
      @Says(
              "The order's page as a link that works anywhere: link, where buyers open the pages"
                  + " (mail.pages of the configuration), else at the origin that was asked.")
          String url,
      @Says("The provider's reference, or the shop's own; with the secret key only.")
          @Nullable String payment,
      @Says("The reference of the refund that settled it; with the secret key only.")
          @Nullable String refund,
      @Says("The payments of which something is to be returned; with the secret key only.")
          @Nullable List<DuePayment> paymentsDue,
      @Says("Everything that was returned; with the secret key only.")
          @Nullable List<Refund> refunds,
      @Says("The buyer's pseudonym; with the secret key only.") @Nullable String buyer,
      @Says("Under which the provider is asked; with the secret key only.")
          @Nullable String idempotencyId,
      @Nullable AwaitedPayment awaited,
      @Says(
              "Only in answers to a payment that the buyer must approve: the secret for the"
                  + " provider's script.")
          @Nullable String approval,
      @Nullable Corrected corrected,
      @Says(
              "The references of refunds that came back from the buyer's bank; absent when there"
                  + " are none. Secret key only.")
          @Nullable List<String> failedRefunds,
      @Says("The code that it was opened with; absent for none, and for the role reader.")
          @Nullable String code,
      @Says("How much less it cost by the code, in minor units.") @Nullable Long saved,
      @Says("The shop's own name for it; with the secret key only.") @Nullable String reference,
      @Says("What else the shop said of it; with the secret key only.")
          @Nullable Map<String, String> metadata,
      @Says("The basket that it was opened in; with the secret key only.") @Nullable String basket,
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
  @Answered(
      "The payments that come before the order's own, where so many people pay at once that they"
          + " wait. The places stay kept meanwhile.")
  public record PaymentLine(
      @Says("How many they are.") int ahead,
      @Says("About how long they take.") long waitSeconds,
      @Says("Whether the order lasts until then: otherwise a payment is refused now.")
          boolean inTime) {}

  /** Money that is to come until a time: by bank transfer, or at the counter. */
  @Json
  @Answered
  public record AwaitedPayment(
      @Says("How it is to be paid.") @Bounds(words = {"transfer", "counter"}) String way,
      @Says(
              value = "When the time to pay is over: the places are sold to others then.",
              format = "date-time")
          String until) {}

  /** A payment of which that much is to be returned. */
  @Json
  @Answered
  public record DuePayment(
      @Says("Its reference.") String payment,
      @Says("What is to be returned of it, in minor units.") long amount) {}

  /** Money that was returned, and of which payment. */
  @Json
  @Answered(as = "OrderRefund")
  public record Refund(
      @Says("Its reference.") String refund,
      @Says("Of which payment.") String payment,
      @Says("In minor units.") long amount) {}

  /** Tickets of an order that cost the same; empty names are those of events that are gone. */
  @Json
  @Answered(as = "OrderLine")
  public record Line(
      @Says("The event's key.") String event,
      @Says("The object's label.") String label,
      @Says(
              "The label that people read: the object's own, unless the drawing has another for"
                  + " buyers.")
          String displayedLabel,
      @Says("What the object is: seat, table, booth or area.") String kind,
      @Says("What people call the object's section; empty where there is none.") String section,
      @Says("What people call a seat's row; empty where there is none.") String row,
      @Says("Tickets.") int quantity,
      @Says("The category's key.") String category,
      @Says("What people read.") String categoryName,
      @Says("The ticket type's key; empty in a free event.") String ticketType,
      @Says("What people read.") String ticketTypeName,
      @Says("Of one ticket, in minor units.") long price,
      @Says("Booking fee for one ticket, in minor units.") long fee,
      @Says("Of the line, in minor units.") long total) {}

  /** A page of orders; {@code next} goes on from here, null at the end. */
  @Json
  @Answered
  public record OrderPage(
      @Says(
              "An event's orders by reference, or the newest first; a workspace's by the time of"
                  + " their last change; refunds that are due by placement group and reference.")
          List<Order> items,
      @Says("Send it as after for the next page; absent at the end.") @Nullable String next,
      @Says("Who bought them, where a name is kept; absent for the role reader, and when none is.")
          @Nullable List<BuyerName> names) {}

  /** Who bought an order. */
  @Json
  @Answered
  public record BuyerName(
      @Says("The order's reference.") String order, @Says("As it was typed.") String name) {}

  /** An order to open; nothing named stands for all that the token holds. */
  @Json
  @Says
  public record NewOrder(
      @Says("The hold token that holds what is ordered.") @Bounds(least = 1, most = Requests.TOKEN)
          String holdToken,
      @Says(
              "What is ordered; all that the token holds, as tickets of the first type, when left"
                  + " out.")
          @Bounds(least = 1, most = 100)
          @Nullable List<Ticket> items,
      @Says(Requests.PRESALE_CODE) @Bounds(least = 1, most = SaleRequests.CODE)
          @Nullable String presaleCode,
      @Says(
              "A code of the event that opens ticket types or makes tickets cheaper, typed in any"
                  + " way that reads the same.")
          @Bounds(least = 1, most = SaleRequests.CODE)
          @Nullable String code,
      @Says("Whether it has no booking fees, as at a counter; with a secret key only.")
          @Nullable Boolean withoutFees,
      @Says(PAY_MILLIS) @Bounds(least = 1000, most = Limits.LONGEST_HOLD_MILLIS)
          @Nullable Long payMillis,
      @Says(REFERENCE) @Bounds(least = 1, most = Limits.SHOP_REFERENCE_CHARACTERS)
          @Nullable String reference,
      @Says(METADATA) @Bounds(most = 20, each = 500) @Nullable Map<String, String> metadata) {}

  /** Tickets of one type for one object. */
  @Json
  @Says
  public record Ticket(
      @Says("The object's label.") @Bounds(least = 1, most = Requests.LABEL) String label,
      @Says("How many people, in areas; 1 when left out.") @Bounds(least = 1)
          @Nullable Integer quantity,
      @Says("The ticket type's key; the event's first when left out.") @Bounds(least = 1, most = 64)
          @Nullable String ticketType) {}

  /** A step about which there is nothing to say but who asks: a buyer shows the order's key. */
  @Json
  @Says
  public record Shown(
      @Says("The order's key; a shop that shows its secret key needs none.")
          @Bounds(least = 1, most = KEY)
          @Nullable String key) {}

  /** A payment to make through the provider, or another way; no card for a free order. */
  @Json
  @Says
  public record NewPayment(
      @Says("The order's key; a shop that shows its secret key needs none.")
          @Bounds(least = 1, most = KEY)
          @Nullable String key,
      @Says("What is paid with; none for an order that is free.") @Nullable PaymentCard card,
      @Says("How it is paid later instead: the places are booked at once.")
          @Bounds(words = {"transfer", "counter"})
          @Nullable String way,
      @Says("The answer's approval, once the buyer has given it: the payment goes on at once.")
          @Bounds(most = 255)
          @Nullable String approval) {}

  /** What is paid with. */
  @Json
  @Says
  public record PaymentCard(
      @Says("The card's number, with or without spaces, or the provider's token for a card.")
          @Bounds(least = 8, most = 255)
          String number) {
    /** Keeps the number out of logs. */
    @Override
    public String toString() {
      return "a card";
    }
  }

  /** A payment of the shop's own. */
  @Json
  @Says
  public record OwnPayment(
      @Says("Your own reference of the payment; empty for a free order.") @Bounds(most = PAYMENT)
          String payment) {}

  /** Money that the shop took. */
  @Json
  @Says
  public record TakenPayment(
      @Says("Your own reference of the payment: another one for each.")
          @Bounds(least = 1, most = PAYMENT)
          String payment,
      @Says(
              "How much was taken, in minor units: it counts for what a changed order costs, and"
                  + " the rest is to be returned. Left out: the price that the order had at first.")
          @Bounds(least = 1, most = 1_000_000_000_000L)
          @Nullable Long amount) {}

  /**
   * A refund of the shop's own.
   *
   * @param payment of which payment; null for the first of which something is due
   * @param amount in minor units; null for all that is due of the payment
   */
  @Json
  @Says
  public record OwnRefund(
      @Says("Your own reference of the refund.") @Bounds(least = 1, most = PAYMENT) String refund,
      @Says("Of which payment; the first in paymentsDue where it is not said.")
          @Bounds(least = 1, most = PAYMENT)
          @Nullable String payment,
      @Says(
              "How much was returned, in minor units; all that is due of the payment where it is"
                  + " not said.")
          @Bounds(least = 1)
          @Nullable Long amount) {}
}
