package io.seatkeeper.server.api.events;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.ScheduleSale;
import io.seatkeeper.core.command.Command.SetSaleState;
import io.seatkeeper.core.command.Command.StopSale;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.state.EventSale;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.server.api.ask.EventDirectory;
import io.seatkeeper.server.api.ask.KnownEvent;
import io.seatkeeper.server.api.ask.Sender;
import io.seatkeeper.server.api.terms.NewSchedule;
import io.seatkeeper.server.api.terms.SaleDocuments;
import io.seatkeeper.server.api.terms.SaleNotes;
import io.seatkeeper.server.api.terms.SaleRequests;
import io.seatkeeper.server.exchange.Access;
import io.seatkeeper.server.exchange.Answer;
import io.seatkeeper.server.exchange.Endpoint;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.exchange.Route;
import io.seatkeeper.server.json.JsonBody;
import io.seatkeeper.server.problem.Problems;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Sales of events: where they stand, when they open, what stops them. */
public final class SaleEndpoints {
  private static final JsonBody<SaleRequests.Schedule> SCHEDULE =
      JsonBody.of(SaleRequests.Schedule.class);
  private static final JsonBody<SaleRequests.State> STATE = JsonBody.of(SaleRequests.State.class);

  /** The step that stops everybody; what it makes of the sale is told beside its state. */
  private static final String STOPPED = "stopped";

  private final EventDirectory events;
  private final Sender sender;
  private final SaleDocuments documents;

  public SaleEndpoints(EventDirectory events, Sender sender, SaleDocuments documents) {
    this.events = events;
    this.sender = sender;
    this.documents = documents;
  }

  public List<Route> routes() {
    return List.of(
        Route.read("/v1/events/{event}/sale", Access.OPEN, Endpoint.blocking(this::read)),
        Route.put(
            "/v1/events/{event}/sale/schedule", Access.SECRET, Endpoint.blocking(this::schedule)),
        Route.put("/v1/events/{event}/sale/state", Access.SECRET, Endpoint.blocking(this::turn)));
  }

  private Answer read(Exchange exchange) {
    return describe(look(events.find(exchange), _ -> List.of()));
  }

  private Answer schedule(Exchange exchange) throws InterruptedException {
    SaleRequests.Schedule body = exchange.body(SCHEDULE);
    return change(
        exchange,
        (event, before) ->
            new ScheduleSale(event.number(), NewSchedule.of(body, before.schedule())));
  }

  private Answer turn(Exchange exchange) throws InterruptedException {
    String wanted = exchange.body(STATE).state();
    return change(
        exchange,
        (event, _) ->
            wanted.equals(STOPPED)
                ? new StopSale(event.number())
                : new SetSaleState(event.number(), SaleDocuments.state(wanted)));
  }

  /** These commands repeat harmlessly by nature; they have no keys. */
  private Answer change(Exchange exchange, BiFunction<KnownEvent, EventSale, Command> command)
      throws InterruptedException {
    return sender.whileMoving(
        () -> {
          KnownEvent event = events.find(exchange);
          EventSale before = look(event, _ -> List.of()).sale;
          Command asked = command.apply(event, before);
          Reply reply = sender.sendAndWait(event.shard(), event, Request.unkeyed(asked));
          long now = documents.now();
          return Sender.stamped(
              describe(look(event, view -> SaleNotes.of(view, asked, before, now))), reply);
        });
  }

  /** A sale as it was, copied, with the time its shard had reached and what is to be said of it. */
  private record Seen(EventSale sale, long wallMillis, List<String> notes) {}

  private static Seen look(KnownEvent event, Function<EventView, List<String>> notes) {
    Seen seen =
        event
            .shard()
            .read(
                view -> {
                  EventView found = view.event(event.number());
                  return found == null
                      ? null
                      : new Seen(found.sale(), view.wallMillis(), notes.apply(found));
                });
    if (seen == null) {
      throw Problems.eventUnknown(event.key()).thrown();
    }
    return seen;
  }

  private Answer describe(Seen seen) {
    return Answer.json(200, documents.json(seen.sale, seen.wallMillis, seen.notes));
  }
}
