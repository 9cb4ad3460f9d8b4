package io.seatkeeper.server.orders;

import io.avaje.jsonb.Json;
import io.seatkeeper.core.engine.Limits;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.server.api.bodies.CommonRequests;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.FieldLimits;
import io.seatkeeper.server.json.ResponseSchema;
import io.seatkeeper.server.personaldata.store.PersonalDataRequests.NewBuyer;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The request and response bodies of orders. */
public final class OrderBodies {
  static final int KEY = 64;
  public static final int PAYMENT = 128;
  public static final String REFERENCE =
      "Your own reference, such as your cart number. Do not include personal data: the log keeps it"
          + " permanently. Secret key only.";
  public static final String METADATA =
      "Your own key-value strings. Keys are 1 to 40 ASCII letters, digits, dots, _ and -. At most"
          + " 2,048 characters in total, as JSON. They are retained and erased with the buyer's"
          + " details. Secret key only.";
  public static final String SOURCE =
      "The parameters of the link that brought the buyer: utm_source, utm_medium, utm_campaign,"
          + " utm_term, utm_content and ref. Values are cut to 100 characters. Other names, and"
          + " values that look like email addresses, are ignored. Do not include personal data: the"
          + " log keeps it permanently.";
  public static final String PAY_MILLIS =
      "The time allowed for payment, at most the event's maxHoldMillis; defaults to ten minutes."
          + " Secret key only.";

  public static final String CODE =
      "A promo code that unlocks ticket types or gives a discount. Matched after"
          + " normalisation.";

  public static final String WITHOUT_FEES =
      "Whether to waive booking fees, as at a counter. Secret key only.";

  public static final String COMPLIMENTARY =
      "Whether the tickets are complimentary: free, and outside the price tiers. Secret key"
          + " only.";

  private OrderBodies() {}

  /**
   * An order. Fields that require the secret key are null for other callers.
   *
   * @param awaited the payment method and deadline, if it is booked before payment; otherwise null
   * @param corrected null if it is unchanged since payment
   * @param paymentLine its position in the payment queue while it is open; null if there is no wait
   */
  @Json
  @ResponseSchema
  public record Order(
      @ApiDoc("The human-readable order reference: XXXX-XXXX.") String order,
      @ApiDoc("The key of the order's first event.") String event,
      @ApiDoc("The display name.") String eventName,
      @ApiDoc("The order's state.") OrderState state,
      @ApiDoc("The order's tickets.") List<Line> lines,
      @ApiDoc("Booking fee for the order, in minor units.") long orderFee,
      @ApiDoc("The order total, in minor units.") long total,
      @ApiDoc("ISO 4217; empty if all tickets are free.") String currency,
      @ApiDoc("The currency's number of decimal places.") int currencyDigits,
      @ApiDoc("Time until the order expires if unpaid; 0 once it is no longer open.")
          long remainingMillis,
      @ApiDoc(value = "When the order was opened, for display.", format = "date-time")
          String openedAt,
      @ApiDoc(
              value = "When the order entered its current state, for display.",
              format = "date-time")
          String changedAt,
      @ApiDoc("The refund currently due, in minor units, including any duplicate payment.")
          long refundDue,
      @ApiDoc("The amount refunded, in minor units.") long refunded,
      @ApiDoc("The order key, which grants access to the order; empty for the reader role.")
          String key,
      @ApiDoc("The order's page. Includes the key, except for the reader role.") String link,
      @ApiDoc(
              "The absolute URL of the order's page: link, resolved against the address of the"
                  + " buyers' pages (mail.pages in the configuration), or otherwise against the"
                  + " request's origin.")
          String url,
      @ApiDoc("The provider's or the shop's own payment reference. Secret key only.")
          @Nullable String payment,
      @ApiDoc("The reference of the refund that settled the order. Secret key only.")
          @Nullable String refund,
      @ApiDoc("The payments with a refund due. Secret key only.")
          @Nullable List<DuePayment> paymentsDue,
      @ApiDoc("All refunds made. Secret key only.") @Nullable List<Refund> refunds,
      @ApiDoc("The buyer's pseudonym. Secret key only.") @Nullable String buyer,
      @ApiDoc("The idempotency id used in requests to the payment provider. Secret key only.")
          @Nullable String idempotencyId,
      @Nullable AwaitedPayment awaited,
      @ApiDoc(
              "The secret for the provider's script. Only in responses to a payment that the buyer"
                  + " must approve.")
          @Nullable String approval,
      @Nullable Corrected corrected,
      @ApiDoc(
              "The references of refunds that the buyer's bank sent back; absent if there are none."
                  + " Secret key only.")
          @Nullable List<String> failedRefunds,
      @ApiDoc(
              "The promo code used for the order; absent if there is none, and for the reader"
                  + " role.")
          @Nullable String code,
      @ApiDoc("The discount from the promo code, in minor units.") @Nullable Long saved,
      @ApiDoc("The shop's own reference. Secret key only.") @Nullable String reference,
      @ApiDoc("The shop's own metadata, until it is erased with the buyer. Secret key only.")
          @Nullable Map<String, String> metadata,
      @ApiDoc("The basket that the order belongs to. Secret key only.") @Nullable String basket,
      @Nullable PaymentLine paymentLine,
      @Nullable UsedPaymentMethod paymentMethod,
      @ApiDoc(
              "The utm_* and ref parameters of the link that brought the buyer; absent if there are"
                  + " none. Secret key only.")
          @Nullable Map<String, String> source,
      @ApiDoc(
              "Only while the order is open, from feature version 31: put it into a payment's"
                  + " return URL in place of the key. It shows only the payment's result.")
          @Nullable String returnToken) {
    public Order withApproval(@Nullable String secret) {
      return withPaymentStatus(secret, paymentLine);
    }

    public Order withQueuePosition(@Nullable PaymentLine line) {
      return withPaymentStatus(approval, line);
    }

    private Order withPaymentStatus(@Nullable String secret, @Nullable PaymentLine line) {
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
          line,
          paymentMethod,
          source,
          returnToken);
    }
  }

  @Json
  @ResponseSchema(
      "The order's position in the payment queue, when so many buyers pay at once that payments"
          + " must wait. Its places stay reserved in the meantime.")
  public record PaymentLine(
      @ApiDoc("The number of payments ahead.") int ahead,
      @ApiDoc("The estimated wait.") long waitSeconds,
      @ApiDoc(
              "Whether the order will still be open by then. If not, a payment is rejected"
                  + " immediately.")
          boolean inTime) {}

  @Json
  @ResponseSchema(
      "The order's online payment method; absent for cards. While the order is open, the buyer has"
          + " yet to complete the payment.")
  public record UsedPaymentMethod(
      @ApiDoc("The method's key, such as ideal or paypal. More may be added.") String method,
      @ApiDoc("The display name.") String name,
      @ApiDoc(
              value =
                  "When the provider stops making refunds; absent before payment, and if there is"
                      + " no limit.",
              format = "date-time")
          @Nullable String refundableUntil,
      @ApiDoc(
              "Whether the money arrived after the order had ended. It is then refunded"
                  + " automatically.")
          boolean late) {}

  @Json
  @ResponseSchema
  public record AwaitedPayment(
      @ApiDoc("The payment method.") @FieldLimits(allowed = {"transfer", "counter"}) String way,
      @ApiDoc(
              value = "The payment deadline, after which the places are released for sale.",
              format = "date-time")
          String until,
      @ApiDoc("What is still to be paid: the total less any deposits, in minor units.")
          long amount) {}

  @Json
  @ResponseSchema
  public record DuePayment(
      @ApiDoc("The reference.") String payment,
      @ApiDoc("The refund due on this payment, in minor units.") long amount) {}

  @Json
  @ResponseSchema(schemaName = "OrderRefund")
  public record Refund(
      @ApiDoc("The reference.") String refund,
      @ApiDoc("The refunded payment.") String payment,
      @ApiDoc("In minor units.") long amount) {}

  /** Tickets of an order that cost the same. The names are empty if the event is gone. */
  @Json
  @ResponseSchema(schemaName = "OrderLine")
  public record Line(
      @ApiDoc("The event's key.") String event,
      @ApiDoc("The object's label.") String label,
      @ApiDoc(
              "The display label: the object's own label, unless the drawing defines another for"
                  + " buyers.")
          String displayedLabel,
      @ApiDoc("The kind of object: seat, table, booth or area.") String kind,
      @ApiDoc("The display name of the object's section; empty if there is none.") String section,
      @ApiDoc("The display name of the seat's row; empty if there is none.") String row,
      @ApiDoc("The number of tickets.") int quantity,
      @ApiDoc("The category's key.") String category,
      @ApiDoc("The display name.") String categoryName,
      @ApiDoc("The ticket type's key; empty for a free event.") String ticketType,
      @ApiDoc("The display name.") String ticketTypeName,
      @ApiDoc("The price of one ticket, in minor units.") long price,
      @ApiDoc("Booking fee for one ticket, in minor units.") long fee,
      @ApiDoc("The line total, in minor units.") long total) {}

  @Json
  @ResponseSchema
  public record OrderPage(
      @ApiDoc(
              "The orders. An event's are sorted by reference or newest first; a workspace's by the"
                  + " time of their last change; those with refunds due by placement group and"
                  + " reference.")
          List<Order> items,
      @ApiDoc("Pass it as after to get the next page; absent on the last page.")
          @Nullable String next,
      @ApiDoc("The buyers' names, where stored; absent for the reader role, and if there are none.")
          @Nullable List<BuyerName> names) {}

  @Json
  @ResponseSchema
  public record BuyerName(
      @ApiDoc("The order's reference.") String order,
      @ApiDoc("The name as entered.") String name) {}

  @Json
  @ApiDoc
  public record NewOrder(
      @ApiDoc("The hold token that holds the places to order.")
          @FieldLimits(min = 1, max = CommonRequests.MAX_TOKEN)
          String holdToken,
      @ApiDoc(
              "The tickets to order; defaults to everything that the token holds, with the first"
                  + " ticket type.")
          @FieldLimits(min = 1, max = 100)
          @Nullable List<Ticket> items,
      @ApiDoc(CommonRequests.PRESALE_CODE) @FieldLimits(min = 1, max = CommonRequests.MAX_CODE)
          @Nullable String presaleCode,
      @ApiDoc(CODE) @FieldLimits(min = 1, max = CommonRequests.MAX_CODE) @Nullable String code,
      @ApiDoc(WITHOUT_FEES) @Nullable Boolean withoutFees,
      @ApiDoc(COMPLIMENTARY) @Nullable Boolean complimentary,
      @ApiDoc(PAY_MILLIS) @FieldLimits(min = 1000, max = Limits.MAX_HOLD_MILLIS)
          @Nullable Long payMillis,
      @ApiDoc(REFERENCE) @FieldLimits(min = 1, max = Limits.SHOP_REFERENCE_CHARACTERS)
          @Nullable String reference,
      @ApiDoc(METADATA) @FieldLimits(max = 20, maxItemLength = 500)
          @Nullable Map<String, String> metadata,
      @ApiDoc(SOURCE) @FieldLimits(max = 20, maxItemLength = 500)
          @Nullable Map<String, String> source)
      implements OrderTerms {}

  /** Tickets of one type for one object. */
  @Json
  @ApiDoc
  public record Ticket(
      @ApiDoc("The object's label.") @FieldLimits(min = 1, max = CommonRequests.MAX_LABEL)
          String label,
      @ApiDoc("For areas, the number of places; defaults to 1.") @FieldLimits(min = 1)
          @Nullable Integer quantity,
      @ApiDoc("The ticket type's key; defaults to the event's first type.")
          @FieldLimits(min = 1, max = 64)
          @Nullable String ticketType) {}

  /** The body of a step that needs only the order key. */
  @Json
  @ApiDoc
  public record Shown(
      @ApiDoc("The order key; not needed with the shop's secret key.")
          @FieldLimits(min = 1, max = KEY)
          @Nullable String key) {}

  /** A payment to make through the provider, or another way; no card for a free order. */
  @Json
  @ApiDoc
  public record NewPayment(
      @ApiDoc("The order key; not needed with the shop's secret key.")
          @FieldLimits(min = 1, max = KEY)
          @Nullable String key,
      @ApiDoc(
              "The card to pay with; omit it for a free order, or to continue with its"
                  + " paymentMethod.")
          @Nullable PaymentCard card,
      @ApiDoc("The method for paying later instead. The places are booked immediately.")
          @FieldLimits(allowed = {"transfer", "counter"})
          @Nullable String way,
      @ApiDoc(
              "The approval from the earlier response, once the buyer has approved. The payment"
                  + " resumes immediately.")
          @FieldLimits(max = 255)
          @Nullable String approval,
      @ApiDoc(
              "The buyer's details, as in PUT …/buyer. They are stored before anything is charged,"
                  + " and ignored once the order is no longer open.")
          @Nullable NewBuyer buyer,
      @ApiDoc(
              "For a reservation or a price difference: the amount that the buyer was shown, in"
                  + " minor units. If it has changed since, nothing is charged.")
          @FieldLimits(min = 1, max = 1_000_000_000_000L)
          @Nullable Long amount) {}

  @Json
  @ApiDoc
  public record PaymentCard(
      @ApiDoc("The card's number, with or without spaces, or the provider's token for a card.")
          @FieldLimits(min = 8, max = 255)
          String number,
      @ApiDoc(
              "The methods that the provider's form offered beside cards, from the event's"
                  + " payment-ways. The token may stand for any of them.")
          @FieldLimits(max = 20, maxItemLength = 40)
          @Nullable List<String> methods) {
    /** Keeps the number out of logs. */
    @Override
    public String toString() {
      return "a card";
    }
  }

  /** A payment that the shop processes itself. */
  @Json
  @ApiDoc
  public record OwnPayment(
      @ApiDoc("Your own reference for the payment; empty for a free order.")
          @FieldLimits(max = PAYMENT)
          String payment) {}

  /** A payment that the shop has captured. */
  @Json
  @ApiDoc
  public record TakenPayment(
      @ApiDoc("Your own reference for the payment, unique to each payment.")
          @FieldLimits(min = 1, max = PAYMENT)
          String payment,
      @ApiDoc(
              "The amount captured, in minor units. It counts towards the total of a changed order,"
                  + " and any excess is due for refund. Defaults to the order's original total,"
                  + " less any deposits.")
          @FieldLimits(min = 1, max = 1_000_000_000_000L)
          @Nullable Long amount,
      @ApiDoc(
              "Whether the amount may be just a part of a reservation's price. The order gets its"
                  + " tickets once its payments cover the total. Needs feature version 34.")
          @Nullable Boolean part) {}

  /** A refund that the shop has made itself. */
  @Json
  @ApiDoc
  public record OwnRefund(
      @ApiDoc("Your own reference for the refund.") @FieldLimits(min = 1, max = PAYMENT)
          String refund,
      @ApiDoc("The payment to refund; defaults to the first in paymentsDue.")
          @FieldLimits(min = 1, max = PAYMENT)
          @Nullable String payment,
      @ApiDoc(
              "The amount refunded, in minor units; defaults to the full amount due on the"
                  + " payment.")
          @FieldLimits(min = 1)
          @Nullable Long amount) {}

  /** A later payment deadline. */
  @Json
  @ApiDoc
  public record ReservationExtension(
      @ApiDoc("The new payment deadline, in ISO 8601 with an offset.")
          @FieldLimits(min = 1, max = 64)
          String until) {}

  @Json
  @ResponseSchema("The corrections made to the order; absent if it is unchanged since payment.")
  public record Corrected(
      @ApiDoc("The number of corrections so far. Send it as corrections with the next one.")
          int times,
      @ApiDoc("The returned tickets, with their original prices.") List<Line> returned,
      @ApiDoc("The amount retained from their price, in minor units.") long kept,
      @ApiDoc("Goodwill refunds, without returned places, in minor units.") long allowance,
      @ApiDoc("The total captured for the order, in minor units.") long paid,
      @ApiDoc("The amount that the buyer still owes, in minor units.") long owed) {}

  /** What a return token shows of an order. */
  @Json
  @ResponseSchema
  public record PaymentResult(
      @ApiDoc("The order's reference.") String order,
      @ApiDoc("The event's key.") String event,
      @ApiDoc("The event's name.") String eventName,
      @ApiDoc(value = "The order's state.", openEnum = true) OrderState state,
      @Nullable UsedPaymentMethod paymentMethod) {}
}
