package io.seatkeeper.server.events.cancellation;

import io.seatkeeper.core.command.Command.SetSaleState;
import io.seatkeeper.core.command.OrderCommand;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.SaleState;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.events.cancellation.store.EventCancellationBodies.CalledOff;
import io.seatkeeper.server.events.cancellation.store.EventCancellationStore;
import io.seatkeeper.server.orders.routes.OrderOperations;
import io.seatkeeper.server.payment.automaticrefunds.AutomaticRefunds;
import io.seatkeeper.server.state.watch.EventVisit;
import io.seatkeeper.server.state.watch.EventWatcher;
import io.seatkeeper.server.state.watch.PendingSaleFilter;
import io.seatkeeper.server.state.watch.Triggers;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Cancels and refunds the orders of cancelled events. Runs on each shard's leader until nothing is
 * left to do. The remaining work follows from the orders' states, so another node can take over at
 * any time.
 */
public final class EventCancellationTask {

  /** Orders cancelled per round, limited so that other sales are not delayed. */
  private static final int BATCH = 500;

  private final ShardRouter shards;
  private final TimeSource time;
  private final EventCancellationStore store;
  private final AutomaticRefunds refunds;
  private final PendingSaleFilter pendingSales;

  public EventCancellationTask(
      ShardRouter shards,
      EventCancellationStore store,
      AutomaticRefunds refunds,
      PendingSaleFilter pendingSales,
      TimeSource time) {
    this.time = time;
    this.shards = shards;
    this.store = store;
    this.refunds = refunds;
    this.pendingSales = pendingSales;
  }

  public ScheduledTask start(Scheduler scheduler) {
    return EventWatcher.onShardLeaders(
            "call-off-keeper",
            shards,
            time,
            Triggers.of(EventCancellationStore.KIND).withOrders(),
            this::cancelAndRefundOrders)
        .start(scheduler);
  }

  /** Commands are not awaited: the next round checks whether they have taken effect. */
  private @Nullable CalledOff cancelAndRefundOrders(EventVisit visit, @Nullable CalledOff before)
      throws InterruptedException {
    CalledOff cancellation = store.find(visit.workspace(), visit.key());
    if (cancellation == null) {
      return null;
    }
    if (visit.matches(
        (_, event) -> event.sale().state() != SaleState.CLOSED || event.sale().mayReopen())) {
      var _ =
          visit.shard().submit(Request.unkeyed(new SetSaleState(visit.number(), SaleState.CLOSED)));
      visit.repeatAt(EventVisit.NEXT_ROUND);
    }
    List<OrderView> orders =
        pendingSales.deferOrdersOnHold(
            visit, cancellation.equals(before) ? visit.changedOrders() : visit.allOrders());
    releasePlaces(visit, orders);
    for (OrderView order : orders) {
      if (cancellation.returnMoney()) {
        refunds.issue(visit, order);
      }
    }
    return cancellation;
  }

  private void releasePlaces(EventVisit visit, List<OrderView> orders) {
    long now = time.millis();
    int steps = 0;
    for (OrderView order : orders) {
      OrderCommand step = OrderOperations.removalCommand(order, visit.number());
      if (step != null) {
        int round = steps++ / BATCH;
        if (round == 0) {
          var _ = visit.shard().submit(Request.unkeyed(step));
        }
        visit.repeatOrderAt(order.reference(), now + round * EventWatcher.ROUND_MILLIS);
      }
    }
  }
}
