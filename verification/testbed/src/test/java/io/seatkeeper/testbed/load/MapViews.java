package io.seatkeeper.testbed.load;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Base64;
import java.util.function.IntUnaryOperator;

/** Maps for tests. */
final class MapViews {
  private MapViews() {}

  /** A map where every object has a state, and each area the same numbers. */
  static SeatMapSnapshot of(
      ClientVenueModel venue, IntUnaryOperator states, SeatMapSnapshot.AreaCount... areas) {
    byte[] bytes = new byte[venue.objectCount()];
    JsonObject counts = new JsonObject();
    for (int object = 0; object < bytes.length; object++) {
      if (venue.isArea(object)) {
        counts.put(
            String.valueOf(object),
            new JsonObject()
                .put("capacity", areas[0].capacity())
                .put("held", areas[0].held())
                .put("booked", areas[0].booked())
                .put("free", areas[0].free()));
      } else {
        bytes[object] = (byte) states.applyAsInt(object);
      }
    }
    return SeatMapSnapshot.parse(
        venue,
        new JsonObject()
            .put("version", 1)
            .put("statuses", new JsonArray().add("free").add("held").add("booked"))
            .put("objects", Base64.getEncoder().encodeToString(bytes))
            .put("areas", counts)
            .encode());
  }
}
