package io.seatkeeper.server.orders.baskets;

import io.avaje.jsonb.Json;
import io.seatkeeper.core.engine.Limits;
import io.seatkeeper.server.api.bodies.CommonRequests;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.FieldLimits;
import io.seatkeeper.server.json.ResponseSchema;
import io.seatkeeper.server.orders.OrderBodies;
import io.seatkeeper.server.orders.OrderBodies.Order;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The request and response bodies of baskets. */
public final class BasketBodies {
  private BasketBodies() {}

  /** Orders for several events, to be opened together. */
  @Json
  @ApiDoc
  public record NewBasket(
      @ApiDoc("The hold token that holds the places to order.")
          @FieldLimits(min = 1, max = CommonRequests.MAX_TOKEN)
          String holdToken,
      @ApiDoc(
              "The tickets to order; defaults to everything that the token holds, with the first"
                  + " ticket type.")
          @FieldLimits(min = 1, max = 100)
          @Nullable List<BasketTicket> items,
      @ApiDoc(OrderBodies.PAY_MILLIS) @FieldLimits(min = 1000, max = Limits.MAX_HOLD_MILLIS)
          @Nullable Long payMillis,
      @ApiDoc(OrderBodies.REFERENCE) @FieldLimits(min = 1, max = Limits.SHOP_REFERENCE_CHARACTERS)
          @Nullable String reference,
      @ApiDoc(OrderBodies.METADATA) @FieldLimits(max = 20, maxItemLength = 500)
          @Nullable Map<String, String> metadata,
      @ApiDoc(OrderBodies.SOURCE) @FieldLimits(max = 20, maxItemLength = 500)
          @Nullable Map<String, String> source) {}

  /** Tickets of one type for one object of an event. */
  @Json
  @ApiDoc
  public record BasketTicket(
      @ApiDoc("The event's key.") @FieldLimits(min = 1, max = 129) String event,
      @ApiDoc("The object's label.") @FieldLimits(min = 1, max = CommonRequests.MAX_LABEL)
          String label,
      @ApiDoc("For areas, the number of places; defaults to 1.") @FieldLimits(min = 1)
          @Nullable Integer quantity,
      @ApiDoc("The ticket type's key; defaults to the event's first type.")
          @FieldLimits(min = 1, max = 64)
          @Nullable String ticketType) {}

  /** The empty body of a step without parameters. */
  @Json
  @ApiDoc
  public record BasketStep() {}

  @Json
  @ApiDoc
  public record BasketPayment(
      @ApiDoc("Your own reference for the payment.")
          @FieldLimits(min = 1, max = OrderBodies.PAYMENT)
          String payment) {}

  @Json
  @ApiDoc
  public record BasketRefund(
      @ApiDoc("Your own reference for the refund.") @FieldLimits(min = 1, max = OrderBodies.PAYMENT)
          String refund) {}

  /** Orders that are bought together. */
  @Json
  @ResponseSchema
  public record Basket(
      @ApiDoc("The basket's name.") String basket,
      @ApiDoc("The state of its orders that are not free, or mixed if they differ.") String state,
      @ApiDoc("The total of all its orders, in minor units.") long total,
      @ApiDoc("ISO 4217; empty if all tickets are free.") String currency,
      @ApiDoc("The currency's number of decimal places.") int currencyDigits,
      @ApiDoc("Time until its first order expires if unpaid; 0 once any order is no longer open.")
          long remainingMillis,
      @ApiDoc("The refund currently due, in minor units.") long refundDue,
      @ApiDoc("One order per placement group.") List<Order> orders) {}
}
