package io.seatkeeper.server.api.admin.events;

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
import io.seatkeeper.core.state.EventSale;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.server.api.inventory.context.CommandDispatcher;
import io.seatkeeper.server.api.inventory.context.EventDirectory;
import io.seatkeeper.server.api.inventory.context.EventMetadata;
import io.seatkeeper.server.api.inventory.salesrules.SaleBodies;
import io.seatkeeper.server.api.inventory.salesrules.SaleBodies.Sale;
import io.seatkeeper.server.api.inventory.salesrules.SaleRequests;
import io.seatkeeper.server.api.inventory.salesrules.SaleScheduleBuilder;
import io.seatkeeper.server.api.inventory.salesrules.SaleWarnings;
import io.seatkeeper.server.exchange.ApiResponse;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.exchange.Route;
import io.seatkeeper.server.problem.Problems;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Endpoints that read, schedule, pause and stop an event's sale. */
public final class SaleEndpoints {

  /**
   * The requested state that stops the sale for everyone. Responses report it as a separate flag.
   */
  private static final String STOPPED = "stopped";

  private final EventDirectory events;
  private final CommandDispatcher dispatcher;
  private final SaleBodies bodies;

  public SaleEndpoints(EventDirectory events, CommandDispatcher dispatcher, SaleBodies bodies) {
    this.events = events;
    this.dispatcher = dispatcher;
    this.bodies = bodies;
  }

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
            .handle(this::turn));
  }

  private ApiResponse read(Exchange exchange) {
    return describe(look(events.find(exchange), _ -> List.of()));
  }

  private ApiResponse schedule(Exchange exchange) throws InterruptedException {
    SaleRequests.Schedule body = exchange.body(SaleRequests.Schedule.class);
    return change(
        exchange,
        (metadata, before) ->
            new ScheduleSale(metadata.number(), SaleScheduleBuilder.of(body, before.schedule())));
  }

  private ApiResponse turn(Exchange exchange) throws InterruptedException {
    String wanted = exchange.body(SaleRequests.State.class).state();
    return change(
        exchange,
        (metadata, _) ->
            wanted.equals(STOPPED)
                ? new StopSale(metadata.number())
                : new SetSaleState(metadata.number(), SaleBodies.state(wanted)));
  }

  /** These commands are idempotent, so they need no idempotency key. */
  private ApiResponse change(
      Exchange exchange, BiFunction<EventMetadata, EventSale, Command> command)
      throws InterruptedException {
    return dispatcher.whileMoving(
        () -> {
          EventMetadata metadata = events.find(exchange);
          EventSale before = look(metadata, _ -> List.of()).sale;
          Command asked = command.apply(metadata, before);
          Reply reply = dispatcher.submit(metadata, Request.unkeyed(asked));
          long now = bodies.now();
          return CommandDispatcher.stamped(
              describe(look(metadata, view -> SaleWarnings.of(view, asked, before, now))), reply);
        });
  }

  /** A copy of a sale's state, with its shard's time and any warnings. */
  private record Seen(EventSale sale, long wallMillis, List<String> notes) {}

  private static Seen look(EventMetadata metadata, Function<EventView, List<String>> notes) {
    Seen seen =
        metadata
            .shard()
            .read(
                view -> {
                  EventView found = view.event(metadata.number());
                  return found == null
                      ? null
                      : new Seen(found.sale(), view.wallMillis(), notes.apply(found));
                });
    if (seen == null) {
      throw Problems.eventUnknown(metadata.key()).thrown();
    }
    return seen;
  }

  private ApiResponse describe(Seen seen) {
    return ApiResponse.json(200, bodies.json(seen.sale, seen.wallMillis, seen.notes));
  }
}
