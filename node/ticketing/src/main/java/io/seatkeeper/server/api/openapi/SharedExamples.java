package io.seatkeeper.server.api.openapi;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Expands {@code {"$example": "Order", "state": "open"}} to the named example, with those fields
 * replaced. A null removes a field.
 */
record SharedExamples(JsonObject byName) {

  private static final String REFERENCE = "$example";

  /** Expands in place, at any depth. */
  void expandIn(@Nullable Object node) {
    if (node instanceof JsonArray items) {
      items.forEach(this::expandIn);
    } else if (node instanceof JsonObject object) {
      object.forEach(field -> expandIn(field.getValue()));
      if (object.getValue(REFERENCE) instanceof String name) {
        object.remove(REFERENCE);
        JsonObject example =
            Objects.requireNonNull(byName.getJsonObject(name), name).copy().mergeIn(object);
        object.fieldNames().stream()
            .filter(field -> object.getValue(field) == null)
            .forEach(example::remove);
        object.clear().mergeIn(example);
      }
    }
  }
}
