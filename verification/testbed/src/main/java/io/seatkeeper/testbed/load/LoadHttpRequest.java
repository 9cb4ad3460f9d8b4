package io.seatkeeper.testbed.load;

import java.security.SecureRandom;
import java.util.HexFormat;

/**
 * One HTTP request.
 *
 * @param path with its query, already encoded
 * @param idempotencyKey empty for requests that change nothing
 * @param entityTag the tag for {@code If-None-Match}; empty for none
 * @param causalToken what the answer must show at least, for {@code Seatkeeper-Token}; empty for
 *     nothing
 * @param body JSON; empty for none
 */
record LoadHttpRequest(
    String method,
    String path,
    String idempotencyKey,
    String entityTag,
    String causalToken,
    String body) {
  static LoadHttpRequest get(String path) {
    return new LoadHttpRequest("GET", path, "", "", "", "");
  }

  static LoadHttpRequest getIfNoneMatch(String path, String entityTag) {
    return new LoadHttpRequest("GET", path, "", entityTag, "", "");
  }

  static LoadHttpRequest post(String path, String idempotencyKey, String body) {
    return new LoadHttpRequest("POST", path, idempotencyKey, "", "", body);
  }

  static LoadHttpRequest patch(String path, String idempotencyKey, String body) {
    return new LoadHttpRequest("PATCH", path, idempotencyKey, "", "", body);
  }

  static LoadHttpRequest put(String path, String body) {
    return new LoadHttpRequest("PUT", path, "", "", "", body);
  }

  static LoadHttpRequest delete(String path) {
    return new LoadHttpRequest("DELETE", path, "", "", "", "");
  }

  LoadHttpRequest withCausalToken(String token) {
    return new LoadHttpRequest(method, path, idempotencyKey, entityTag, token, body);
  }

  /** Returns a random name for a run or an idempotency key. */
  static String randomHex(int bytes) {
    byte[] random = new byte[bytes];
    new SecureRandom().nextBytes(random);
    return HexFormat.of().formatHex(random);
  }
}
