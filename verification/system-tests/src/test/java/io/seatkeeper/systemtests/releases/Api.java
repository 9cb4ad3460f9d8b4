package io.seatkeeper.systemtests.releases;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.testsupport.HttpCalls;
import io.seatkeeper.testsupport.Until;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * A client for a node of any release. JSON bodies are format strings, in which single quotes stand
 * for double ones.
 *
 * @param key null for a caller without one
 * @param headers replace the usual ones
 */
record Api(int port, @Nullable String key, Map<String, String> headers) {
  private static final Set<Integer> TRY_AGAIN = Set.of(429, 503);
  private static final HttpClient CLIENT =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  Api(int port, String key) {
    this(port, key, Map.of());
  }

  Api withKey(@Nullable String other) {
    return new Api(port, other, headers);
  }

  Api withHeader(String name, String value) {
    Map<String, String> more = new HashMap<>(headers);
    more.put(name, value);
    return new Api(port, key, more);
  }

  /** Sends the key as the clients of Seats.io do. */
  Api forSeatsio() {
    return withHeader(
        "Authorization",
        "Basic " + Base64.getEncoder().encodeToString((key + ":").getBytes(UTF_8)));
  }

  JsonObject get(String path) {
    return json(send("GET", path, ""));
  }

  JsonObject post(String path, String body, Object... values) {
    return json(send("POST", path, body, values));
  }

  JsonObject put(String path, String body, Object... values) {
    return json(send("PUT", path, body, values));
  }

  JsonObject patch(String path, String body, Object... values) {
    return json(send("PATCH", path, body, values));
  }

  JsonObject delete(String path) {
    return json(send("DELETE", path, ""));
  }

  JsonObject upload(String path, String type, byte[] file) {
    return json(withHeader("Content-Type", type).sendBytes("POST", path, file));
  }

  /** Applies the later sales, and ends the quarantine. */
  void finishRestore() {
    post("/v1/restore/reconciliations", "{'decision':'apply'}");
    post("/v1/restore/promotion", "{}");
  }

  /** Returns the response, whatever its status. */
  HttpResponse<byte[]> send(String method, String path, String body, Object... values) {
    String json = body.replace('\'', '"');
    return sendBytes(
        method, path, (values.length == 0 ? json : json.formatted(values)).getBytes(UTF_8));
  }

  /** Repeats the request while the node asks for that, as any client does. */
  HttpResponse<byte[]> sendBytes(String method, String path, byte[] body) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
            .method(method, BodyPublishers.ofByteArray(body));
    if (key != null) {
      request.header("Authorization", "Bearer " + key);
    }
    if (!method.equals("GET")) {
      request
          .header("Content-Type", "application/json")
          .header("Idempotency-Key", UUID.randomUUID().toString());
    }
    headers.forEach(request::setHeader);
    AtomicReference<HttpResponse<byte[]>> last = new AtomicReference<>();
    try {
      Until.holds(
          method + " " + path + " is available",
          () -> {
            HttpResponse<byte[]> response =
                HttpCalls.send(CLIENT, request.build(), BodyHandlers.ofByteArray());
            last.set(response);
            return !TRY_AGAIN.contains(response.statusCode());
          });
    } catch (AssertionError e) {
      throw new AssertionError(e.getMessage() + ": " + text(Objects.requireNonNull(last.get())), e);
    }
    return Objects.requireNonNull(last.get());
  }

  /** The body of a response that must be a success. */
  static JsonObject json(HttpResponse<byte[]> response) {
    if (response.statusCode() / 100 != 2) {
      throw new AssertionError(response + ": " + text(response));
    }
    return response.body().length == 0 ? new JsonObject() : new JsonObject(text(response));
  }

  static String text(HttpResponse<byte[]> response) {
    return new String(response.body(), UTF_8);
  }
}
