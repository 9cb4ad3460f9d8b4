package io.seatkeeper.server.api.seatsio;

import io.seatkeeper.server.api.ask.KnownEvent;
import io.seatkeeper.server.api.seatsio.OuterChange.Target;
import io.seatkeeper.server.exchange.Answer;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.exchange.Route;
import io.seatkeeper.server.seatsio.SeatsioWire;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Their status changes, and what they ask and say of single objects. */
final class OuterStatusEndpoints {
  /** The actions in their paths, and the status that each stands for. */
  private static final Map<String, String> ACTIONS =
      Map.of(
          "change-object-status",
          "",
          "book",
          "booked",
          "hold",
          ObjectInfos.HELD,
          "release",
          "free");

  private final OuterEvents events;
  private final OuterSale sale;

  OuterStatusEndpoints(OuterEvents events, OuterSale sale) {
    this.events = events;
    this.sale = sale;
  }

  List<Route> routes() {
    List<Route> routes = new ArrayList<>();
    ACTIONS.forEach(
        (action, status) -> {
          routes.add(
              OuterCall.route(
                  HttpMethod.POST,
                  "events/groups/actions/" + action,
                  exchange -> {
                    OuterCall call = OuterCall.of(exchange);
                    return changeAlike(exchange, call, call.texts("events"), status);
                  }));
          routes.add(
              OuterCall.route(
                  HttpMethod.POST,
                  "events/{event}/actions/" + action,
                  exchange -> changeOne(exchange, status)));
        });
    routes.add(
        OuterCall.route(
            HttpMethod.POST, "events/actions/change-object-status", this::changeInBatch));
    routes.add(
        OuterCall.route(
            HttpMethod.GET,
            "events/{event}/objects",
            exchange -> OuterCall.answer(read(exchange, OuterCall.query(exchange, "label")))));
    routes.add(
        OuterCall.route(
            HttpMethod.GET,
            "events/{event}/objects/{label}",
            exchange -> {
              String label = exchange.param("label");
              return OuterCall.answer(read(exchange, List.of(label)).getJsonObject(label));
            }));
    routes.add(
        OuterCall.route(
            HttpMethod.POST,
            "events/{event}/objects/{label}/actions/update-extra-data",
            exchange ->
                setExtraData(
                    exchange, JsonObject.of(exchange.param("label"), extraData(exchange)))));
    routes.add(
        OuterCall.route(
            HttpMethod.POST,
            "events/{event}/actions/update-extra-data",
            exchange -> setExtraData(exchange, extraData(exchange))));
    return routes;
  }

  private Answer changeAlike(Exchange exchange, OuterCall call, List<String> keys, String status)
      throws InterruptedException {
    OuterChange change = OuterChange.of(exchange, call, status);
    List<Target> targets =
        keys.stream()
            .flatMap(key -> change.targets(events.find(exchange, key), call).stream())
            .toList();
    boolean repeated = sale.change(exchange, targets);
    return changed(exchange, repeated, () -> JsonObject.of("objects", infos(exchange, targets)));
  }

  private Answer changeInBatch(Exchange exchange) throws IOException, InterruptedException {
    List<List<Target>> items = new ArrayList<>();
    for (Object item : OuterCall.of(exchange).items("statusChanges")) {
      OuterCall call = OuterCall.of("Each of statusChanges", item);
      items.add(
          OuterChange.of(exchange, call, "")
              .targets(events.find(exchange, call.text("event")), call));
    }
    boolean repeated = sale.change(exchange, items.stream().flatMap(List::stream).toList());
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

  private static Answer changed(
      Exchange exchange, boolean repeated, Supplier<JsonObject> expanded) {
    Answer answer =
        OuterCall.query(exchange, "expand").contains("objects")
            ? OuterCall.answer(expanded.get())
            : Answer.empty(204);
    return exchange.header("idempotency-key") == null
        ? answer
        : answer.with(SeatsioWire.KEY_STATUS, repeated ? "replayed" : "executed");
  }

  private Answer changeOne(Exchange exchange, String status)
      throws IOException, InterruptedException {
    OuterCall call = OuterCall.of(exchange);
    JsonObject best = call.object("bestAvailable");
    if (best == null) {
      return changeAlike(exchange, call, List.of(exchange.param("event")), status);
    }
    KnownEvent event = events.find(exchange, exchange.param("event"));
    OuterChange change = OuterChange.of(exchange, call, status);
    List<Target> targets =
        sale.changeBest(exchange, event, change, BestWish.of(new OuterCall(best), event.venue()));
    JsonObject found =
        JsonObject.of(
            "objects",
            targets.stream().map(Target::label).toList(),
            "objectDetails",
            infos(exchange, targets));
    return OuterCall.answer(
        targets.getFirst().isArea()
            ? found
            : found.put("nextToEachOther", BestWish.areNeighbours(targets)));
  }

  /** The objects as they are now, by their labels; of several events, as the last one has them. */
  private static JsonObject infos(Exchange exchange, List<Target> targets) {
    JsonObject infos = new JsonObject();
    for (Target target : targets) {
      ObjectInfos words =
          new ObjectInfos(
              target.event().venue(), exchange.credential().tokens(), target.change().token());
      infos.put(target.label(), words.of(OuterPlace.of(target.event(), target.object())));
    }
    return infos;
  }

  private JsonObject read(Exchange exchange, List<String> labels) {
    KnownEvent event = events.latest(exchange);
    ObjectInfos words = new ObjectInfos(event.venue(), exchange.credential().tokens(), null);
    JsonObject infos = new JsonObject();
    labels.forEach(label -> infos.put(label, words.of(OuterPlace.of(event, event.object(label)))));
    return infos;
  }

  private static JsonObject extraData(Exchange exchange) throws IOException {
    return OuterCall.of("extraData", OuterCall.of(exchange).json().getValue("extraData")).json();
  }

  private Answer setExtraData(Exchange exchange, JsonObject byLabel) throws InterruptedException {
    KnownEvent event = events.latest(exchange);
    List<OuterSale.Noted> notes = new ArrayList<>();
    for (String label : byLabel.fieldNames()) {
      OuterPlace place = OuterPlace.of(event, event.object(label));
      PlaceNote before = place.note(event.venue());
      JsonObject extraData =
          OuterCall.of("The extraData of " + label, byLabel.getValue(label)).json();
      PlaceNote note =
          new PlaceNote(
              place.about(event.venue()),
              before.orderId(),
              before.ticketType(),
              extraData,
              before.lease());
      notes.add(new OuterSale.Noted(event, place.object(), note.text()));
    }
    sale.keep(exchange, notes);
    return Answer.empty(204);
  }
}
