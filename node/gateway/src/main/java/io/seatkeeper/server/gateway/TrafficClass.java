package io.seatkeeper.server.gateway;

import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import java.time.Duration;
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
  /** Imports, exports and changes of a whole run, whose duration grows with their size. */
  BULK,
  /** Live feeds, which do not end. */
  FEEDS;

  private static final Pattern FEED = Pattern.compile("/v1/events/[^/]+/changes");
  private static final Pattern BEGINNING =
      Pattern.compile("/v1/(?:events/[^/]+/)?(?:holds|purchases)");

  private static final Pattern JOIN = Pattern.compile("/v1/events/[^/]+/line");

  /** {@code deploy/haproxy/haproxy.cfg} has the same paths. */
  private static final Pattern BULK_PATH =
      Pattern.compile(
          "/v1/(?:.*\\.(?:csv|xlsx|sqlite)|settlement|drawings/preview|charts/[^/]+|events/[^/]+/"
              + "(?:guest-imports|guest-lists|code-lists/[^/]+/(?:import|codes)|settlement|report"
              + "|copies|run/changes))");

  /** How long a data node that passes its health checks may work on a bulk request. */
  private static final long BULK_TIMEOUT_MILLIS = Duration.ofHours(1).toMillis();

  /** How long a healthy data node may take to begin its response. */
  long timeoutMillis(long usualMillis) {
    return this == BULK ? Math.max(usualMillis, BULK_TIMEOUT_MILLIS) : usualMillis;
  }

  static TrafficClass of(HttpServerRequest request) {
    String path = request.path();
    if (path == null) {
      return REQUESTS;
    }
    if (request.method().equals(HttpMethod.POST)) {
      return BEGINNING.matcher(path).matches()
          ? BEGINNINGS
          : JOIN.matcher(path).matches() ? JOINS : ordinary(path);
    }
    return FEED.matcher(path).matches() ? FEEDS : ordinary(path);
  }

  private static TrafficClass ordinary(String path) {
    return BULK_PATH.matcher(path).matches() ? BULK : REQUESTS;
  }
}
