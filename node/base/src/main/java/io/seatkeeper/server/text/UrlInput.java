package io.seatkeeper.server.text;

import java.net.URI;
import java.net.URISyntaxException;
import org.jspecify.annotations.Nullable;

/** Parses a page's URL as people type it. */
public final class UrlInput {
  private UrlInput() {}

  /** A site's address without the slash at its end; null for anything with more in it. */
  public static @Nullable String origin(String address) {
    if (!isPage(address)) {
      return null;
    }
    URI uri = URI.create(address);
    boolean plain =
        uri.getRawQuery() == null
            && uri.getRawFragment() == null
            && uri.getRawUserInfo() == null
            && (uri.getRawPath().isEmpty() || uri.getRawPath().equals("/"));
    return plain ? address.replaceFirst("/$", "") : null;
  }

  /** Whether a browser can open it. */
  public static boolean isPage(String address) {
    try {
      URI uri = new URI(address);
      return uri.getHost() != null
          && ("https".equals(uri.getScheme()) || "http".equals(uri.getScheme()));
    } catch (URISyntaxException _) {
      return false;
    }
  }
}
