package io.seatkeeper.server.tickets.reissue;

import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.version.VersionedFeature;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.auth.OrderKeys;
import io.seatkeeper.server.events.details.EventDetailsStore;
import io.seatkeeper.server.events.details.ShowTimeParser;
import io.seatkeeper.server.keys.StoredSigningKey;
import io.seatkeeper.server.orders.OrderService;
import io.seatkeeper.server.orders.OrderService.LoadedOrder;
import io.seatkeeper.server.scheduling.BackgroundBudget;
import io.seatkeeper.server.scheduling.PeriodicTask;
import io.seatkeeper.server.tickets.checkin.ScannerCodeExpiry;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Reissues the orders of coming events whose signing key the owner has ended (ADR 0079). An order
 * itself tells whether it needs that, so any leader can take over at any point.
 */
public final class EndedKeyTask {
  private static final long EVERY_MILLIS = 1000;

  /** Finds the orders that have moved to this shard, or were paid, since the last pass. */
  private static final Duration REPEAT = Duration.ofMinutes(10);

  private static final Duration RETRY = Duration.ofSeconds(30);

  private final ShardRouter shards;
  private final OrderService orders;
  private final OrderReissuer reissuer;
  private final EventDetailsStore eventDetails;
  private final BackgroundBudget.Share budget;
  private final TimeSource time;
  private final Map<String, Pass> lastPasses = new HashMap<>();

  private record Pass(long endedKeys, long repeatAtNanos) {}

  public EndedKeyTask(
      ShardRouter shards,
      OrderService orders,
      OrderReissuer reissuer,
      EventDetailsStore eventDetails,
      BackgroundBudget.Share budget,
      TimeSource time) {
    this.shards = shards;
    this.orders = orders;
    this.reissuer = reissuer;
    this.eventDetails = eventDetails;
    this.budget = budget;
    this.time = time;
  }

  public ScheduledTask start(Scheduler scheduler) {
    return PeriodicTask.every(scheduler, EVERY_MILLIS, "ended-keys", this::run);
  }

  private void run() throws InterruptedException {
    long endedKeys =
        orders.keyring().stored().workspaces().stream()
            .mapToLong(workspace -> StoredSigningKey.endedIds(workspace.versions()).size())
            .sum();
    for (Shard shard : shards.shards()) {
      Pass last = lastPasses.get(shard.name());
      if (endedKeys == 0 || !shard.isLedHere() || !canReissue(shard)) {
        lastPasses.remove(shard.name());
      } else if (last == null
          || last.endedKeys != endedKeys
          || time.nanos() - last.repeatAtNanos > 0) {
        boolean complete = true;
        for (EventView event : shard.read(ShardView::residentEvents)) {
          complete &= isOver(event) || reissueOrders(shard, event);
        }
        Duration pause = complete ? REPEAT : RETRY;
        lastPasses.put(shard.name(), new Pass(endedKeys, time.nanos() + pause.toNanos()));
      }
    }
  }

  /** Another cell may have switched its feature version first. */
  private static boolean canReissue(Shard shard) {
    return VersionedFeature.ORDER_REISSUES.isEnabledAt(shard.read(ShardView::featureVersion));
  }

  private boolean isOver(EventView event) {
    Instant end =
        ScannerCodeExpiry.checkInEnd(
            ShowTimeParser.of(eventDetails.get(event.workspace(), event.key()).record()));
    return end != null && end.isBefore(time.instant());
  }

  /** Returns whether all succeeded. One order that fails does not hold up the others. */
  private boolean reissueOrders(Shard shard, EventView event) throws InterruptedException {
    OrderKeys keys = orders.keysOf(event.workspace());
    Set<String> failedOrders = new HashSet<>();
    for (OrderView order : shard.read(view -> view.orders(event.event()))) {
      // An open order too, or its tickets would be withdrawn minutes after they were issued.
      if ((order.state().isBooked() || order.state() == OrderState.OPEN)
          && keys.hasEndedKey(order)) {
        budget.awaitTurn();
        failedOrders.add(order.reference());
        PeriodicTask.runLoggingFailure(
            "ended-keys",
            () -> {
              reissue(event, order);
              failedOrders.remove(order.reference());
            });
      }
    }
    return failedOrders.isEmpty();
  }

  private void reissue(EventView event, OrderView listedOrder) throws InterruptedException {
    LoadedOrder order =
        orders.findIfReadable(event.workspace(), event.key(), listedOrder.reference());
    if (order != null) {
      reissuer.replaceEndedKey(order);
    }
  }
}
