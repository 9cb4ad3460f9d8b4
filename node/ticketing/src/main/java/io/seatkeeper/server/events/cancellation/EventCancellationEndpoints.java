package io.seatkeeper.server.events.cancellation;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.core.command.KeyRole.READER;
import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.EVENT;

import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.state.EventRevenueView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.events.cancellation.store.EventCancellationBodies.CallOff;
import io.seatkeeper.server.events.cancellation.store.EventCancellationBodies.CallOffProgress;
import io.seatkeeper.server.events.cancellation.store.EventCancellationBodies.CalledOff;
import io.seatkeeper.server.events.cancellation.store.EventCancellationStore;
import io.seatkeeper.server.orders.routes.OrderOperations;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.tickets.DirectBookings;
import java.util.List;
import java.util.Objects;

/** Endpoints that cancel an event, which cancels and refunds all its orders. */
public record EventCancellationEndpoints(
    EventDirectory events, EventCancellationStore store, TimeSource time) {
  private static final String PATH = "/v1/events/{event}/calling-off";

  public List<Route> routes() {
    return List.of(
        Route.read(PATH, EVENT, SECRET)
            .allowing(READER, BOX_OFFICE)
            .returning(200, CallOffProgress.class)
            .handle(this::read),
        Route.put(PATH, EVENT, SECRET)
            .accepting(CallOff.class)
            .returning(200, CallOffProgress.class)
            .handle(this::cancelEvent));
  }

  private ApiResponse read(Exchange exchange) {
    EventMetadata event = events.find(exchange);
    CalledOff cancellation = store.find(event.workspace(), event.key());
    return cancellation == null
        ? ApiResponse.json(
            200,
            new CallOffProgress(null, "", false, 0, 0, 0, 0, DirectBookings.countPlaces(event)))
        : progressResponse(event, cancellation);
  }

  private ApiResponse cancelEvent(Exchange exchange) throws InterruptedException {
    CallOff body = exchange.body(CallOff.class);
    EventMetadata event = events.find(exchange);
    CalledOff cancellation =
        new CalledOff(
            time.instant().toString(),
            Objects.requireNonNullElse(body.note(), ""),
            !Boolean.FALSE.equals(body.returnMoney()));
    return progressResponse(event, store.cancel(event.workspace(), event.key(), cancellation));
  }

  private static ApiResponse progressResponse(EventMetadata event, CalledOff cancellation) {
    OrderCounts count = new OrderCounts(event.number());
    event.shard().read(view -> view.orders(event.number())).forEach(count::add);
    return ApiResponse.json(200, count.toProgress(cancellation, DirectBookings.countPlaces(event)));
  }

  private static final class OrderCounts {
    private final int event;
    private int left;
    private int cancelled;
    private int refundDue;
    private int refunded;

    OrderCounts(int event) {
      this.event = event;
    }

    void add(OrderView order) {
      if (OrderOperations.hasPlaces(order, event)) {
        left++;
      } else if (order.refundDue() > 0) {
        refundDue++;
      } else if (order.state().isBooked()) {
        refunded += isRefunded(order) ? 1 : 0;
      } else if (order.state() == OrderState.REFUNDED) {
        refunded++;
      } else if (order.state() != OrderState.FAILED && order.state() != OrderState.EXPIRED) {
        cancelled++;
      }
    }

    /**
     * Whether an order that keeps places in other events was refunded for this one. False if its
     * buyer had moved to another date earlier.
     */
    private boolean isRefunded(OrderView order) {
      EventRevenueView money = EventRevenueView.NONE.plus(order, event);
      long gaveBack = 0;
      for (OrderLine line : order.corrections().returned()) {
        gaveBack += line.event() == event ? line.amount() : 0;
      }
      return gaveBack > 0 && money.refunded() + money.retained() >= gaveBack;
    }

    CallOffProgress toProgress(CalledOff cancellation, int bookedWithoutOrder) {
      return new CallOffProgress(
          cancellation.at(),
          cancellation.note(),
          cancellation.returnMoney(),
          left,
          cancelled,
          refundDue,
          refunded,
          bookedWithoutOrder);
    }
  }
}
