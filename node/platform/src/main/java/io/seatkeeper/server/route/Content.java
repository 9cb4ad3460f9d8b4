package io.seatkeeper.server.route;

import java.util.List;
import java.util.Map;

/** The type of a request or response body. */
public sealed interface Content {

  List<String> JSON = List.of("application/json");

  Content NONE = new Inline(List.of(), Map.of());
  Content ANY_JSON = new Inline(JSON, Map.of("type", "object"));
  Content CSV = text("text/csv");
  Content XLSX = binary("application/vnd.openxmlformats-officedocument.spreadsheetml.sheet");
  Content PDF = text("application/pdf");
  Content EVENT_STREAM = text("text/event-stream");
  Content PICTURE = binary("image/jpeg", "image/png", "image/webp");

  /** JSON whose schema is generated from a record. */
  record OfRecord(Class<? extends Record> type) implements Content {}

  /**
   * JSON that is written without a record, with its schema in {@code openapi/schemas.json}.
   *
   * @param parts the records that the schema refers to
   */
  record OfSchema(String name, List<Class<?>> parts) implements Content {}

  /** Any other content, with its JSON Schema. */
  record Inline(List<String> mediaTypes, Map<String, Object> schema) implements Content {}

  static Content schema(String name, Class<?>... parts) {
    return new OfSchema(name, List.of(parts));
  }

  static Content text(String mediaType) {
    return new Inline(List.of(mediaType), Map.of("type", "string"));
  }

  static Content binary(String... mediaTypes) {
    return new Inline(List.of(mediaTypes), Map.of("type", "string", "format", "binary"));
  }
}
