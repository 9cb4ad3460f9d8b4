package io.seatkeeper.server.sales.waitingroom;

import io.seatkeeper.core.command.SaleState;
import io.seatkeeper.core.command.WaitingRoomSettings;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.WaitingRoomView;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.cache.BoundedCache;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.route.CacheHeaders;
import io.seatkeeper.server.sales.waitingroom.admission.QueueSpeedEstimator;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.events.WorkspaceScope;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Caches the public status of waiting room queues, refreshed at most once a second per event, so a
 * million pollers cost no more than one.
 */
public final class QueueStatusCache {
  private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** The maximum age of a status that is served while it is being refreshed. */
  private static final long MAX_STALE_NANOS = TimeUnit.SECONDS.toNanos(5);

  private static final int MAX_ENTRIES = 1000;

  private final TimeSource time;
  private final EventDirectory events;
  private final Function<EventMetadata, QueueBodies.CatalogueData> catalogueData;
  private final QueueSigningKeys keys;
  private final Map<String, Slot> slots = BoundedCache.of(MAX_ENTRIES);

  QueueStatusCache(
      EventDirectory events,
      Function<EventMetadata, QueueBodies.CatalogueData> catalogueData,
      QueueSigningKeys keys,
      TimeSource time) {
    this.events = events;
    this.catalogueData = catalogueData;
    this.keys = keys;
    this.time = time;
  }

  private final class Slot {
    private final QueueSpeedEstimator estimator = new QueueSpeedEstimator();
    private volatile @Nullable Status status;
    private @Nullable CompletableFuture<Status> refreshing;

    /** Starts a refresh, or returns the one in progress. */
    synchronized CompletableFuture<Status> refresh(Supplier<Status> maker) {
      CompletableFuture<Status> underWay = refreshing;
      if (underWay == null) {
        underWay = CompletableFuture.supplyAsync(maker, Thread::startVirtualThread);
        refreshing = underWay;
        var _ = underWay.whenComplete((newStatus, _) -> onRefreshed(newStatus));
      }
      return underWay;
    }

    QueueSpeedEstimator.@Nullable Range admissionRate(long calledCount) {
      return estimator.recordAndEstimate(TimeUnit.NANOSECONDS.toMillis(time.nanos()), calledCount);
    }

    private synchronized void onRefreshed(@Nullable Status newStatus) {
      status = newStatus;
      refreshing = null;
    }
  }

  /**
   * A queue's cached status.
   *
   * @param response the public response
   * @param drawAtWallMillis the draw's closing time; {@link Long#MAX_VALUE} if it is closed or
   *     unscheduled
   * @param insideMillis the time for which an admitted visitor may hold places
   * @param saleClosed whether the sale is closed for good
   * @param mustRegister whether only registered or signed buyers may join
   */
  record Status(
      EventMetadata event,
      ApiResponse response,
      WaitingRoomSettings settings,
      long drawAtWallMillis,
      long insideMillis,
      boolean saleClosed,
      boolean mustRegister,
      QueueRegistrationSecrets registrations,
      long createdNanos) {}

  /** Passes a queue's status to a callback, at once or after a refresh. Call on the event loop. */
  void withStatus(Exchange exchange, String key, Consumer<Status> callback) {
    Slot slot = slots.computeIfAbsent(key, _ -> new Slot());
    Status oldStatus = slot.status;
    long ageNanos = oldStatus == null ? Long.MAX_VALUE : time.nanos() - oldStatus.createdNanos();
    if (oldStatus != null && ageNanos < FRESH_NANOS) {
      callback.accept(oldStatus);
      return;
    }
    CompletableFuture<Status> making = slot.refresh(() -> loadStatus(key, slot));
    if (oldStatus != null && ageNanos < MAX_STALE_NANOS) {
      callback.accept(oldStatus);
      return;
    }
    var _ =
        making.whenComplete((status, failure) ->
            exchange.loop().post(() -> deliverStatus(exchange, key, status, failure, callback)));
  }

  private void deliverStatus(
      Exchange exchange,
      String key,
      @Nullable Status status,
      @Nullable Throwable failure,
      Consumer<Status> callback) {
    try {
      if (status == null) {
        slots.remove(key);
        exchange.reject(failure == null ? new IllegalStateException("no queue status") : failure);
      } else {
        callback.accept(status);
      }
    } catch (RuntimeException e) {
      exchange.reject(e);
    }
  }

  /** The values read under the shard's lock. */
  private record ShardSnapshot(
      QueueBodies.Line queue,
      WaitingRoomSettings settings,
      long drawAtWallMillis,
      long insideMillis,
      boolean saleClosed) {
    static ShardSnapshot of(
        EventView event, QueueBodies.CatalogueData data, long nowMillis, Slot slot) {
      WaitingRoomView room = event.room();
      WaitingRoomSettings plan = room == null ? WaitingRoomSettings.NONE : room.settings();
      return new ShardSnapshot(
          QueueBodies.describeQueue(event, data, nowMillis, slot::admissionRate),
          plan,
          room == null
              ? Long.MAX_VALUE
              : room.drawClosesAtWallMillis(event.sale().opensAtWallMillis()),
          Math.min(plan.insideMillis(), event.settings().maxHoldMillis()),
          event.sale().state() == SaleState.CLOSED || data.cancellationNote() != null);
    }
  }

  private Status loadStatus(String key, Slot slot) {
    EventMetadata event = events.find(WorkspaceScope.any(), key);
    QueueBodies.CatalogueData data = catalogueData.apply(event);
    long now = time.millis();
    ShardSnapshot snapshot =
        event
            .shard()
            .read(view -> {
              EventView eventView = view.event(event.number());
              return eventView == null
                  ? null
                  : ShardSnapshot.of(eventView, data, Math.max(now, view.wallMillis()), slot);
            });
    if (snapshot == null) {
      events.evict(event);
      throw Problems.eventUnknown(key).toException();
    }
    return new Status(
        event,
        ApiResponse.json(200, snapshot.queue()).publiclyCacheable(CacheHeaders.CROWDS),
        snapshot.settings(),
        snapshot.drawAtWallMillis(),
        snapshot.insideMillis(),
        snapshot.saleClosed(),
        !data.settings().registrationMethods().isEmpty(),
        keys.registrationSecrets(event),
        time.nanos());
  }
}
