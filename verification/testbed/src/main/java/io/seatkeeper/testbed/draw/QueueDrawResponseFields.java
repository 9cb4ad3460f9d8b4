package io.seatkeeper.testbed.draw;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.engine.Limits;
import io.seatkeeper.core.waitingroom.JoinBatch;
import io.seatkeeper.core.waitingroom.QueueDrawHasher;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Base64;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Reads the fields of a node's response. A missing field causes an IllegalArgumentException. */
final class QueueDrawResponseFields {

  private QueueDrawResponseFields() {}

  static List<JoinBatch> batches(JsonObject from, String field) {
    return items(from, field).stream()
        .map(batch ->
            new JoinBatch(
                hash(batch, "root"), (int) number(batch, "people", Limits.JOINS_PER_BATCH)))
        .toList();
  }

  static List<JsonObject> items(JsonObject from, String field) {
    JsonArray items = requirePresent(from.getJsonArray(field), field);
    return IntStream.range(0, items.size())
        .mapToObj(i -> requirePresent(items.getJsonObject(i), field))
        .toList();
  }

  static JsonObject object(JsonObject from, String field) {
    return requirePresent(from.getJsonObject(field), field);
  }

  static String text(JsonObject from, String field) {
    return requirePresent(from.getString(field), field);
  }

  static Bytes hash(JsonObject from, String field) {
    return HashEncoding.decode(text(from, field), QueueDrawHasher.BYTES);
  }

  /** Bytes in base64url; none where the field is left out. */
  static Bytes bytes(JsonObject from, String field) {
    return from.getValue(field) == null
        ? Bytes.EMPTY
        : Bytes.copyOf(Base64.getUrlDecoder().decode(text(from, field)));
  }

  static long number(JsonObject from, String field, long max) {
    Long value = from.getLong(field);
    if (value == null || value < 0 || value > max) {
      throw new IllegalArgumentException(field + " is " + value);
    }
    return value;
  }

  /** A time since 1970. */
  static long millis(JsonObject from, String field) {
    return number(from, field, Long.MAX_VALUE / 2);
  }

  private static <T> T requirePresent(@Nullable T value, String field) {
    if (value == null) {
      throw new IllegalArgumentException("it has no " + field);
    }
    return value;
  }
}
