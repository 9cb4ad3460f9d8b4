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
    if (!VersionedFeature.MOVING.isEnabledAt(view.featureVersion())) {
      return "";
    }
    String ofToken = VersionedFeature.TOKEN_RETRIES.isEnabledAt(view.featureVersion()) ? "" : null;
    return switch (command) {
      case Command.CreateEvent create -> EventOrigin.groupOf(create.key());
      case EndToken end -> ofToken;
      case Command.ExtendToken _, Command.SetTokenDeadline _ -> ofToken;
      case HoldObjects hold -> groupOfFirstEvent(hold.selections());
      case BookObjects book -> groupOfFirstEvent(book.selections());
      case Command.ReleaseObjects release -> groupOfFirstEvent(release.selections());
      case Command.ChangeObjectStatus change -> groupOfFirstEvent(change.selections());
      case Command.ChangePlaces change ->
          groupOfFirstEvent(
              change.steps().stream().map(step -> Selection.of(step.event())).toList());
      case Command.RestoreBookings restore -> groupOfEvent(restore.event());
      case HoldBestAvailable best -> groupOfEvent(best.event());
      case Command.UpdateEvent update -> groupOfEvent(update.event());
      case Command.SetPrices prices -> groupOfEvent(prices.event());
      case Command.ScheduleSale schedule -> groupOfEvent(schedule.event());
      case Command.SetSaleState state -> groupOfEvent(state.event());
      case Command.StopSale stop -> groupOfEvent(stop.event());
      case Command.SetSaleEnded end -> groupOfEvent(end.event());
      case Command.DeleteEvent delete -> groupOfEvent(delete.event());
      case Command.BringEventBack undeletion -> groupOfEvent(undeletion.event());
      case Command.ForgetEvent forget -> groupOfEvent(forget.event());
      case Command.UpdateObjects update -> groupOfEvent(update.event());
      case Command.ChangeChart change -> groupOfEvent(change.event());
      case OrderCommand order -> groupOfEvent(order.event());
      case RoomCommand room -> groupOfEvent(room.event());
      case WaitingListCommand list -> groupOfEvent(list.event());
      default -> "";
    };
  }

  private String groupOfFirstEvent(List<Selection> selections) {
    return selections.isEmpty() ? "" : groupOfEvent(selections.getFirst().event());
  }

  private String groupOfEvent(int number) {
    ShadowEventState shadowEventState = events.get(number);
    return shadowEventState == null ? "" : shadowEventState.group;
  }

  static long tokenOf(Command command) {
    return switch (command) {
      case Command.HoldCommand hold -> hold.lease().token();
      case OrderCommand.StartPurchase start -> tokenOf(start.hold());
      case EndToken end -> end.lease().token();
      case Command.SetTokenDeadline set -> set.lease().token();
      case BookObjects book -> book.token();
      case Command.ReleaseObjects release -> release.token();
      default -> 0;
    };
  }
}
