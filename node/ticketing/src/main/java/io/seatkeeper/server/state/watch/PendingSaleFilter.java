package io.seatkeeper.server.state.watch;

import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.state.pending.PendingDecisions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Keeps background tasks off the orders that a restore has put on hold. After a change, an order's
 * later sale could no longer be applied.
 */
public record PendingSaleFilter(PendingDecisions decisions, TimeSource time) {
  /** Discarding a sale does not change its order, so nothing else would cause a visit. */
  private static final Duration RECHECK_DELAY = Duration.ofMinutes(1);

  /** Returns the orders that are not on hold, and has the others visited again. */
  public List<OrderView> deferOrdersOnHold(EventVisit visit, List<OrderView> orders) {
    List<OrderView> readyOrders = new ArrayList<>();
    for (OrderView order : orders) {
      if (decisions.isOnHold(order)) {
        visit.repeatOrderAt(order.reference(), time.millis() + RECHECK_DELAY.toMillis());
      } else {
        readyOrders.add(order);
      }
    }
    return readyOrders;
  }
}
