package io.seatkeeper.testbed.load;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;

/**
 * An object and a quantity: 1, or a number of places in an area.
 *
 * @param label what the API calls the object
 */
record ObjectQuantity(String label, int quantity) {

  /** The places of a response's {@code objects}. */
  static List<ObjectQuantity> parse(JsonArray objects) {
    List<ObjectQuantity> places = new ArrayList<>(objects.size());
    for (Object item : objects) {
      JsonObject object = (JsonObject) item;
      places.add(new ObjectQuantity(object.getString("label"), object.getInteger("quantity", 1)));
    }
    return places;
  }

  /** The places as a request names them: labels, with quantities where they are not 1. */
  static JsonArray json(List<ObjectQuantity> places) {
    JsonArray objects = new JsonArray();
    for (ObjectQuantity place : places) {
      if (place.quantity() == 1) {
        objects.add(place.label());
      } else {
        objects.add(new JsonObject().put("label", place.label()).put("quantity", place.quantity()));
      }
    }
    return objects;
  }
}
