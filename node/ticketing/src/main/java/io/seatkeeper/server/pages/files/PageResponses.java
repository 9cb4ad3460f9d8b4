package io.seatkeeper.server.pages.files;

import io.seatkeeper.server.network.Gzip;
import io.seatkeeper.server.requests.AllowedOrigins;
import io.seatkeeper.server.route.CacheHeaders;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;

/** Writes the responses for pages and their files: caching, compression and HEAD requests. */
public final class PageResponses {
  /** The prefix of order and ticket pages, and so the scope of their service worker. */
  public static final String ORDER_PATH = "/o/";

  private static final String TICKET_WORKER = "/page/ticket-worker.js";

  private PageResponses() {}

  public static void putSecurityHeaders(HttpServerResponse response) {
    response.putHeader("x-content-type-options", "nosniff");
    response.putHeader("referrer-policy", "no-referrer");
  }

  /** Sends a document, which is not cached unless the response already allows that. */
  public static void sendHtml(HttpServerRequest request, String securityPolicy, byte[] html) {
    HttpServerResponse response = request.response();
    response.putHeader("content-security-policy", securityPolicy);
    if (!response.headers().contains(HttpHeaders.CACHE_CONTROL)) {
      response.putHeader(HttpHeaders.CACHE_CONTROL, CacheHeaders.NEVER);
    }
    sendBody(
        request,
        "text/html; charset=utf-8",
        Buffer.buffer(negotiateGzip(request) ? Gzip.compress(html) : html));
  }

  public static void sendFile(HttpServerRequest request, PageFile file, AllowedOrigins origins) {
    HttpServerResponse response = request.response();
    origins.permit(request.getHeader(HttpHeaders.ORIGIN), response.headers());
    // The map runs on pages of other origins, which may have shut others out.
    response.putHeader("cross-origin-resource-policy", "cross-origin");
    boolean compressed = negotiateGzip(request);
    response
        .putHeader(HttpHeaders.ETAG, file.etag())
        .putHeader(
            HttpHeaders.CACHE_CONTROL,
            file.isImmutableFor(request.query())
                ? "public, max-age=31536000, immutable"
                : CacheHeaders.MOMENT);
    if (file.etag().equals(request.getHeader(HttpHeaders.IF_NONE_MATCH))) {
      response.headers().remove(HttpHeaders.CONTENT_ENCODING);
      response.setStatusCode(304).end();
      return;
    }
    if (request.path().equals(TICKET_WORKER)) {
      response.putHeader("service-worker-allowed", ORDER_PATH);
    }
    sendBody(request, file.contentType(), compressed ? file.gzip().bytes() : file.plain());
  }

  /** Returns whether to compress the response, and sets the headers accordingly. */
  private static boolean negotiateGzip(HttpServerRequest request) {
    // In one line: some caches read only the last of several.
    String others = request.response().headers().get(HttpHeaders.VARY);
    request
        .response()
        .putHeader(HttpHeaders.VARY, (others == null ? "" : others + ", ") + "accept-encoding");
    String acceptEncoding = request.getHeader(HttpHeaders.ACCEPT_ENCODING);
    boolean compressed = Gzip.isAccepted(acceptEncoding);
    if (compressed) {
      request.response().putHeader(HttpHeaders.CONTENT_ENCODING, "gzip");
    }
    return compressed;
  }

  public static void sendText(HttpServerRequest request, int status, byte[] text) {
    request
        .response()
        .setStatusCode(status)
        .putHeader(HttpHeaders.CACHE_CONTROL, CacheHeaders.NEVER);
    sendBody(request, "text/plain; charset=utf-8", Buffer.buffer(text));
  }

  public static void sendBody(HttpServerRequest request, String contentType, Buffer body) {
    HttpServerResponse response = request.response();
    response
        .putHeader(HttpHeaders.CONTENT_TYPE, contentType)
        .putHeader(HttpHeaders.CONTENT_LENGTH, Integer.toString(body.length()));
    if (request.method().equals(HttpMethod.HEAD)) {
      response.end();
    } else {
      response.end(body);
    }
  }
}
