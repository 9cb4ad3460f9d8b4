package io.seatkeeper.server.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.json.JsonObject;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Reads a paginated list to its end. */
public final class Pages {
  private Pages() {}

  /** The items of all pages; the path must have a query. */
  public static List<JsonObject> items(TestServer server, String key, String path) {
    List<JsonObject> items = new ArrayList<>();
    String next = null;
    do {
      String after = next == null ? "" : "&after=" + URLEncoder.encode(next, UTF_8);
      JsonObject page =
          new JsonObject(
              TestShop.succeeded(server.send("GET", path + after, key, null, Map.of())).body());
      page.getJsonArray("items").forEach(item -> items.add((JsonObject) item));
      next = page.getString("next");
    } while (next != null);
    return items;
  }

  /** One field of the items of all pages, read with the secret key. */
  public static List<String> values(TestServer server, String path, String field) {
    return items(server, server.secretKey(), path).stream()
        .map(item -> item.getString(field))
        .toList();
  }
}
