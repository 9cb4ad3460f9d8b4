package io.seatkeeper.server.personaldata.retention;

import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.payment.disputes.DisputeStore;
import io.seatkeeper.server.personaldata.retention.policy.BuyerRetentionPolicy;
import io.seatkeeper.server.state.pending.PendingDecisions;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Money that is due to or from a buyer, for which the seller must know who the buyer is. */
public record OpenClaims(
    BuyerRetentionPolicy retention,
    DisputeStore disputes,
    PendingDecisions decisions,
    TimeSource time) {

  /** A payment that follows its checkout by more than this was owed meanwhile. */
  private static final long CHECKOUT_MILLIS = Duration.ofDays(1).toMillis();

  /**
   * The end of a retention period that begins when an order's last claim is settled, or now if one
   * is open; 0 if it never had one.
   *
   * @param order null if it was purged, or a restore has yet to apply it
   */
  long endWallMillis(String workspace, String group, String reference, @Nullable OrderView order) {
    long last =
        decisions.isPending(workspace, group, reference)
            ? time.millis()
            : Math.max(
                disputes.lastDisputedWallMillis(workspace, group, reference),
                order == null ? 0 : lastOwedWallMillis(order));
    return last == 0 ? 0 : retention.periodEndWallMillis(workspace, last);
  }

  /**
   * Whether an order awaits a payment, a refund, or a decision on a dispute or after a restore.
   *
   * @param order null if it was purged
   */
  public boolean isOpen(
      String workspace, String group, String reference, @Nullable OrderView order) {
    return (order != null && isOwed(order))
        || disputes.isUndecided(workspace, group, reference)
        || decisions.isPending(workspace, group, reference);
  }

  private static boolean isOwed(OrderView order) {
    return order.state() != OrderState.OPEN && order.isUnsettled();
  }

  private long lastOwedWallMillis(OrderView order) {
    if (isOwed(order)) {
      return time.millis();
    }
    boolean wasOwed =
        !order.refunds().isEmpty()
            || order.isCorrected()
            || order.changedWallMillis() - order.openedWallMillis() > CHECKOUT_MILLIS;
    return wasOwed && order.totalPaid() > 0 ? order.changedWallMillis() : 0;
  }
}
