package io.seatkeeper.testbed.load;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.testbed.http.LoadHttpRequest;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URLEncoder;
import java.util.List;
import java.util.SplittableRandom;

/**
 * One buyer's reads of single objects, recorded in the history. They test that a read with the
 * buyer's causal token shows the buyer's own changes, and that a strongly consistent read shows the
 * current state. No reads are made unless a history is recorded.
 */
final class ConsistencyReadProbe {
  private static final int SESSION_PERCENT = 12;
  private static final int LINEARIZABLE_PERCENT = 3;

  private final int fan;
  private final String event;
  private final RetryingCaller caller;
  private final HistoryRecorder history;
  private final SplittableRandom random;
  private String newest = "";

  ConsistencyReadProbe(
      int fan, String event, RetryingCaller caller, HistoryRecorder history, long seed) {
    this.fan = fan;
    this.event = event;
    this.caller = caller;
    this.history = history;
    this.random = new SplittableRandom(seed);
  }

  /** Ignores an empty token. */
  void updateCausalToken(String causalToken) {
    if (!causalToken.isEmpty()) {
      newest = causalToken;
    }
  }

  /** Perhaps looks at one of the places that the buyer just changed, or wanted to. */
  void maybeReadObject(List<ObjectQuantity> places, String holdToken, String order)
      throws InterruptedException {
    if (!history.isRecording() || places.isEmpty()) {
      return;
    }
    int chance = random.nextInt(100);
    ObjectQuantity place = places.get(random.nextInt(places.size()));
    if (chance < SESSION_PERCENT) {
      readObject(place, false, holdToken, order);
    } else if (chance < SESSION_PERCENT + LINEARIZABLE_PERCENT) {
      readObject(place, true, holdToken, order);
    }
  }

  private void readObject(
      ObjectQuantity place, boolean linearizable, String holdToken, String order)
      throws InterruptedException {
    String path =
        "/v1/events/"
            + event
            + "/objects/"
            + URLEncoder.encode(place.label(), UTF_8).replace("+", "%20")
            + (linearizable ? "?consistency=linearizable" : "");
    String after = linearizable ? "" : newest;
    FinalReply reply =
        caller.call(LoadHttpRequest.get(path).withCausalToken(after), random::nextDouble);
    if (!reply.ok()) {
      return;
    }
    try {
      JsonArray saw =
          observedOwners(new JsonObject(reply.body()), HoldTokenShortId.of(holdToken), order);
      String reading = linearizable ? "linearizable" : "session";
      history.recordRead(fan, "look", reading, after, "", saw, reply);
    } catch (DecodeException | ClassCastException _) {
      // Not what a node answers: nothing was seen.
    }
  }

  /** Returns an object's owner; for an area, its counts and the buyer's share. */
  private static JsonArray observedOwners(JsonObject object, String tokenName, String order) {
    String label = object.getString("label");
    JsonObject area = object.getJsonObject("area");
    if (area == null) {
      JsonObject share = new JsonObject().put("label", label);
      share.put("status", object.getString("status", ""));
      putIfNotEmpty(share, "order", object.getString("order", ""));
      putIfNotEmpty(share, "token", object.getString("token", ""));
      return new JsonArray().add(share);
    }
    JsonArray saw = new JsonArray();
    saw.add(
        new JsonObject()
            .put("label", label)
            .put("held", area.getInteger("held"))
            .put("booked", area.getInteger("booked")));
    if (!tokenName.isEmpty()) {
      saw.add(ownerShare(object, label, "held", "token", tokenName));
    }
    if (!order.isEmpty()) {
      saw.add(ownerShare(object, label, "booked", "order", order));
    }
    return saw;
  }

  private static JsonObject ownerShare(
      JsonObject area, String label, String status, String field, String owner) {
    int quantity = 0;
    for (Object item : area.getJsonArray("owners", new JsonArray())) {
      JsonObject share = (JsonObject) item;
      if (share.getString("status", "").equals(status) && owner.equals(share.getString(field))) {
        quantity += share.getInteger("quantity", 1);
      }
    }
    return new JsonObject()
        .put("label", label)
        .put("status", status)
        .put(field, owner)
        .put("quantity", quantity);
  }

  private static void putIfNotEmpty(JsonObject into, String name, String text) {
    if (!text.isEmpty()) {
      into.put(name, text);
    }
  }
}
