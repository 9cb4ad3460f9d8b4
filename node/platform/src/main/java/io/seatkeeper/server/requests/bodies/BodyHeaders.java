package io.seatkeeper.server.requests.bodies;

import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The length and type that a request's headers declare for its body. */
public final class BodyHeaders {
  private static final Set<HttpMethod> WITH_BODIES =
      Set.of(HttpMethod.POST, HttpMethod.PUT, HttpMethod.PATCH);

  /** The number of digits in a length of 100,000 bytes. */
  private static final int MANY_DIGITS = 6;

  private BodyHeaders() {}

  public static boolean mayHaveBody(HttpServerRequest request) {
    @Nullable String length = request.getHeader(HttpHeaders.CONTENT_LENGTH);
    return length == null ? isOfUnknownLength(request) : !length.equals("0");
  }

  /** Whether the body may be too large to wait for. */
  public static boolean mayBeLong(HttpServerRequest request) {
    @Nullable String length = request.getHeader(HttpHeaders.CONTENT_LENGTH);
    return length == null ? isOfUnknownLength(request) : length.length() >= MANY_DIGITS;
  }

  /** HTTP/2 has no header that announces a body whose length is not known yet. */
  private static boolean isOfUnknownLength(HttpServerRequest request) {
    return request.headers().contains(HttpHeaders.TRANSFER_ENCODING)
        || (request.version() == HttpVersion.HTTP_2 && WITH_BODIES.contains(request.method()));
  }
}
