package io.seatkeeper.testbed.history;

import io.seatkeeper.testbed.history.HistoryEntry.Action;
import io.seatkeeper.testbed.history.HistoryEntry.Consistency;
import io.seatkeeper.testbed.history.HistoryEntry.Ending;
import io.seatkeeper.testbed.history.HistoryEntry.ObservedObject;
import io.seatkeeper.testbed.history.HistoryEntry.Part;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Parses the fields of a history line into an entry. {@code docs/internals/testing.md} describes
 * the fields.
 */
final class HistoryEntryParser {
  private HistoryEntryParser() {}

  /**
   * Parses one line.
   *
   * @param tokenNames takes the short names that lines give to hold tokens
   * @throws ClassCastException when a field has the wrong type
   * @throws IllegalArgumentException when a field has a value that is not possible
   * @throws NullPointerException when a field is missing
   */
  static HistoryEntry parseEntry(int line, JsonObject fields, Map<String, String> tokenNames) {
    Action action = Action.valueOf(requireString(fields, "operation").toUpperCase(Locale.ROOT));
    String subject = fields.getString("subject", "");
    String token = action == Action.BOOK ? fields.getString("holdToken", "") : subject;
    String order = action == Action.BOOK ? subject : fields.getString("order", "");
    String name = fields.getString("name", "");
    if (action == Action.TOKEN && !name.isEmpty()) {
      tokenNames.put(name, subject);
    }
    long start = requireMicros(fields, "startMicros");
    long end = requireMicros(fields, "endMicros");
    if (end < start) {
      throw new IllegalArgumentException("it ends before it starts");
    }
    JsonArray saw = fields.getJsonArray("saw", new JsonArray());
    return new HistoryEntry(
        line,
        fields.getInteger("fan"),
        action,
        action.isRead() ? "" : token,
        order,
        start,
        end,
        parseOutcome(fields),
        fields.getString("code", ""),
        parseParts(fields.getJsonArray("asked", new JsonArray())),
        action.isRead() ? List.of() : parseParts(saw),
        action.isRead() ? parseObserved(saw) : List.of(),
        fields.getString("about", ""),
        Consistency.valueOf(fields.getString("reading", "session").toUpperCase(Locale.ROOT)),
        fields.getString("after", ""),
        fields.getString("causal", ""),
        fields.getLong("remainingMillis", 0L));
  }

  private static String requireString(JsonObject fields, String name) {
    String text = fields.getString(name);
    if (text == null) {
      throw new IllegalArgumentException("the field " + name + " is missing");
    }
    return text;
  }

  private static long requireMicros(JsonObject fields, String name) {
    Long value = fields.getLong(name);
    if (value == null) {
      throw new IllegalArgumentException("the field " + name + " is missing");
    }
    return value;
  }

  private static Ending parseOutcome(JsonObject fields) {
    return switch (requireString(fields, "outcome")) {
      case "ok" -> Ending.OK;
      case "failed" -> fields.getBoolean("uncertain", false) ? Ending.OPEN : Ending.REFUSED;
      case "unknown" -> Ending.OPEN;
      case String other ->
          throw new IllegalArgumentException("the outcome '" + other + "' is unknown");
    };
  }

  private static List<Part> parseParts(JsonArray places) {
    List<Part> parts = new ArrayList<>(places.size());
    for (Object place : places) {
      parts.add(
          place instanceof String label
              ? new Part(label, 1)
              : new Part(
                  requireString((JsonObject) place, "label"),
                  ((JsonObject) place).getInteger("quantity", 1)));
    }
    return parts;
  }

  private static List<ObservedObject> parseObserved(JsonArray places) {
    List<ObservedObject> objects = new ArrayList<>(places.size());
    for (Object item : places) {
      JsonObject place = (JsonObject) item;
      objects.add(
          new ObservedObject(
              requireString(place, "label"),
              place.getString("status", ""),
              place.getString("order", ""),
              place.getString("token", ""),
              place.getInteger("quantity", 1),
              place.getInteger("held", -1),
              place.getInteger("booked", -1)));
    }
    return objects;
  }
}
