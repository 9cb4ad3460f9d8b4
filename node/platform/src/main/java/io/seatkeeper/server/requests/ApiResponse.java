package io.seatkeeper.server.requests;

import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.route.CacheHeaders;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The status, headers and body of a response.
 *
 * @param status the HTTP status
 * @param contentType the body's type; empty for no body
 * @param body the body, not changed any more
 * @param headers names and values in turn
 */
public record ApiResponse(int status, String contentType, Buffer body, List<String> headers) {
  public static final String JSON = "application/json";

  private static final Buffer NO_BODY = Buffer.buffer();

  public ApiResponse {
    headers = List.copyOf(headers);
  }

  public static ApiResponse json(int status, byte[] body) {
    return of(status, JSON, body);
  }

  @SuppressWarnings("unchecked") // A record is final, so its class is its type.
  public static <T extends Record> ApiResponse json(int status, T value) {
    return json(status, Json.type((Class<T>) value.getClass()).toJsonBytes(value));
  }

  public static ApiResponse of(int status, String contentType, byte[] body) {
    return new ApiResponse(status, contentType, Buffer.buffer(body), List.of());
  }

  public static ApiResponse empty(int status) {
    return new ApiResponse(status, "", NO_BODY, List.of());
  }

  /** Allows any origin, and lets caches keep it for a second, even those that ignore the origin. */
  public ApiResponse publiclyCacheable() {
    return publiclyCacheable(CacheHeaders.SECOND);
  }

  /** Allows any origin, with a caching rule from {@link CacheHeaders}. */
  public ApiResponse publiclyCacheable(String rule) {
    return withHeader("cache-control", rule)
        .withHeader("access-control-allow-origin", AllowedOrigins.ANY);
  }

  public ApiResponse withHeader(String name, String value) {
    List<String> newHeaders = new ArrayList<>(headers);
    newHeaders.add(name);
    newHeaders.add(value);
    return new ApiResponse(status, contentType, body, newHeaders);
  }

  public ApiResponse replaceHeader(String name, String value) {
    List<String> others = new ArrayList<>();
    for (int i = 0; i < headers.size(); i += 2) {
      if (!headers.get(i).equals(name)) {
        others.addAll(headers.subList(i, i + 2));
      }
    }
    return new ApiResponse(status, contentType, body, others).withHeader(name, value);
  }
}
