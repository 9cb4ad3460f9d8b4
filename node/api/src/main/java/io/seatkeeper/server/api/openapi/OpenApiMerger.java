package io.seatkeeper.server.api.openapi;

import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Merges the files of the OpenAPI document. Each path and schema must be defined in exactly one.
 */
final class OpenApiMerger {
  private final JsonObject document;
  private final Map<String, String> homes = new HashMap<>();
  private final List<String> twice = new ArrayList<>();

  /** Begins with what all parts share. */
  OpenApiMerger(JsonObject shared) {
    document = shared;
    note(paths(), "the shared part");
    note(schemas(), "the shared part");
  }

  private JsonObject paths() {
    return document.getJsonObject("paths");
  }

  private JsonObject schemas() {
    return document.getJsonObject("components").getJsonObject("schemas");
  }

  /** Adds a part's paths, and the schemas that are written for them. */
  void add(String name, JsonObject part) {
    add(paths(), part.getJsonObject("paths"), name);
    add(schemas(), part.getJsonObject("schemas"), name);
  }

  /** Adds the schemas that were made of records. */
  void add(Map<String, Object> made) {
    add(schemas(), new JsonObject(made), "a record");
  }

  private void add(JsonObject all, JsonObject more, String home) {
    note(more, home);
    all.mergeIn(more);
  }

  private void note(JsonObject more, String home) {
    for (String name : more.fieldNames()) {
      String other = homes.putIfAbsent(name, home);
      if (other != null) {
        twice.add("%s (%s, %s)".formatted(name, other, home));
      }
    }
  }

  /**
   * The whole description.
   *
   * @throws IllegalStateException when something is described twice
   */
  JsonObject whole() {
    if (!twice.isEmpty()) {
      throw new IllegalStateException("described twice: " + String.join(", ", twice));
    }
    return document;
  }
}
