package io.seatkeeper.server.api.openapi;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Fills the OpenAPI response examples with the default values of the fields that they omit, so a
 * new response field need not be added to every example.
 */
final class ExampleCompleter {
  private static final String SCHEMA = "#/components/schemas/";
  private static final Map<String, Object> UNSET =
      Map.of("string", "", "integer", 0, "boolean", false);

  private final JsonObject schemas;

  private ExampleCompleter(JsonObject schemas) {
    this.schemas = schemas;
  }

  static void completeAll(JsonObject document) {
    ExampleCompleter completer =
        new ExampleCompleter(document.getJsonObject("components").getJsonObject("schemas"));
    objectsIn(document, "paths").stream()
        .flatMap(path -> objects(path).stream())
        .flatMap(operation -> objectsIn(operation, "responses").stream())
        .flatMap(response -> objectsIn(response, "content").stream())
        .forEach(media -> completer.complete(media.getValue("example"), media.getValue("schema")));
  }

  private static List<JsonObject> objectsIn(JsonObject outer, String field) {
    return objects(outer.getJsonObject(field, new JsonObject()));
  }

  private static List<JsonObject> objects(JsonObject outer) {
    return outer.stream()
        .map(Map.Entry::getValue)
        .filter(JsonObject.class::isInstance)
        .map(JsonObject.class::cast)
        .toList();
  }

  private void complete(@Nullable Object example, @Nullable Object description) {
    if (!(description instanceof JsonObject schema)) {
      return;
    }
    String reference = schema.getString("$ref", "");
    if (reference.startsWith(SCHEMA)) {
      complete(example, schemas.getValue(reference.substring(SCHEMA.length())));
    } else if (example instanceof JsonArray items) {
      items.forEach(item -> complete(item, schema.getValue("items")));
    } else if (example instanceof JsonObject fields) {
      completeFields(fields, schema);
    }
  }

  private void completeFields(JsonObject example, JsonObject schema) {
    JsonObject properties = schema.getJsonObject("properties", new JsonObject());
    JsonArray requiredFields = schema.getJsonArray("required", new JsonArray());
    for (String name : properties.fieldNames()) {
      JsonObject property = properties.getJsonObject(name);
      Object unset = UNSET.get(String.valueOf(property.getValue("type")));
      if (example.containsKey(name)) {
        complete(example.getValue(name), property);
      } else if (unset != null && requiredFields.contains(name)) {
        example.put(name, unset);
      }
    }
  }
}
