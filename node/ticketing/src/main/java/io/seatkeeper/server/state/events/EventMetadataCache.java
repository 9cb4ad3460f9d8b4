package io.seatkeeper.server.state.events;

import io.seatkeeper.core.outcome.Change;
import io.seatkeeper.core.outcome.Change.EventChanged;
import io.seatkeeper.core.outcome.Change.EventFact;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.ChangeListener;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardException;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.server.problem.ProblemException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A loading cache of event metadata by key, which the shards' changes keep up to date. */
final class EventMetadataCache implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(EventMetadataCache.class);

  private final ShardRouter shards;
  private final Function<String, EventMetadata> loader;
  private final Function<Shard, List<EventMetadata>> shardLoader;
  private final Map<String, EventMetadata> byKey = new ConcurrentHashMap<>();
  private final AtomicLong invalidations = new AtomicLong();
  private final Shard.Subscription subscription;

  EventMetadataCache(
      ShardRouter shards,
      Function<String, EventMetadata> loader,
      Function<Shard, List<EventMetadata>> shardLoader) {
    this.shards = shards;
    this.loader = loader;
    this.shardLoader = shardLoader;
    this.subscription = shards.subscribe(Invalidator::new);
    shards.eventShards().forEach(this::preloadShard);
  }

  @Nullable EventMetadata getIfPresent(String key) {
    return byKey.get(key);
  }

  /** May block. A load that overlaps an invalidation may be stale, so it is not cached. */
  EventMetadata getOrLoad(String key) {
    EventMetadata event = byKey.get(key);
    if (event != null) {
      return event;
    }
    long before = invalidations.get();
    EventMetadata metadata = loader.apply(key);
    storeIfCurrent(metadata, before);
    return metadata;
  }

  private synchronized boolean storeIfCurrent(EventMetadata metadata, long invalidationsBefore) {
    boolean current = invalidations.get() == invalidationsBefore;
    if (current) {
      byKey.put(metadata.key(), metadata);
    }
    return current;
  }

  /** Loads that are under way now will not be stored, so the caller can correct what is cached. */
  private synchronized void invalidateLoads() {
    invalidations.incrementAndGet();
  }

  void evict(EventMetadata event) {
    byKey.remove(event.key(), event);
  }

  void evictArchived() {
    byKey.values().stream()
        .collect(Collectors.groupingBy(EventMetadata::shard))
        .forEach((shard, events) ->
            shard
                .read(view -> events.stream().filter(event -> isArchived(view, event)).toList())
                .forEach(this::evict));
  }

  private static boolean isArchived(ShardView view, EventMetadata event) {
    EventView eventView = view.event(event.number());
    return eventView != null && eventView.archived();
  }

  void reloadAll() {
    invalidateLoads();
    byKey.clear();
    shards.eventShards().forEach(this::preloadShard);
  }

  private void preloadShard(Shard shard) {
    long before = invalidations.get();
    for (EventMetadata event : shardLoader.apply(shard)) {
      if (!storeIfCurrent(event, before)) {
        tryLoad(event.key());
      }
    }
  }

  private final class Invalidator implements ChangeListener {
    private final Shard shard;

    Invalidator(Shard shard) {
      this.shard = shard;
    }

    @Override
    public void onEntry(long index, long logMillis, long wallMillis, List<Change> changes) {
      applyChanges(shard, changes);
    }

    @Override
    public void onReplaced(long index) {
      invalidateLoads();
      byKey.values().removeIf(event -> event.shard().equals(shard));
      Thread.ofVirtual().start(() -> preloadShard(shard));
    }
  }

  /** Runs on the apply thread, so it evicts at once but loads on other threads. */
  private void applyChanges(Shard shard, List<Change> changes) {
    for (Change change : changes) {
      if (change instanceof EventChanged event) {
        if (event.fact() == EventFact.DELETED || event.fact() == EventFact.MOVED_AWAY) {
          invalidateLoads();
          byKey.remove(event.detail());
        } else if (event.fact() == EventFact.MOVED_HERE || event.fact() == EventFact.BROUGHT_BACK) {
          invalidateLoads();
          byKey.remove(event.detail());
          Thread.ofVirtual().start(() -> tryLoad(event.detail()));
        } else if (event.fact() == EventFact.CHART_CHANGED) {
          // Commands built for the old chart stay valid, because objects keep their indexes.
          reload(shard, event.event());
        } else if (event.fact() == EventFact.CREATED) {
          Thread.ofVirtual().start(() -> tryLoad(event.detail()));
        } else if (event.fact() == EventFact.ROOM_CHANGED) {
          onWaitingRoomChanged(shard, event);
        } else if (event.fact() == EventFact.SALE_CHANGED) {
          onSaleChanged(shard, event);
        }
      }
    }
  }

  private void onSaleChanged(Shard shard, EventChanged change) {
    if (change.detail().equals("CLOSED") || change.detail().equals("STOPPED")) {
      // Drafts are closed and stopped too, so only the state can tell.
      reload(shard, change.event());
    } else {
      update(shard, change, event -> event.withDraft(change.detail().equals("DRAFT")));
    }
  }

  private void reload(Shard shard, int number) {
    invalidateLoads();
    for (EventMetadata event : byKey.values()) {
      if (event.number() == number && event.shard().equals(shard)) {
        evict(event);
        Thread.ofVirtual().start(() -> tryLoad(event.key()));
      }
    }
  }

  private void onWaitingRoomChanged(Shard shard, EventChanged change) {
    if (change.detail().equals("ON") || change.detail().equals("OFF")) {
      update(shard, change, event -> event.withWaitingRoom(change.detail().equals("ON")));
    }
  }

  /** Counts as an invalidation, because a concurrent load may have read the old value. */
  private void update(Shard shard, EventChanged change, UnaryOperator<EventMetadata> edit) {
    invalidateLoads();
    byKey.replaceAll((_, event) ->
        event.number() == change.event() && event.shard().equals(shard)
            ? edit.apply(event)
            : event);
  }

  @Nullable EventMetadata tryLoad(String key) {
    try {
      return getOrLoad(key);
    } catch (ProblemException | ShardException e) {
      LOG.debug("Could not preload event {}: {}", key, e.getMessage());
      return null;
    }
  }

  @Override
  public void close() {
    subscription.close();
  }
}
