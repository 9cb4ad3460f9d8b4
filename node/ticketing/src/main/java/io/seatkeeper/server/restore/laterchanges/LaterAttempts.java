package io.seatkeeper.server.restore.laterchanges;

import io.seatkeeper.core.codec.OrderCodec;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.RestoreBookings;
import io.seatkeeper.core.command.Command.RestoredOrder;
import io.seatkeeper.core.command.OrderCommand.RecordPaymentAttempt;
import io.seatkeeper.core.order.PaymentAttempt;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.server.restore.laterchanges.BackupEvents.LocatedEvent;
import java.io.IOException;
import java.util.List;

/**
 * Carries over the payment attempts that began after the restore point. Unlike an authorisation,
 * such a payment does not lapse, so it needs an order that cancels or refunds it.
 */
public record LaterAttempts(OfflineCluster cluster, BackupEvents later, LaterEvents events) {
  public void carryOver(BackupEvents restoredEvents) throws IOException {
    List<OrderView> orders =
        later.all().stream()
            .filter(end -> hasChanged(restoredEvents, end))
            .flatMap(end -> end.orders().get().stream())
            .filter(order -> !order.annotations().attempt().isNone())
            .distinct()
            .toList();
    for (OrderView order : orders) {
      for (int event : order.events()) {
        events.recreateIfMissing(event);
      }
    }
    BackupEvents recreatedEvents = new BackupEvents(cluster.contents);
    for (OrderView order : orders) {
      if (!carryOver(recreatedEvents, events.renumberEvents(order))) {
        cluster.losses.add(
            "The checkout %s could not be restored. Cancel or refund its payment %s at the provider."
                .formatted(order.reference(), order.annotations().attempt().payment()));
      }
    }
  }

  /** Returns false if no order will know of the attempt. */
  private boolean carryOver(BackupEvents restoredEvents, OrderView after) throws IOException {
    boolean known = SaleDifference.findOrder(restoredEvents, after) != null;
    if (!known && !SaleDifference.isUnfinishedCheckout(after)) {
      // It is a later sale.
      return true;
    }
    LocatedEvent home = SaleDifference.firstEvent(restoredEvents, after);
    if (home == null) {
      return false;
    }
    int event = home.event().event();
    PaymentAttempt attempt = after.annotations().attempt();
    Command command =
        known
            ? new RecordPaymentAttempt(
                event, after.reference(), attempt.payment(), attempt.method())
            : restoreAsEnded(event, after);
    return (known && home.event().archived())
        || !(cluster.tryApply(home.log(), command) instanceof Rejected);
  }

  /** Its hold token is gone, so it cannot stay open. */
  private static Command restoreAsEnded(int event, OrderView order) {
    OrderView endedOrder =
        order.state() == OrderState.OPEN
            ? order.withState(OrderState.EXPIRED, order.changedWallMillis())
            : order;
    return new RestoreBookings(
        event, List.of(new RestoredOrder(OrderCodec.encode(endedOrder), 0)), List.of());
  }

  private static boolean hasChanged(BackupEvents restoredEvents, LocatedEvent end) {
    LocatedEvent start = restoredEvents.find(end.event().event());
    return start == null || !start.isSameAs(end);
  }
}
