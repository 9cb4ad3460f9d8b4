package io.seatkeeper.server.orders.routes;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.server.route.RouteAccess.PUBLIC;
import static io.seatkeeper.server.route.RouteScope.EVENT;
import static io.seatkeeper.server.route.RouteTrait.RETURNS_TOKEN;

import io.seatkeeper.core.command.Command.HoldCommand;
import io.seatkeeper.core.command.OrderCommand.StartPurchase;
import io.seatkeeper.core.command.OrderItem;
import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.outcome.Outcome.OrderOpened;
import io.seatkeeper.core.state.TokenView;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.server.auth.holdtokens.HoldToken;
import io.seatkeeper.server.orders.OrderBodies.Order;
import io.seatkeeper.server.orders.OrderOpener;
import io.seatkeeper.server.orders.OrderService;
import io.seatkeeper.server.orders.routes.PurchaseBodies.NewPurchase;
import io.seatkeeper.server.orders.routes.PurchaseBodies.StartedPurchase;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.sales.seats.HoldRequests;
import io.seatkeeper.server.sales.seats.HoldTokenIssuer;
import io.seatkeeper.server.sales.seats.SaleRequest;
import io.seatkeeper.server.sales.seats.SaleRequestSupport;
import io.seatkeeper.server.sales.seats.SeatRequests;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.events.EventMetadata;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Starts a purchase in one request: issues a hold token, holds places and opens their order. */
record PurchaseEndpoint(
    HoldRequests holds,
    HoldTokenIssuer tokens,
    OrderService orders,
    OrderOpener opener,
    PaymentQueueStatus queueStatus) {

  Route route() {
    return Route.post("/v1/events/{event}/purchases", EVENT, PUBLIC)
        .allowing(BOX_OFFICE)
        .with(RETURNS_TOKEN)
        .replaying(Route.Replay.BY_ENDPOINT)
        .purchaseStep(Route.Step.BEGINS)
        .accepting(NewPurchase.class)
        .returning(201, StartedPurchase.class)
        .handle(this::start);
  }

  private ApiResponse start(Exchange exchange) throws InterruptedException {
    NewPurchase body = exchange.body(NewPurchase.class);
    validate(body);
    HoldToken givenToken = SaleRequestSupport.optionalToken(exchange, body.holdToken());
    SaleRequest request =
        holds.begin(exchange, List.of(exchange.param("event")), givenToken, body).runStages();
    EventMetadata event = request.events().getFirst();
    RequestKey requestKey = exchange.keys().commandKey("purchase");
    HoldToken token =
        givenToken != null
            ? givenToken
            : tokens.issueForPurchase(
                exchange,
                event,
                requestKey,
                new SeatRequests.NewHoldToken(
                    body.holdMillis(), body.buyer(), body.buyerSignature()));
    OrderOpener.OrderSpec spec = body.toSpec(exchange, event, token);
    SeatRequests.BestAvailable best = body.bestAvailable();
    String type = Objects.requireNonNullElse(body.ticketType(), "");
    Function<Shard, HoldCommand> hold =
        shard ->
            best == null
                ? holds.toCommand(shard, request, token, List.of(placesOf(event, spec.items())))
                : holds.toCommand(shard, request, token, best);
    Reply reply =
        opener.openWithHold(
            request,
            token,
            spec,
            requestKey,
            best == null
                ? spec.items()
                : List.of(new OrderItem(event.number(), 0, best.count(), type)),
            (shard, openOrder) -> new StartPurchase(hold.apply(shard), openOrder, type));
    OrderService.LoadedOrder loadedOrder =
        orders.find(event, ((OrderOpened) reply.outcome()).order());
    Order order =
        queueStatus.withPosition(
            event.key(), loadedOrder.toBody(exchange, exchange.credential().secret()));
    long remaining = tokenRemainingMillis(loadedOrder);
    boolean late = givenToken == null && (reply.repeated() || remaining == 0);
    HoldToken shownToken =
        late ? tokens.limitLifetime(exchange.credential(), token, remaining) : token;
    return CommandDispatcher.withCausalToken(
        ApiResponse.json(201, new StartedPurchase(shownToken.text(), remaining, order)), reply);
  }

  private static void validate(NewPurchase body) {
    if (body.items() != null) {
      rejectIfSet("bestAvailable", body.bestAvailable(), "items");
      rejectIfSet("ticketType", body.ticketType(), "items");
    } else if (body.bestAvailable() == null) {
      throw Problems.missingField("/items", "Provide items, or bestAvailable with a count.");
    }
    if (body.holdToken() != null) {
      rejectIfSet("holdMillis", body.holdMillis(), "holdToken");
      rejectIfSet("buyer", body.buyer(), "holdToken");
      rejectIfSet("buyerSignature", body.buyerSignature(), "holdToken");
    }
  }

  private static void rejectIfSet(String field, @Nullable Object value, String other) {
    if (value != null) {
      throw Problems.fieldConflict(field, other);
    }
  }

  /** An area can have several items, one for each ticket type. */
  private static Selection placesOf(EventMetadata event, List<OrderItem> items) {
    int[] objects = new int[items.size()];
    int[] quantities = new int[items.size()];
    int count = 0;
    for (OrderItem item : items) {
      int at = event.venueContaining(item.object()).areaOf(item.object()) < 0 ? count : 0;
      while (at < count && objects[at] != item.object()) {
        at++;
      }
      count = Math.max(count, at + 1);
      objects[at] = item.object();
      quantities[at] = Math.clamp((long) quantities[at] + item.quantity(), 0, Integer.MAX_VALUE);
    }
    return Selection.withQuantities(
        event.number(), Arrays.copyOf(objects, count), Arrays.copyOf(quantities, count));
  }

  private static long tokenRemainingMillis(OrderService.LoadedOrder loadedOrder) {
    TokenView token =
        loadedOrder.event().shard().read(view -> view.token(loadedOrder.order().token()));
    return token == null || token.ended()
        ? 0
        : Math.max(0, token.deadlineLogMillis() - loadedOrder.logMillis());
  }
}
