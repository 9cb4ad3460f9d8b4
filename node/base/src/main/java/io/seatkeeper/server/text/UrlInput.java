package io.seatkeeper.server.text;

import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Parses a page's URL as people type it. */
public final class UrlInput {
  private UrlInput() {}

  /** Returns the origin without a trailing slash; null unless the URL is just an origin. */
  public static @Nullable String parseOrigin(String address) {
    if (!isWebUrl(address)) {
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

  /** Whether it is an HTTP or HTTPS URL with a host. */
  public static boolean isWebUrl(String address) {
    try {
      URI uri = new URI(address);
      return uri.getHost() != null
          && ("https".equals(uri.getScheme()) || "http".equals(uri.getScheme()));
    } catch (URISyntaxException _) {
      return false;
    }
  }

  /** Whether a URL leads to the machine of whoever opens it. Looks up no name. */
  public static boolean isLoopback(String address) {
    if (!isWebUrl(address)) {
      return false;
    }
    String host = URI.create(address).getHost().toLowerCase(Locale.ROOT);
    try {
      InetAddress literal = InetAddress.ofLiteral(host);
      return literal.isLoopbackAddress() || literal.isAnyLocalAddress();
    } catch (IllegalArgumentException _) {
      return host.matches("(.+\\.)?localhost(\\.localdomain)?\\.?");
    }
  }
}
