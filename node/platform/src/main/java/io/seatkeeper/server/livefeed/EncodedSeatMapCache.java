package io.seatkeeper.server.livefeed;

import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.CausalToken;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.replication.ShardStatus;
import io.seatkeeper.replication.time.TimeSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Caches the full maps of events, encoded once for all callers.
 *
 * <p>Each event's map is refreshed at most every {@value #PAUSE_MILLIS} ms, by one thread however
 * many callers are waiting, and only bytes are copied under the shard's lock. An unchanged event is
 * not copied at all. Safe for concurrent use.
 */
public final class EncodedSeatMapCache {
  /** The maximum age of a map that is served without reading the shard. */
  public static final int PAUSE_MILLIS = 20;

  /** The cache's capacity; the least recently used map is evicted. */
  public static final int MAX_EVENTS = 256;

  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(PAUSE_MILLIS);

  private final ShardRouter router;
  private final Executor executor;
  private final LongSupplier nanoTime;
  private final Map<String, Entry> entries = new ConcurrentHashMap<>();

  /**
   * Maps of the events of these shards.
   *
   * @param executor where maps are taken and encoded; its threads may wait
   */
  public EncodedSeatMapCache(ShardRouter router, Executor executor, TimeSource time) {
    this(router, executor, time::nanos);
  }

  EncodedSeatMapCache(ShardRouter router, Executor executor, LongSupplier nanoTime) {
    this.router = router;
    this.executor = executor;
    this.nanoTime = nanoTime;
  }

  /**
   * A map together with the time at which it was known to be up to date.
   *
   * @param index a log index whose state the map shows
   * @param takenNanos when, by the clock of {@link System#nanoTime()}
   */
  public record CachedMap(EncodedSeatMap map, long index, long takenNanos) {
    /** The map's maximum age at a reading of {@link System#nanoTime()}. */
    public long ageMillis(long nowNanos) {
      return Math.max(0, TimeUnit.NANOSECONDS.toMillis(nowNanos - takenNanos));
    }
  }

  /**
   * Returns an event's map.
   *
   * @param token a position that this node has reached and the map must include; null for any
   * @return completes on some other thread; exceptionally with {@link EventUnknownException}, or
   *     with what {@link Shard#read} throws
   */
  public CompletableFuture<CachedMap> read(String event, @Nullable CausalToken token) {
    Entry entry = entry(event);
    return entry.read(
        token != null && token.group().equals(entry.shard.name()) ? token.index() : 0);
  }

  /** An event's map that was taken after this call. */
  public CompletableFuture<CachedMap> readFresh(String event) {
    return entry(event).readFresh();
  }

  /** The shard that has an event; any, when none has it. */
  static Shard shardOf(ShardRouter router, String event) {
    List<Shard> shards = router.eventShards();
    Shard owner = shards.size() == 1 ? null : router.shardWithEvent(event);
    return owner == null ? shards.getFirst() : owner;
  }

  /** Called when the event has moved to another shard. */
  void evict(String event) {
    entries.remove(event);
  }

  int size() {
    return entries.size();
  }

  private Entry entry(String event) {
    Entry cacheEntry = entries.get(event);
    if (cacheEntry != null) {
      return cacheEntry;
    }
    if (entries.size() >= MAX_EVENTS) {
      evictOldest();
    }
    return entries.computeIfAbsent(event, key -> new Entry(key, shardOf(router, key)));
  }

  private void evictOldest() {
    long now = nanoTime.getAsLong();
    Entry oldest = null;
    for (Entry entry : entries.values()) {
      if (oldest == null || now - entry.usedNanos > now - oldest.usedNanos) {
        oldest = entry;
      }
    }
    if (oldest != null) {
      entries.remove(oldest.key, oldest);
    }
  }

  /** One event's map and its pending refreshes. */
  private final class Entry {
    private final String key;
    private final Shard shard;
    private volatile long usedNanos = nanoTime.getAsLong();
    private @Nullable CachedMap current;
    private @Nullable Flight flight;
    private @Nullable Flight next;

    /** One refresh, shared by all callers that wait for it. */
    private static final class Flight {
      private final CompletableFuture<CachedMap> reading = new CompletableFuture<>();
      private boolean hasStarted;
    }

    Entry(String key, Shard shard) {
      this.key = key;
      this.shard = shard;
    }

    synchronized CompletableFuture<CachedMap> read(long minIndex) {
      usedNanos = nanoTime.getAsLong();
      CachedMap cachedMap = current;
      if (cachedMap != null
          && cachedMap.index() >= minIndex
          && usedNanos - cachedMap.takenNanos() < PAUSE_NANOS) {
        return CompletableFuture.completedFuture(cachedMap);
      }
      Flight activeFlight = flight;
      if (activeFlight == null) {
        return startRefresh().reading;
      }
      return activeFlight.reading.thenCompose(reading ->
          reading.index() >= minIndex ? CompletableFuture.completedFuture(reading) : readFresh());
    }

    synchronized CompletableFuture<CachedMap> readFresh() {
      usedNanos = nanoTime.getAsLong();
      Flight activeFlight = flight;
      if (activeFlight == null) {
        return startRefresh().reading;
      }
      if (!activeFlight.hasStarted) {
        return activeFlight.reading;
      }
      Flight nextFlight = next;
      if (nextFlight == null) {
        nextFlight = new Flight();
        next = nextFlight;
      }
      return nextFlight.reading;
    }

    private synchronized Flight startRefresh() {
      Flight newFlight = new Flight();
      executor.execute(() -> runRefresh(newFlight));
      flight = newFlight;
      return newFlight;
    }

    private void runRefresh(Flight refresh) {
      CachedMap before = awaitRefreshInterval(refresh);
      CachedMap newMap = null;
      Throwable failure = null;
      try {
        newMap = loadMap(before);
      } catch (RuntimeException | Error e) {
        failure = e;
      }
      synchronized (this) {
        current = newMap;
        flight = next;
        next = null;
        Flight nextFlight = flight;
        if (nextFlight != null) {
          executor.execute(() -> runRefresh(nextFlight));
        }
      }
      if (newMap == null) {
        entries.remove(key, this);
        refresh.reading.completeExceptionally(
            failure == null ? new EventUnknownException(key) : failure);
      } else {
        refresh.reading.complete(newMap);
      }
    }

    /** Waits until the last map is old enough; later fresh reads need the next refresh. */
    private @Nullable CachedMap awaitRefreshInterval(Flight refresh) {
      CachedMap last;
      synchronized (this) {
        last = current;
      }
      if (last != null) {
        long wait = last.takenNanos() + PAUSE_NANOS - nanoTime.getAsLong();
        while (wait > 0) {
          LockSupport.parkNanos(wait);
          wait = last.takenNanos() + PAUSE_NANOS - nanoTime.getAsLong();
        }
      }
      synchronized (this) {
        refresh.hasStarted = true;
        return current;
      }
    }

    private @Nullable CachedMap loadMap(@Nullable CachedMap before) {
      long now = nanoTime.getAsLong();
      EncodedSeatMap oldMap = before == null ? null : before.map();
      ShardRead look = shard.read(view -> copyIfChanged(view, oldMap));
      if (look == null) {
        return null;
      }
      EventMapSnapshot copy = look.copy();
      if (copy != null) {
        ShardStatus status = shard.status();
        CausalToken token =
            new CausalToken(status.incarnation(), status.group(), status.epoch(), copy.index());
        return new CachedMap(new EncodedSeatMap(copy, token), copy.index(), now);
      }
      return oldMap == null ? null : new CachedMap(oldMap, look.index(), now);
    }

    private @Nullable ShardRead copyIfChanged(ShardView view, @Nullable EncodedSeatMap oldMap) {
      EventView event = view.eventByKey(key);
      if (event == null) {
        return null;
      }
      boolean same =
          oldMap != null && oldMap.event() == event.event() && oldMap.version() == event.version();
      return new ShardRead(view.index(), same ? null : new EventMapSnapshot(view.index(), event));
    }
  }

  /**
   * The result of reading the shard.
   *
   * @param copy null if the event is unchanged
   */
  private record ShardRead(long index, @Nullable EventMapSnapshot copy) {}
}
