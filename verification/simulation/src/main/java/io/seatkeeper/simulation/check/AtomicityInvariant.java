package io.seatkeeper.simulation.check;

import io.seatkeeper.core.command.Command.GroupCommand;
import io.seatkeeper.core.command.Command.HoldObjects;
import io.seatkeeper.core.command.OrderCommand.StartPurchase;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.outcome.ApplyResult;
import io.seatkeeper.core.outcome.Change;
import io.seatkeeper.core.outcome.Change.EventChanged;
import io.seatkeeper.core.outcome.Change.ObjectChanged;
import io.seatkeeper.core.outcome.Change.OrderChanged;
import io.seatkeeper.core.outcome.Change.Reason;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.ObjectsBooked;
import io.seatkeeper.core.outcome.Outcome.ObjectsHeld;
import java.util.List;

/** I5: a rejected or repeated request changes nothing, a done one all it was asked for. */
final class AtomicityInvariant {
  private AtomicityInvariant() {}

  static void check(Request request, ApplyResult result, List<String> faults) {
    boolean own = false;
    int objects = 0;
    for (Change change : result.changes()) {
      boolean republished =
          own
              && change instanceof OrderChanged order
              && DeadlineInvariant.republishes(request, result, order.order());
      boolean expiry =
          isCausedByTime(change)
              && !republished
              && !(own && (isGroupCommand(request) || isDrawClosed(change)));
      if (own && expiry) {
        faults.add("an expiry came after the request's own changes: " + change);
      }
      own |= !expiry;
      objects += !expiry && change instanceof ObjectChanged ? 1 : 0;
    }
    boolean nothing = result.repeated() || result.outcome() instanceof Outcome.Rejected;
    if (nothing && own) {
      faults.add("I5: not carried out, yet it changed " + result.changes());
    }
    int promisedCount =
        switch (result.outcome()) {
          case ObjectsHeld outcome -> outcome.selections().stream().mapToInt(Selection::size).sum();
          case ObjectsBooked booking -> booking.objects();
          case Outcome.ObjectsReleased release -> release.objects();
          case Outcome.StatusChanged statusChange -> statusChange.objects();
          case Outcome.TokenEnded end -> end.objects();
          case Outcome.ObjectsUpdated update -> update.objects();
          case Outcome.OrderConfirmed confirmation -> confirmation.objects();
          case Outcome.OrderCancelled cancellation -> cancellation.objects();
          case Outcome.OrderVoided voiding -> voiding.objects();
          case Outcome.OrderCorrected correction -> correction.objects();
          case Outcome.OrderOpened _
              when request.command() instanceof StartPurchase start
                  && DeadlineInvariant.hasOpenedOrder(result) ->
              start.hold() instanceof HoldObjects hold
                  ? hold.selections().stream().mapToInt(Selection::size).sum()
                  : Math.max(1, objects);
          default -> 0;
        };
    if (!nothing && !isGroupCommand(request) && objects != promisedCount) {
      faults.add("I5: another number of objects changed than the answer says: " + result);
    }
  }

  /** Returns the index of the first change that the request caused, rather than the clock. */
  static int firstOwnChangeIndex(ApplyResult result) {
    int at = 0;
    while (at < result.changes().size() && isCausedByTime(result.changes().get(at))) {
      at++;
    }
    return at;
  }

  /** Freezing or unfreezing a group may expire tokens and their orders. */
  private static boolean isGroupCommand(Request request) {
    return request.command() instanceof GroupCommand;
  }

  /** A command that opens a sale or a waiting room may also close a draw. */
  private static boolean isDrawClosed(Change change) {
    return change instanceof EventChanged fact && fact.fact() == Change.EventFact.DRAW_CLOSED;
  }

  private static boolean isCausedByTime(Change change) {
    return switch (change) {
      case ObjectChanged objectChange -> objectChange.reason() == Reason.EXPIRED;
      case EventChanged fact ->
          fact.fact() == Change.EventFact.SALE_OPENED
              || fact.fact() == Change.EventFact.FORGOTTEN
              || fact.fact() == Change.EventFact.DRAW_CLOSED;
      case OrderChanged order -> order.state() == OrderState.EXPIRED;
    };
  }
}
