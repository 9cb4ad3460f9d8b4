package io.seatkeeper.server.route;

import io.seatkeeper.server.json.JsonBody;
import org.jspecify.annotations.Nullable;

/**
 * The body that a route accepts.
 *
 * @param compressed whether it may arrive compressed, and is buffered that way
 * @param reader null unless the content is a record
 */
public record RequestBody(
    Content content, int maxBytes, boolean compressed, @Nullable JsonBody<?> reader) {

  public static final int DEFAULT_MAX_BYTES = 1024 * 1024;
  public static final RequestBody NONE = new RequestBody(Content.NONE, 0, false, null);
}
