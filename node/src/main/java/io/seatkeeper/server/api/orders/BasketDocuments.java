package io.seatkeeper.server.api.orders;

import io.avaje.jsonb.Json;
import io.seatkeeper.core.engine.Limits;
import io.seatkeeper.server.api.ask.Requests;
import io.seatkeeper.server.api.orders.OrderDocuments.Order;
import io.seatkeeper.server.json.Answered;
import io.seatkeeper.server.json.Bounds;
import io.seatkeeper.server.json.Says;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Baskets as the API takes and shows them. */
public final class BasketDocuments {
  private BasketDocuments() {}

  /** Orders over several shows, to be opened as one. */
  @Json
  @Says
  public record NewBasket(
      @Says("The hold token that holds what is ordered.") @Bounds(least = 1, most = Requests.TOKEN)
          String holdToken,
      @Says(
              "What is ordered; all that the token holds, as tickets of the first type, when left"
                  + " out.")
          @Bounds(least = 1, most = 100)
          @Nullable List<BasketTicket> items,
      @Says(OrderDocuments.PAY_MILLIS) @Bounds(least = 1000, most = Limits.LONGEST_HOLD_MILLIS)
          @Nullable Long payMillis,
      @Says(OrderDocuments.REFERENCE) @Bounds(least = 1, most = Limits.SHOP_REFERENCE_CHARACTERS)
          @Nullable String reference,
      @Says(OrderDocuments.METADATA) @Bounds(most = 20, each = 500)
          @Nullable Map<String, String> metadata) {}

  /** Tickets of one type for one object of an event. */
  @Json
  @Says
  public record BasketTicket(
      @Says("The event's key.") @Bounds(least = 1, most = 129) String event,
      @Says("The object's label.") @Bounds(least = 1, most = Requests.LABEL) String label,
      @Says("How many people, in areas; 1 when left out.") @Bounds(least = 1)
          @Nullable Integer quantity,
      @Says("The ticket type's key; the event's first when left out.") @Bounds(least = 1, most = 64)
          @Nullable String ticketType) {}

  /** A step about which there is nothing to say. */
  @Json
  @Says
  public record BasketStep() {}

  /** One payment for all orders of a basket. */
  @Json
  @Says
  public record BasketPayment(
      @Says("Your own reference of the payment.") @Bounds(least = 1, most = OrderDocuments.PAYMENT)
          String payment) {}

  /** One refund of all that is due of a basket. */
  @Json
  @Says
  public record BasketRefund(
      @Says("Your own reference of the refund.") @Bounds(least = 1, most = OrderDocuments.PAYMENT)
          String refund) {}

  /** Orders that are bought together. */
  @Json
  @Answered
  public record Basket(
      @Says("Its name.") String basket,
      @Says("The state of its orders that cost something, or mixed where they differ.")
          String state,
      @Says("What all of them cost, in minor units.") long total,
      @Says("ISO 4217; empty when all is free.") String currency,
      @Says("Digits behind the point of an amount.") int currencyDigits,
      @Says("Until its first order ends if it is not paid; 0 once one is not open.")
          long remainingMillis,
      @Says("What is to be returned now, in minor units.") long refundDue,
      @Says("One for each placement group.") List<Order> orders) {}
}
