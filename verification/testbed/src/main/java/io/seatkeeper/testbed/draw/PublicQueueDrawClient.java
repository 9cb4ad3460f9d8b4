package io.seatkeeper.testbed.draw;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;

/** Fetches all public data of a draw from a node, without an API key. */
final class PublicQueueDrawClient implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final int OK = 200;

  private final URI node;
  private final String event;
  private final HttpClient client = HttpClient.newBuilder().connectTimeout(TIMEOUT).build();

  PublicQueueDrawClient(URI node, String event) {
    this.node = node;
    this.event = event;
  }

  /**
   * Returns the input of {@link PublicQueueDraw#parse}.
   *
   * @throws QueueDrawUnavailableException when the node does not answer, or there is no such draw
   */
  JsonObject fetchDrawData() throws QueueDrawUnavailableException, InterruptedException {
    JsonObject draw = get("draw");
    JsonArray entries = new JsonArray();
    JsonArray batches = new JsonArray();
    if (draw.getValue("line") != null) {
      // People go on joining and coming in: what is read later knows all that was read before.
      entries = fetchAllPages("entries");
      batches = fetchAllPages("batches");
      draw = get("draw");
    }
    return new JsonObject()
        .put("event", event)
        .put("draw", draw)
        .put("batches", batches)
        .put("entries", entries);
  }

  private JsonArray fetchAllPages(String path)
      throws QueueDrawUnavailableException, InterruptedException {
    JsonArray items = new JsonArray();
    Long after = 0L;
    while (after != null) {
      JsonObject page = get(path + "?after=" + after);
      try {
        items.addAll(page.getJsonArray("items", new JsonArray()));
        Long next = page.getLong("next");
        if (next != null && next <= after) {
          throw new QueueDrawUnavailableException("The node's pages of " + path + " have no end.");
        }
        after = next;
      } catch (ClassCastException e) {
        throw new QueueDrawUnavailableException(
            node + " is not a Seatkeeper node: its response was not recognised.", e);
      }
    }
    return items;
  }

  JsonObject get(String path) throws QueueDrawUnavailableException, InterruptedException {
    String key = URLEncoder.encode(event, UTF_8).replace("+", "%20");
    try {
      HttpRequest request =
          HttpRequest.newBuilder(node.resolve("/v1/events/" + key + "/line/" + path))
              .timeout(TIMEOUT)
              .build();
      HttpResponse<String> response = client.send(request, BodyHandlers.ofString(UTF_8));
      JsonObject body = new JsonObject(response.body());
      if (response.statusCode() != OK) {
        throw new QueueDrawUnavailableException(
            "The node refuses: " + body.getValue("detail", "status " + response.statusCode()));
      }
      return body;
    } catch (IOException e) {
      throw new QueueDrawUnavailableException(node + " does not answer: " + e, e);
    } catch (IllegalArgumentException e) {
      throw new QueueDrawUnavailableException(
          "'" + node + "' is not a valid node URL. Use the form http://host:8080.", e);
    } catch (DecodeException e) {
      throw new QueueDrawUnavailableException(
          node + " is not a Seatkeeper node: its response was not recognised.", e);
    }
  }

  @Override
  public void close() {
    client.close();
  }
}
