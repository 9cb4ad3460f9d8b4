package io.seatkeeper.core.engine;

import io.seatkeeper.core.command.Command.HoldBestAvailable;
import io.seatkeeper.core.command.Command.HoldObjects;
import io.seatkeeper.core.command.OrderCommand.OpenOrder;
import io.seatkeeper.core.command.OrderCommand.StartPurchase;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.pricing.PendingHold;
import io.seatkeeper.core.version.VersionedFeature;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Holds places and opens their order, by the rules of both commands. Both are checked first. */
final class PurchaseHandler implements Handler<StartPurchase> {
  private final SelectionCheck selectionCheck;
  private final HoldHandler hold;
  private final BestAvailableHandler bestAvailable;
  private final OpenOrderHandler openOrder;

  PurchaseHandler(
      SelectionCheck selectionCheck,
      HoldHandler hold,
      BestAvailableHandler bestAvailable,
      OpenOrderHandler openOrder) {
    this.selectionCheck = selectionCheck;
    this.hold = hold;
    this.bestAvailable = bestAvailable;
    this.openOrder = openOrder;
  }

  @Override
  public @Nullable Outcome check(StartPurchase command) {
    Outcome earlyOutcome = checkHold(command);
    if (earlyOutcome != null) {
      return earlyOutcome;
    }
    PendingHold pendingHold = new PendingHold(selectionsOf(command), command.hold().access());
    OpenOrder request = command.open();
    return openOrder.checkOrder(
        request,
        request.items().isEmpty() ? pendingHold.toItems(command.ticketType()) : request.items(),
        pendingHold);
  }

  /** The checks up to and including the hold's. */
  @Nullable Outcome checkHold(StartPurchase command) {
    Outcome earlyOutcome = selectionCheck.checkFeature(VersionedFeature.PURCHASES);
    if (earlyOutcome == null && command.hold().lease().token() != command.open().token()) {
      earlyOutcome = new Rejected(Rejection.MALFORMED_COMMAND, "token");
    }
    if (earlyOutcome == null) {
      // Items are not compared: a late retry must not buy again because its order was corrected.
      earlyOutcome = openOrder.checkNew(command.open(), List.of());
    }
    if (earlyOutcome != null) {
      return earlyOutcome;
    }
    return switch (command.hold()) {
      case HoldObjects objects -> hold.check(objects);
      case HoldBestAvailable best -> bestAvailable.check(best);
    };
  }

  @Override
  public Outcome apply(StartPurchase command) {
    hold.hold(command.hold().lease(), selectionsOf(command), command.hold().access());
    return openOrder.apply(command.open());
  }

  private List<Selection> selectionsOf(StartPurchase command) {
    return command.hold() instanceof HoldObjects objects
        ? objects.selections()
        : bestAvailable.chosen();
  }
}
