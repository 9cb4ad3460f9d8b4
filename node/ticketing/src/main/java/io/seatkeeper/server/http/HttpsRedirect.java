package io.seatkeeper.server.http;

import io.seatkeeper.server.listener.HttpsAddress;
import io.seatkeeper.server.requests.OwnOrigin;
import io.seatkeeper.server.route.CacheHeaders;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.HostAndPort;

/**
 * Redirects browsers that open a page over plain HTTP to HTTPS. Programs and proxied requests are
 * served without a redirect.
 *
 * @param port where the node speaks HTTPS
 * @param pages answers all others
 */
record HttpsRedirect(int port, Handler<HttpServerRequest> pages)
    implements Handler<HttpServerRequest> {
  @Override
  public void handle(HttpServerRequest request) {
    HostAndPort authority = request.authority();
    // Browsers trust pages of their own machine without TLS.
    if (authority == null || !isPlainPageRequest(request) || OwnOrigin.isLocalhost(request)) {
      pages.handle(request);
      return;
    }
    request
        .response()
        .setStatusCode(307)
        .putHeader(
            HttpHeaders.LOCATION, HttpsAddress.origin(authority.host(), port) + request.uri())
        .putHeader(HttpHeaders.CACHE_CONTROL, CacheHeaders.NEVER)
        .end();
  }

  private static boolean isPlainPageRequest(HttpServerRequest request) {
    String accept = request.getHeader(HttpHeaders.ACCEPT);
    return request.method().equals(HttpMethod.GET)
        && !request.isSSL()
        && request.getHeader("x-forwarded-proto") == null
        && accept != null
        && accept.contains("text/html");
  }
}
