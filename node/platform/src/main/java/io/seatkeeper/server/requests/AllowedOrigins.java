package io.seatkeeper.server.requests;

import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpHeaders;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The origins whose pages may read responses in a browser (CORS): all, or a list.
 *
 * <p>A node's own pages need no permission, and neither do clients other than browsers.
 *
 * @param listed the origins, as browsers write them; empty when every one is allowed
 */
public record AllowedOrigins(Set<String> listed) {
  public static final AllowedOrigins ALL = new AllowedOrigins(Set.of());

  public static final String ANY = "*";

  public static final int MAX = 100;

  private static final Pattern ORIGIN =
      Pattern.compile("https?://([a-z0-9._-]{1,253}|\\[[0-9a-f:.]{2,45}])(:[0-9]{1,5})?");
  private static final CharSequence ALLOW = HttpHeaders.ACCESS_CONTROL_ALLOW_ORIGIN;

  public AllowedOrigins {
    listed = Set.copyOf(listed);
  }

  /**
   * Parses a list of origins. An empty one, or just {@value #ANY}, allows all.
   *
   * @throws IllegalArgumentException with a message for the operator
   */
  public static AllowedOrigins of(List<String> origins) {
    if (origins.isEmpty() || origins.equals(List.of(ANY))) {
      return ALL;
    }
    if (origins.size() > MAX) {
      throw new IllegalArgumentException("can list " + MAX + " origins at most");
    }
    for (String origin : origins) {
      if (!isOrigin(origin)) {
        throw new IllegalArgumentException(
            "has '"
                + origin
                + "', which is not an origin. Give the scheme, the host in lower case and the port"
                + " unless it is the default, such as https://shop.example, or \"*\" alone for all"
                + " origins");
      }
    }
    return new AllowedOrigins(Set.copyOf(origins));
  }

  private static boolean isOrigin(String text) {
    boolean usualPort =
        text.matches("http://.*:80") || text.matches("https://.*:443") || text.endsWith(":0");
    return ORIGIN.matcher(text).matches() && !usualPort;
  }

  public boolean all() {
    return listed.isEmpty();
  }

  /**
   * Sets a response's CORS headers.
   *
   * @param origin the request's header; null when it has none
   */
  public void permit(@Nullable String origin, MultiMap headers) {
    if (all()) {
      headers.set(ALLOW, ANY);
      return;
    }
    // Caches must not serve one origin's response to another.
    headers.add(HttpHeaders.VARY, HttpHeaders.ORIGIN);
    if (origin != null && listed.contains(origin)) {
      headers.set(ALLOW, origin);
    }
  }
}
