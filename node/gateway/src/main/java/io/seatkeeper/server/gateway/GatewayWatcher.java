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

  /** Where it stands among those who share the feed. */
  int place;

  /** Since when nothing could be sent because nothing is read; 0 when something can. */
  long fullSinceNanos;

  /**
   * Who sent a request that is being answered.
   *
   * @param left hears once that nobody watches there any more
   */
  GatewayWatcher(HttpServerRequest request, Runnable left) {
    this.request = request;
    this.left = left;
  }

  HttpServerResponse response() {
    return request.response();
  }

  /** Has somebody, and nobody else from now on, hear when nobody watches there any more. */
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

  /** Ends the answer; the browser comes back with the last id it has seen. */
  void end() {
    if (!isGone()) {
      var _ = response().end();
    }
  }

  /** Ends the answer without waiting for what was not read. */
  void cutOff() {
    RequestAborter.cutOff(request);
  }
}
