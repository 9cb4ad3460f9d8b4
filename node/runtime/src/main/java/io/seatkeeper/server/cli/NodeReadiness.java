package io.seatkeeper.server.cli;

import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * A node's response to {@code /health/ready}.
 *
 * @param ready whether other nodes can be stopped, as far as it is up to this one
 * @param reason why not, in a sentence; empty where it is ready or does not say
 * @param shards its replicas; none when it did not answer
 */
public record NodeReadiness(boolean ready, String reason, List<ShardHealth> shards) {
  public static final NodeReadiness UNREACHABLE = new NodeReadiness(false, List.of());

  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  /** A replica's status and log index. */
  public record ShardHealth(String shard, boolean ready, boolean leader, long index) {}

  public NodeReadiness {
    shards = List.copyOf(shards);
  }

  public NodeReadiness(boolean ready, List<ShardHealth> shards) {
    this(ready, "", shards);
  }

  /** Whether it is ready and has a leader and all entries in each shard. */
  public boolean isFullyReady() {
    return ready && shards.stream().allMatch(ShardHealth::ready);
  }

  /** A client for {@link #fetch}. */
  public static HttpClient newHttpClient() {
    return HttpClient.newBuilder()
        .version(HttpClient.Version.HTTP_1_1)
        .connectTimeout(TIMEOUT)
        .build();
  }

  /** Returns {@link #UNREACHABLE} if the node does not respond within a second. */
  public static NodeReadiness fetch(HttpClient client, URI node) throws InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(node.resolve("/health/ready")).timeout(TIMEOUT).build();
    try {
      return parse(client.send(request, HttpResponse.BodyHandlers.ofString()).body());
    } catch (IOException _) {
      return UNREACHABLE;
    }
  }

  /** Returns {@link #UNREACHABLE} for a malformed response. */
  public static NodeReadiness parse(String json) {
    try {
      JsonObject response = new JsonObject(json);
      List<ShardHealth> shards = new ArrayList<>();
      for (Object item : response.getJsonArray("shards", new JsonArray())) {
        JsonObject shard = (JsonObject) item;
        shards.add(
            new ShardHealth(
                shard.getString("shard"),
                shard.getBoolean("ready"),
                shard.getBoolean("leader"),
                shard.getLong("index")));
      }
      return new NodeReadiness(
          response.getBoolean("ready"), response.getString("reason", ""), shards);
    } catch (DecodeException | ClassCastException | NullPointerException _) {
      return UNREACHABLE;
    }
  }
}
