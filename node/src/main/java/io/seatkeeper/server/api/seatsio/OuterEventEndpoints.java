package io.seatkeeper.server.api.seatsio;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.CreateEvent;
import io.seatkeeper.core.command.Command.UpdateEvent;
import io.seatkeeper.core.command.EventSettings;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.command.SettingsChange;
import io.seatkeeper.core.engine.Limits;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.server.api.ask.DeletedPapers;
import io.seatkeeper.server.api.ask.Ground;
import io.seatkeeper.server.api.ask.KnownEvent;
import io.seatkeeper.server.api.ask.Scope;
import io.seatkeeper.server.api.events.EventDeleter;
import io.seatkeeper.server.api.events.EventPlaces;
import io.seatkeeper.server.api.seatsio.OuterEvents.Outer;
import io.seatkeeper.server.exchange.Answer;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.exchange.Route;
import io.seatkeeper.server.problem.Problem;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** Their events: created, read, renamed, deleted. */
final class OuterEventEndpoints {
  private static final int MOST_AT_ONCE = 100;
  private static final int KEY_CHARACTERS = 256;

  /** A token may hold a whole block there, and is given more time at will. */
  private static final EventSettings SETTINGS =
      new EventSettings(
          0,
          Limits.OBJECTS_PER_TOKEN,
          EventSettings.DEFAULT.maxHoldMillis(),
          Limits.EXTENSIONS,
          OuterTokens.LONGEST.toMillis());

  private final Ground ground;
  private final OuterEvents events;
  private final EventPlaces places;
  private final DeletedPapers papers;

  OuterEventEndpoints(Ground ground, OuterEvents events, DeletedPapers papers) {
    this.ground = ground;
    this.events = events;
    this.papers = papers;
    this.places =
        new EventPlaces(ground.shards(), ground.events(), ground.sender(), ground.setups());
  }

  List<Route> routes() {
    return List.of(
        OuterCall.route(HttpMethod.POST, "events", this::createOne),
        OuterCall.route(HttpMethod.POST, "events/actions/create-multiple", this::createSeveral),
        OuterCall.route(
            HttpMethod.GET,
            "events",
            exchange ->
                OuterPage.of(
                    exchange,
                    events.all(exchange.credential().workspace()),
                    KnownEvent::number,
                    events::document)),
        OuterCall.route(
            HttpMethod.GET,
            "events/{event}",
            exchange -> OuterCall.answer(events.document(events.latest(exchange)))),
        OuterCall.route(HttpMethod.POST, "events/{event}", this::update),
        OuterCall.route(HttpMethod.DELETE, "events/{event}", this::delete));
  }

  private Answer createOne(Exchange exchange) throws IOException, InterruptedException {
    OuterCall call = OuterCall.of(exchange);
    return OuterCall.answer(
        create(exchange, call.text("chartKey"), List.of(call)).getJsonObject(0));
  }

  private Answer createSeveral(Exchange exchange) throws IOException, InterruptedException {
    OuterCall call = OuterCall.of(exchange);
    List<OuterCall> wanted =
        call.items("events").stream().map(item -> OuterCall.of("Each of events", item)).toList();
    if (wanted.isEmpty() || wanted.size() > MOST_AT_ONCE) {
      throw OuterCall.refusal("Name 1 to " + MOST_AT_ONCE + " events.");
    }
    return OuterCall.answer(
        JsonObject.of("events", create(exchange, call.text("chartKey"), wanted)));
  }

  /** Looks at all first: what can be foreseen leaves no half of them. */
  private JsonArray create(Exchange exchange, String chart, List<OuterCall> wanted)
      throws InterruptedException {
    String workspace = exchange.credential().workspace();
    ground.shards().shards().forEach(OuterEvents::catchUp);
    if (ground.catalogue().read(view -> view.chart(workspace, chart)) == null) {
      throw Problem.of(Rejection.CHART_UNKNOWN, chart).thrown();
    }
    List<Outer> outers = new ArrayList<>();
    for (OuterCall call : wanted) {
      RequestKey key = exchange.requestKey(workspace, null, outers.size());
      String given = call.text("eventKey");
      Outer outer =
          new Outer(
              given.isEmpty() ? new UUID(key.identityHigh(), key.identityLow()).toString() : given,
              date(call));
      KnownEvent there = events.known(workspace, outer.key());
      if (there != null && there.shard().read(view -> view.outcomeOf(key)) == null) {
        throw Problem.of(Rejection.EVENT_EXISTS, outer.key()).thrown();
      }
      if (outers.stream().anyMatch(other -> other.key().equals(outer.key()))) {
        throw OuterCall.refusal("Duplicate event keys are not allowed");
      }
      requireSupported(call);
      outers.add(outer);
    }
    JsonArray made = new JsonArray();
    for (Outer outer : outers) {
      String name = wanted.get(made.size()).text("name");
      RequestKey key = exchange.requestKey(workspace, null, made.size());
      made.add(
          events.document(
              ground.sender().whileMoving(() -> create(workspace, chart, outer, name, key))));
    }
    return made;
  }

  private KnownEvent create(
      String workspace, String chart, Outer outer, String name, RequestKey key)
      throws InterruptedException {
    String inner = OuterEvents.inner(workspace, outer.key());
    EventPlaces.Place place = places.prepare(workspace, inner, chart, 0);
    events.keep(workspace, inner, outer);
    CreateEvent command =
        new CreateEvent(
            workspace,
            inner,
            name.isEmpty() ? outer.key() : name,
            chart,
            place.chartVersion(),
            SETTINGS);
    Reply reply = ground.sender().sendAndWait(place.shard(), null, new Request(command, key));
    ground.setups().carriedOut(command);
    KnownEvent event = ground.events().find(Scope.of(workspace), inner);
    if (!reply.repeated()) {
      papers.makeWay(event);
    }
    return event;
  }

  private static void requireSupported(OuterCall call) {
    call.refuse(
        "Set channels and what is for sale with PATCH /v1/events/{event}/objects.",
        "channels",
        "forSaleConfig");
    call.refuse(
        "Categories belong to the chart: import another one for this event.",
        "categories",
        "objectCategories");
    JsonObject tables = call.object("tableBookingConfig");
    if (tables != null && !"INHERIT".equals(tables.getValue("mode"))) {
      call.refuse(
          "The chart says how tables are sold: import another one for this event.",
          "tableBookingConfig");
    }
    if (Math.max(call.text("eventKey").length(), call.text("name").length()) > KEY_CHARACTERS) {
      throw OuterCall.refusal(
          "An event's key and name have " + KEY_CHARACTERS + " characters at most.");
    }
  }

  private static String date(OuterCall call) {
    try {
      return call.has("date") ? LocalDate.parse(call.text("date")).toString() : "";
    } catch (DateTimeException _) {
      throw OuterCall.refusal("Write the date as 2027-03-05.");
    }
  }

  private Answer update(Exchange exchange) throws IOException, InterruptedException {
    OuterCall call = OuterCall.of(exchange);
    KnownEvent event = events.latest(exchange);
    Outer outer = events.outer(event);
    requireSupported(call);
    if (call.has("eventKey") && !call.text("eventKey").equals(outer.key())) {
      throw OuterCall.refusal(
          "An event keeps its key: tickets and links have it. Change its name instead.");
    }
    if (call.has("date")) {
      events.keep(event.workspace(), event.key(), new Outer(outer.key(), date(call)));
    }
    if (call.has("name")) {
      send(event, new UpdateEvent(event.number(), call.text("name"), SettingsChange.NONE));
    }
    return Answer.empty(204);
  }

  /** There an event goes whatever is booked; here it can be brought back for a month. */
  private Answer delete(Exchange exchange) throws InterruptedException {
    KnownEvent event = events.latest(exchange);
    papers.requireDone(event);
    new EventDeleter(ground.sender()).delete(event, false);
    papers.leave(event);
    return Answer.empty(204);
  }

  private void send(KnownEvent event, Command command) throws InterruptedException {
    ground.sender().sendAndWait(event.shard(), event, Request.unkeyed(command));
  }
}
