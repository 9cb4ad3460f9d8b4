package io.seatkeeper.server.json;

import io.avaje.json.JsonException;
import io.avaje.jsonb.JsonType;
import io.seatkeeper.server.json.InvalidJsonException.Kind;

/**
 * Reads bodies of one type: validates them against the record's {@link JsonShape}, then builds the
 * record.
 */
public final class JsonBody<T extends Record> {
  private final JsonShape.Fields shape;
  private final JsonType<T> type;
  private final Class<T> record;

  private JsonBody(Class<T> record) {
    this.shape = JsonShape.of(record);
    this.type = Json.type(record);
    this.record = record;
  }

  public static <T extends Record> JsonBody<T> of(Class<T> record) {
    return new JsonBody<>(record);
  }

  public JsonShape.Fields shape() {
    return shape;
  }

  /**
   * Validates and parses a body.
   *
   * @throws InvalidJsonException if it is invalid
   */
  public T read(byte[] body) {
    byte[] json = JsonEncoding.toUtf8(body);
    JsonValidator.check(json, shape);
    try {
      // The generated readers cannot make a record without components.
      return shape.fields().isEmpty() ? record.getConstructor().newInstance() : type.fromJson(json);
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException(record + " is not public", e);
    } catch (JsonException | IllegalStateException e) {
      throw new InvalidJsonException(
          Kind.JSON_MALFORMED,
          "",
          "The body cannot be parsed: " + e.getMessage() + ". Correct it.");
    }
  }
}
