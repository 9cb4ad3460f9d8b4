package io.seatkeeper.server.webhooks.changefeed;

import static io.seatkeeper.server.http.TestShop.succeeded;

import io.seatkeeper.server.http.TestServer;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;

/** A shop that follows changes, and keeps its cursor. */
final class ChangeFollower {
  private final TestServer server;
  private final String query;
  String cursor;

  /** Follows from now on. */
  ChangeFollower(TestServer server, String query) {
    this.server = server;
    this.query = query;
    this.cursor = (String) succeeded(server.get("/v1/changes?after=now")).json("cursor");
  }

  /** All that is new. */
  List<JsonObject> read() {
    List<JsonObject> all = new ArrayList<>();
    JsonObject page;
    do {
      page = new JsonObject(succeeded(server.get("/v1/changes?after=" + cursor + query)).body());
      page.getJsonArray("items").forEach(item -> all.add((JsonObject) item));
      cursor = page.getString("cursor");
    } while (page.getBoolean("more"));
    return all;
  }

  List<String> types() {
    return read().stream().map(change -> change.getString("type")).toList();
  }
}
