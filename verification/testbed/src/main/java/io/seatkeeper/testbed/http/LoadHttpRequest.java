package io.seatkeeper.testbed.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.HexFormat;

/** One HTTP request. Its path includes the query, and is already encoded. */
public final class LoadHttpRequest {
  private static final String JSON = "application/json";
  private static final byte[] NO_BODY = {};

  private final String method;
  private final String path;
  private final String idempotencyKey;
  private final String headers;
  private final byte[] body;

  private LoadHttpRequest(
      String method, String path, String idempotencyKey, String headers, byte[] body) {
    this.method = method;
    this.path = path;
    this.idempotencyKey = idempotencyKey;
    this.headers = headers;
    this.body = body;
  }

  /** The idempotency key is empty for none. */
  public static LoadHttpRequest of(
      String method, String path, String idempotencyKey, String contentType, byte[] body) {
    String headers =
        header("idempotency-key", idempotencyKey)
            + (body.length == 0
                ? ""
                : "content-type: " + contentType + "\r\ncontent-length: " + body.length + "\r\n");
    return new LoadHttpRequest(method, path, idempotencyKey, headers, body);
  }

  public static LoadHttpRequest get(String path) {
    return of("GET", path, "", JSON, NO_BODY);
  }

  public static LoadHttpRequest post(String path, String idempotencyKey, String json) {
    return of("POST", path, idempotencyKey, JSON, json.getBytes(UTF_8));
  }

  public static LoadHttpRequest patch(String path, String idempotencyKey, String json) {
    return of("PATCH", path, idempotencyKey, JSON, json.getBytes(UTF_8));
  }

  public static LoadHttpRequest put(String path, String json) {
    return of("PUT", path, "", JSON, json.getBytes(UTF_8));
  }

  public static LoadHttpRequest delete(String path) {
    return of("DELETE", path, "", JSON, NO_BODY);
  }

  /** Ignores an empty value. */
  public LoadHttpRequest withHeader(String name, String value) {
    return new LoadHttpRequest(method, path, idempotencyKey, headers + header(name, value), body);
  }

  /** The response must show at least the token's state. Ignores an empty token. */
  public LoadHttpRequest withCausalToken(String token) {
    return withHeader("seatkeeper-token", token);
  }

  public String idempotencyKey() {
    return idempotencyKey;
  }

  /** The headers of all requests to a server, for {@link #encode}. The key is empty for none. */
  public static String commonHeaders(InetSocketAddress server, String apiKey) {
    String host = server.getHostString();
    return header("host", (host.contains(":") ? "[" + host + "]" : host) + ":" + server.getPort())
        + header("authorization", apiKey.isEmpty() ? "" : "Bearer " + apiKey);
  }

  private static String header(String name, String value) {
    return value.isEmpty() ? "" : name + ": " + value + "\r\n";
  }

  /** Returns the request as it goes over the wire. */
  public ByteBuffer encode(String commonHeaders) {
    byte[] head =
        (method + " " + path + " HTTP/1.1\r\n" + commonHeaders + headers + "\r\n").getBytes(UTF_8);
    return ByteBuffer.allocate(head.length + body.length).put(head).put(body).flip();
  }

  /** Returns a random name for a run or an idempotency key. */
  public static String randomHex(int bytes) {
    byte[] random = new byte[bytes];
    new SecureRandom().nextBytes(random);
    return HexFormat.of().formatHex(random);
  }

  @Override
  public String toString() {
    return method + " " + path;
  }
}
