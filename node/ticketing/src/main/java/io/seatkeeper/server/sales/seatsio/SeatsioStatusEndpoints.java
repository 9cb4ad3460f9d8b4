package io.seatkeeper.server.sales.seatsio;

import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.route.SeatsioWire;
import io.seatkeeper.server.sales.seatsio.SeatsioStatusChange.Target;
import io.seatkeeper.server.state.events.EventMetadata;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** The routes of the Seats.io API for status changes and single objects. */
record SeatsioStatusEndpoints(
    SeatsioEvents events, SeatsioCommandMapper mapper, SeatsioHomes homes) {
  /** The actions in their paths, and the status that each stands for. */
  private static final Map<String, String> ACTIONS =
      Map.of(
          "change-object-status",
          "",
          "book",
          "booked",
          "hold",
          SeatsioObjectMapper.HELD,
          "release",
          "free");

  List<Route> routes() {
    List<Route> routes = new ArrayList<>();
    ACTIONS.forEach((action, status) -> {
      routes.add(
          SeatsioRequest.route(
              HttpMethod.POST,
              "events/groups/actions/" + action,
              homes.homeOf(exchange -> SeatsioRequest.of(exchange).texts("events")),
              exchange -> {
                SeatsioRequest request = SeatsioRequest.of(exchange);
                return changeInEvents(exchange, request, request.texts("events"), status);
              }));
      routes.add(
          homes.route(
              HttpMethod.POST,
              "events/{event}/actions/" + action,
              exchange -> changeInEvent(exchange, status)));
    });
    routes.add(
        SeatsioRequest.route(
            HttpMethod.POST,
            "events/actions/change-object-status",
            homes.homeOf(exchange ->
                SeatsioRequest.of(exchange).objects("statusChanges").stream()
                    .map(change -> change.text("event"))
                    .toList()),
            this::changeInBatch));
    routes.add(
        homes.route(
            HttpMethod.GET,
            "events/{event}/objects",
            exchange ->
                SeatsioRequest.jsonResponse(
                    readObjects(exchange, SeatsioRequest.queryValues(exchange, "label")))));
    routes.add(
        homes.route(
            HttpMethod.GET,
            "events/{event}/objects/{label}",
            exchange -> {
              String label = exchange.param("label");
              return SeatsioRequest.jsonResponse(
                  readObjects(exchange, List.of(label)).getJsonObject(label));
            }));
    routes.add(
        homes.route(
            HttpMethod.POST,
            "events/{event}/objects/{label}/actions/update-extra-data",
            exchange ->
                setExtraData(
                    exchange, JsonObject.of(exchange.param("label"), parseExtraData(exchange)))));
    routes.add(
        homes.route(
            HttpMethod.POST,
            "events/{event}/actions/update-extra-data",
            exchange -> setExtraData(exchange, parseExtraData(exchange))));
    return routes;
  }

  private ApiResponse changeInEvents(
      Exchange exchange, SeatsioRequest request, List<String> keys, String status)
      throws InterruptedException {
    SeatsioStatusChange change = SeatsioStatusChange.of(exchange, request, status);
    List<Target> targets =
        keys.stream()
            .flatMap(key -> parseTargets(exchange, change, key, request).stream())
            .toList();
    boolean repeated = mapper.changeStatus(exchange, targets);
    return changeResponse(
        exchange, repeated, () -> JsonObject.of("objects", objectInfos(exchange, targets)));
  }

  private List<Target> parseTargets(
      Exchange exchange, SeatsioStatusChange change, String key, SeatsioRequest request) {
    EventMetadata event = events.find(exchange, key);
    return change.parseTargets(event, events.chartObjects(event), request);
  }

  private ApiResponse changeInBatch(Exchange exchange) throws IOException, InterruptedException {
    List<List<Target>> items = new ArrayList<>();
    for (SeatsioRequest request : SeatsioRequest.of(exchange).objects("statusChanges")) {
      items.add(
          parseTargets(
              exchange,
              SeatsioStatusChange.of(exchange, request, ""),
              request.text("event"),
              request));
    }
    boolean repeated = mapper.changeStatus(exchange, items.stream().flatMap(List::stream).toList());
    return changeResponse(
        exchange,
        repeated,
        () ->
            JsonObject.of(
                "results",
                items.stream()
                    .map(targets -> JsonObject.of("objects", objectInfos(exchange, targets)))
                    .toList()));
  }

  private static ApiResponse changeResponse(
      Exchange exchange, boolean repeated, Supplier<JsonObject> expansion) {
    ApiResponse response =
        SeatsioRequest.queryValues(exchange, "expand").contains("objects")
            ? SeatsioRequest.jsonResponse(expansion.get())
            : ApiResponse.empty(204);
    return exchange.header("idempotency-key") == null
        ? response
        : response.withHeader(SeatsioWire.KEY_STATUS, repeated ? "replayed" : "executed");
  }

  private ApiResponse changeInEvent(Exchange exchange, String status)
      throws IOException, InterruptedException {
    SeatsioRequest request = SeatsioRequest.of(exchange);
    JsonObject best = request.object("bestAvailable");
    if (best == null || !request.items("objects").isEmpty()) {
      return changeInEvents(exchange, request, List.of(exchange.param("event")), status);
    }
    EventMetadata metadata = events.find(exchange, exchange.param("event"));
    SeatsioStatusChange change = SeatsioStatusChange.of(exchange, request, status);
    List<Target> targets =
        mapper.changeBestAvailable(
            exchange,
            metadata,
            change,
            SeatsioBestAvailable.of(new SeatsioRequest(best), events.chartObjects(metadata)));
    JsonObject response =
        JsonObject.of(
            "objects",
            targets.stream().map(Target::label).toList(),
            "objectDetails",
            objectInfos(exchange, targets));
    return SeatsioRequest.jsonResponse(
        targets.getFirst().isArea()
            ? response
            : response.put("nextToEachOther", SeatsioBestAvailable.areNeighbours(targets)));
  }

  /** The objects as they are now, by their labels; of several events, as the last one has them. */
  private JsonObject objectInfos(Exchange exchange, List<Target> targets) {
    JsonObject infos = new JsonObject();
    Map<List<Long>, SeatsioObjectMapper> mappers = new HashMap<>();
    for (Target target : targets) {
      SeatsioObjectMapper objectMapper =
          mappers.computeIfAbsent(
              List.of((long) target.event().number(), target.change().tokenNumber()),
              _ -> events.objectMapper(exchange, target.event(), target.change().token()));
      infos.put(
          target.label(),
          objectMapper.toJson(SeatsioObjectState.of(target.event(), target.object())));
    }
    return infos;
  }

  private JsonObject readObjects(Exchange exchange, List<String> labels) {
    EventMetadata metadata = events.findFresh(exchange);
    SeatsioObjectMapper objectMapper = events.objectMapper(exchange, metadata, null);
    JsonObject infos = new JsonObject();
    labels.forEach(label ->
        infos.put(
            label,
            objectMapper.toJson(SeatsioObjectState.of(metadata, metadata.objectIndex(label)))));
    return infos;
  }

  private static JsonObject parseExtraData(Exchange exchange) throws IOException {
    return SeatsioRequest.of("extraData", SeatsioRequest.of(exchange).json().getValue("extraData"))
        .json();
  }

  private ApiResponse setExtraData(Exchange exchange, JsonObject byLabel)
      throws InterruptedException {
    EventMetadata metadata = events.findFresh(exchange);
    List<SeatsioCommandMapper.NoteUpdate> notes = new ArrayList<>();
    for (String label : byLabel.fieldNames()) {
      SeatsioObjectState state = SeatsioObjectState.of(metadata, metadata.objectIndex(label));
      SeatsioObjectNote before = state.note(metadata.venue());
      JsonObject extraData =
          SeatsioRequest.of("The extraData of " + label, byLabel.getValue(label)).json();
      SeatsioObjectNote note = before.withStateAndData(state.stateKey(metadata.venue()), extraData);
      notes.add(new SeatsioCommandMapper.NoteUpdate(metadata, state.object(), note.encode()));
    }
    mapper.storeNotes(exchange, notes);
    return ApiResponse.empty(204);
  }
}
