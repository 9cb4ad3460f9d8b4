package io.seatkeeper.server.orders.routes;

import io.avaje.jsonb.Json;
import io.seatkeeper.core.engine.Limits;
import io.seatkeeper.server.api.bodies.CommonRequests;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.FieldLimits;
import io.seatkeeper.server.json.ResponseSchema;
import io.seatkeeper.server.orders.OrderBodies;
import io.seatkeeper.server.orders.OrderBodies.Order;
import io.seatkeeper.server.orders.OrderBodies.Ticket;
import io.seatkeeper.server.orders.OrderTerms;
import io.seatkeeper.server.sales.seats.SaleRequest;
import io.seatkeeper.server.sales.seats.SeatRequests;
import io.seatkeeper.server.sales.seats.SeatRequests.BestAvailable;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The request and response that start a purchase. */
public final class PurchaseBodies {
  private PurchaseBodies() {}

  @Json
  @ApiDoc("Either items or bestAvailable.")
  public record NewPurchase(
      @ApiDoc(
              "The places to hold, and their tickets. To order places that a token holds already,"
                  + " use POST …/orders instead.")
          @FieldLimits(min = 1, max = Limits.OBJECTS_PER_COMMAND)
          @Nullable List<Ticket> items,
      @Nullable BestAvailable bestAvailable,
      @ApiDoc("With bestAvailable, the ticket type's key; defaults to the event's first type.")
          @FieldLimits(min = 1, max = 64)
          @Nullable String ticketType,
      @ApiDoc(
              "An existing hold token, such as the one from a waiting room. If omitted, one is"
                  + " issued with holdMillis, buyer and buyerSignature.")
          @FieldLimits(min = 1, max = CommonRequests.MAX_TOKEN)
          @Nullable String holdToken,
      @ApiDoc(
              "The new token's lifetime; at most an hour with a public key. It always outlives the"
                  + " order by a minute.")
          @FieldLimits(min = 1000, max = Limits.MAX_HOLD_MILLIS)
          @Nullable Long holdMillis,
      @ApiDoc(SeatRequests.TOKEN_BUYER) @FieldLimits(min = 1, max = 64) @Nullable String buyer,
      @ApiDoc(SeatRequests.BUYER_SIGNATURE) @FieldLimits(min = 64, max = 64)
          @Nullable String buyerSignature,
      @ApiDoc(value = SeatRequests.CHANNELS, itemDescription = "A channel's key.")
          @FieldLimits(max = 32, maxItemLength = CommonRequests.MAX_CHANNEL)
          @Nullable List<String> channels,
      @ApiDoc(SeatRequests.IGNORE_CHANNELS) @Nullable Boolean ignoreChannels,
      @ApiDoc(CommonRequests.PRESALE_CODE) @FieldLimits(min = 1, max = CommonRequests.MAX_CODE)
          @Nullable String presaleCode,
      @ApiDoc(OrderBodies.CODE) @FieldLimits(min = 1, max = CommonRequests.MAX_CODE)
          @Nullable String code,
      @ApiDoc(OrderBodies.WITHOUT_FEES) @Nullable Boolean withoutFees,
      @ApiDoc(OrderBodies.COMPLIMENTARY) @Nullable Boolean complimentary,
      @ApiDoc(OrderBodies.PAY_MILLIS) @FieldLimits(min = 1000, max = Limits.MAX_HOLD_MILLIS)
          @Nullable Long payMillis,
      @ApiDoc(OrderBodies.REFERENCE) @FieldLimits(min = 1, max = Limits.SHOP_REFERENCE_CHARACTERS)
          @Nullable String reference,
      @ApiDoc(OrderBodies.METADATA) @FieldLimits(max = 20, maxItemLength = 500)
          @Nullable Map<String, String> metadata,
      @ApiDoc(OrderBodies.SOURCE) @FieldLimits(max = 20, maxItemLength = 500)
          @Nullable Map<String, String> source)
      implements OrderTerms, SaleRequest.ChannelFields {}

  @Json
  @ResponseSchema
  public record StartedPurchase(
      @ApiDoc(
              "The token that holds the places. After a declined card, it still does: send it to"
                  + " POST …/orders. A retry may return a different text for the same token.")
          String holdToken,
      @ApiDoc("Time until the token expires; 0 once it has ended.") long remainingMillis,
      Order order) {}
}
