package io.seatkeeper.server.gateway;

import io.seatkeeper.replication.time.TimeSource;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpServerRequest;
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
   * Passes on what a data node answers somebody who wants to watch.
   *
   * @param released hears once that the data node has nothing to do with it any more
   * @param left hears once that nobody watches there any more
   */
  void begin(
      HttpServerRequest request, HttpClientResponse answer, Runnable released, Runnable left) {
    GatewayWatcher gatewayWatcher = new GatewayWatcher(request, left);
    new CatchUpFeed(this, request.path(), gatewayWatcher, new UpstreamStream(answer, released))
        .start();
  }

  /** The feed that others share already; null for none. */
  @Nullable SharedFeed of(String event) {
    return shared.get(event);
  }

  /** Has others join a feed that was one onlooker's own. */
  void share(
      String event, UpstreamStream upstreamStream, FeedStreamParser parser, GatewayWatcher first) {
    SharedFeed feed =
        new SharedFeed(vertx, upstreamStream, parser, () -> shared.remove(event), time);
    shared.put(event, feed);
    feed.start(first);
  }

  /** Has an onlooker who cannot join yet try again when the others were told more. */
  void waits(String event, CatchUpFeed early) {
    SharedFeed feed = shared.get(event);
    if (feed != null) {
      feed.waits(early);
    }
  }
}
