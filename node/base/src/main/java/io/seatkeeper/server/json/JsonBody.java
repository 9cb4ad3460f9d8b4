package io.seatkeeper.server.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.avaje.json.JsonException;
import io.avaje.jsonb.JsonType;
import io.seatkeeper.server.json.InvalidJsonException.Kind;
import io.seatkeeper.server.text.UnicodeText;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.OptionalInt;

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
    try {
      String json = decode(body);
      JsonValidator.check(json, shape);
      // The generated readers cannot make a record without components.
      return shape.fields().isEmpty()
          ? record.getConstructor().newInstance()
          : type.fromJson(json.getBytes(UTF_8));
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException(record + " is not public", e);
    } catch (IOException | JsonException | IllegalStateException e) {
      throw new InvalidJsonException(
          Kind.JSON_MALFORMED,
          "",
          "The body cannot be parsed: " + e.getMessage() + ". Correct it.");
    }
  }

  /**
   * Returns the text of a body. Jackson's own decoding would let some invalid bytes through.
   *
   * @throws InvalidJsonException if a byte is invalid in the body's encoding
   */
  public static String decode(byte[] body) throws IOException {
    Charset charset = UnicodeText.charsetOf(body);
    OptionalInt invalid = UnicodeText.findInvalidByte(body, charset);
    if (invalid.isPresent()) {
      int offset = invalid.getAsInt();
      throw new InvalidJsonException(
          charset.equals(UTF_8) ? Kind.JSON_NOT_UTF8 : Kind.JSON_MALFORMED,
          JsonValidator.pointerAtEnd(UnicodeText.decode(Arrays.copyOf(body, offset), charset)),
          "The body is not " + charset + " at byte " + offset + ". Encode it as UTF-8.");
    }
    return UnicodeText.decode(body, charset);
  }
}
