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
  private boolean finished;

  CatchUpFeed(
      FeedMultiplexer feedMultiplexer,
      String event,
      GatewayWatcher gatewayWatcher,
      UpstreamStream upstreamStream) {
    this.feedMultiplexer = feedMultiplexer;
    this.event = event;
    this.gatewayWatcher = gatewayWatcher;
    this.upstreamStream = upstreamStream;
    this.pump =
        new ResponsePump(upstreamStream.response(), gatewayWatcher.response(), this::onChunk);
  }

  void start() {
    gatewayWatcher.setCloseListener(this::onWatcherGone);
    pump.start(_ -> onUpstreamEnded());
  }

  private void onWatcherGone() {
    if (!finished) {
      finished = true;
      pump.stop();
      upstreamStream.cancel();
    }
  }

  private void onUpstreamEnded() {
    finished = true;
    upstreamStream.released().run();
    gatewayWatcher.end();
  }

  private void onChunk(Buffer piece) {
    int end = 0;
    while (end >= 0) {
      end = parser.readToMessageEnd(piece, end);
    }
    if (!tryJoinSharedFeed()) {
      feedMultiplexer.deferJoin(event, this);
    }
  }

  /** Joins the event's shared feed, or starts it; false if that is not possible yet. */
  boolean tryJoinSharedFeed() {
    if (finished) {
      return true;
    }
    if (!parser.isBetweenMessages() || parser.version() < 0) {
      return false;
    }
    SharedFeed sharedFeed = feedMultiplexer.sharedFeedOf(event);
    if (sharedFeed != null && !sharedFeed.join(gatewayWatcher, parser.version())) {
      return false;
    }
    finished = true;
    pump.stop();
    if (sharedFeed == null) {
      feedMultiplexer.startSharedFeed(event, upstreamStream, parser, gatewayWatcher);
    } else {
      upstreamStream.cancel();
    }
    return true;
  }
}
