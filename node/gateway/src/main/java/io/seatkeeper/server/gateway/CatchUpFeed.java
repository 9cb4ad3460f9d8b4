package io.seatkeeper.server.gateway;

import io.vertx.core.buffer.Buffer;

/**
 * The feed from a data node to a single watcher: a full map, or the changes they missed. Once
 * caught up, the watcher moves to the event's shared feed, which saves the data node one stream.
 */
final class CatchUpFeed {
  private final FeedMultiplexer feedMultiplexer;
  private final String event;
  private final GatewayWatcher gatewayWatcher;
  private final UpstreamStream upstreamStream;
  private final FeedStreamParser parser = new FeedStreamParser();
  private final ResponsePump pump;
  private boolean over;

  CatchUpFeed(
      FeedMultiplexer feedMultiplexer,
      String event,
      GatewayWatcher gatewayWatcher,
      UpstreamStream upstreamStream) {
    this.feedMultiplexer = feedMultiplexer;
    this.event = event;
    this.gatewayWatcher = gatewayWatcher;
    this.upstreamStream = upstreamStream;
    this.pump = new ResponsePump(upstreamStream.answer(), gatewayWatcher.response(), this::read);
  }

  void start() {
    gatewayWatcher.whenGone(this::leave);
    pump.start(_ -> lost());
  }

  private void leave() {
    if (!over) {
      over = true;
      pump.stop();
      upstreamStream.drop();
    }
  }

  private void lost() {
    over = true;
    upstreamStream.released().run();
    gatewayWatcher.end();
  }

  private void read(Buffer piece) {
    int end = 0;
    while (end >= 0) {
      end = parser.next(piece, end);
    }
    if (!join()) {
      feedMultiplexer.waits(event, this);
    }
  }

  /** Joins the event's shared feed, or starts it; false if that is not possible yet. */
  boolean join() {
    if (over) {
      return true;
    }
    if (!parser.isBetween() || parser.version() < 0) {
      return false;
    }
    SharedFeed shared = feedMultiplexer.of(event);
    if (shared != null && !shared.join(gatewayWatcher, parser.version())) {
      return false;
    }
    over = true;
    pump.stop();
    if (shared == null) {
      feedMultiplexer.share(event, upstreamStream, parser, gatewayWatcher);
    } else {
      upstreamStream.drop();
    }
    return true;
  }
}
