package io.seatkeeper.server.gateway;

import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.live.LiveFeedLimits;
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
  private static final long PAUSE_NANOS_AN_ONLOOKER = 50_000;
  private static final long LAG_NANOS =
      TimeUnit.MILLISECONDS.toNanos(LiveFeedLimits.DEFAULT.lagMillis());

  /** The delay before a watcher with a full write queue is checked again. */
  private static final long LOOK_AGAIN_MILLIS = 500;

  /** Watchers written to before the feed yields the event loop. */
  private static final int MAX_A_TURN = 256;

  private final TimeSource time;
  private final Vertx vertx;
  private final UpstreamStream upstreamStream;
  private final FeedStreamParser parser;
  private final Runnable ended;
  private final RecentMessages recent;
  private final List<GatewayWatcher> onlookers = new ArrayList<>();
  private final Set<CatchUpFeed> waiting = new LinkedHashSet<>();
  private Buffer begun = Buffer.buffer();
  private boolean sending;
  private boolean lookingAgain;
  private long sentNanos;
  private boolean over;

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
    upstreamStream.answer().handler(this::take);
    upstreamStream.answer().endHandler(_ -> lost());
    upstreamStream.answer().exceptionHandler(_ -> lost());
  }

  /** Adds a watcher at an event version; false if that version is not buffered. */
  boolean join(GatewayWatcher gatewayWatcher, long version) {
    long next = recent.after(version, time.nanos());
    if (next < 0) {
      return false;
    }
    gatewayWatcher.next = next;
    add(gatewayWatcher);
    send(gatewayWatcher);
    sendSoon();
    return true;
  }

  void waits(CatchUpFeed early) {
    waiting.add(early);
  }

  private void add(GatewayWatcher gatewayWatcher) {
    gatewayWatcher.place = onlookers.size();
    onlookers.add(gatewayWatcher);
    gatewayWatcher.whenGone(() -> remove(gatewayWatcher));
  }

  private void remove(GatewayWatcher gatewayWatcher) {
    GatewayWatcher last = onlookers.removeLast();
    if (last != gatewayWatcher) {
      onlookers.set(gatewayWatcher.place, last);
      last.place = gatewayWatcher.place;
    }
    if (onlookers.isEmpty() && !over) {
      over = true;
      ended.run();
      upstreamStream.drop();
    }
  }

  /** The data node is lost or has ended the feed. All watchers reconnect with their last id. */
  private void lost() {
    if (over) {
      return;
    }
    over = true;
    ended.run();
    upstreamStream.released().run();
    for (GatewayWatcher gatewayWatcher : List.copyOf(onlookers)) {
      send(gatewayWatcher);
      gatewayWatcher.end();
    }
  }

  private void take(Buffer piece) {
    int start = 0;
    int end = parser.next(piece, 0);
    while (end >= 0) {
      recent.add(begun.appendBuffer(piece, start, end - start), parser.version(), time.nanos());
      begun = Buffer.buffer();
      start = end;
      end = parser.next(piece, start);
    }
    begun.appendBuffer(piece, start, piece.length() - start);
    if (start > 0) {
      waiting.removeIf(CatchUpFeed::join);
      sendSoon();
    }
  }

  /** Schedules a write to all watchers, after a pause that grows with their number. */
  private void sendSoon() {
    if (sending || over) {
      return;
    }
    sending = true;
    long dueNanos = sentNanos + onlookers.size() * PAUSE_NANOS_AN_ONLOOKER;
    long millis = TimeUnit.NANOSECONDS.toMillis(dueNanos - time.nanos());
    vertx.setTimer(Math.max(1, millis), _ -> sendTo(onlookers.size(), recent.end()));
  }

  /** Writes to the watchers below an index, last first, so that removals skip none. */
  private void sendTo(int places, long end) {
    int rest = Math.max(0, places - MAX_A_TURN);
    for (int place = places - 1; place >= rest; place--) {
      if (place < onlookers.size()) {
        send(onlookers.get(place));
      }
    }
    if (rest > 0) {
      vertx.runOnContext(_ -> sendTo(rest, end));
      return;
    }
    sending = false;
    sentNanos = time.nanos();
    if (recent.end() > end) {
      sendSoon();
    }
  }

  private void send(GatewayWatcher gatewayWatcher) {
    if (gatewayWatcher.next == recent.end() || gatewayWatcher.isGone()) {
      return;
    }
    if (gatewayWatcher.response().writeQueueFull()) {
      lags(gatewayWatcher);
    } else if (recent.has(gatewayWatcher.next)) {
      gatewayWatcher.fullSinceNanos = 0;
      var _ = gatewayWatcher.response().write(recent.from(gatewayWatcher.next));
      gatewayWatcher.next = recent.end();
    } else {
      gatewayWatcher.end();
    }
  }

  private void lags(GatewayWatcher gatewayWatcher) {
    long nowNanos = time.nanos();
    if (gatewayWatcher.fullSinceNanos == 0) {
      gatewayWatcher.fullSinceNanos = nowNanos;
    } else if (nowNanos - gatewayWatcher.fullSinceNanos > LAG_NANOS) {
      gatewayWatcher.cutOff();
      return;
    }
    if (!lookingAgain) {
      lookingAgain = true;
      vertx.setTimer(
          LOOK_AGAIN_MILLIS,
          _ -> {
            lookingAgain = false;
            sendSoon();
          });
    }
  }
}
