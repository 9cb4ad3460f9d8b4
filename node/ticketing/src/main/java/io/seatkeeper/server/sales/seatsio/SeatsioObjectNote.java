package io.seatkeeper.server.sales.seatsio;

import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Object fields that Seats.io has and the engine does not, stored in the object's extra data. An
 * expiring hold does not remove the note, so each note records the state it belongs to and applies
 * only in that state.
 *
 * @param about the status, and its token or order; empty in areas
 * @param lease the deadline and the length in the text of the token that holds; empty for none
 * @param origin the token's, in a cluster with cells
 * @param quantity the size of the party in a box; 0 for other objects
 */
record SeatsioObjectNote(
    String about,
    String orderId,
    String ticketType,
    @Nullable JsonObject extraData,
    List<Long> lease,
    String origin,
    int quantity) {
  static final SeatsioObjectNote NONE = new SeatsioObjectNote("", "", "", null, List.of(), "", 0);

  private static final String MARK = "seatsio";

  static String stateKey(String status, long token, String order) {
    return switch (status) {
      case "held" -> status + " " + Long.toHexString(token);
      case "booked" -> status + " " + order;
      default -> status;
    };
  }

  /**
   * Parses an object's extra data. Returns {@link #NONE} unless it is a note for the given state.
   */
  static SeatsioObjectNote parse(String text, String stateKey) {
    if (!text.startsWith("{\"" + MARK + "\":")) {
      return NONE;
    }
    try {
      JsonObject json = new JsonObject(text);
      List<Long> lease =
          json.getJsonArray("lease", JsonArray.of()).stream()
              .map(value -> ((Number) value).longValue())
              .toList();
      return stateKey.equals(json.getString(MARK))
          ? new SeatsioObjectNote(
              stateKey,
              json.getString("orderId", ""),
              json.getString("ticketType", ""),
              json.getJsonObject("extraData"),
              lease,
              json.getString("origin", ""),
              json.getInteger("quantity", 0))
          : NONE;
    } catch (DecodeException | ClassCastException _) {
      // An organiser's own text that only begins like a note.
      return NONE;
    }
  }

  SeatsioObjectNote withStateAndData(String state, @Nullable JsonObject data) {
    return new SeatsioObjectNote(state, orderId, ticketType, data, lease, origin, quantity);
  }

  /** Empty if the note has no fields. */
  String encode() {
    JsonObject json = JsonObject.of(MARK, about);
    SeatsioRequest.putIfPresent(json, "orderId", orderId);
    SeatsioRequest.putIfPresent(json, "ticketType", ticketType);
    SeatsioRequest.putIfPresent(json, "extraData", extraData);
    SeatsioRequest.putIfPresent(json, "lease", lease.isEmpty() ? null : lease);
    SeatsioRequest.putIfPresent(json, "origin", origin);
    SeatsioRequest.putIfPresent(json, "quantity", quantity == 0 ? null : Integer.valueOf(quantity));
    return json.size() == 1 ? "" : json.encode();
  }
}
