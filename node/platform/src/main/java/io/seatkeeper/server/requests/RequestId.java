package io.seatkeeper.server.requests;

import io.seatkeeper.server.auth.WorkspaceKeys;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import java.util.HexFormat;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * The ID of a request in its response, in logs and in traces.
 *
 * <p>A caller's own ID is accepted if it looks like one. Because it is logged, anything that could
 * be something else is ignored: values with dots, colons or at signs (addresses), values as long as
 * a hold token, and keys.
 */
public final class RequestId {
  /** The header that carries it, in requests and responses. */
  static final CharSequence HEADER = HttpHeaders.createOptimized("x-request-id");

  /** Its name in the log. */
  public static final String FIELD = "requestId";

  private static final int MAX_CHARACTERS = 48;

  private RequestId() {}

  static String of(HttpServerRequest request) {
    return of(request.getHeader(HEADER));
  }

  /** The name that was given, if it is fit; otherwise a new one. */
  static String of(@Nullable String header) {
    return header != null && isWellFormed(header) ? header : random();
  }

  private static String random() {
    return HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong());
  }

  static boolean isWellFormed(@Nullable String text) {
    if (text == null || text.isEmpty() || text.length() > MAX_CHARACTERS) {
      return false;
    }
    for (int index = 0; index < text.length(); index++) {
      char c = text.charAt(index);
      boolean letter = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
      if (!letter && !(c >= '0' && c <= '9') && c != '-' && c != '_') {
        return false;
      }
    }
    return !WorkspaceKeys.isKey(text);
  }
}
