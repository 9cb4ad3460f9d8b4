package io.seatkeeper.server.gateway;

import io.vertx.core.http.HttpClientResponse;

/**
 * A streaming response from a data node.
 *
 * @param released hears once that the data node has nothing to do with it any more
 */
record UpstreamStream(HttpClientResponse answer, Runnable released) {
  /** Cancels the upstream request. */
  void drop() {
    answer.handler(_ -> {});
    answer.endHandler(_ -> {});
    answer.exceptionHandler(_ -> {});
    var _ = answer.request().reset();
    released.run();
  }
}
