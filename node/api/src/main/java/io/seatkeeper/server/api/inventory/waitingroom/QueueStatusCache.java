package io.seatkeeper.server.api.inventory.waitingroom;

import io.seatkeeper.core.command.SaleState;
import io.seatkeeper.core.command.WaitingRoomSettings;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.WaitingRoomView;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.api.inventory.context.EventDirectory;
import io.seatkeeper.server.api.inventory.context.EventMetadata;
import io.seatkeeper.server.api.inventory.context.WorkspaceScope;
import io.seatkeeper.server.exchange.ApiResponse;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.route.CacheHeaders;
import io.seatkeeper.server.ticketing.waitingroom.QueueRegistrationSecrets;
import io.seatkeeper.server.ticketing.waitingroom.QueueSpeedEstimator;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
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
  private static final long LONGEST_NANOS = TimeUnit.SECONDS.toNanos(5);

  private static final int MAX_KEPT = 1000;

  private final TimeSource time;
  private final EventDirectory events;
  private final Function<EventMetadata, QueueBodies.Beside> besides;
  private final QueueSigningKeys keys;
  private final Map<String, Slot> slots = new ConcurrentHashMap<>();

  QueueStatusCache(
      EventDirectory events,
      Function<EventMetadata, QueueBodies.Beside> besides,
      QueueSigningKeys keys,
      TimeSource time) {
    this.events = events;
    this.besides = besides;
    this.keys = keys;
    this.time = time;
  }

  private final class Slot {
    private final QueueSpeedEstimator estimator = new QueueSpeedEstimator();
    private volatile @Nullable Notice notice;
    private @Nullable CompletableFuture<Notice> making;

    /** Starts a refresh, or returns the one in progress. */
    synchronized CompletableFuture<Notice> make(Supplier<Notice> maker) {
      CompletableFuture<Notice> underWay = making;
      if (underWay == null) {
        underWay = CompletableFuture.supplyAsync(maker, Thread::startVirtualThread);
        making = underWay;
        var _ = underWay.whenComplete((made, _) -> made(made));
      }
      return underWay;
    }

    QueueSpeedEstimator.@Nullable Range pace(long called) {
      return estimator.tell(TimeUnit.NANOSECONDS.toMillis(time.nanos()), called);
    }

    private synchronized void made(@Nullable Notice fresh) {
      notice = fresh;
      making = null;
    }
  }

  /**
   * A queue's cached status.
   *
   * @param answer the public response
   * @param drawAtWallMillis the draw's closing time; {@link Long#MAX_VALUE} if it is closed or
   *     unscheduled
   * @param insideMillis the time for which an admitted visitor may hold places
   * @param over whether the sale is closed for good
   * @param mustRegister whether only registered or signed buyers may join
   */
  record Notice(
      EventMetadata event,
      ApiResponse answer,
      WaitingRoomSettings plan,
      long drawAtWallMillis,
      long insideMillis,
      boolean over,
      boolean mustRegister,
      QueueRegistrationSecrets registrations,
      long madeNanos) {}

  /** Passes a queue's status to a callback, at once or after a refresh. Call on the event loop. */
  void with(Exchange exchange, String key, Consumer<Notice> then) {
    if (slots.size() > MAX_KEPT) {
      slots.clear();
    }
    Slot slot = slots.computeIfAbsent(key, _ -> new Slot());
    Notice known = slot.notice;
    long ageNanos = known == null ? Long.MAX_VALUE : time.nanos() - known.madeNanos();
    if (known != null && ageNanos < FRESH_NANOS) {
      then.accept(known);
      return;
    }
    CompletableFuture<Notice> making = slot.make(() -> make(key, slot));
    if (known != null && ageNanos < LONGEST_NANOS) {
      then.accept(known);
      return;
    }
    var _ =
        making.whenComplete(
            (made, failure) ->
                exchange.loop().post(() -> finish(exchange, key, made, failure, then)));
  }

  private void finish(
      Exchange exchange,
      String key,
      @Nullable Notice made,
      @Nullable Throwable failure,
      Consumer<Notice> then) {
    try {
      if (made == null) {
        slots.remove(key);
        exchange.refuse(failure == null ? new IllegalStateException("no queue status") : failure);
      } else {
        then.accept(made);
      }
    } catch (RuntimeException e) {
      exchange.refuse(e);
    }
  }

  /** The values read under the shard's lock. */
  private record Seen(
      QueueBodies.Line line,
      WaitingRoomSettings plan,
      long drawAtWallMillis,
      long insideMillis,
      boolean over) {
    static Seen of(EventView event, QueueBodies.Beside beside, long nowMillis, Slot slot) {
      WaitingRoomView room = event.room();
      WaitingRoomSettings plan = room == null ? WaitingRoomSettings.NONE : room.plan();
      return new Seen(
          QueueBodies.of(event, beside, nowMillis, slot::pace),
          plan,
          room == null
              ? Long.MAX_VALUE
              : room.drawClosesAtWallMillis(event.sale().opensAtWallMillis()),
          Math.min(plan.insideMillis(), event.settings().maxHoldMillis()),
          event.sale().state() == SaleState.CLOSED || beside.calledOff() != null);
    }
  }

  private Notice make(String key, Slot slot) {
    EventMetadata event = events.find(WorkspaceScope.any(), key);
    QueueBodies.Beside beside = besides.apply(event);
    long now = time.millis();
    Seen seen =
        event
            .shard()
            .read(
                view -> {
                  EventView found = view.event(event.number());
                  return found == null
                      ? null
                      : Seen.of(found, beside, Math.max(now, view.wallMillis()), slot);
                });
    if (seen == null) {
      events.forget(event);
      throw Problems.eventUnknown(key).thrown();
    }
    return new Notice(
        event,
        ApiResponse.json(200, seen.line()).forEverybody(CacheHeaders.CROWDS),
        seen.plan(),
        seen.drawAtWallMillis(),
        seen.insideMillis(),
        seen.over(),
        !beside.notes().ways().isEmpty(),
        keys.registrations(event),
        time.nanos());
  }
}
