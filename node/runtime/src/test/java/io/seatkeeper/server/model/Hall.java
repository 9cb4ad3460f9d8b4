package io.seatkeeper.server.model;

import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.stream.IntStream;

/** The seating chart of all events in a scenario. */
final class Hall {
  /** More than a webhook's retry queue holds. */
  static final int SPARE_SEATS = 110;

  private Hall() {}

  static JsonObject drawing() {
    JsonObject floor =
        JsonObject.of(
            "label",
            Fixture.FLOOR,
            "capacity",
            Fixture.FLOOR_CAPACITY,
            "categoryKey",
            2,
            "type",
            "rectangle",
            "center",
            JsonObject.of("x", 0, "y", 300),
            "width",
            100,
            "height",
            100);
    return JsonObject.of(
        "name", "Hall",
        "categories",
            JsonObject.of(
                "list",
                List.of(
                    JsonObject.of("key", 1, "label", "Stalls"),
                    JsonObject.of("key", 2, "label", "Box"))),
        "subChart",
            JsonObject.of(
                "rows",
                List.of(
                    row("A", Ledger.SEATS, 0, 1),
                    row("B", SPARE_SEATS, 40, 1),
                    row("C", 2, 80, 2),
                    row("D", 1, 120, 1)),
                "generalAdmissionAreas",
                List.of(floor)));
  }

  private static JsonObject row(String label, int seats, int y, int category) {
    return JsonObject.of(
        "label",
        label,
        "seats",
        IntStream.rangeClosed(1, seats)
            .mapToObj(at ->
                JsonObject.of("label", "" + at, "x", 20 * at, "y", y, "categoryKey", category))
            .toList());
  }
}
