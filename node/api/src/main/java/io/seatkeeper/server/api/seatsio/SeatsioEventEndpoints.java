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
import io.seatkeeper.server.api.context.ApiContext;
import io.seatkeeper.server.api.context.DeletedEventDocuments;
import io.seatkeeper.server.api.context.EventMetadata;
import io.seatkeeper.server.api.context.WorkspaceScope;
import io.seatkeeper.server.api.events.EventDeleter;
import io.seatkeeper.server.api.events.EventShardAssigner;
import io.seatkeeper.server.api.seatsio.SeatsioEvents.Outer;
import io.seatkeeper.server.exchange.ApiResponse;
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

/** The event routes of the Seats.io API: create, read, rename and delete. */
final class SeatsioEventEndpoints {
  private static final int MAX_AT_ONCE = 100;
  private static final int KEY_CHARACTERS = 256;

  /** A token may hold a whole block there, and is given more time at will. */
  private static final EventSettings SETTINGS =
      new EventSettings(
          0,
          Limits.OBJECTS_PER_TOKEN,
          EventSettings.DEFAULT.maxHoldMillis(),
          Limits.EXTENSIONS,
          SeatsioHoldTokens.LONGEST.toMillis());

  private final ApiContext context;
  private final SeatsioEvents events;
  private final EventShardAssigner assigner;
  private final DeletedEventDocuments documents;

  SeatsioEventEndpoints(ApiContext context, SeatsioEvents events, DeletedEventDocuments documents) {
    this.context = context;
    this.events = events;
    this.documents = documents;
    this.assigner =
        new EventShardAssigner(
            context.shards(), context.events(), context.dispatcher(), context.setups());
  }

  List<Route> routes() {
    return List.of(
        SeatsioRequest.route(HttpMethod.POST, "events", this::createOne),
        SeatsioRequest.route(
            HttpMethod.POST, "events/actions/create-multiple", this::createSeveral),
        SeatsioRequest.route(
            HttpMethod.GET,
            "events",
            exchange ->
                SeatsioPagination.of(
                    exchange,
                    events.all(exchange.credential().workspace()),
                    SeatsioEvents.Listed::number,
                    event -> events.document(events.find(event)))),
        SeatsioRequest.route(
            HttpMethod.GET,
            "events/{event}",
            exchange -> SeatsioRequest.answer(events.document(events.latest(exchange)))),
        SeatsioRequest.route(HttpMethod.POST, "events/{event}", this::update),
        SeatsioRequest.route(HttpMethod.DELETE, "events/{event}", this::delete));
  }

  private ApiResponse createOne(Exchange exchange) throws IOException, InterruptedException {
    SeatsioRequest request = SeatsioRequest.of(exchange);
    return SeatsioRequest.answer(
        create(exchange, request.text("chartKey"), List.of(request)).getJsonObject(0));
  }

  private ApiResponse createSeveral(Exchange exchange) throws IOException, InterruptedException {
    SeatsioRequest request = SeatsioRequest.of(exchange);
    List<SeatsioRequest> wanted =
        request.items("events").stream()
            .map(item -> SeatsioRequest.of("Each of events", item))
            .toList();
    if (wanted.isEmpty() || wanted.size() > MAX_AT_ONCE) {
      throw SeatsioRequest.refusal("Provide 1 to " + MAX_AT_ONCE + " events.");
    }
    return SeatsioRequest.answer(
        JsonObject.of("events", create(exchange, request.text("chartKey"), wanted)));
  }

  /** Looks at all first: what can be foreseen leaves no half of them. */
  private JsonArray create(Exchange exchange, String chart, List<SeatsioRequest> wanted)
      throws InterruptedException {
    String workspace = exchange.credential().workspace();
    context.shards().shards().forEach(SeatsioEvents::catchUp);
    if (context.catalogue().read(view -> view.chart(workspace, chart)) == null) {
      throw Problem.of(Rejection.CHART_UNKNOWN, chart).thrown();
    }
    List<Outer> outers = new ArrayList<>();
    for (SeatsioRequest request : wanted) {
      RequestKey key = exchange.requestKey(workspace, null, outers.size());
      String given = request.text("eventKey");
      Outer outer =
          new Outer(
              given.isEmpty() ? new UUID(key.identityHigh(), key.identityLow()).toString() : given,
              date(request));
      EventMetadata there = events.known(workspace, outer.key());
      if (there != null && there.shard().read(view -> view.outcomeOf(key)) == null) {
        throw Problem.of(Rejection.EVENT_EXISTS, outer.key()).thrown();
      }
      if (outers.stream().anyMatch(other -> other.key().equals(outer.key()))) {
        throw SeatsioRequest.refusal("Duplicate event keys are not allowed");
      }
      requireSupported(request);
      outers.add(outer);
    }
    JsonArray made = new JsonArray();
    for (Outer outer : outers) {
      String name = wanted.get(made.size()).text("name");
      RequestKey key = exchange.requestKey(workspace, null, made.size());
      made.add(
          events.document(
              context.dispatcher().whileMoving(() -> create(workspace, chart, outer, name, key))));
    }
    return made;
  }

  private EventMetadata create(
      String workspace, String chart, Outer outer, String name, RequestKey key)
      throws InterruptedException {
    String inner = SeatsioEvents.inner(workspace, outer.key());
    EventShardAssigner.Place place = assigner.prepare(workspace, inner, chart, 0);
    events.keep(workspace, inner, outer);
    CreateEvent command =
        new CreateEvent(
            workspace,
            inner,
            name.isEmpty() ? outer.key() : name,
            chart,
            place.chartVersion(),
            SETTINGS);
    Reply reply = context.dispatcher().sendAndWait(place.shard(), null, new Request(command, key));
    context.setups().carriedOut(command);
    EventMetadata metadata = context.events().find(WorkspaceScope.of(workspace), inner);
    if (!reply.repeated()) {
      documents.makeWay(metadata);
    }
    return metadata;
  }

  private static void requireSupported(SeatsioRequest request) {
    request.refuse(
        "Set channels and for-sale status with PATCH /v1/events/{event}/objects.",
        "channels",
        "forSaleConfig");
    request.refuse(
        "Categories belong to the chart: import another one for this event.",
        "categories",
        "objectCategories");
    JsonObject tables = request.object("tableBookingConfig");
    if (tables != null && !"INHERIT".equals(tables.getValue("mode"))) {
      request.refuse(
          "The chart defines how tables are sold: import another one for this event.",
          "tableBookingConfig");
    }
    if (Math.max(request.text("eventKey").length(), request.text("name").length())
        > KEY_CHARACTERS) {
      throw SeatsioRequest.refusal(
          "An event's key and name can have at most " + KEY_CHARACTERS + " characters.");
    }
  }

  private static String date(SeatsioRequest request) {
    try {
      return request.has("date") ? LocalDate.parse(request.text("date")).toString() : "";
    } catch (DateTimeException _) {
      throw SeatsioRequest.refusal("The date must be in the format 2027-03-05.");
    }
  }

  private ApiResponse update(Exchange exchange) throws IOException, InterruptedException {
    SeatsioRequest request = SeatsioRequest.of(exchange);
    EventMetadata metadata = events.latest(exchange);
    Outer outer = events.outer(metadata);
    requireSupported(request);
    if (request.has("eventKey") && !request.text("eventKey").equals(outer.key())) {
      throw SeatsioRequest.refusal(
          "An event's key cannot be changed, because tickets and links contain it. Change its name"
              + " instead.");
    }
    if (request.has("date")) {
      events.keep(metadata.workspace(), metadata.key(), new Outer(outer.key(), date(request)));
    }
    if (request.has("name")) {
      send(metadata, new UpdateEvent(metadata.number(), request.text("name"), SettingsChange.NONE));
    }
    return ApiResponse.empty(204);
  }

  /** There an event goes whatever is booked; here it can be brought back for a month. */
  private ApiResponse delete(Exchange exchange) throws InterruptedException {
    EventMetadata metadata = events.latest(exchange);
    documents.requireDone(metadata);
    new EventDeleter(context.dispatcher()).delete(metadata, false);
    documents.leave(metadata);
    return ApiResponse.empty(204);
  }

  private void send(EventMetadata metadata, Command command) throws InterruptedException {
    context.dispatcher().sendAndWait(metadata.shard(), metadata, Request.unkeyed(command));
  }
}
