package io.seatkeeper.server.gateway;

import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import java.util.regex.Pattern;

/**
 * The classes of forwarded requests, each with its own count and connections: watchers far
 * outnumber buyers, and buyers who hold seats must not wait behind those who do not yet.
 */
enum TrafficClass {
  /** Ordinary requests. */
  REQUESTS,
  /** Requests that start a purchase. */
  BEGINNINGS,
  /** Queue joins, which get their responses in batches, a quarter of a second later. */
  JOINS,
  /** Live feeds, which do not end. */
  FEEDS;

  private static final Pattern FEED = Pattern.compile("/v1/events/[^/]+/changes");
  private static final Pattern BEGINNING =
      Pattern.compile("/v1/(?:events/[^/]+/)?(?:holds|purchases)");

  private static final Pattern JOIN = Pattern.compile("/v1/events/[^/]+/line");

  static TrafficClass of(HttpServerRequest request) {
    String path = request.path();
    if (path == null) {
      return REQUESTS;
    }
    if (request.method().equals(HttpMethod.POST)) {
      return BEGINNING.matcher(path).matches()
          ? BEGINNINGS
          : JOIN.matcher(path).matches() ? JOINS : REQUESTS;
    }
    return FEED.matcher(path).matches() ? FEEDS : REQUESTS;
  }
}
