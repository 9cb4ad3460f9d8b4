package io.seatkeeper.server.api.shop.payments;

import io.seatkeeper.core.command.ArchiveCommand;
import io.seatkeeper.core.command.Command.SetSaleState;
import io.seatkeeper.core.command.GroupState;
import io.seatkeeper.core.command.OrderCommand;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.SaleState;
import io.seatkeeper.core.state.Archive;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.server.api.inventory.context.EventDirectory;
import io.seatkeeper.server.api.inventory.context.WorkspaceScope;
import io.seatkeeper.server.api.inventory.documents.DocumentStore.Versioned;
import io.seatkeeper.server.api.inventory.shows.EventCancellationBodies.CalledOff;
import io.seatkeeper.server.api.inventory.shows.EventCancellationStore;
import io.seatkeeper.server.api.shop.orders.OrderOperations;
import io.seatkeeper.server.payment.OrderName;
import io.seatkeeper.server.scheduling.PeriodicTask;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Cancels and refunds the orders of cancelled events. Runs on each shard's leader until nothing is
 * left to do. The remaining work follows from the orders' states, so another node can take over at
 * any time.
 */
public final class EventCancellationTask {

  private static final long INTERVAL_MILLIS = 1000;

  /** Orders cancelled per round, limited so that other sales are not delayed. */
  private static final int BATCH = 500;

  private final ShardRouter shards;
  private final EventCancellationStore store;
  private final AutomaticRefunds refunds;

  /** By event: the archive in which nothing was left to do, which need not be read again. */
  private final Map<String, Archive> finished = new HashMap<>();

  EventCancellationTask(
      ShardRouter shards, EventCancellationStore store, AutomaticRefunds refunds) {
    this.shards = shards;
    this.store = store;
    this.refunds = refunds;
  }

  public ScheduledTask start(Scheduler scheduler) {
    return PeriodicTask.every(scheduler, INTERVAL_MILLIS, "call-off-keeper", this::runRound);
  }

  private void runRound() throws InterruptedException {
    List<Versioned<CalledOff>> cancellations = store.list();
    for (Shard shard : cancellations.isEmpty() ? List.<Shard>of() : shards.eventShards()) {
      for (Versioned<CalledOff> cancellation : cancellations) {
        if (shard.status().leader()) {
          PeriodicTask.runLoggingFailure(
              "call-off-keeper",
              () ->
                  cancelAndRefundOrders(
                      shard,
                      WorkspaceScope.of(cancellation.workspace()),
                      cancellation.name(),
                      cancellation.record()));
        }
      }
    }
  }

  private void cancelAndRefundOrders(
      Shard shard, WorkspaceScope scope, String event, CalledOff cancellation)
      throws InterruptedException {
    String name = ArchiveCommand.nameOfGroup(EventDirectory.groupOf(event));
    Archive archive = shard.read(view -> view.indexes().archive(name));
    if (archive != null && archive.equals(finished.get(event))) {
      return;
    }
    RemainingWork work = shard.read(view -> RemainingWork.of(view, scope.findEvent(view, event)));
    if (archive != null && work.closed && work.steps.isEmpty()) {
      finished.put(event, archive);
    }
    if (!work.closed) {
      var _ = shard.submit(Request.unkeyed(new SetSaleState(work.number, SaleState.CLOSED)));
    }
    for (OrderCommand step : work.steps) {
      var _ = shard.submit(Request.unkeyed(step));
    }
    if (cancellation.returnMoney()) {
      for (String order : work.due) {
        refunds.issue(new OrderName(event, order));
      }
    }
  }

  /**
   * The remaining work for a cancelled event.
   *
   * @param steps the commands that release its orders' places
   * @param due the orders with a refund due
   */
  private record RemainingWork(
      int number, boolean closed, List<OrderCommand> steps, List<String> due) {
    static final RemainingWork NOTHING = new RemainingWork(0, true, List.of(), List.of());

    static RemainingWork of(ShardView view, @Nullable EventView event) {
      if (event == null || view.group(event.group()).state() != GroupState.ACTIVE) {
        return NOTHING;
      }
      int number = event.event();
      List<OrderView> its = view.orders(number);
      return new RemainingWork(
          number,
          event.sale().state() == SaleState.CLOSED,
          its.stream()
              .map(order -> OrderOperations.removalCommand(order, number))
              .filter(Objects::nonNull)
              .limit(BATCH)
              .toList(),
          its.stream().filter(AutomaticRefunds::isRefundable).map(OrderView::reference).toList());
    }
  }
}
