package io.seatkeeper.server.api.orders;

import io.avaje.jsonb.Json;
import io.seatkeeper.core.engine.Limits;
import io.seatkeeper.server.api.context.Requests;
import io.seatkeeper.server.api.orders.OrderBodies.Order;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.FieldLimits;
import io.seatkeeper.server.json.ResponseSchema;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Baskets as the API takes and shows them. */
public final class BasketBodies {
  private BasketBodies() {}

  /** Orders over several shows, to be opened as one. */
  @Json
  @ApiDoc
  public record NewBasket(
      @ApiDoc("The hold token that holds what is ordered.")
          @FieldLimits(least = 1, most = Requests.TOKEN)
          String holdToken,
      @ApiDoc(
              "What is ordered; all that the token holds, as tickets of the first type, when left"
                  + " out.")
          @FieldLimits(least = 1, most = 100)
          @Nullable List<BasketTicket> items,
      @ApiDoc(OrderBodies.PAY_MILLIS) @FieldLimits(least = 1000, most = Limits.LONGEST_HOLD_MILLIS)
          @Nullable Long payMillis,
      @ApiDoc(OrderBodies.REFERENCE)
          @FieldLimits(least = 1, most = Limits.SHOP_REFERENCE_CHARACTERS)
          @Nullable String reference,
      @ApiDoc(OrderBodies.METADATA) @FieldLimits(most = 20, each = 500)
          @Nullable Map<String, String> metadata) {}

  /** Tickets of one type for one object of an event. */
  @Json
  @ApiDoc
  public record BasketTicket(
      @ApiDoc("The event's key.") @FieldLimits(least = 1, most = 129) String event,
      @ApiDoc("The object's label.") @FieldLimits(least = 1, most = Requests.LABEL) String label,
      @ApiDoc("How many people, in areas; 1 when left out.") @FieldLimits(least = 1)
          @Nullable Integer quantity,
      @ApiDoc("The ticket type's key; the event's first when left out.")
          @FieldLimits(least = 1, most = 64)
          @Nullable String ticketType) {}

  /** A step about which there is nothing to say. */
  @Json
  @ApiDoc
  public record BasketStep() {}

  /** One payment for all orders of a basket. */
  @Json
  @ApiDoc
  public record BasketPayment(
      @ApiDoc("Your own reference of the payment.")
          @FieldLimits(least = 1, most = OrderBodies.PAYMENT)
          String payment) {}

  /** One refund of all that is due of a basket. */
  @Json
  @ApiDoc
  public record BasketRefund(
      @ApiDoc("Your own reference of the refund.")
          @FieldLimits(least = 1, most = OrderBodies.PAYMENT)
          String refund) {}

  /** Orders that are bought together. */
  @Json
  @ResponseSchema
  public record Basket(
      @ApiDoc("Its name.") String basket,
      @ApiDoc("The state of its orders that cost something, or mixed where they differ.")
          String state,
      @ApiDoc("What all of them cost, in minor units.") long total,
      @ApiDoc("ISO 4217; empty when all is free.") String currency,
      @ApiDoc("Digits behind the point of an amount.") int currencyDigits,
      @ApiDoc("Until its first order ends if it is not paid; 0 once one is not open.")
          long remainingMillis,
      @ApiDoc("What is to be returned now, in minor units.") long refundDue,
      @ApiDoc("One for each placement group.") List<Order> orders) {}
}
