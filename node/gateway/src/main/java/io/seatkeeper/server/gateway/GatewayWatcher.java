package io.seatkeeper.server.gateway;

import io.seatkeeper.server.requests.RequestAborter;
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
  long nextMessage;

  /** Its index among the shared feed's watchers. */
  int index;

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
  void setCloseListener(Runnable listener) {
    HttpServerResponse response = response();
    response.exceptionHandler(_ -> notifyClosed(listener));
    response.closeHandler(_ -> notifyClosed(listener));
    response.endHandler(_ -> notifyClosed(listener));
  }

  private void notifyClosed(Runnable listener) {
    if (!gone) {
      gone = true;
      listener.run();
      left.run();
    }
  }

  boolean isClosed() {
    return gone || response().ended() || response().closed();
  }

  /** Ends the response; the browser reconnects with the last id that it received. */
  void end() {
    if (!isClosed()) {
      var _ = response().end();
    }
  }

  /** Ends the response without waiting for unread data. */
  void abort() {
    RequestAborter.abortStalled(request);
  }
}
