package io.seatkeeper.core.ledger;

import io.seatkeeper.core.order.Movement;
import io.seatkeeper.core.order.Movement.Waiver;
import io.seatkeeper.core.order.Stamp;
import io.seatkeeper.core.state.OrderView;
import org.jspecify.annotations.Nullable;

/** Records what the organiser retains of returned tickets. */
public final class RetainedFees {
  private RetainedFees() {}

  /**
   * Records what a correction withheld of the returned tickets' price: a fee, and any goodwill that
   * it set against them. Its receipt tells the two apart by this record.
   */
  public static OrderView add(OrderView before, OrderView after, long fee, @Nullable Stamp stamp) {
    long offset =
        Math.max(0, before.corrections().goodwillTotal() - after.corrections().goodwillTotal());
    return stamp == null || fee + offset == 0
        ? after
        : with(after, Movement.retainedFee(fee, stamp).withWaiver(new Waiver(-offset, 0)));
  }

  /**
   * Gives up the fees that an order which has just ended has no money for, because goodwill has
   * taken it or the buyer still owed it. Its receipts would otherwise ask for them.
   */
  public static OrderView limitToWhatIsLeft(OrderView order, @Nullable Stamp stamp) {
    long shortfall = order.shortfall();
    return stamp == null || shortfall == 0
        ? order
        : with(order, Movement.retainedFee(0, stamp).withWaiver(new Waiver(0, shortfall)));
  }

  private static OrderView with(OrderView order, Movement movement) {
    return order.withLedger(order.ledger().with(movement), order.changedWallMillis());
  }
}
