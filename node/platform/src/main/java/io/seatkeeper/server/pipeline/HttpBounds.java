package io.seatkeeper.server.pipeline;

/**
 * The limits of a node's HTTP server.
 *
 * @param requestsInProgress requests begun and not answered at once; more are rejected
 * @param bodyBytes what all bodies that are arriving may take together
 * @param blockingRequests requests on virtual threads at once; more are rejected
 * @param bodyMillis how long a body may take to arrive
 * @param causalMillis how long a read waits for its causal token
 * @param watchers who may watch live maps at once; more are rejected
 * @param drainMillis how long a node that stops says so, and still serves, before it rejects
 * @param idleMillis how long a connection may be silent while none of its requests is running
 * @param proxyIdleMillis the same for those of trusted proxies, which must be the first to close
 *     them
 */
public record HttpBounds(
    int requestsInProgress,
    long bodyBytes,
    int blockingRequests,
    long bodyMillis,
    long causalMillis,
    int watchers,
    long drainMillis,
    int idleMillis,
    int proxyIdleMillis) {
  private static final int IDLE_MILLIS = 75_000;

  /** Envoy keeps idle connections for an hour, and all other proxies that we know for less. */
  private static final int PROXY_IDLE_MILLIS = 3_700_000;

  public static final HttpBounds DEFAULT =
      new HttpBounds(
          8192, 256L * 1024 * 1024, 256, 30_000, 2000, 20_000, 0, IDLE_MILLIS, PROXY_IDLE_MILLIS);

  /** Queue joins are batched, so each waits a quarter of a second for its response. */
  private static final int JOINS_PER_REQUEST = 4;

  public HttpBounds {
    if (requestsInProgress < 1
        || bodyBytes < 1
        || blockingRequests < 1
        || bodyMillis < 1
        || causalMillis < 0
        || watchers < 0
        || drainMillis < 0
        || idleMillis < 1
        || proxyIdleMillis < 1) {
      throw new IllegalArgumentException("these limits would reject every request");
    }
  }

  /** Returns a copy with other idle timeouts. */
  public HttpBounds keeping(int otherIdleMillis, int otherProxyIdleMillis) {
    return new HttpBounds(
        requestsInProgress,
        bodyBytes,
        blockingRequests,
        bodyMillis,
        causalMillis,
        watchers,
        drainMillis,
        otherIdleMillis,
        otherProxyIdleMillis);
  }

  /** The limit of pending queue joins, in addition to the requests in progress. */
  public long joinsWaiting() {
    return (long) JOINS_PER_REQUEST * requestsInProgress;
  }
}
