package io.seatkeeper.simulation.check;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.BookObjects;
import io.seatkeeper.core.command.Command.EndToken;
import io.seatkeeper.core.command.Command.HoldBestAvailable;
import io.seatkeeper.core.command.Command.HoldObjects;
import io.seatkeeper.core.command.OrderCommand;
import io.seatkeeper.core.command.RoomCommand;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.command.WaitingListCommand;
import io.seatkeeper.core.state.EventOrigin;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.version.VersionedFeature;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Finds the placement group and the hold token that a command refers to. */
record CommandTargets(Map<Integer, ShadowEventState> events) {
  /** Returns the command's group: empty if it has none, null if that cannot be determined. */
  @Nullable String groupOf(Command command, ShardView view) {
    if (!VersionedFeature.MOVING.isIn(view.behaviourVersion())) {
      return "";
    }
    String ofToken = VersionedFeature.TOKEN_RETRIES.isIn(view.behaviourVersion()) ? "" : null;
    return switch (command) {
      case Command.CreateEvent create -> EventOrigin.groupOf(create.key());
      case EndToken end -> ofToken;
      case Command.ExtendToken _, Command.SetTokenDeadline _ -> ofToken;
      case HoldObjects hold -> ofFirst(hold.selections());
      case BookObjects book -> ofFirst(book.selections());
      case Command.ReleaseObjects release -> ofFirst(release.selections());
      case Command.ChangeObjectStatus change -> ofFirst(change.selections());
      case Command.ChangePlaces change ->
          ofFirst(change.steps().stream().map(step -> Selection.of(step.event())).toList());
      case Command.RestoreBookings restore -> ofEvent(restore.event());
      case HoldBestAvailable best -> ofEvent(best.event());
      case Command.UpdateEvent update -> ofEvent(update.event());
      case Command.SetPrices prices -> ofEvent(prices.event());
      case Command.ScheduleSale schedule -> ofEvent(schedule.event());
      case Command.SetSaleState state -> ofEvent(state.event());
      case Command.StopSale stop -> ofEvent(stop.event());
      case Command.DeleteEvent delete -> ofEvent(delete.event());
      case Command.BringEventBack back -> ofEvent(back.event());
      case Command.ForgetEvent forget -> ofEvent(forget.event());
      case Command.UpdateObjects update -> ofEvent(update.event());
      case Command.ChangeChart change -> ofEvent(change.event());
      case OrderCommand order -> ofEvent(order.event());
      case RoomCommand room -> ofEvent(room.event());
      case WaitingListCommand list -> ofEvent(list.event());
      default -> "";
    };
  }

  private String ofFirst(List<Selection> selections) {
    return selections.isEmpty() ? "" : ofEvent(selections.getFirst().event());
  }

  private String ofEvent(int number) {
    ShadowEventState shadowEventState = events.get(number);
    return shadowEventState == null ? "" : shadowEventState.group;
  }

  static long tokenOf(Command command) {
    return switch (command) {
      case HoldObjects hold -> hold.lease().token();
      case HoldBestAvailable hold -> hold.lease().token();
      case EndToken end -> end.lease().token();
      case Command.SetTokenDeadline set -> set.lease().token();
      case BookObjects book -> book.token();
      case Command.ReleaseObjects release -> release.token();
      default -> 0;
    };
  }
}
