package io.seatkeeper.server.gateway;

import io.seatkeeper.server.exchange.RequestAborter;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;

/**
 * A client watching an event through this gateway. There are thousands, so it keeps little state.
 */
final class GatewayWatcher {
  private final HttpServerRequest request;
  private final Runnable left;
  private boolean gone;

  /** The number of the first message of the shared feed that was not sent yet. */
  long next;

  /** Its index among the shared feed's watchers. */
  int place;

  /** The time since which its write queue has been full; 0 if it is not. */
  long fullSinceNanos;

  /**
   * Creates a watcher.
   *
   * @param left called once when the watcher is gone
   */
  GatewayWatcher(HttpServerRequest request, Runnable left) {
    this.request = request;
    this.left = left;
  }

  HttpServerResponse response() {
    return request.response();
  }

  /** Replaces the listener that is called when the watcher is gone. */
  void whenGone(Runnable heard) {
    HttpServerResponse response = response();
    response.exceptionHandler(_ -> go(heard));
    response.closeHandler(_ -> go(heard));
    response.endHandler(_ -> go(heard));
  }

  private void go(Runnable heard) {
    if (!gone) {
      gone = true;
      heard.run();
      left.run();
    }
  }

  boolean isGone() {
    return gone || response().ended() || response().closed();
  }

  /** Ends the response; the browser reconnects with the last id that it received. */
  void end() {
    if (!isGone()) {
      var _ = response().end();
    }
  }

  /** Ends the response without waiting for unread data. */
  void cutOff() {
    RequestAborter.cutOff(request);
  }
}
