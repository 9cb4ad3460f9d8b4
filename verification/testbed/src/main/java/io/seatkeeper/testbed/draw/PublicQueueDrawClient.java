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

  private JsonArray fetchAllPages(String what)
      throws QueueDrawUnavailableException, InterruptedException {
    JsonArray all = new JsonArray();
    Long after = 0L;
    while (after != null) {
      JsonObject page = get(what + "?after=" + after);
      try {
        all.addAll(page.getJsonArray("items", new JsonArray()));
        Long next = page.getLong("next");
        if (next != null && next <= after) {
          throw new QueueDrawUnavailableException("The node's pages of " + what + " have no end.");
        }
        after = next;
      } catch (ClassCastException e) {
        throw new QueueDrawUnavailableException(
            node + " is not a Seatkeeper node: its response was not recognised.", e);
      }
    }
    return all;
  }

  JsonObject get(String what) throws QueueDrawUnavailableException, InterruptedException {
    String key = URLEncoder.encode(event, UTF_8).replace("+", "%20");
    try {
      HttpRequest request =
          HttpRequest.newBuilder(node.resolve("/v1/events/" + key + "/line/" + what))
              .timeout(TIMEOUT)
              .build();
      HttpResponse<String> answer = client.send(request, BodyHandlers.ofString(UTF_8));
      JsonObject body = new JsonObject(answer.body());
      if (answer.statusCode() != OK) {
        throw new QueueDrawUnavailableException(
            "The node refuses: " + body.getValue("detail", "status " + answer.statusCode()));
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
