package io.seatkeeper.testbed.harness;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.time.Duration;
import java.util.UUID;

/**
 * Calls a node's API with the secret key. It blocks on the socket: a client that hands requests to
 * other threads would add a constant to every latency, and make ratios look better.
 */
public record BlockingApiClient(URI url, String secretKey) {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final Duration PAUSE = Duration.ofMillis(10);
  private static final String JSON = "application/json";

  private record Response(int status, String body) {
    boolean isTemporary() {
      return status == 429 || status == 503;
    }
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
    long began = System.nanoTime();
    Response response = sendOnce(method, path, key, contentType, body);
    while (response.isTemporary() && System.nanoTime() - began < TIMEOUT.toNanos()) {
      Thread.sleep(PAUSE);
      response = sendOnce(method, path, key, contentType, body);
    }
    if (response.status() / 100 != 2) {
      throw new IOException(
          method + " " + path + " failed with " + response.status() + ": " + response.body());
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

  private Response sendOnce(String method, String path, String key, String type, byte[] body)
      throws IOException {
    var connection = (HttpURLConnection) url.resolve(path).toURL().openConnection(Proxy.NO_PROXY);
    connection.setRequestMethod(method);
    connection.setReadTimeout((int) TIMEOUT.toMillis());
    connection.setRequestProperty("Accept", "*/*");
    connection.setRequestProperty("Authorization", "Bearer " + secretKey);
    if (!key.isEmpty()) {
      connection.setRequestProperty("Idempotency-Key", key);
    }
    if (body.length > 0) {
      connection.setRequestProperty("Content-Type", type);
      connection.setDoOutput(true);
      try (OutputStream out = connection.getOutputStream()) {
        out.write(body);
      }
    }
    int status = connection.getResponseCode();
    try (InputStream in =
        status < 400 ? connection.getInputStream() : connection.getErrorStream()) {
      return new Response(status, in == null ? "" : new String(in.readAllBytes(), UTF_8));
    }
  }
}
