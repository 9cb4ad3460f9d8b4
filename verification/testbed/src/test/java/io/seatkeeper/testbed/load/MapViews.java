package io.seatkeeper.testbed.load;

import io.seatkeeper.testbed.load.SeatMapSnapshot.AreaCount;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.function.IntUnaryOperator;

/** Maps for tests. */
final class MapViews {
  private MapViews() {}

  /** A map where every object has a state, and each area the same numbers. */
  static SeatMapSnapshot of(ClientVenueModel venue, IntUnaryOperator states, AreaCount... areas) {
    byte[] bytes = new byte[venue.objectCount()];
    Map<Integer, AreaCount> counts = new HashMap<>();
    for (int object = 0; object < bytes.length; object++) {
      if (venue.isArea(object)) {
        counts.put(object, areas[0]);
      } else {
        bytes[object] = (byte) states.applyAsInt(object);
      }
    }
    return SeatMapSnapshot.parse(venue, json(1, bytes, counts).encode());
  }

  /** A map as a node sends it. */
  static JsonObject json(long version, byte[] states, Map<Integer, AreaCount> areas) {
    JsonObject counts = new JsonObject();
    areas.forEach((object, area) ->
        counts.put(
            object.toString(),
            new JsonObject()
                .put("capacity", area.capacity())
                .put("held", area.held())
                .put("booked", area.booked())
                .put("free", area.free())));
    return new JsonObject()
        .put("version", version)
        .put("statuses", new JsonArray().add("free").add("held").add("booked"))
        .put("objects", Base64.getEncoder().encodeToString(states))
        .put("areas", counts);
  }
}
