package io.seatkeeper.server.gateway;

import io.seatkeeper.replication.time.TimeSource;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The live feeds of one event loop: one upstream feed per event, shared by all its watchers on that
 * loop.
 */
final class FeedMultiplexer {
  private final TimeSource time;
  private final Vertx vertx;
  private final Map<String, SharedFeed> shared = new HashMap<>();

  FeedMultiplexer(Vertx vertx, TimeSource time) {
    this.time = time;
    this.vertx = vertx;
  }

  /**
   * Streams a data node's feed to a new watcher.
   *
   * @param onRelease called once when the data node's stream is released
   * @param left called once when the watcher is gone
   */
  void addWatcher(
      HttpServerRequest request, HttpClientResponse upstream, Runnable onRelease, Runnable left) {
    GatewayWatcher gatewayWatcher = new GatewayWatcher(request, left);
    new CatchUpFeed(this, request.path(), gatewayWatcher, new UpstreamStream(upstream, onRelease))
        .start();
  }

  /** Returns null if the event has no shared feed. */
  @Nullable SharedFeed sharedFeedOf(String event) {
    return shared.get(event);
  }

  /** Turns one watcher's feed into the event's shared feed. */
  void startSharedFeed(
      String event, UpstreamStream upstreamStream, FeedStreamParser parser, GatewayWatcher first) {
    SharedFeed feed =
        new SharedFeed(vertx, upstreamStream, parser, () -> shared.remove(event), time);
    shared.put(event, feed);
    feed.start(first);
  }

  /** Retries a watcher's join after the shared feed's next message. */
  void deferJoin(String event, CatchUpFeed catchUpFeed) {
    SharedFeed feed = shared.get(event);
    if (feed != null) {
      feed.deferJoin(catchUpFeed);
    }
  }

  /** Ends feeds, each on its own event loop. */
  static void endAll(Map<HttpServerRequest, Context> openFeeds) {
    openFeeds.forEach((request, loop) ->
        loop.runOnContext(_ -> {
          HttpServerResponse feed = request.response();
          if (!feed.ended() && !feed.closed()) {
            var _ = feed.end();
          }
        }));
  }
}
