package io.seatkeeper.server.route;

import io.vertx.core.http.HttpServerRequest;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Decides who sees an event's pages. */
@FunctionalInterface
public interface PageAudience {
  PageAudience EVERYBODY = (_, _) -> CompletableFuture.completedStage(Access.PUBLIC);

  /** How a page is served to one visitor. */
  enum Access {
    /** As to everybody. */
    PUBLIC,
    /** As a draft's preview, which no cache may keep. */
    PRIVATE,
    /** As the page of an unknown event. */
    HIDDEN
  }

  /** Must not block. */
  CompletionStage<Access> accessOf(HttpServerRequest request, String event);
}
