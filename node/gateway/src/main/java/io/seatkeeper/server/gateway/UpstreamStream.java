package io.seatkeeper.server.gateway;

import io.vertx.core.http.HttpClientResponse;

/**
 * A streaming response from a data node.
 *
 * @param released hears once that the data node has nothing to do with it any more
 */
record UpstreamStream(HttpClientResponse response, Runnable released) {
  /** Cancels the upstream request. */
  void cancel() {
    response.handler(_ -> {});
    response.endHandler(_ -> {});
    response.exceptionHandler(_ -> {});
    var _ = response.request().reset();
    released.run();
  }
}
