package io.seatkeeper.server.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.avaje.json.JsonWriter;
import io.avaje.json.stream.BufferRecycleStrategy;
import io.avaje.jsonb.JsonType;
import io.avaje.jsonb.Jsonb;
import java.io.ByteArrayOutputStream;
import java.util.function.Consumer;

/** The shared set of generated JSON codecs, strict by default. */
public final class Json {
  private static final Jsonb JSONB =
      Jsonb.builder()
          .failOnUnknown(true)
          .serializeEmpty(true)
          .add((type, _) -> ApiNames.adapterFor(type))
          .bufferRecycling(BufferRecycleStrategy.HYBRID_POOL)
          .build();

  private static final Jsonb LENIENT =
      Jsonb.builder()
          .failOnUnknown(false)
          .add((type, _) -> ApiNames.adapterFor(type))
          .bufferRecycling(BufferRecycleStrategy.HYBRID_POOL)
          .build();

  private static final char LAST_ASCII = 0x7F;

  private Json() {}

  public static <T> JsonType<T> type(Class<T> type) {
    return JSONB.type(type);
  }

  /** The codec of a record that others may write with fields this build does not know. */
  public static <T> JsonType<T> lenientType(Class<T> type) {
    return LENIENT.type(type);
  }

  /** A document written step by step, for what is too large or too irregular for records. */
  public static byte[] write(int expectedBytes, Consumer<JsonWriter> content) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream(expectedBytes);
    try (JsonWriter writer = JSONB.writer(bytes)) {
      content.accept(writer);
    }
    return bytes.toByteArray();
  }

  /** Writes a value that is JSON already. The writer takes such text only as ASCII. */
  public static void writeRaw(byte[] json, JsonWriter writer) {
    StringBuilder ascii = new StringBuilder(json.length);
    for (char unit : new String(json, UTF_8).toCharArray()) {
      if (unit <= LAST_ASCII) {
        ascii.append(unit);
      } else {
        ascii.append("\\u%04x".formatted((int) unit));
      }
    }
    writer.rawValue(ascii.toString());
  }
}
