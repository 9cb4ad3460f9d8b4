package io.seatkeeper.server.model;

import static io.seatkeeper.server.model.Run.EVENT;

import io.seatkeeper.server.model.Ledger.Event;
import io.vertx.core.json.JsonObject;
import java.util.List;

/** The other forms of holding, booking and marking a seat, on one that no order has. */
final class SpareSeats {

  private static final String SEAT = "D-1";
  private static final String SEATSIO = "POST /seatsio/events/";

  private SpareSeats() {}

  /** Takes the seat through every status, and leaves it available. */
  static void cycle(Run run) {
    run.eventOnSale()
        .ifPresent(event -> {
          ownApi(run, event);
          seatsio(run, event);
        });
  }

  private static void ownApi(Run run, Event event) {
    String owner = event.workspace.owner();
    String token = Sales.token(run, owner);
    JsonObject selected = JsonObject.of("selections", List.of(seat().put("event", event.key)));
    change(run, event, "POST /v1/holds", selected.copy().put("holdToken", token), "held");
    run.changeOnce(
        owner,
        "POST /v1/hold-tokens/{holdToken}/extensions",
        JsonObject.of("extendMillis", 1000),
        token);
    change(run, event, "POST /v1/bookings", selected.copy().put("holdToken", token), "booked");
    run.change(owner, "DELETE /v1/hold-tokens/{holdToken}", null, token);
    change(run, event, "POST /v1/releases", selected, "free");
    change(
        run,
        event,
        "POST /v1/status-changes",
        selected.copy().put("status", "cleaning"),
        "cleaning");
    change(run, event, "POST " + EVENT + "/status-changes", seat().put("status", "free"), "free");
  }

  private static void seatsio(Run run, Event event) {
    String owner = event.workspace.owner();
    String token =
        run.changeOnce(owner, "POST /seatsio/hold-tokens", JsonObject.of("expiresInMinutes", 5))
            .getString("holdToken");
    JsonObject group = seat().put("events", List.of(event.key));
    JsonObject held = group.copy().put("holdToken", token);
    change(run, event, SEATSIO + "{event}/actions/hold", seat().put("holdToken", token), "held");
    run.changeOnce(
        owner, "POST /seatsio/hold-tokens/{token}", JsonObject.of("expiresInMinutes", 4), token);
    change(run, event, SEATSIO + "groups/actions/release", held, "free");
    change(run, event, SEATSIO + "groups/actions/hold", held, "held");
    change(run, event, SEATSIO + "groups/actions/book", held, "booked");
    change(
        run,
        event,
        SEATSIO + "groups/actions/change-object-status",
        group.copy().put("status", "press"),
        "press");
    change(
        run,
        event,
        SEATSIO + "{event}/actions/change-object-status",
        seat().put("status", "cleaning"),
        "cleaning");
    change(
        run,
        event,
        SEATSIO + "{event}/actions/update-extra-data",
        JsonObject.of("extraData", JsonObject.of(SEAT, JsonObject.of("note", "a"))),
        "cleaning");
    change(
        run,
        event,
        SEATSIO + "{event}/objects/{label}/actions/update-extra-data",
        JsonObject.of("extraData", JsonObject.of("note", "b")),
        "cleaning");
    change(
        run,
        event,
        SEATSIO + "actions/change-object-status",
        JsonObject.of(
            "statusChanges", List.of(seat().put("event", event.key).put("status", "free"))),
        "free");
  }

  private static JsonObject seat() {
    return JsonObject.of("objects", List.of(SEAT));
  }

  private static void change(Run run, Event event, String route, JsonObject body, String status) {
    String owner = event.workspace.owner();
    run.changeOnce(owner, route, body, event.key, SEAT);
    Fault.requireEqual(
        route + " sets the status",
        run.read(owner, "/v1/events/" + event.key + "/objects/" + SEAT).getString("status"),
        status);
  }
}
