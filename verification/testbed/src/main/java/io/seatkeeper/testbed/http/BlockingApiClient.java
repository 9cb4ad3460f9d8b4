package io.seatkeeper.testbed.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Deque;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedDeque;

/**
 * Calls a node's API with the secret key. It blocks on the socket: a client that hands requests to
 * other threads would add a constant to every latency, and make ratios look better.
 */
public final class BlockingApiClient {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final Duration PAUSE = Duration.ofMillis(10);
  private static final String JSON = "application/json";

  private final URI url;
  private final String secretKey;
  private final ClusterNodes node;

  /** The connection used last comes first, so that a single caller never waits for a new one. */
  private final Deque<DedicatedConnection> idle = new ConcurrentLinkedDeque<>();

  /** The key is empty for none. */
  public BlockingApiClient(URI url, String secretKey) {
    this.url = url;
    this.secretKey = secretKey;
    this.node = new ClusterNodes(List.of(url), secretKey);
  }

  public URI url() {
    return url;
  }

  public String secretKey() {
    return secretKey;
  }

  public String get(String path) throws IOException, InterruptedException {
    return send("GET", path, JSON, new byte[0]);
  }

  public String post(String path, JsonObject body) throws IOException, InterruptedException {
    return send("POST", path, JSON, body.encode().getBytes(UTF_8));
  }

  public String put(String path, JsonObject body) throws IOException, InterruptedException {
    return send("PUT", path, JSON, body.encode().getBytes(UTF_8));
  }

  /**
   * Returns the response's body. Retries while the node asks for that.
   *
   * @throws IOException if the request does not succeed
   */
  public String send(String method, String path, String contentType, byte[] body)
      throws IOException, InterruptedException {
    String key = method.equals("POST") ? UUID.randomUUID().toString() : "";
    LoadHttpRequest request = LoadHttpRequest.of(method, path, key, contentType, body);
    long startNanos = System.nanoTime();
    LoadHttpResponse response = sendOnce(request);
    while ((response.status() == 429 || response.status() == 503)
        && System.nanoTime() - startNanos < TIMEOUT.toNanos()) {
      Thread.sleep(PAUSE);
      response = sendOnce(request);
    }
    if (response.status() / 100 != 2) {
      throw new IOException(request + " failed with " + response.status() + ": " + response.body());
    }
    return response.body();
  }

  /** Finds buyers by a part of their name or address. */
  public String search(String text) throws IOException, InterruptedException {
    return post("/v1/people/search", new JsonObject().put("text", text));
  }

  /** Returns when each database of the read model has caught up and answered. */
  public void awaitReadModel() throws IOException, InterruptedException {
    get("/v1/orders?limit=1");
    get("/v1/events?limit=1");
    get("/v1/changes?limit=1");
    search("nobody");
  }

  /** Returns the response, whatever its status. Any number of threads may call this at once. */
  public LoadHttpResponse sendOnce(LoadHttpRequest request) throws IOException {
    int timeoutMillis = (int) TIMEOUT.toMillis();
    DedicatedConnection connection = idle.poll();
    if (connection == null) {
      connection = new DedicatedConnection(node, 0, timeoutMillis, timeoutMillis);
    }
    try {
      return connection.exchange(request).response();
    } finally {
      idle.push(connection);
    }
  }
}
