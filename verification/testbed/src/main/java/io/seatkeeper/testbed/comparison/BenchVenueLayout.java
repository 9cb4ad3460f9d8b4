package io.seatkeeper.testbed.comparison;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;

/**
 * The venue layout used by every system: 500 rows of 100 seats, with the best seats at the front.
 */
public final class BenchVenueLayout {
  /** Names the event, the table or the keys. */
  static final String KEY = "show";

  public static final int SEATS = 50_000;
  public static final int SEATS_A_ROW = 100;

  private BenchVenueLayout() {}

  /** Returns the label of a seat, numbered from 0. */
  public static String seatLabel(int seat) {
    return (seat / SEATS_A_ROW + 1) + "-" + (seat % SEATS_A_ROW + 1);
  }

  public static byte[] chartJson() {
    return chartJson(SEATS);
  }

  /** The first whole rows of the same venue. */
  public static byte[] chartJson(int size) {
    JsonArray rows = new JsonArray();
    for (int row = 0; row < size / SEATS_A_ROW; row++) {
      JsonArray seats = new JsonArray();
      for (int seat = 0; seat < SEATS_A_ROW; seat++) {
        seats.add(
            new JsonObject()
                .put("label", String.valueOf(seat + 1))
                .put("x", 20 * seat)
                .put("y", 25 * row)
                .put("categoryKey", 1));
      }
      rows.add(new JsonObject().put("label", String.valueOf(row + 1)).put("seats", seats));
    }
    JsonObject category = new JsonObject().put("key", 1).put("label", "Seats");
    JsonObject stage = new JsonObject().put("x", 10 * SEATS_A_ROW).put("y", -100);
    return new JsonObject()
        .put("name", "Five hundred rows")
        .put("categories", new JsonObject().put("list", new JsonArray().add(category)))
        .put("subChart", new JsonObject().put("focalPoint", stage).put("rows", rows))
        .encode()
        .getBytes(UTF_8);
  }
}
