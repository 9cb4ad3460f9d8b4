package io.seatkeeper.testbed.http;

import java.net.InetSocketAddress;
import java.net.URI;
import java.util.concurrent.TimeUnit;

/**
 * A target node and its health.
 *
 * <p>A node that is unreachable, or whose connection broke, is avoided for a backoff period that
 * grows while it keeps failing. When one connection breaks, the node's others have most likely
 * broken too; they are identified by their generation number.
 */
final class NodeEndpointHealth {
  private static final long FIRST_AVOIDED_MILLIS = 100;
  private static final int MAX_DOUBLINGS = 4;

  private final String commonHeaders;
  private final InetSocketAddress address;
  private long generation;
  private int failures;
  private long avoidedUntilNanos;
  private long answeredNanos;

  /**
   * A node that has not failed yet.
   *
   * @param url {@code http://host:port}
   * @param key the API key; empty for none
   * @throws IllegalArgumentException when the URL is of another form
   */
  NodeEndpointHealth(URI url, String key) {
    boolean bare = url.getPath() == null || url.getPath().isEmpty() || url.getPath().equals("/");
    if (!"http".equals(url.getScheme()) || url.getHost() == null || !bare) {
      throw new IllegalArgumentException(
          "'" + url + "' is not the URL of a node. Use http://host:port.");
    }
    int port = url.getPort() < 0 ? 80 : url.getPort();
    this.address = new InetSocketAddress(url.getHost(), port);
    // The mark makes a node reject a live key, so that no load test can sell real seats.
    this.commonHeaders =
        LoadHttpRequest.commonHeaders(address, key)
            + (key.isEmpty() ? "" : "seatkeeper-simulation: fans\r\n");
    this.avoidedUntilNanos = System.nanoTime();
    this.answeredNanos = avoidedUntilNanos;
  }

  String commonHeaders() {
    return commonHeaders;
  }

  InetSocketAddress address() {
    return address;
  }

  /** Raised by each failure: connections of an earlier one are most likely broken. */
  synchronized long generation() {
    return generation;
  }

  /** Returns the remaining backoff; 0 or less for none. */
  synchronized long backoffNanos(long nowNanos) {
    return avoidedUntilNanos - nowNanos;
  }

  synchronized void recordSuccess() {
    failures = 0;
    answeredNanos = System.nanoTime();
    avoidedUntilNanos = answeredNanos;
  }

  /**
   * Counts as a failure only if the node has responded to nobody since then; otherwise it is just
   * busy.
   */
  synchronized void recordTimeout(long ofGeneration, long sinceNanos) {
    if (answeredNanos - sinceNanos < 0) {
      recordFailure(ofGeneration);
    }
  }

  /** Ignores failures of an earlier generation's connections. */
  synchronized void recordFailure(long ofGeneration) {
    if (ofGeneration != generation) {
      return;
    }
    generation++;
    long millis = FIRST_AVOIDED_MILLIS << Math.min(failures++, MAX_DOUBLINGS);
    avoidedUntilNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
  }
}
