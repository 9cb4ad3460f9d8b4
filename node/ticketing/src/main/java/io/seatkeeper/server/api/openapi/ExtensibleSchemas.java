package io.seatkeeper.server.api.openapi;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Allows unknown fields in response schemas. Later releases add fields, which generated clients
 * would otherwise reject.
 */
final class ExtensibleSchemas {
  private static final String OTHERS = "additionalProperties";
  private static final String SCHEMA = "#/components/schemas/";

  private final JsonObject components;
  private final Set<String> seen = new HashSet<>();

  private ExtensibleSchemas(JsonObject components) {
    this.components = components;
  }

  static void allowUnknownFields(JsonObject document) {
    JsonObject components = document.getJsonObject("components");
    ExtensibleSchemas schemas = new ExtensibleSchemas(components);
    schemas.open(components.getValue("responses"));
    JsonObject paths = document.getJsonObject("paths");
    for (String path : paths.fieldNames()) {
      JsonObject operations = paths.getJsonObject(path);
      for (String method : operations.fieldNames()) {
        if (operations.getValue(method) instanceof JsonObject operation) {
          schemas.open(operation.getValue("responses"));
        }
      }
    }
  }

  private void open(@Nullable Object node) {
    switch (node) {
      case JsonObject object -> {
        if (Boolean.FALSE.equals(object.getValue(OTHERS))) {
          object.remove(OTHERS);
        }
        String schema = object.getString("$ref", "");
        if (schema.startsWith(SCHEMA) && seen.add(schema)) {
          open(components.getJsonObject("schemas").getValue(schema.substring(SCHEMA.length())));
        }
        Set.copyOf(object.fieldNames()).forEach(name -> open(object.getValue(name)));
      }
      case JsonArray array -> array.forEach(this::open);
      case null, default -> {}
    }
  }
}
