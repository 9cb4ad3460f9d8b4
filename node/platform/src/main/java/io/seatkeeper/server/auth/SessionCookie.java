package io.seatkeeper.server.auth;

import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.HostAndPort;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The browser's session cookie. Scripts cannot read it, and browsers send it only with requests
 * from the node's own pages; a request that the browser marks as coming from another page is always
 * rejected.
 */
public final class SessionCookie {
  public static final String NAME = "seatkeeper-session";

  /** The header that every change by a session's cookie must bring. */
  public static final CharSequence CSRF = HttpHeaders.createOptimized("seatkeeper-csrf");

  private static final CharSequence FETCH_SITE = HttpHeaders.createOptimized("sec-fetch-site");
  private static final CharSequence FORWARDED_PROTOCOL =
      HttpHeaders.createOptimized("x-forwarded-proto");
  private static final List<String> OWN_SITES = List.of("same-origin", "none");

  private SessionCookie() {}

  public static String loginHeader(HttpServerRequest request, Session session, long seconds) {
    return header(request, session.text(), seconds);
  }

  public static String logoutHeader(HttpServerRequest request) {
    return header(request, "", 0);
  }

  private static String header(HttpServerRequest request, String value, long seconds) {
    return NAME
        + "="
        + value
        + "; Path=/; Max-Age="
        + seconds
        + "; HttpOnly; SameSite=Strict"
        + (isHttps(request) ? "; Secure" : "");
  }

  /** Whether the client's own connection uses TLS, according to any proxies in between. */
  public static boolean isHttps(HttpServerRequest request) {
    return isHttps(request::getHeader, request.isSSL());
  }

  public static boolean isHttps(
      Function<CharSequence, @Nullable String> headers, boolean encrypted) {
    // A gateway's own connection is encrypted whatever the browser's is: what it says counts.
    String protocol = headers.apply(FORWARDED_PROTOCOL);
    return protocol == null ? encrypted : "https".equalsIgnoreCase(protocol);
  }

  /** Returns the cookie's value; null if the request has none. */
  public static @Nullable String read(HttpServerRequest request) {
    return read(request, NAME);
  }

  /** Returns another cookie's value; null if the request has none. */
  public static @Nullable String read(HttpServerRequest request, String name) {
    String header = request.getHeader(HttpHeaders.COOKIE);
    if (header == null) {
      return null;
    }
    for (String pair : header.split(";", -1)) {
      String cookie = pair.strip();
      if (cookie.startsWith(name + "=")) {
        return cookie.substring(name.length() + 1);
      }
    }
    return null;
  }

  /** Rejects a request that the browser marks as cross-origin. */
  public static void rejectCrossOrigin(HttpServerRequest request) {
    if (isCrossOrigin(request)) {
      throw Problem.of(
              ProblemCode.ORIGIN_FOREIGN,
              "A session only works on the node's own pages, and this request comes from another"
                  + " page. Open /admin on the node, or send a key.")
          .withField("Origin")
          .toException();
    }
  }

  /** Whether a browser says that a request comes from another origin's page. */
  public static boolean isCrossOrigin(HttpServerRequest request) {
    String site = request.getHeader(FETCH_SITE);
    if (site != null && !OWN_SITES.contains(site)) {
      return true;
    }
    String origin = request.getHeader(HttpHeaders.ORIGIN);
    // Over HTTP/2 there is no header Host: the request's line has the same.
    HostAndPort authority = request.authority();
    if (origin == null || authority == null) {
      return origin != null;
    }
    String host = authority.host() + (authority.port() > 0 ? ":" + authority.port() : "");
    return !(origin.equalsIgnoreCase("http://" + host)
        || origin.equalsIgnoreCase("https://" + host));
  }

  public static boolean isReadRequest(HttpServerRequest request) {
    return request.method().equals(HttpMethod.GET) || request.method().equals(HttpMethod.HEAD);
  }
}
