package io.seatkeeper.server.sales.schedule;

import static io.seatkeeper.server.route.RouteAccess.OPEN;
import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.EVENT;
import static io.seatkeeper.server.route.RouteTrait.ALLOWED_IN_QUARANTINE;
import static io.seatkeeper.server.route.RouteTrait.RETURNS_TOKEN;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.ScheduleSale;
import io.seatkeeper.core.command.Command.SetSaleState;
import io.seatkeeper.core.command.Command.StopSale;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.SaleSchedule;
import io.seatkeeper.core.state.EventSale;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.server.events.details.EventDetailsStore;
import io.seatkeeper.server.events.details.EventTimeRules;
import io.seatkeeper.server.events.details.ShowTimeParser;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.sales.schedule.SaleBodies.Sale;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.EventMetadata;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Endpoints that read, schedule, pause and stop an event's sale. */
public record SaleEndpoints(
    EventDirectory events,
    CommandDispatcher dispatcher,
    SaleBodies bodies,
    EventDetailsStore eventDetails) {
  /**
   * The requested state that stops the sale for everyone. Responses report it as a separate flag.
   */
  private static final String STOPPED = "stopped";

  public List<Route> routes() {
    return List.of(
        Route.read("/v1/events/{event}/sale", EVENT, OPEN)
            .returning(200, Sale.class)
            .handle(this::read),
        Route.put("/v1/events/{event}/sale/schedule", EVENT, SECRET)
            .with(RETURNS_TOKEN, ALLOWED_IN_QUARANTINE)
            .accepting(SaleRequests.Schedule.class)
            .returning(200, Sale.class)
            .handle(this::schedule),
        Route.put("/v1/events/{event}/sale/state", EVENT, SECRET)
            .with(RETURNS_TOKEN, ALLOWED_IN_QUARANTINE)
            .accepting(SaleRequests.State.class)
            .returning(200, Sale.class)
            .handle(this::setState));
  }

  private ApiResponse read(Exchange exchange) {
    return saleResponse(readSnapshot(events.find(exchange), _ -> List.of()));
  }

  private ApiResponse schedule(Exchange exchange) throws InterruptedException {
    SaleRequests.Schedule body = exchange.body(SaleRequests.Schedule.class);
    return submitChange(
        exchange,
        (metadata, before) -> {
          SaleSchedule schedule = SaleScheduleBuilder.build(body, before.schedule());
          EventTimeRules.requireSaleOpensBeforeItEnds(
              before.withSchedule(schedule).opensAtWallMillis(),
              ShowTimeParser.of(eventDetails.get(metadata.workspace(), metadata.key()).record())
                  .saleEnds(),
              "/onSaleAt");
          return new ScheduleSale(metadata.number(), schedule);
        });
  }

  private ApiResponse setState(Exchange exchange) throws InterruptedException {
    String newState = exchange.body(SaleRequests.State.class).state();
    return submitChange(
        exchange,
        (metadata, _) ->
            newState.equals(STOPPED)
                ? new StopSale(metadata.number())
                : new SetSaleState(metadata.number(), SaleBodies.parseState(newState)));
  }

  /** These commands are idempotent, so they need no idempotency key. */
  private ApiResponse submitChange(
      Exchange exchange, BiFunction<EventMetadata, EventSale, Command> command)
      throws InterruptedException {
    return dispatcher.retryWhileMoving(() -> {
      EventMetadata metadata = events.find(exchange);
      EventSale before = readSnapshot(metadata, _ -> List.of()).sale;
      Command change = command.apply(metadata, before);
      Reply reply = dispatcher.submit(metadata, Request.unkeyed(change));
      long now = bodies.now();
      return CommandDispatcher.withCausalToken(
          saleResponse(readSnapshot(metadata, view -> SaleWarnings.of(view, change, before, now))),
          reply);
    });
  }

  /** A copy of a sale's state, with its shard's time and any warnings. */
  private record SaleSnapshot(EventSale sale, long wallMillis, List<String> notes) {}

  private static SaleSnapshot readSnapshot(
      EventMetadata metadata, Function<EventView, List<String>> notes) {
    return metadata.read(
        (view, event) -> new SaleSnapshot(event.sale(), view.wallMillis(), notes.apply(event)));
  }

  private ApiResponse saleResponse(SaleSnapshot snapshot) {
    return ApiResponse.json(200, bodies.toJson(snapshot.sale, snapshot.wallMillis, snapshot.notes));
  }
}
