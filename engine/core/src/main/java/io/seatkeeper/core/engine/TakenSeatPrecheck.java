package io.seatkeeper.core.engine;

import io.seatkeeper.core.command.Caller;
import io.seatkeeper.core.command.Command.HoldBestAvailable;
import io.seatkeeper.core.command.Command.HoldCommand;
import io.seatkeeper.core.command.Command.HoldObjects;
import io.seatkeeper.core.command.OrderCommand.StartPurchase;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.state.ShardState;
import org.jspecify.annotations.Nullable;

/**
 * Rejects requests for taken seats as the log would, in cases where elapsed time cannot change the
 * outcome.
 */
final class TakenSeatPrecheck {
  private final ShardState state;
  private final PurchaseHandler startPurchase;
  private final HoldHandler hold;
  private final BestAvailableHandler holdBestAvailable;

  TakenSeatPrecheck(
      ShardState state,
      HoldHandler hold,
      BestAvailableHandler holdBestAvailable,
      PurchaseHandler startPurchase) {
    this.startPurchase = startPurchase;
    this.state = state;
    this.hold = hold;
    this.holdBestAvailable = holdBestAvailable;
  }

  @Nullable Rejected findRejection(long logMillis, Request request) {
    boolean isRepeated = request.key() != null && state.outcomeCache().find(request.key()) >= 0;
    if (isRepeated || state.view().nextDeadlineLogMillis() <= logMillis) {
      return null;
    }
    try {
      Outcome earlyOutcome =
          switch (request.command()) {
            case HoldObjects holdObjects when isTimeIndependent(holdObjects, logMillis) ->
                hold.check(holdObjects);
            case HoldBestAvailable best when isTimeIndependent(best, logMillis) ->
                holdBestAvailable.check(best);
            case StartPurchase start when isTimeIndependent(start.hold(), logMillis) ->
                startPurchase.checkHold(start);
            default -> null;
          };
      return earlyOutcome instanceof Rejected outcome && outcome.rejection().isSeatTaken()
          ? outcome
          : null;
    } catch (RuntimeException _) {
      // The log meets it again, and fences the event.
      return null;
    }
  }

  /** Whether time cannot affect the request: its token is alive, and it has no presale code. */
  private static boolean isTimeIndependent(HoldCommand command, long logMillis) {
    boolean hasCode =
        command.access().caller() instanceof Caller.Buyer buyer && !buyer.codeHash().isEmpty();
    return command.lease().deadlineLogMillis() > logMillis && !hasCode;
  }
}
