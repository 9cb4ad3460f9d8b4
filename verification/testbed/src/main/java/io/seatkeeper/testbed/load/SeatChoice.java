package io.seatkeeper.testbed.load;

import io.vertx.core.json.JsonObject;
import java.util.List;

/**
 * The seats that a request asks for.
 *
 * @param members of the request's JSON body, encoded
 */
public record SeatChoice(String members) {
  /** Takes all members of an object, which must have at least one. */
  public static SeatChoice of(JsonObject members) {
    String json = members.encode();
    return new SeatChoice(json.substring(1, json.length() - 1));
  }

  /** For holds, releases and bookings. */
  static SeatChoice objects(List<ObjectQuantity> places) {
    return new SeatChoice("\"objects\":" + ObjectQuantity.json(places).encode());
  }

  /** For holds and releases. The labels must need no escaping. */
  public static SeatChoice objects(String first, String second) {
    return new SeatChoice("\"objects\":[\"" + first + "\",\"" + second + "\"]");
  }

  /** For purchases. The labels must need no escaping. */
  public static SeatChoice items(String first, String second) {
    return new SeatChoice(
        "\"items\":[{\"label\":\"" + first + "\"},{\"label\":\"" + second + "\"}]");
  }

  public static SeatChoice bestAvailable(int count) {
    return new SeatChoice("\"bestAvailable\":{\"count\":" + count + "}");
  }
}
