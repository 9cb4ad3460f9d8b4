package io.seatkeeper.core.version;

import io.seatkeeper.core.command.ArchiveCommand;
import io.seatkeeper.core.command.Caller;
import io.seatkeeper.core.command.ChannelAccess;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.AbandonMove;
import io.seatkeeper.core.command.Command.ActivateGroupChunk;
import io.seatkeeper.core.command.Command.AddKey;
import io.seatkeeper.core.command.Command.BeginMove;
import io.seatkeeper.core.command.Command.BookObjects;
import io.seatkeeper.core.command.Command.BringEventBack;
import io.seatkeeper.core.command.Command.ChangeChart;
import io.seatkeeper.core.command.Command.ChangeObjectStatus;
import io.seatkeeper.core.command.Command.ChangePlaces;
import io.seatkeeper.core.command.Command.Checkpoint;
import io.seatkeeper.core.command.Command.ConfigureShard;
import io.seatkeeper.core.command.Command.CopyChartChunk;
import io.seatkeeper.core.command.Command.CreateEvent;
import io.seatkeeper.core.command.Command.CreateWorkspace;
import io.seatkeeper.core.command.Command.DeleteEvent;
import io.seatkeeper.core.command.Command.EndToken;
import io.seatkeeper.core.command.Command.ExtendToken;
import io.seatkeeper.core.command.Command.FinishMove;
import io.seatkeeper.core.command.Command.ForgetEvent;
import io.seatkeeper.core.command.Command.ForgetGroup;
import io.seatkeeper.core.command.Command.FreezeGroup;
import io.seatkeeper.core.command.Command.HoldBestAvailable;
import io.seatkeeper.core.command.Command.HoldObjects;
import io.seatkeeper.core.command.Command.NumberEvents;
import io.seatkeeper.core.command.Command.PlaceGroup;
import io.seatkeeper.core.command.Command.ReleaseObjects;
import io.seatkeeper.core.command.Command.RemovePaper;
import io.seatkeeper.core.command.Command.RevokeKey;
import io.seatkeeper.core.command.Command.ScheduleSale;
import io.seatkeeper.core.command.Command.SetPrices;
import io.seatkeeper.core.command.Command.SetSaleState;
import io.seatkeeper.core.command.Command.StopSale;
import io.seatkeeper.core.command.Command.StoreChartChunk;
import io.seatkeeper.core.command.Command.StorePaper;
import io.seatkeeper.core.command.Command.SwitchBehaviour;
import io.seatkeeper.core.command.Command.Tick;
import io.seatkeeper.core.command.Command.UnfreezeGroup;
import io.seatkeeper.core.command.Command.UpdateEvent;
import io.seatkeeper.core.command.Command.UpdateObjects;
import io.seatkeeper.core.command.EventSettings;
import io.seatkeeper.core.command.KeyRole;
import io.seatkeeper.core.command.ObjectStatusStep;
import io.seatkeeper.core.command.OrderCode;
import io.seatkeeper.core.command.OrderCommand;
import io.seatkeeper.core.command.OrderCommand.CancelOrder;
import io.seatkeeper.core.command.OrderCommand.ConfirmOrder;
import io.seatkeeper.core.command.OrderCommand.CorrectOrder;
import io.seatkeeper.core.command.OrderCommand.ExtendReservation;
import io.seatkeeper.core.command.OrderCommand.FailOrder;
import io.seatkeeper.core.command.OrderCommand.OpenOrder;
import io.seatkeeper.core.command.OrderCommand.ProlongOrder;
import io.seatkeeper.core.command.OrderCommand.RecordPayment;
import io.seatkeeper.core.command.OrderCommand.RecordRefund;
import io.seatkeeper.core.command.OrderCommand.RecordRefundFailure;
import io.seatkeeper.core.command.OrderCommand.ShopNote;
import io.seatkeeper.core.command.OrderCommand.VoidOrder;
import io.seatkeeper.core.command.Prices;
import io.seatkeeper.core.command.RoomCommand;
import io.seatkeeper.core.command.RoomCommand.AddTime;
import io.seatkeeper.core.command.RoomCommand.CallMore;
import io.seatkeeper.core.command.RoomCommand.Enter;
import io.seatkeeper.core.command.RoomCommand.LetIn;
import io.seatkeeper.core.command.RoomCommand.LogSlips;
import io.seatkeeper.core.command.RoomCommand.MoveDoor;
import io.seatkeeper.core.command.RoomCommand.RecordSeed;
import io.seatkeeper.core.command.RoomCommand.SetDoor;
import io.seatkeeper.core.command.RoomCommand.SetRoom;
import io.seatkeeper.core.command.SettingsChange;
import io.seatkeeper.core.command.WaitingListCommand;
import io.seatkeeper.core.command.WaitingRoomSettings;
import java.util.List;

/**
 * Determines the lowest feature version whose builds can fully read a command. Older builds stop
 * when they reach it in their log.
 *
 * <p>Every record is deconstructed, so a command or field cannot be added without handling it here.
 */
public final class MinimumCommandVersion {
  private static final int FIRST = 1;
  private static final int THIRD = 3;
  private static final int FOURTH = 4;
  private static final int FIFTH = 5;
  private static final int SEVENTH = 7;
  private static final int EIGHTH = 8;
  private static final int NINTH = 9;
  private static final int TENTH = 10;
  private static final int ELEVENTH = 11;
  private static final int THIRTEENTH = 13;
  private static final int FOURTEENTH = 14;
  private static final int SEVENTEENTH = 17;
  private static final int EIGHTEENTH = 18;
  private static final int NINETEENTH = 19;
  private static final int TWENTIETH = 20;
  private static final int TWENTY_FIRST = 21;
  private static final int TWENTY_SECOND = 22;
  private static final int TWENTY_FOURTH = 24;
  private static final int TWENTY_SIXTH = 26;
  private static final int TWENTY_EIGHTH = 28;
  private static final int TWENTY_NINTH = 29;
  private static final int THIRTIETH = 30;
  private static final int THIRTY_FIRST = 31;
  private static final int THIRTY_SECOND = 32;

  private MinimumCommandVersion() {}

  public static int of(Command command) {
    return switch (command) {
      case Command.CatalogueCommand catalogue -> ofCatalogue(catalogue);
      case Command.EventCommand event -> ofEvent(event);
      case Command.SaleCommand sale -> ofSale(sale);
      case OrderCommand order -> ofOrder(order);
      case RoomCommand room -> ofRoom(room);
      case WaitingListCommand list -> ofWaitingList(list);
      case Command.ShardCommand shard -> ofShard(shard);
      case Command.PlacementCommand placement -> ofPlacement(placement);
      case Command.GroupCommand group -> ofGroup(group);
      case ArchiveCommand archive -> ofArchive(archive);
    };
  }

  private static int ofCatalogue(Command.CatalogueCommand command) {
    return switch (command) {
      case CreateWorkspace(_, _, _, _, _) -> FIRST;
      case StoreChartChunk(_, _, _, _, _, _) -> FIRST;
      case CopyChartChunk(_, _, _, _, _, _, _) -> FIRST;
      case AddKey(_, _, _, _, KeyRole role) -> role == KeyRole.OWNER ? FOURTH : NINTH;
      case RevokeKey(_, _) -> FOURTH;
      case StorePaper(_, _, _, _) -> EIGHTH;
      case RemovePaper(_, _, _) -> EIGHTH;
      case Command.RenamePaper(_, _, _, _) -> EIGHTEENTH;
      case Command.CopyPaper(_, _, _, _, _) -> TWENTY_SIXTH;
      case Command.RemoveChartVersion(_, _, _) -> NINETEENTH;
    };
  }

  private static int ofEvent(Command.EventCommand command) {
    return switch (command) {
      case CreateEvent(_, _, _, _, _, EventSettings settings, boolean draft) ->
          Math.max(ofSettings(settings), draft ? THIRD : FIRST);
      case UpdateEvent(_, _, SettingsChange change) -> ofChange(change);
      case DeleteEvent(_, boolean over) -> over ? FIFTH : FIRST;
      case BringEventBack(_) -> ELEVENTH;
      case ForgetEvent(_) -> ELEVENTH;
      case UpdateObjects(_, _) -> FIRST;
      case SetPrices(_, Prices prices) -> prices.hasTiers() ? TWENTIETH : THIRD;
      case ScheduleSale(_, _) -> THIRD;
      case SetSaleState(_, _) -> THIRD;
      case StopSale(_) -> FIFTH;
      case Command.SetSaleEnded(_, _) -> THIRTY_SECOND;
      case ChangeChart(_, _) -> EIGHTH;
    };
  }

  private static int ofSettings(EventSettings settings) {
    return switch (settings) {
      case EventSettings(_, _, _, _, _, boolean refusesLoneSeats) when refusesLoneSeats -> FIFTH;
      case EventSettings(_, _, _, _, _, _) -> settings.hasDefaultExtensions() ? FIRST : THIRD;
    };
  }

  private static int ofChange(SettingsChange change) {
    return switch (change) {
      case SettingsChange(_, _, _, _, _, var refusesLoneSeats) when refusesLoneSeats != null ->
          FIFTH;
      case SettingsChange(_, _, _, var extensions, var extendedMillis, _) ->
          extensions != null || extendedMillis != null ? THIRD : FIRST;
    };
  }

  private static int ofSale(Command.SaleCommand command) {
    return switch (command) {
      case HoldObjects(_, _, ChannelAccess access) -> ofAccess(access);
      case HoldBestAvailable(_, _, _, _, _, _, _, _, _, _, ChannelAccess access) ->
          ofAccess(access);
      case BookObjects(_, _, _, _, ChannelAccess access) -> ofAccess(access);
      case ReleaseObjects(_, _, _) -> FIRST;
      case EndToken(_) -> FIRST;
      case Command.SetTokenDeadline(_) -> TWENTY_FIRST;
      case ExtendToken(_, _) -> THIRD;
      case ChangeObjectStatus(_, _, _, _) -> FIRST;
      case ChangePlaces(List<ObjectStatusStep> steps) ->
          steps.stream().mapToInt(step -> ofAccess(step.access())).reduce(THIRTEENTH, Math::max);
      case Command.RestoreBookings(_, _, _, List<Command.RestoredAllocation> allocations) ->
          allocations.isEmpty() ? SEVENTEENTH : THIRTIETH;
    };
  }

  private static int ofAccess(ChannelAccess access) {
    return switch (access) {
      case ChannelAccess(_, _, Caller caller, boolean channelsOnly) ->
          channelsOnly ? TWENTY_FIRST : caller instanceof Caller.Buyer ? THIRD : FIRST;
    };
  }

  private static int ofOrder(OrderCommand command) {
    return switch (command) {
      case OpenOrder open when !open.note().source().isEmpty() -> TWENTY_NINTH;
      case OpenOrder(_, _, _, _, _, _, _, OrderCode code, boolean withoutFees, ShopNote note) ->
          withoutFees || !note.isNone() ? THIRTEENTH : code.isNone() ? THIRD : TENTH;
      case OrderCommand.StartPurchase(var hold, var open, _) ->
          Math.max(TWENTY_EIGHTH, Math.max(ofSale(hold), ofOrder(open)));
      case ProlongOrder(_, _, _) -> TENTH;
      case OrderCommand.ChangeTicket(_, _, var action, _, _, _, _, _) ->
          switch (action) {
            case REISSUE, ERASE_RECIPIENT -> THIRTY_FIRST;
            case NONE, OFFER_RETURN, WITHDRAW_RETURN, RESELL, TRANSFER -> TWENTY_SECOND;
            case EXPIRE_RETURN, END_BY_RESALE, NUMBER -> TWENTY_FOURTH;
          };
      case ExtendReservation(_, _, _, _) -> TWENTY_FIRST;
      case RecordRefundFailure(_, _, _) -> TENTH;
      case ConfirmOrder(_, _, _) -> THIRD;
      case OrderCommand.RecordPaymentAttempt(_, _, _, _) -> TWENTY_NINTH;
      case OrderCommand.ConfirmExpiredOrder(_, _, _) -> TWENTY_NINTH;
      case OrderCommand.AdvanceOrderLink(_, _, _) -> THIRTY_FIRST;
      case FailOrder(_, _) -> THIRD;
      case CancelOrder(_, _) -> THIRD;
      case VoidOrder(_, _) -> THIRD;
      case RecordPayment(_, _, _, boolean evenSecond, long amount) ->
          amount != 0 ? NINTH : evenSecond ? FIFTH : THIRD;
      case CorrectOrder(_, _, _, _, _, _, _) -> NINTH;
      case RecordRefund(_, _, _, String payment, long amount) ->
          payment.isEmpty() && amount == 0 ? THIRD : FIFTH;
    };
  }

  private static int ofRoom(RoomCommand command) {
    return switch (command) {
      case SetRoom(_, WaitingRoomSettings(_, _, _, _, _, _, _, String beacon)) ->
          beacon.isEmpty() ? SEVENTH : FOURTEENTH;
      case SetDoor(_, _) -> SEVENTH;
      case LogSlips(_, _, _) -> SEVENTH;
      case RecordSeed(_, _, _, var beaconValue) -> beaconValue.length() == 0 ? SEVENTH : FOURTEENTH;
      case MoveDoor(_, _, _) -> SEVENTH;
      case Enter(_, _, _, _) -> SEVENTH;
      case LetIn(_, _) -> SEVENTH;
      case AddTime(_, _) -> FOURTEENTH;
      case CallMore(_, _) -> FOURTEENTH;
    };
  }

  private static int ofWaitingList(WaitingListCommand command) {
    return switch (command) {
      case WaitingListCommand.SetWaitingList(_, _) -> TWENTY_SECOND;
      case WaitingListCommand.JoinWaitingList(_, _, WaitingListCommand.Demand(_, _, _), _, _) ->
          TWENTY_SECOND;
      case WaitingListCommand.LeaveWaitingList(_, _) -> TWENTY_SECOND;
      case WaitingListCommand.StartOffer(_, _, _, _) -> TWENTY_SECOND;
      case WaitingListCommand.SuspendOffer(_, _) -> TWENTY_FOURTH;
      case WaitingListCommand.HideTicketTypes(_, _) -> TWENTY_FOURTH;
    };
  }

  private static int ofShard(Command.ShardCommand command) {
    return switch (command) {
      case Tick() -> FIRST;
      case Checkpoint(_, _) -> FIRST;
      case SwitchBehaviour(_) -> FIRST;
      case ConfigureShard(_, _) -> FIRST;
      case NumberEvents(_, _) -> FIRST;
      case Command.StartReceiptSeries(_) -> SEVENTEENTH;
    };
  }

  private static int ofPlacement(Command.PlacementCommand command) {
    return switch (command) {
      case PlaceGroup(_, _) -> FIRST;
      case BeginMove(_, _) -> FIRST;
      case FinishMove(_, _) -> FIRST;
      case AbandonMove(_, _) -> FIRST;
      case Command.UpdatePlacement(_, _, _) -> TWENTY_SIXTH;
    };
  }

  private static int ofGroup(Command.GroupCommand command) {
    return switch (command) {
      case FreezeGroup(_, _, _) -> FIRST;
      case UnfreezeGroup(_, _) -> FIRST;
      case ActivateGroupChunk(_, _, _, _, _, _, _) -> FIRST;
      case ForgetGroup(_, _) -> FIRST;
    };
  }

  private static int ofArchive(ArchiveCommand command) {
    return switch (command) {
      case ArchiveCommand.ArchiveGroup(_, _) -> NINETEENTH;
      case ArchiveCommand.ArchiveDocuments(_, _, _, _) -> NINETEENTH;
      case ArchiveCommand.UnarchiveChunk(_, _, _, _, _, _) -> NINETEENTH;
    };
  }
}
