package io.seatkeeper.server.model;

import io.seatkeeper.server.model.Ledger.Event;
import io.vertx.core.json.JsonObject;
import java.util.List;

/** An event's standing capacity changes while its places are sold, returned and waited for. */
final class Capacities {
  private Capacities() {}

  static void change(Run run) {
    Event event = run.popular();
    int capacity = 1 + run.random.nextInt(2 * Fixture.FLOOR_CAPACITY);
    JsonObject floor = JsonObject.of("label", Fixture.FLOOR, "capacity", capacity);
    if (run.changeUnless(
            capacity < event.capacity ? "PLACES_IN_USE|PLACE_OFFERED" : "",
            event.workspace.owner(),
            "PUT " + Run.EVENT + "/capacities",
            JsonObject.of("areas", List.of(floor)),
            event.key)
        .isPresent()) {
      if (capacity > event.capacity && run.node.cells().size() > 1) {
        // A restored cell can raise a capacity only once it is attached, after the model's
        // decisions.
        run.moments.clear();
      }
      event.capacity = capacity;
    }
    if (run.random.nextInt(3) == 0) {
      Organiser.renewChart(run, event);
    }
    check(run);
  }

  static void check(Run run) {
    for (Event event : run.ledger.events) {
      JsonObject shown =
          run.read(event.workspace.owner(), "/v1/events/" + event.key + "/capacities");
      Fault.requireEqual(
          "an event has the capacity that was last set for it",
          Run.objects(shown, "areas").getFirst().getInteger("capacity"),
          event.capacity);
    }
  }
}
