package io.seatkeeper.server.orders.conversion;

import io.seatkeeper.core.command.GroupState;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.issuing.OrderConversion;
import io.seatkeeper.core.order.IssuedFacts;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.state.ShardView.OrderKey;
import io.seatkeeper.core.version.VersionedFeature;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.scheduling.BackgroundBudget;
import io.seatkeeper.server.scheduling.PeriodicTask;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the issued facts of orders that changed before feature version 33. The shard lists those
 * orders, so any leader can take over at any point, and one that a restore or a move brings later
 * is converted too.
 */
public final class OrderConverter {
  private static final Logger LOG = LoggerFactory.getLogger(OrderConverter.class);

  private static final long EVERY_MILLIS = 1000;
  private static final Duration RETRY = Duration.ofMinutes(1);
  private static final Duration RETRY_WITHOUT_HISTORY = Duration.ofHours(1);

  /** The estimated cost of one command, which counts towards the background budget. */
  private static final Duration COMMAND_COST = Duration.ofMillis(1);

  private final ShardRouter shards;
  private final IssuedFactsLookup lookup;
  private final CommandDispatcher dispatcher;
  private final BackgroundBudget.Share budget;
  private final TimeSource time;

  /** When each order that this node has tried may be tried again. Only the task uses it. */
  private final Map<OrderKey, Long> retryAtNanos = new HashMap<>();

  public OrderConverter(
      ShardRouter shards,
      IssuedFactsLookup lookup,
      CommandDispatcher dispatcher,
      BackgroundBudget.Share budget,
      TimeSource time) {
    this.shards = shards;
    this.lookup = lookup;
    this.dispatcher = dispatcher;
    this.budget = budget;
    this.time = time;
  }

  public ScheduledTask start(Scheduler scheduler) {
    return PeriodicTask.every(scheduler, EVERY_MILLIS, "order-conversion", this::run);
  }

  /** Whether the shard's orders store their facts, once they are converted. */
  public static boolean storesFacts(Shard shard) {
    return VersionedFeature.ISSUED_FACTS.isEnabledAt(shard.read(ShardView::featureVersion));
  }

  /** Converts an order ahead of its turn, and returns whether that succeeded. */
  public boolean convertNow(Shard shard, OrderView order) throws InterruptedException {
    IssuedFacts facts = lookup.replayCompletely(shard, List.of(order)).get(order.reference());
    return facts != null && submit(shard, order, facts) == null;
  }

  private void run() throws InterruptedException {
    retryAtNanos.values().removeIf(nanos -> time.nanos() - nanos > 0);
    for (Shard shard : shards.eventShards()) {
      if (shard.isLedHere() && storesFacts(shard)) {
        Map<String, List<OrderView>> byGroup =
            shard.read(view -> view.indexes().unconvertedOrders()).stream()
                .filter(order -> !retryAtNanos.containsKey(OrderKey.of(order)))
                .collect(Collectors.groupingBy(OrderView::group));
        for (Map.Entry<String, List<OrderView>> group : byGroup.entrySet()) {
          if (shard.read(view -> view.group(group.getKey()).state()) == GroupState.ACTIVE) {
            PeriodicTask.runLoggingFailure(
                "order-conversion", () -> convertGroup(shard, group.getValue()));
          }
        }
      }
    }
  }

  private void convertGroup(Shard shard, List<OrderView> orders) throws InterruptedException {
    // A failure must not make every round read the audit logs again.
    orders.forEach(order -> postpone(order, RETRY));
    budget.awaitTurn();
    Map<String, IssuedFacts> replayed = budget.charge(() -> lookup.replayCompletely(shard, orders));
    int failed = 0;
    for (OrderView order : orders) {
      IssuedFacts facts = replayed.get(order.reference());
      Rejection rejection = facts == null ? null : submitInTurn(shard, order, facts);
      if (facts == null || rejection == Rejection.MALFORMED_COMMAND) {
        postpone(order, RETRY_WITHOUT_HISTORY);
        failed++;
      } else if (rejection == null || rejection == Rejection.ORDER_CORRECTED) {
        retryAtNanos.remove(OrderKey.of(order));
      }
    }
    if (failed > 0) {
      LOG.warn(
          "Could not convert {} orders of {}, because this node's audit log does not explain them."
              + " Their tickets and receipts are still read from it; will retry in an hour",
          failed,
          orders.getFirst().group());
    }
  }

  private void postpone(OrderView order, Duration pause) {
    retryAtNanos.put(OrderKey.of(order), time.nanos() + pause.toNanos());
  }

  private @Nullable Rejection submitInTurn(Shard shard, OrderView order, IssuedFacts facts)
      throws InterruptedException {
    budget.awaitTurn();
    budget.chargeEstimate(COMMAND_COST);
    return submit(shard, order, facts);
  }

  /** Null if the order is converted. One that has changed or moved meanwhile stays on the list. */
  private @Nullable Rejection submit(Shard shard, OrderView order, IssuedFacts facts)
      throws InterruptedException {
    // An order outlives its first event if that is purged.
    int event =
        shard.read(view ->
            order.events().stream()
                .filter(number -> view.order(number, order.reference()) != null)
                .findFirst()
                .orElse(order.event()));
    Request request = Request.unkeyed(OrderConversion.command(event, order, facts));
    return CommandDispatcher.allowRejection(() -> dispatcher.submit(shard, request)).outcome()
            instanceof Rejected rejected
        ? rejected.rejection()
        : null;
  }
}
