package io.seatkeeper.simulation.workload;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.EndToken;
import io.seatkeeper.core.command.Command.ExtendToken;
import io.seatkeeper.core.command.Command.HoldBestAvailable;
import io.seatkeeper.core.command.Command.HoldCommand;
import io.seatkeeper.core.command.Command.HoldObjects;
import io.seatkeeper.core.command.OrderCommand.OpenOrder;
import io.seatkeeper.core.command.OrderCommand.ProlongOrder;
import io.seatkeeper.core.command.OrderCommand.StartPurchase;
import io.seatkeeper.core.command.RoomCommand.Enter;
import io.seatkeeper.core.command.RoomCommand.LetIn;
import io.seatkeeper.core.command.TokenLease;
import io.seatkeeper.core.command.WaitingListCommand;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.Entered;
import io.seatkeeper.core.outcome.Outcome.ObjectsHeld;
import io.seatkeeper.core.outcome.Outcome.OrderOpened;
import io.seatkeeper.core.outcome.Outcome.TokenExtended;
import java.util.function.UnaryOperator;

/**
 * Converts the deadlines in commands and responses to another shard's log time by adding an offset
 * in milliseconds.
 */
public final class TimeShift {
  private TimeShift() {}

  public static Command shift(Command command, long millis) {
    if (millis == 0) {
      return command;
    }
    return switch (command) {
      case HoldObjects hold ->
          new HoldObjects(shift(hold.lease(), millis), hold.selections(), hold.access());
      case HoldBestAvailable best -> withLease(best, shift(best.lease(), millis));
      case StartPurchase start -> mapParts(start, part -> shift(part, millis));
      case EndToken end -> new EndToken(shift(end.lease(), millis));
      case Command.SetTokenDeadline set -> new Command.SetTokenDeadline(shift(set.lease(), millis));
      case Enter enter -> withLease(enter, shift(enter.lease(), millis));
      case LetIn guest -> new LetIn(guest.event(), shift(guest.lease(), millis));
      case ExtendToken extend ->
          new ExtendToken(extend.token(), extend.deadlineLogMillis() + millis);
      case OpenOrder openOrder ->
          new OpenOrder(
              openOrder.event(),
              openOrder.order(),
              openOrder.token(),
              openOrder.items(),
              openOrder.payByLogMillis() + millis,
              openOrder.idempotencyId(),
              openOrder.caller(),
              openOrder.code(),
              openOrder.withoutFees(),
              openOrder.note());
      case ProlongOrder prolong ->
          new ProlongOrder(prolong.event(), prolong.order(), prolong.payByLogMillis() + millis);
      case WaitingListCommand.StartOffer(int event, long entry, long token, long deadline) ->
          new WaitingListCommand.StartOffer(event, entry, token, deadline + millis);
      default -> command;
    };
  }

  public static Outcome shift(Outcome outcome, long millis) {
    return switch (outcome) {
      case ObjectsHeld hold ->
          new ObjectsHeld(hold.token(), hold.deadlineLogMillis() + millis, hold.selections());
      case TokenExtended extension ->
          new TokenExtended(extension.token(), extension.deadlineLogMillis() + millis);
      case OrderOpened opening ->
          new OrderOpened(
              opening.order(),
              opening.payByLogMillis() + millis,
              opening.currency(),
              opening.total());
      case Entered entry ->
          new Entered(entry.event(), entry.token(), entry.deadlineLogMillis() + millis);
      default -> outcome;
    };
  }

  public static Enter withLease(Enter enter, TokenLease lease) {
    return new Enter(enter.event(), lease, enter.slip(), enter.proof());
  }

  public static HoldBestAvailable withLease(HoldBestAvailable best, TokenLease lease) {
    return new HoldBestAvailable(
        lease,
        best.event(),
        best.count(),
        best.categories(),
        best.section(),
        best.zone(),
        best.accessible(),
        best.scattered(),
        best.acrossSections(),
        best.area(),
        best.access());
  }

  private static TokenLease shift(TokenLease lease, long millis) {
    return new TokenLease(
        lease.token(), lease.workspace(), lease.deadlineLogMillis() + millis, lease.buyer());
  }

  /**
   * Rewrites the hold and the order of a purchase. If the hold becomes something else, so does the
   * purchase.
   */
  public static Command mapParts(StartPurchase start, UnaryOperator<Command> rewrite) {
    Command first = rewrite.apply(start.hold());
    return first instanceof HoldCommand hold
            && rewrite.apply(start.open()) instanceof OpenOrder openOrder
        ? new StartPurchase(hold, openOrder, start.ticketType())
        : first;
  }
}
