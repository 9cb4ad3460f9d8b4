package io.seatkeeper.server.payment.automaticrefunds;

import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.replication.time.ScheduledTask;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.orders.routes.OrderOperations;
import io.seatkeeper.server.payment.refundretries.RequestedRefunds;
import io.seatkeeper.server.payment.refundretries.RequestedRefunds.RefundRequest;
import io.seatkeeper.server.state.documents.DocumentStore.Versioned;
import io.seatkeeper.server.state.watch.EventVisit;
import io.seatkeeper.server.state.watch.EventWatcher;
import io.seatkeeper.server.state.watch.PendingSaleFilter;
import io.seatkeeper.server.state.watch.Triggers;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Hands staff's unconfirmed refunds to {@link AutomaticRefunds}, on each shard's leader. */
public record RefundRetryTask(
    ShardRouter shards,
    RequestedRefunds requests,
    AutomaticRefunds refunds,
    PendingSaleFilter pendingSales,
    TimeSource time) {

  public ScheduledTask start(Scheduler scheduler) {
    return EventWatcher.onShardLeaders(
            "refund-retries",
            shards,
            time,
            Triggers.of(RequestedRefunds.KIND).withOrders(),
            this::retryRefunds)
        .start(scheduler);
  }

  /** Returns the requests that have been handed over; null if the event has none to follow. */
  private @Nullable Set<Versioned<RefundRequest>> retryRefunds(
      EventVisit visit, @Nullable Set<Versioned<RefundRequest>> before)
      throws InterruptedException {
    Set<Versioned<RefundRequest>> open = new HashSet<>();
    for (Versioned<RefundRequest> request : requests.listFor(visit.workspace(), visit.key())) {
      List<OrderView> orders =
          visit.findOrders(List.of(request.record().order())).stream()
              .filter(
                  order -> OrderOperations.isRefundable(order) && request.record().covers(order))
              .toList();
      if (orders.isEmpty()) {
        requests.remove(request);
        continue;
      }
      open.add(request);
      if (before == null || !before.contains(request)) {
        refunds.onFailedElsewhere(orders.getFirst(), request.storedWallMillis());
      }
      for (OrderView order : pendingSales.deferOrdersOnHold(visit, orders)) {
        refunds.issue(visit, order);
      }
    }
    return open.isEmpty() ? null : open;
  }
}
