package io.seatkeeper.server.orders.routes;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.ORDER;
import static io.seatkeeper.server.route.RouteTrait.RETURNS_TOKEN;

import io.seatkeeper.core.command.OrderCommand.NewPlace;
import io.seatkeeper.core.command.OrderItem;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.server.auth.Credential;
import io.seatkeeper.server.orders.OrderAccess;
import io.seatkeeper.server.orders.OrderBodies.Order;
import io.seatkeeper.server.orders.OrderBodies.Shown;
import io.seatkeeper.server.orders.OrderService;
import io.seatkeeper.server.orders.OrderService.LoadedOrder;
import io.seatkeeper.server.orders.routes.CorrectionBodies.Correction;
import io.seatkeeper.server.orders.routes.CorrectionBodies.ReturnedPlace;
import io.seatkeeper.server.orders.routes.CorrectionBodies.TakenPlace;
import io.seatkeeper.server.personaldata.retention.policy.BuyerRetentionPolicy;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.events.WorkspaceScope;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Endpoints that let the organiser change or cancel an order, and refund it in the same request.
 */
public final class CorrectionEndpoints {

  private static final Logger LOG = LoggerFactory.getLogger(CorrectionEndpoints.class);

  private final OrderService orderService;
  private final OrderAccess orderAccess;
  private final OrderOperations operations;
  private final BuyerRetentionPolicy retention;

  CorrectionEndpoints(
      OrderService orderService, OrderOperations operations, BuyerRetentionPolicy retention) {
    this.orderService = orderService;
    this.orderAccess = new OrderAccess(orderService);
    this.operations = operations;
    this.retention = retention;
  }

  public List<Route> routes() {
    return List.of(
        Route.post("/v1/events/{event}/orders/{order}/corrections", ORDER, SECRET)
            .allowing(BOX_OFFICE)
            .with(RETURNS_TOKEN)
            .accepting(Correction.class)
            .returning(200, Order.class)
            .handle(this::correct),
        Route.post("/v1/events/{event}/orders/{order}/cancellation-with-refund", ORDER, SECRET)
            .allowing(BOX_OFFICE)
            .with(RETURNS_TOKEN)
            .accepting(Shown.class)
            .returning(200, Order.class)
            .handle(this::cancelAndRefund));
  }

  private ApiResponse cancelAndRefund(Exchange exchange) throws InterruptedException {
    Shown body = exchange.body(Shown.class);
    String reference = OrderAccess.pathReference(exchange);
    EventMetadata metadata = orderService.findEvent(exchange, reference);
    orderAccess.authorise(metadata, reference, exchange.credential(), body.key());
    operations.cancel(
        orderService.find(metadata, reference), exchange.keys().requestKey(metadata.group(), null));
    return refundAndRespond(exchange, orderService.find(metadata, reference));
  }

  /** Succeeds even if the refund fails, because the order has changed. */
  private ApiResponse refundAndRespond(Exchange exchange, LoadedOrder order)
      throws InterruptedException {
    operations.tryRefund(order);
    LoadedOrder loadedOrder = orderService.find(order.event(), order.order().reference());
    return CommandDispatcher.withCausalToken(
        ApiResponse.json(200, loadedOrder.toBody(exchange, true)),
        loadedOrder.event().shard().status().token());
  }

  private ApiResponse correct(Exchange exchange) throws InterruptedException {
    Correction body = exchange.body(Correction.class);
    String reference = OrderAccess.pathReference(exchange);
    EventMetadata metadata = orderService.findEvent(exchange, reference);
    orderAccess.authorise(metadata, reference, exchange.credential(), null);
    LabelResolver labels = new LabelResolver(metadata, exchange.credential());
    List<OrderItem> returnedItems = new ArrayList<>();
    for (ReturnedPlace place : orEmpty(body.returned())) {
      returnedItems.add(
          labels.resolveItem(place.event(), place.label(), place.quantity(), place.ticketType()));
    }
    List<NewPlace> newPlaces = new ArrayList<>();
    for (TakenPlace place : orEmpty(body.taken())) {
      newPlaces.add(
          new NewPlace(
              labels.resolveItem(
                  place.event(), place.label(), place.quantity(), place.ticketType()),
              Objects.requireNonNullElse(place.price(), NewPlace.CURRENT)));
    }
    labels.requireAllKnown();
    LoadedOrder before = orderService.findLatest(metadata, reference);
    OrderOperations.CorrectionSpec change =
        new OrderOperations.CorrectionSpec(
            Objects.requireNonNullElse(body.corrections(), before.order().corrections().count()),
            returnedItems,
            newPlaces,
            Objects.requireNonNullElse(body.kept(), 0L),
            Objects.requireNonNullElse(body.allowance(), 0L),
            orEmpty(body.tickets()));
    Reply reply =
        operations.correct(before, change, exchange.keys().requestKey(metadata.group(), null));
    LoadedOrder loadedOrder = orderService.find(metadata, reference);
    if (!newPlaces.isEmpty()) {
      updateBuyer(loadedOrder);
    }
    if (Boolean.TRUE.equals(body.refund())) {
      return refundAndRespond(exchange, loadedOrder);
    }
    Order order = loadedOrder.toBody(exchange, true);
    return CommandDispatcher.withCausalToken(ApiResponse.json(200, order), reply);
  }

  /** Best effort: the order has changed even if this fails. */
  private void updateBuyer(LoadedOrder loadedOrder) throws InterruptedException {
    try {
      orderService.hooks().afterExchange(loadedOrder.event(), loadedOrder.order().reference());
      retention.updateAfterExchange(loadedOrder);
    } catch (ProblemException e) {
      LOG.debug(
          "Could not update the buyer of {}; leaving it unchanged: {}",
          loadedOrder.order().reference(),
          e.getMessage());
    }
  }

  private static <T> List<T> orEmpty(@Nullable List<T> places) {
    return places == null ? List.of() : places;
  }

  /** Resolves labels to indexes, and collects the unknown ones. */
  private final class LabelResolver {
    private final EventMetadata named;
    private final Credential credential;
    private final List<String> unknown = new ArrayList<>();

    LabelResolver(EventMetadata named, Credential credential) {
      this.named = named;
      this.credential = credential;
    }

    OrderItem resolveItem(
        @Nullable String eventKey,
        String label,
        @Nullable Integer quantity,
        @Nullable String ticketType) {
      EventMetadata metadata =
          eventKey == null
              ? named
              : orderService.events().find(WorkspaceScope.of(credential), eventKey);
      if (!metadata.group().equals(named.group())) {
        throw Problem.of(Rejection.EVENTS_IN_DIFFERENT_GROUPS, metadata.key()).toException();
      }
      int object = metadata.labels().indexOf(label);
      if (object < 0) {
        unknown.add(label);
      }
      return new OrderItem(
          metadata.number(),
          object,
          Objects.requireNonNullElse(quantity, 1),
          Objects.requireNonNullElse(ticketType, ""));
    }

    void requireAllKnown() {
      if (!unknown.isEmpty()) {
        throw Problems.objectsUnknown(unknown).toException();
      }
    }
  }
}
