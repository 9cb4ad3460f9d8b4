package io.seatkeeper.server.api.admin.seatsio;

import io.seatkeeper.server.api.admin.seatsio.SeatsioStatusChange.Target;
import io.seatkeeper.server.api.inventory.context.EventMetadata;
import io.seatkeeper.server.exchange.ApiResponse;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.exchange.Route;
import io.seatkeeper.server.seatsio.SeatsioWire;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** The routes of the Seats.io API for status changes and single objects. */
final class SeatsioStatusEndpoints {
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

  private final SeatsioEvents events;
  private final SeatsioCommandMapper mapper;

  SeatsioStatusEndpoints(SeatsioEvents events, SeatsioCommandMapper mapper) {
    this.events = events;
    this.mapper = mapper;
  }

  List<Route> routes() {
    List<Route> routes = new ArrayList<>();
    ACTIONS.forEach(
        (action, status) -> {
          routes.add(
              SeatsioRequest.route(
                  HttpMethod.POST,
                  "events/groups/actions/" + action,
                  exchange -> {
                    SeatsioRequest request = SeatsioRequest.of(exchange);
                    return changeAlike(exchange, request, request.texts("events"), status);
                  }));
          routes.add(
              SeatsioRequest.route(
                  HttpMethod.POST,
                  "events/{event}/actions/" + action,
                  exchange -> changeOne(exchange, status)));
        });
    routes.add(
        SeatsioRequest.route(
            HttpMethod.POST, "events/actions/change-object-status", this::changeInBatch));
    routes.add(
        SeatsioRequest.route(
            HttpMethod.GET,
            "events/{event}/objects",
            exchange ->
                SeatsioRequest.answer(read(exchange, SeatsioRequest.query(exchange, "label")))));
    routes.add(
        SeatsioRequest.route(
            HttpMethod.GET,
            "events/{event}/objects/{label}",
            exchange -> {
              String label = exchange.param("label");
              return SeatsioRequest.answer(read(exchange, List.of(label)).getJsonObject(label));
            }));
    routes.add(
        SeatsioRequest.route(
            HttpMethod.POST,
            "events/{event}/objects/{label}/actions/update-extra-data",
            exchange ->
                setExtraData(
                    exchange, JsonObject.of(exchange.param("label"), extraData(exchange)))));
    routes.add(
        SeatsioRequest.route(
            HttpMethod.POST,
            "events/{event}/actions/update-extra-data",
            exchange -> setExtraData(exchange, extraData(exchange))));
    return routes;
  }

  private ApiResponse changeAlike(
      Exchange exchange, SeatsioRequest request, List<String> keys, String status)
      throws InterruptedException {
    SeatsioStatusChange change = SeatsioStatusChange.of(exchange, request, status);
    List<Target> targets =
        keys.stream().flatMap(key -> targets(exchange, change, key, request).stream()).toList();
    boolean repeated = mapper.change(exchange, targets);
    return changed(exchange, repeated, () -> JsonObject.of("objects", infos(exchange, targets)));
  }

  private List<Target> targets(
      Exchange exchange, SeatsioStatusChange change, String key, SeatsioRequest request) {
    EventMetadata event = events.find(exchange, key);
    return change.targets(event, events.objects(event), request);
  }

  private ApiResponse changeInBatch(Exchange exchange) throws IOException, InterruptedException {
    List<List<Target>> items = new ArrayList<>();
    for (SeatsioRequest request : SeatsioRequest.of(exchange).objects("statusChanges")) {
      items.add(
          targets(
              exchange,
              SeatsioStatusChange.of(exchange, request, ""),
              request.text("event"),
              request));
    }
    boolean repeated = mapper.change(exchange, items.stream().flatMap(List::stream).toList());
    return changed(
        exchange,
        repeated,
        () ->
            JsonObject.of(
                "results",
                items.stream()
                    .map(targets -> JsonObject.of("objects", infos(exchange, targets)))
                    .toList()));
  }

  private static ApiResponse changed(
      Exchange exchange, boolean repeated, Supplier<JsonObject> expanded) {
    ApiResponse response =
        SeatsioRequest.query(exchange, "expand").contains("objects")
            ? SeatsioRequest.answer(expanded.get())
            : ApiResponse.empty(204);
    return exchange.header("idempotency-key") == null
        ? response
        : response.with(SeatsioWire.KEY_STATUS, repeated ? "replayed" : "executed");
  }

  private ApiResponse changeOne(Exchange exchange, String status)
      throws IOException, InterruptedException {
    SeatsioRequest request = SeatsioRequest.of(exchange);
    JsonObject best = request.object("bestAvailable");
    if (best == null || !request.items("objects").isEmpty()) {
      return changeAlike(exchange, request, List.of(exchange.param("event")), status);
    }
    EventMetadata metadata = events.find(exchange, exchange.param("event"));
    SeatsioStatusChange change = SeatsioStatusChange.of(exchange, request, status);
    List<Target> targets =
        mapper.changeBest(
            exchange,
            metadata,
            change,
            SeatsioBestAvailable.of(new SeatsioRequest(best), events.objects(metadata)));
    JsonObject found =
        JsonObject.of(
            "objects",
            targets.stream().map(Target::label).toList(),
            "objectDetails",
            infos(exchange, targets));
    return SeatsioRequest.answer(
        targets.getFirst().isArea()
            ? found
            : found.put("nextToEachOther", SeatsioBestAvailable.areNeighbours(targets)));
  }

  /** The objects as they are now, by their labels; of several events, as the last one has them. */
  private JsonObject infos(Exchange exchange, List<Target> targets) {
    JsonObject infos = new JsonObject();
    Map<List<Long>, SeatsioObjectMapper> mappers = new HashMap<>();
    for (Target target : targets) {
      SeatsioObjectMapper words =
          mappers.computeIfAbsent(
              List.of((long) target.event().number(), target.change().tokenNumber()),
              _ -> events.mapper(exchange, target.event(), target.change().token()));
      infos.put(target.label(), words.of(SeatsioObjectState.of(target.event(), target.object())));
    }
    return infos;
  }

  private JsonObject read(Exchange exchange, List<String> labels) {
    EventMetadata metadata = events.latest(exchange);
    SeatsioObjectMapper words = events.mapper(exchange, metadata, null);
    JsonObject infos = new JsonObject();
    labels.forEach(
        label ->
            infos.put(label, words.of(SeatsioObjectState.of(metadata, metadata.object(label)))));
    return infos;
  }

  private static JsonObject extraData(Exchange exchange) throws IOException {
    return SeatsioRequest.of("extraData", SeatsioRequest.of(exchange).json().getValue("extraData"))
        .json();
  }

  private ApiResponse setExtraData(Exchange exchange, JsonObject byLabel)
      throws InterruptedException {
    EventMetadata metadata = events.latest(exchange);
    List<SeatsioCommandMapper.Noted> notes = new ArrayList<>();
    for (String label : byLabel.fieldNames()) {
      SeatsioObjectState state = SeatsioObjectState.of(metadata, metadata.object(label));
      SeatsioObjectNote before = state.note(metadata.venue());
      JsonObject extraData =
          SeatsioRequest.of("The extraData of " + label, byLabel.getValue(label)).json();
      SeatsioObjectNote note = before.with(state.about(metadata.venue()), extraData);
      notes.add(new SeatsioCommandMapper.Noted(metadata, state.object(), note.text()));
    }
    mapper.keep(exchange, notes);
    return ApiResponse.empty(204);
  }
}
