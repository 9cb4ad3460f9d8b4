package io.seatkeeper.testbed.history;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A history made by hand, line by line. Times are in milliseconds. */
final class HistoryBuilder {
  private final JsonObject areas = new JsonObject();
  private final List<JsonObject> lines = new ArrayList<>();
  private final Map<Integer, String> newest = new HashMap<>();
  private int given;

  /** An object that is sold by quantity. */
  HistoryBuilder area(String label, int capacity) {
    areas.put(label, capacity);
    return this;
  }

  /** The map as it was before everything. */
  HistoryBuilder before(String label, String status) {
    lines.add(
        line(0, "map", 0, 0, "ok")
            .put("causal", "first")
            .put("saw", new JsonArray().add(seat(label, status, ""))));
    newest.put(0, "first");
    return this;
  }

  /** An acknowledged hold with ten minutes to go. */
  HistoryBuilder held(int fan, String token, long start, long end, Object... places) {
    return heldFor(fan, token, start, end, 600_000, places);
  }

  /** An acknowledged hold. */
  HistoryBuilder heldFor(
      int fan, String token, long start, long end, long remainingMillis, Object... places) {
    lines.add(
        given(fan, line(fan, "hold", start, end, "ok"))
            .put("subject", token)
            .put("remainingMillis", remainingMillis)
            .put("asked", new JsonArray(List.of(places)))
            .put("saw", new JsonArray(List.of(places))));
    return this;
  }

  HistoryBuilder booked(
      int fan, String token, String order, long start, long end, Object... places) {
    lines.add(
        given(fan, line(fan, "book", start, end, "ok"))
            .put("subject", order)
            .put("holdToken", token)
            .put("asked", new JsonArray(List.of(places))));
    return this;
  }

  HistoryBuilder released(int fan, String token, long start, long end, Object... places) {
    lines.add(
        given(fan, line(fan, "release", start, end, "ok"))
            .put("subject", token)
            .put("asked", new JsonArray(List.of(places))));
    return this;
  }

  HistoryBuilder releasedOrder(int fan, String order, long start, long end, Object... places) {
    lines.add(
        given(fan, line(fan, "release", start, end, "ok"))
            .put("subject", "")
            .put("order", order)
            .put("asked", new JsonArray(List.of(places))));
    return this;
  }

  HistoryBuilder ended(int fan, String token, long start, long end) {
    lines.add(line(fan, "end", start, end, "ok").put("subject", token));
    return this;
  }

  /** A change of which nobody knows whether it was carried out. */
  HistoryBuilder unknown(
      int fan, String operation, String subject, long start, long end, Object... places) {
    lines.add(
        line(fan, operation, start, end, "unknown")
            .put("subject", subject)
            .put("asked", new JsonArray(List.of(places))));
    return this;
  }

  HistoryBuilder unknownBooking(
      int fan, String token, String order, long start, long end, Object... places) {
    unknown(fan, "book", order, start, end, places);
    lines.getLast().put("holdToken", token);
    return this;
  }

  HistoryBuilder rejected(
      int fan, String operation, String subject, String code, long start, long end, Object... of) {
    lines.add(
        line(fan, operation, start, end, "failed")
            .put("subject", subject)
            .put("code", code)
            .put("asked", new JsonArray(List.of(of))));
    return this;
  }

  /** Changes the line before. */
  HistoryBuilder with(String field, Object value) {
    lines.getLast().put(field, value);
    return this;
  }

  /** A read that brings the client's newest causal token. */
  HistoryBuilder looked(int fan, long start, long end, JsonObject... saw) {
    lines.add(
        line(fan, "look", start, end, "ok")
            .put("reading", "session")
            .put("after", newest.getOrDefault(fan, ""))
            .put("saw", new JsonArray(List.of(saw))));
    return this;
  }

  /** The same, whose answer gives a causal token too. */
  HistoryBuilder mapped(int fan, long start, long end, JsonObject... saw) {
    looked(fan, start, end, saw);
    given(fan, lines.getLast()).put("operation", "map");
    return this;
  }

  HistoryBuilder lookedLinearizable(int fan, long start, long end, JsonObject... saw) {
    return looked(fan, start, end, saw).with("reading", "linearizable").with("after", "");
  }

  /** Everything that anybody owns, read by one who was told everything. */
  HistoryBuilder owners(long start, long end, JsonObject... saw) {
    lines.add(
        line(0, "owners", start, end, "ok")
            .put("reading", "newest")
            .put("saw", new JsonArray(List.of(saw))));
    return this;
  }

  static JsonObject seat(String label, String status, String order) {
    JsonObject seat = new JsonObject().put("label", label).put("status", status);
    return order.isEmpty() ? seat : seat.put("order", order);
  }

  static JsonObject share(String label, String order, int quantity) {
    return seat(label, "booked", order).put("quantity", quantity);
  }

  static JsonObject quantity(String label, int quantity) {
    return new JsonObject().put("label", label).put("quantity", quantity);
  }

  private static JsonObject line(int fan, String operation, long start, long end, String outcome) {
    return new JsonObject()
        .put("fan", fan)
        .put("operation", operation)
        .put("startMicros", start * 1_000)
        .put("endMicros", end * 1_000)
        .put("outcome", outcome);
  }

  private JsonObject given(int fan, JsonObject line) {
    String token = "c" + ++given;
    newest.put(fan, token);
    return line.put("causal", token);
  }

  boolean isEmpty() {
    return lines.isEmpty();
  }

  String text() {
    StringBuilder text = new StringBuilder();
    text.append(
        new JsonObject()
            .put("history", 2)
            .put("event", "show")
            .put("fans", 9)
            .put("areas", areas)
            .encode());
    text.append('\n');
    lines.forEach(line -> text.append(line.encode()).append('\n'));
    text.append(new JsonObject().put("end", true).put("lines", lines.size() + 1).encode());
    return text.append('\n').toString();
  }

  Path writeTo(Path file) throws IOException {
    return Files.writeString(file, text(), UTF_8);
  }
}
