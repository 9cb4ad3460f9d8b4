package io.seatkeeper.server.gateway;

import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.live.LiveBounds;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * One event's feed, which a data node sends once for all who watch the event at one event loop.
 *
 * <p>Its last messages are kept: for who joins, and for who reads slowly. Who is further behind
 * than that has to come back, and is never waited for. The more watch, the longer it pauses, so
 * that what is written each second stays bounded.
 */
final class SharedFeed {
  private static final long PAUSE_NANOS_AN_ONLOOKER = 50_000;
  private static final long LAG_NANOS =
      TimeUnit.MILLISECONDS.toNanos(LiveBounds.DEFAULT.lagMillis());

  /** How soon it looks again whether somebody reads on. */
  private static final long LOOK_AGAIN_MILLIS = 500;

  /** So many are written to before the loop turns to others. */
  private static final int MOST_A_TURN = 256;

  private final TimeSource time;
  private final Vertx vertx;
  private final Source source;
  private final FeedReader reader;
  private final Runnable ended;
  private final RecentMessages recent;
  private final List<Onlooker> onlookers = new ArrayList<>();
  private final Set<OwnFeed> waiting = new LinkedHashSet<>();
  private Buffer begun = Buffer.buffer();
  private boolean sending;
  private boolean lookingAgain;
  private long sentNanos;
  private boolean over;

  /**
   * A feed that goes on from where a reader is.
   *
   * @param ended hears once that nobody can join any more
   */
  SharedFeed(Vertx vertx, Source source, FeedReader reader, Runnable ended, TimeSource time) {
    this.time = time;
    this.sentNanos = time.nanos();
    this.vertx = vertx;
    this.source = source;
    this.reader = reader;
    this.ended = ended;
    this.recent = new RecentMessages(reader.version());
  }

  void start(Onlooker first) {
    add(first);
    source.answer().handler(this::take);
    source.answer().endHandler(_ -> lost());
    source.answer().exceptionHandler(_ -> lost());
  }

  /** Takes an onlooker in who knows the event up to a version; false when it is not known here. */
  boolean join(Onlooker onlooker, long version) {
    long next = recent.after(version, time.nanos());
    if (next < 0) {
      return false;
    }
    onlooker.next = next;
    add(onlooker);
    send(onlooker);
    sendSoon();
    return true;
  }

  void waits(OwnFeed early) {
    waiting.add(early);
  }

  private void add(Onlooker onlooker) {
    onlooker.place = onlookers.size();
    onlookers.add(onlooker);
    onlooker.whenGone(() -> remove(onlooker));
  }

  private void remove(Onlooker onlooker) {
    Onlooker last = onlookers.removeLast();
    if (last != onlooker) {
      onlookers.set(onlooker.place, last);
      last.place = onlooker.place;
    }
    if (onlookers.isEmpty() && !over) {
      over = true;
      ended.run();
      source.drop();
    }
  }

  /** The data node is lost or has ended the feed: all come back with the last id they have seen. */
  private void lost() {
    if (over) {
      return;
    }
    over = true;
    ended.run();
    source.released().run();
    for (Onlooker onlooker : List.copyOf(onlookers)) {
      send(onlooker);
      onlooker.end();
    }
  }

  private void take(Buffer piece) {
    int start = 0;
    int end = reader.next(piece, 0);
    while (end >= 0) {
      recent.add(begun.appendBuffer(piece, start, end - start), reader.version(), time.nanos());
      begun = Buffer.buffer();
      start = end;
      end = reader.next(piece, start);
    }
    begun.appendBuffer(piece, start, piece.length() - start);
    if (start > 0) {
      waiting.removeIf(OwnFeed::join);
      sendSoon();
    }
  }

  /** Sends what has come to everybody, after a pause that is the longer the more they are. */
  private void sendSoon() {
    if (sending || over) {
      return;
    }
    sending = true;
    long dueNanos = sentNanos + onlookers.size() * PAUSE_NANOS_AN_ONLOOKER;
    long millis = TimeUnit.NANOSECONDS.toMillis(dueNanos - time.nanos());
    vertx.setTimer(Math.max(1, millis), _ -> sendTo(onlookers.size(), recent.end()));
  }

  /** Sends to those who stand before a place, the last ones first: those who go leave no gap. */
  private void sendTo(int places, long end) {
    int rest = Math.max(0, places - MOST_A_TURN);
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

  private void send(Onlooker onlooker) {
    if (onlooker.next == recent.end() || onlooker.isGone()) {
      return;
    }
    if (onlooker.response().writeQueueFull()) {
      lags(onlooker);
    } else if (recent.has(onlooker.next)) {
      onlooker.fullSinceNanos = 0;
      var _ = onlooker.response().write(recent.from(onlooker.next));
      onlooker.next = recent.end();
    } else {
      onlooker.end();
    }
  }

  private void lags(Onlooker onlooker) {
    long nowNanos = time.nanos();
    if (onlooker.fullSinceNanos == 0) {
      onlooker.fullSinceNanos = nowNanos;
    } else if (nowNanos - onlooker.fullSinceNanos > LAG_NANOS) {
      onlooker.cutOff();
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
