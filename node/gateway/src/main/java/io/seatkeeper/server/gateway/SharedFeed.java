package io.seatkeeper.server.gateway;

import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.livefeed.LiveFeedLimits;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * One event's feed, sent once by a data node for all its watchers on one event loop.
 *
 * <p>Recent messages are kept for new watchers and slow readers. A watcher that falls further
 * behind must reconnect and is never waited for. The pause between writes grows with the number of
 * watchers, which bounds the output per second.
 */
final class SharedFeed {
  private static final long PAUSE_NANOS_PER_WATCHER = 50_000;
  private static final long LAG_NANOS =
      TimeUnit.MILLISECONDS.toNanos(LiveFeedLimits.DEFAULT.lagMillis());

  /** The delay before a watcher with a full write queue is checked again. */
  private static final long RECHECK_MILLIS = 500;

  /** Watchers written to before the feed yields the event loop. */
  private static final int MAX_A_TURN = 256;

  private final TimeSource time;
  private final Vertx vertx;
  private final UpstreamStream upstreamStream;
  private final FeedStreamParser parser;
  private final Runnable ended;
  private final RecentMessages recent;
  private final List<GatewayWatcher> watchers = new ArrayList<>();
  private final Set<CatchUpFeed> waiting = new LinkedHashSet<>();
  private Buffer partialMessage = Buffer.buffer();
  private boolean sending;
  private boolean recheckScheduled;
  private long sentNanos;
  private boolean finished;

  /**
   * Continues a feed from a parser's position.
   *
   * @param ended called once when no more watchers can join
   */
  SharedFeed(
      Vertx vertx,
      UpstreamStream upstreamStream,
      FeedStreamParser parser,
      Runnable ended,
      TimeSource time) {
    this.time = time;
    this.sentNanos = time.nanos();
    this.vertx = vertx;
    this.upstreamStream = upstreamStream;
    this.parser = parser;
    this.ended = ended;
    this.recent = new RecentMessages(parser.version());
  }

  void start(GatewayWatcher first) {
    add(first);
    upstreamStream.response().handler(this::onChunk);
    upstreamStream.response().endHandler(_ -> onUpstreamEnded());
    upstreamStream.response().exceptionHandler(_ -> onUpstreamEnded());
  }

  /** Adds a watcher at an event version; false if that version is not buffered. */
  boolean join(GatewayWatcher gatewayWatcher, long version) {
    long next = recent.firstAfterVersion(version, time.nanos());
    if (next < 0) {
      return false;
    }
    gatewayWatcher.nextMessage = next;
    add(gatewayWatcher);
    send(gatewayWatcher);
    scheduleSend();
    return true;
  }

  void deferJoin(CatchUpFeed feed) {
    waiting.add(feed);
  }

  private void add(GatewayWatcher gatewayWatcher) {
    gatewayWatcher.index = watchers.size();
    watchers.add(gatewayWatcher);
    gatewayWatcher.setCloseListener(() -> remove(gatewayWatcher));
  }

  private void remove(GatewayWatcher gatewayWatcher) {
    GatewayWatcher last = watchers.removeLast();
    if (last != gatewayWatcher) {
      watchers.set(gatewayWatcher.index, last);
      last.index = gatewayWatcher.index;
    }
    if (watchers.isEmpty() && !finished) {
      finished = true;
      ended.run();
      upstreamStream.cancel();
    }
  }

  /** The data node is lost or has ended the feed. All watchers reconnect with their last id. */
  private void onUpstreamEnded() {
    if (finished) {
      return;
    }
    finished = true;
    ended.run();
    upstreamStream.released().run();
    for (GatewayWatcher gatewayWatcher : List.copyOf(watchers)) {
      send(gatewayWatcher);
      gatewayWatcher.end();
    }
  }

  private void onChunk(Buffer piece) {
    int start = 0;
    int end = parser.readToMessageEnd(piece, 0);
    while (end >= 0) {
      recent.add(
          partialMessage.appendBuffer(piece, start, end - start), parser.version(), time.nanos());
      partialMessage = Buffer.buffer();
      start = end;
      end = parser.readToMessageEnd(piece, start);
    }
    partialMessage.appendBuffer(piece, start, piece.length() - start);
    if (start > 0) {
      waiting.removeIf(CatchUpFeed::tryJoinSharedFeed);
      scheduleSend();
    }
  }

  /** Schedules a write to all watchers, after a pause that grows with their number. */
  private void scheduleSend() {
    if (sending || finished) {
      return;
    }
    sending = true;
    long dueNanos = sentNanos + watchers.size() * PAUSE_NANOS_PER_WATCHER;
    long millis = TimeUnit.NANOSECONDS.toMillis(dueNanos - time.nanos());
    vertx.setTimer(Math.max(1, millis), _ -> sendBatch(watchers.size(), recent.nextNumber()));
  }

  /** Writes to the watchers below an index, last first, so that removals skip none. */
  private void sendBatch(int places, long end) {
    int rest = Math.max(0, places - MAX_A_TURN);
    for (int place = places - 1; place >= rest; place--) {
      if (place < watchers.size()) {
        send(watchers.get(place));
      }
    }
    if (rest > 0) {
      vertx.runOnContext(_ -> sendBatch(rest, end));
      return;
    }
    sending = false;
    sentNanos = time.nanos();
    if (recent.nextNumber() > end) {
      scheduleSend();
    }
  }

  private void send(GatewayWatcher gatewayWatcher) {
    if (gatewayWatcher.nextMessage == recent.nextNumber() || gatewayWatcher.isClosed()) {
      return;
    }
    if (gatewayWatcher.response().writeQueueFull()) {
      handleSlowWatcher(gatewayWatcher);
    } else if (recent.isRetained(gatewayWatcher.nextMessage)) {
      gatewayWatcher.fullSinceNanos = 0;
      var _ = gatewayWatcher.response().write(recent.textFrom(gatewayWatcher.nextMessage));
      gatewayWatcher.nextMessage = recent.nextNumber();
    } else {
      gatewayWatcher.end();
    }
  }

  private void handleSlowWatcher(GatewayWatcher gatewayWatcher) {
    long nowNanos = time.nanos();
    if (gatewayWatcher.fullSinceNanos == 0) {
      gatewayWatcher.fullSinceNanos = nowNanos;
    } else if (nowNanos - gatewayWatcher.fullSinceNanos > LAG_NANOS) {
      gatewayWatcher.abort();
      return;
    }
    if (!recheckScheduled) {
      recheckScheduled = true;
      vertx.setTimer(
          RECHECK_MILLIS,
          _ -> {
            recheckScheduled = false;
            scheduleSend();
          });
    }
  }
}
