package io.seatkeeper.server.exchange;

import io.vertx.core.Handler;
import io.vertx.core.http.HttpServerRequest;
import org.jspecify.annotations.Nullable;

/** Receives HTTP requests from the listeners. */
public interface RequestListener {
  /** The handler of one event loop's requests. */
  Handler<HttpServerRequest> on(EventLoopMailbox loop);

  /** Gives up what takes too long; called now and then on the loop. */
  void sweep(EventLoopMailbox loop);

  /** Where a loop's callers wait who begin a purchase; null where a limit is configured. */
  @Nullable AdmissionQueue doorway(EventLoopMailbox loop);

  /** Answers what is no proper HTTP request. */
  void malformed(HttpServerRequest request);
}
