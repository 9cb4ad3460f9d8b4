package io.seatkeeper.server.pipeline;

import io.seatkeeper.server.overload.AdmissionQueue;
import io.seatkeeper.server.requests.EventLoopMailbox;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpServerRequest;
import org.jspecify.annotations.Nullable;

/** Receives HTTP requests from the listeners. */
public interface RequestListener {
  Handler<HttpServerRequest> handlerFor(EventLoopMailbox loop);

  /** Times out slow requests; called periodically on the loop. */
  void timeOutRequests(EventLoopMailbox loop);

  /** Returns null if a fixed admission rate is configured. */
  @Nullable AdmissionQueue newAdmissionQueue(EventLoopMailbox loop);

  void rejectMalformed(HttpServerRequest request);
}
