package io.seatkeeper.server.livefeed;

import io.seatkeeper.core.outcome.Change.EventChanged;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.requests.RequestAborter;
import io.seatkeeper.server.route.CacheHeaders;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Streams an event's changes as server-sent events: first {@code snapshot}, then {@code changes};
 * {@code resync} and another {@code snapshot} if a watcher's messages had to be dropped; {@code
 * heartbeat} when idle; and announcements, such as the sale's status, after each snapshot and
 * whenever they change.
 *
 * <p>Each message's id is a causal token. A watcher that reconnects with its last one gets the
 * missed changes from the audit log. A slow reader is never waited for. Safe for concurrent use.
 */
public final class LiveFeed implements AutoCloseable {
  /** The header of a gateway's request for a feed that it may send to many. */
  public static final String SHARED = "seatkeeper-shared-feed";

  /** The header in which a gateway says how many watch an event there. */
  public static final String WATCHING = "seatkeeper-watching";

  /** A watcher that waits longer to read the audit log gets the shared full map instead. */
  private static final long RESUME_TIMEOUT_MILLIS = 2_000;

  private final TimeSource time;
  private final ShardRouter router;
  private final EncodedSeatMapCache cache;
  private final Executor executor;
  private final LiveFeedLimits limits;
  private final LiveCounters counters = new LiveCounters();
  private final ShardRouter.PerShard<ShardFeed> feeds;

  /** Limits concurrent reads of audit logs: all watchers reconnect together after a node fails. */
  private final Semaphore resumptions =
      new Semaphore(Math.max(1, Runtime.getRuntime().availableProcessors() / 2));

  /**
   * Creates a feed of every shard's events.
   *
   * @param executor reads the state and the audit logs; its threads may block
   */
  public LiveFeed(
      ShardRouter router,
      EncodedSeatMapCache cache,
      Executor executor,
      LiveFeedLimits limits,
      List<LiveAnnouncement> announcements,
      TimeSource time) {
    this.time = time;
    this.router = router;
    this.cache = cache;
    this.executor = executor;
    this.limits = limits;
    this.feeds =
        router.attach(
            shard ->
                new ShardFeed(
                    shard,
                    limits,
                    counters,
                    announcements,
                    event -> onEventMoved(shard, event),
                    time),
            ShardFeed::close);
  }

  /**
   * Disconnects the watchers on the event's previous shard, so that they reconnect to the new one.
   */
  private void onEventMoved(Shard destination, EventChanged event) {
    cache.evict(event.detail());
    for (ShardFeed feed : feeds.all()) {
      if (!feed.shard().equals(destination)) {
        feed.onEventMoved(event.event());
      }
    }
  }

  public int watchers(int event) {
    return feeds.all().stream().mapToInt(feed -> feed.watchers(event)).sum();
  }

  /** The maximum staleness of this node's view of an event; above 0 if the node is cut off. */
  public long ageMillis(String event) {
    return feedOf(event).ageMillis();
  }

  public LiveCounters counters() {
    return counters;
  }

  /**
   * Streams an event's changes until either side ends it. Called on the request's event loop.
   *
   * @param event the event's key
   * @param lastEventId the id of the last message the caller has seen; null for none
   * @param opener supplies the response; called once, and only if it will be used
   * @return completes on the event loop once the response has begun; fails, with nothing written,
   *     with {@link TooManyWatchersException}, {@link EventUnknownException} or what {@link
   *     Shard#read} throws
   */
  public Future<Void> watch(
      String event,
      @Nullable String lastEventId,
      HttpServerRequest request,
      Supplier<HttpServerResponse> opener) {
    Context context = Vertx.currentContext();
    if (counters.watching.incrementAndGet() > limits.watchers()) {
      counters.watching.decrementAndGet();
      counters.rejected.increment();
      return Future.failedFuture(new TooManyWatchersException(limits.watchers()));
    }
    Promise<Void> start = Promise.promise();
    executor.execute(() -> {
      try {
        ShardFeed feed = feedOf(event);
        EventSubscribers channel = feed.subscribe(event);
        context.runOnContext(_ -> {
          if (channel == null) {
            counters.watching.decrementAndGet();
            start.fail(new EventUnknownException(event));
          } else {
            startStream(
                new PendingWatcher(feed, channel, event, lastEventId, context), request, opener);
            start.complete();
          }
        });
      } catch (RuntimeException e) {
        counters.watching.decrementAndGet();
        context.runOnContext(_ -> start.fail(e));
      }
    });
    return start.future();
  }

  private ShardFeed feedOf(String event) {
    Shard shard = EncodedSeatMapCache.shardOf(router, event);
    for (ShardFeed feed : feeds.all()) {
      if (feed.shard().equals(shard)) {
        return feed;
      }
    }
    throw new IllegalStateException("the shard does not belong to the router");
  }

  /** A watcher whose response has not begun yet. */
  private record PendingWatcher(
      ShardFeed feed,
      EventSubscribers channel,
      String event,
      @Nullable String lastEventId,
      Context context) {}

  private void startStream(
      PendingWatcher opening, HttpServerRequest request, Supplier<HttpServerResponse> opener) {
    HttpServerResponse response = opener.get();
    EventSubscribers channel = opening.channel();
    if (response.closed()) {
      unsubscribe(opening);
      return;
    }
    LiveFeedWatcher watcher =
        new LiveFeedWatcher(
            opening.context(),
            response,
            channel.event(),
            () -> cache.readFresh(opening.event()),
            opening.feed()::ageMillis,
            initialMessages(channel, request),
            () -> RequestAborter.abortStalled(request),
            limits,
            counters,
            time);
    EventSubscribers.Group group = channel.addWatcher(opening.context(), watcher);
    Runnable leave =
        once(() -> {
          watcher.onDisconnected();
          channel.removeWatcher(group, watcher);
          unsubscribe(opening);
        });
    response.exceptionHandler(_ -> leave.run());
    response.closeHandler(_ -> leave.run());
    response.endHandler(_ -> leave.run());
    response
        .setChunked(true)
        .putHeader(HttpHeaders.CONTENT_TYPE, "text/event-stream")
        .putHeader(HttpHeaders.CACHE_CONTROL, CacheHeaders.NEVER)
        .putHeader("x-accel-buffering", "no");
    response.write(SseMessages.OPENING);
    String lastEventId = opening.lastEventId();
    if (lastEventId == null) {
      watcher.startWithFullMap();
    } else {
      executor.execute(() -> {
        EncodedChanges replay = readMissedChanges(opening.feed().shard(), channel, lastEventId);
        opening.context().runOnContext(_ -> watcher.resume(replay));
      });
    }
  }

  /** A gateway also gets a marker once it has enough to share the stream with further clients. */
  private static LongFunction<List<Buffer>> initialMessages(
      EventSubscribers channel, HttpServerRequest request) {
    if (!request.headers().contains(SHARED)) {
      return _ -> channel.announcements().initialMessages();
    }
    return version -> {
      List<Buffer> greeting = channel.announcements().initialMessages();
      greeting.add(SseMessages.caughtUpMarker(version));
      return greeting;
    };
  }

  private void unsubscribe(PendingWatcher opening) {
    opening.feed().unsubscribe(opening.channel());
    counters.watching.decrementAndGet();
  }

  private @Nullable EncodedChanges readMissedChanges(
      Shard shard, EventSubscribers channel, String lastEventId) {
    try {
      if (!resumptions.tryAcquire(RESUME_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)) {
        return null;
      }
      try {
        return MissedChangesReader.read(shard, channel, lastEventId, limits.resumeChanges());
      } finally {
        resumptions.release();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return null;
    } catch (RuntimeException e) {
      return null;
    }
  }

  /** Several close handlers may fire, all on the same event loop. */
  private static Runnable once(Runnable action) {
    return new Runnable() {
      private boolean done;

      @Override
      public void run() {
        if (!done) {
          done = true;
          action.run();
        }
      }
    };
  }

  /** Ends every stream and stops. */
  @Override
  public void close() {
    feeds.close();
  }
}
