package io.seatkeeper.server.livefeed;

import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.livefeed.EncodedSeatMapCache.CachedMap;
import io.vertx.core.Context;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One connection that watches an event. Confined to its event loop.
 *
 * <p>It has seen the event up to some version. A message that directly follows that version is
 * written. One that leaves a gap or finds the write queue full is dropped, and the watcher gets a
 * full map once its queue has drained. Nothing waits for it.
 */
final class LiveFeedWatcher {
  /** Messages kept while a whole map is on its way. */
  private static final int MAX_PENDING = 64;

  private static final int MIN_QUEUE_BYTES = 64 * 1024;

  private final TimeSource time;
  private final Context context;
  private final HttpServerResponse response;
  private final int event;
  private final Supplier<CompletableFuture<CachedMap>> freshMap;
  private final LongSupplier ageMillis;
  private final LongFunction<List<Buffer>> greeting;
  private final Runnable cutOff;
  private final LiveFeedLimits limits;
  private final LiveCounters counters;
  private final Deque<EncodedChanges> pending = new ArrayDeque<>();
  private State state = State.WAITING;
  private long version;
  private boolean pendingLost;
  private long lagsSinceNanos;

  private enum State {
    /** A map, or what it missed, is on its way. */
    WAITING,
    /** Gets every message. */
    LIVE,
    /** Does not read fast enough, and gets nothing until it has caught up. */
    LAGGING,
    GONE
  }

  /**
   * Creates a watcher that has seen nothing yet.
   *
   * @param ageMillis the maximum staleness of this node's state
   * @param greeting the messages that follow a map of a given version
   * @param cutOff closes the connection without waiting for unread data
   */
  LiveFeedWatcher(
      Context context,
      HttpServerResponse response,
      int event,
      Supplier<CompletableFuture<CachedMap>> freshMap,
      LongSupplier ageMillis,
      LongFunction<List<Buffer>> greeting,
      Runnable cutOff,
      LiveFeedLimits limits,
      LiveCounters counters,
      TimeSource time) {
    this.time = time;
    this.context = context;
    this.response = response;
    this.event = event;
    this.freshMap = freshMap;
    this.ageMillis = ageMillis;
    this.greeting = greeting;
    this.cutOff = cutOff;
    this.limits = limits;
    this.counters = counters;
  }

  void startWithFullMap() {
    requestMap(null);
  }

  /** Starts with the missed changes, or with a full map if they are null. */
  void resume(@Nullable EncodedChanges missedChanges) {
    if (state != State.WAITING) {
      return;
    }
    if (missedChanges == null || pendingLost) {
      resynchronise();
      return;
    }
    counters.resumed.increment();
    if (missedChanges.version() > missedChanges.from()) {
      write(missedChanges.message());
    }
    response.write(SseMessages.heartbeat(ageMillis.getAsLong()));
    goLive(missedChanges.version());
  }

  /** Takes the next message of the event. */
  void deliver(EncodedChanges batch) {
    switch (state) {
      case WAITING -> buffer(batch);
      case LIVE -> send(batch);
      case LAGGING, GONE -> {}
    }
  }

  /** Sends announcements if the watcher is live; otherwise they follow its next map. */
  void announce(List<Buffer> messages) {
    if (state == State.LIVE) {
      if (response.writeQueueFull()) {
        markLagging(time.nanos());
      } else {
        messages.forEach(this::write);
      }
    }
  }

  void onMessagesLost() {
    switch (state) {
      case WAITING -> {
        pending.clear();
        pendingLost = true;
      }
      case LIVE -> resynchronise();
      case LAGGING, GONE -> {}
    }
  }

  /**
   * Sends a heartbeat, or closes a connection that has lagged for too long.
   *
   * @param current whether the node is up to date; if not, nothing is sent and the map ages
   */
  void heartbeat(long nowNanos, boolean current) {
    if (state == State.LIVE) {
      if (response.writeQueueFull()) {
        markLagging(nowNanos);
      } else if (current) {
        response.write(SseMessages.HEARTBEAT);
      }
    } else if (state == State.LAGGING
        && nowNanos - lagsSinceNanos > limits.lagMillis() * 1_000_000) {
      counters.laggedOut.increment();
      state = State.GONE;
      cutOff.run();
    }
  }

  /** Ends the stream; the browser reconnects with the last id it has seen. */
  void end() {
    if (state != State.GONE) {
      state = State.GONE;
      if (!response.ended() && !response.closed()) {
        response.end();
      }
    }
  }

  void onDisconnected() {
    state = State.GONE;
    pending.clear();
  }

  private void buffer(EncodedChanges batch) {
    if (pending.size() >= MAX_PENDING) {
      pending.clear();
      pendingLost = true;
    }
    pending.add(batch);
  }

  private void send(EncodedChanges batch) {
    if (batch.version() <= version) {
      return;
    }
    if (batch.from() > version) {
      resynchronise();
      return;
    }
    if (response.writeQueueFull()) {
      markLagging(time.nanos());
      return;
    }
    write(batch.message());
    version = batch.version();
    if (batch.ended()) {
      end();
    }
  }

  private void markLagging(long nowNanos) {
    state = State.LAGGING;
    lagsSinceNanos = nowNanos;
    response.drainHandler(_ -> {
      if (state == State.LAGGING) {
        resynchronise();
      }
    });
  }

  private void resynchronise() {
    state = State.WAITING;
    pending.clear();
    pendingLost = false;
    counters.resynchronised.increment();
    requestMap(SseMessages.RESYNC);
  }

  private void requestMap(@Nullable Buffer announcement) {
    var _ =
        freshMap
            .get()
            .whenComplete((reading, failure) ->
                context.runOnContext(_ -> {
                  if (failure != null) {
                    end();
                  } else {
                    sendMap(reading, announcement);
                  }
                }));
  }

  private void sendMap(CachedMap reading, @Nullable Buffer announcement) {
    if (state != State.WAITING) {
      return;
    }
    EncodedSeatMap map = reading.map();
    if (map.event() != event) {
      end();
      return;
    }
    if (pendingLost) {
      resynchronise();
      return;
    }
    response.setWriteQueueMaxSize(Math.max(MIN_QUEUE_BYTES, 2 * map.jsonPrefix().length()));
    if (announcement != null) {
      write(announcement);
    }
    response.write(SseMessages.snapshotHead(map));
    response.write(map.jsonPrefix());
    long age = Math.max(reading.ageMillis(time.nanos()), ageMillis.getAsLong());
    write(SseMessages.snapshotTail(age));
    goLive(map.version());
  }

  private void goLive(long seenVersion) {
    version = seenVersion;
    state = State.LIVE;
    greeting.apply(seenVersion).forEach(this::write);
    while (state == State.LIVE && !pending.isEmpty()) {
      send(pending.remove());
    }
  }

  private void write(Buffer message) {
    counters.sent.increment();
    response.write(message);
  }
}
