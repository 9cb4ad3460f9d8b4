package io.seatkeeper.server.warmup;

import io.seatkeeper.core.outcome.Change;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.WaitingRoomView;
import io.seatkeeper.replication.ChangeListener;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.server.cluster.status.SaleOpenings;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/** Follows the real shards' changes: when sales open, and whether buyers are active. */
final class SaleActivity implements AutoCloseable {
  /** A node that restarts this soon after an opening still warms up for it. */
  static final Duration SALE_DURATION = Duration.ofHours(2);

  private final Set<Shard> staleShards = ConcurrentHashMap.newKeySet();
  private final LongSupplier writeRequests;
  private final Set<EventId> staleEvents = ConcurrentHashMap.newKeySet();
  private final AtomicLong sales = new AtomicLong();
  private final Map<EventId, List<Long>> openingsByEvent = new HashMap<>();
  private final NavigableMap<Long, Set<EventId>> eventsByOpening = new TreeMap<>();
  private final Shard.Subscription subscription;

  private record EventId(Shard shard, int number) {}

  /**
   * @param sinceOpeningMillis {@link Long#MAX_VALUE} for none
   * @param untilOpeningMillis {@link Long#MAX_VALUE} for none
   * @param buyerActions counts this node's write requests, and all nodes' sales and queue entries
   */
  record Sample(long sinceOpeningMillis, long untilOpeningMillis, long buyerActions) {}

  SaleActivity(ShardRouter shards, LongSupplier writeRequests) {
    this.writeRequests = writeRequests;
    this.subscription = shards.subscribe(this::listenerFor);
  }

  private ChangeListener listenerFor(Shard shard) {
    staleShards.add(shard);
    return new ChangeListener() {
      @Override
      public void onEntry(long index, long logMillis, long wallMillis, List<Change> changes) {
        boolean sold = false;
        for (Change change : changes) {
          if (change instanceof Change.ObjectChanged object) {
            sold |=
                object.reason() == Change.Reason.HELD || object.reason() == Change.Reason.BOOKED;
          } else if (change instanceof Change.EventChanged) {
            staleEvents.add(new EventId(shard, change.event()));
          }
        }
        if (sold) {
          sales.incrementAndGet();
        }
      }

      @Override
      public void onReplaced(long index) {
        staleShards.add(shard);
      }
    };
  }

  /** Reads only the events that have changed, and those around their opening. For one thread. */
  Sample sample(long nowMillis) {
    for (Shard shard : List.copyOf(staleShards)) {
      staleShards.remove(shard);
      staleEvents.addAll(openingsByEvent.keySet());
      staleEvents.addAll(
          shard.read(view ->
              view.residentEvents().stream()
                  .map(event -> new EventId(shard, event.event()))
                  .toList()));
    }
    for (EventId event : List.copyOf(staleEvents)) {
      staleEvents.remove(event);
      reread(event);
    }
    Long last = eventsByOpening.floorKey(nowMillis);
    Long next = eventsByOpening.higherKey(nowMillis);
    long joins =
        eventsByOpening
            .subMap(
                nowMillis - SALE_DURATION.toMillis(),
                nowMillis + SaleOpenings.WARM_UP_LEAD.toMillis())
            .values()
            .stream()
            .flatMap(Set::stream)
            .mapToLong(SaleActivity::joinedCount)
            .sum();
    return new Sample(
        last == null ? Long.MAX_VALUE : nowMillis - last,
        next == null ? Long.MAX_VALUE : next - nowMillis,
        sales.get() + joins + writeRequests.getAsLong());
  }

  private void reread(EventId event) {
    for (Long opening : openingsByEvent.getOrDefault(event, List.of())) {
      eventsByOpening.computeIfPresent(
          opening, (_, events) -> events.remove(event) && events.isEmpty() ? null : events);
    }
    List<Long> openings = event.shard().read(view -> SaleOpenings.of(view, event.number()));
    openingsByEvent.compute(event, (_, _) -> openings.isEmpty() ? null : openings);
    openings.forEach(
        opening -> eventsByOpening.computeIfAbsent(opening, _ -> new HashSet<>()).add(event));
  }

  /** Joining a queue is not reported as a change. */
  private static long joinedCount(EventId id) {
    return id.shard()
        .read(view -> {
          EventView event = view.event(id.number());
          WaitingRoomView room = event == null ? null : event.room();
          return room == null ? 0L : room.joinedCount();
        });
  }

  @Override
  public void close() {
    subscription.close();
  }
}
