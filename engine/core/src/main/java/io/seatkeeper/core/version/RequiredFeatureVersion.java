package io.seatkeeper.core.version;

import static io.seatkeeper.core.version.VersionedFeature.ARCHIVE;
import static io.seatkeeper.core.version.VersionedFeature.CELL_MOVES;
import static io.seatkeeper.core.version.VersionedFeature.CHART_CHANGES;
import static io.seatkeeper.core.version.VersionedFeature.CORRECTING;
import static io.seatkeeper.core.version.VersionedFeature.DOCUMENTS;
import static io.seatkeeper.core.version.VersionedFeature.DOCUMENT_RESERVE;
import static io.seatkeeper.core.version.VersionedFeature.FAIR_WAITING;
import static io.seatkeeper.core.version.VersionedFeature.ISSUED_FACTS;
import static io.seatkeeper.core.version.VersionedFeature.KEYS;
import static io.seatkeeper.core.version.VersionedFeature.LEDGER;
import static io.seatkeeper.core.version.VersionedFeature.LONE_SEATS;
import static io.seatkeeper.core.version.VersionedFeature.ORDER_ANNOTATIONS;
import static io.seatkeeper.core.version.VersionedFeature.ORDER_LEDGERS;
import static io.seatkeeper.core.version.VersionedFeature.ORDER_REISSUES;
import static io.seatkeeper.core.version.VersionedFeature.ORDER_SOURCES;
import static io.seatkeeper.core.version.VersionedFeature.PAYMENT_ATTEMPTS;
import static io.seatkeeper.core.version.VersionedFeature.PRICE_TIERS;
import static io.seatkeeper.core.version.VersionedFeature.PURCHASES;
import static io.seatkeeper.core.version.VersionedFeature.RESALE;
import static io.seatkeeper.core.version.VersionedFeature.RESERVATION_EXTENSIONS;
import static io.seatkeeper.core.version.VersionedFeature.RESTORED_ALLOCATIONS;
import static io.seatkeeper.core.version.VersionedFeature.RESTORING;
import static io.seatkeeper.core.version.VersionedFeature.RETURN_CLAIMS;
import static io.seatkeeper.core.version.VersionedFeature.ROLES;
import static io.seatkeeper.core.version.VersionedFeature.SAFE_CHANGES;
import static io.seatkeeper.core.version.VersionedFeature.SELLING;
import static io.seatkeeper.core.version.VersionedFeature.SHOP_NOTES;
import static io.seatkeeper.core.version.VersionedFeature.SOFT_DELETION;
import static io.seatkeeper.core.version.VersionedFeature.STATUS_BATCHES;
import static io.seatkeeper.core.version.VersionedFeature.STOPPING;
import static io.seatkeeper.core.version.VersionedFeature.TICKET_HOLDERS;
import static io.seatkeeper.core.version.VersionedFeature.TOKEN_DEADLINES;
import static io.seatkeeper.core.version.VersionedFeature.WAITING_ROOMS;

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
import io.seatkeeper.core.command.Command.RemoveDocument;
import io.seatkeeper.core.command.Command.RevokeKey;
import io.seatkeeper.core.command.Command.ScheduleSale;
import io.seatkeeper.core.command.Command.SetPrices;
import io.seatkeeper.core.command.Command.SetSaleState;
import io.seatkeeper.core.command.Command.StopSale;
import io.seatkeeper.core.command.Command.StoreChartChunk;
import io.seatkeeper.core.command.Command.StoreDocument;
import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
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
public final class RequiredFeatureVersion {
  /** The version of the commands that every build reads. */
  private static final int ORIGINAL = 1;

  private RequiredFeatureVersion() {}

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
      case CreateWorkspace(_, _, _, _, _) -> ORIGINAL;
      case StoreChartChunk(_, _, _, _, _, _) -> ORIGINAL;
      case CopyChartChunk(_, _, _, _, _, _, _) -> ORIGINAL;
      case AddKey(_, _, _, _, KeyRole role) ->
          role == KeyRole.OWNER ? KEYS.sinceVersion() : ROLES.sinceVersion();
      case RevokeKey(_, _) -> KEYS.sinceVersion();
      case StoreDocument(_, _, _, _) -> DOCUMENTS.sinceVersion();
      case RemoveDocument(_, _, _) -> DOCUMENTS.sinceVersion();
      case Command.RenameDocument(_, _, _, _) -> DOCUMENT_RESERVE.sinceVersion();
      case Command.CopyDocument(_, _, _, _, _) -> CELL_MOVES.sinceVersion();
      case Command.RemoveChartVersion(_, _, _) -> ARCHIVE.sinceVersion();
    };
  }

  private static int ofEvent(Command.EventCommand command) {
    return switch (command) {
      case CreateEvent(_, _, _, _, _, EventSettings settings, boolean draft) ->
          Math.max(ofSettings(settings), draft ? SELLING.sinceVersion() : ORIGINAL);
      case UpdateEvent(_, _, SettingsChange change) -> ofChange(change);
      case DeleteEvent(_, boolean over) -> over ? ORDER_LEDGERS.sinceVersion() : ORIGINAL;
      case BringEventBack(_) -> SOFT_DELETION.sinceVersion();
      case ForgetEvent(_) -> SOFT_DELETION.sinceVersion();
      case UpdateObjects(_, _) -> ORIGINAL;
      case SetPrices(_, Prices prices) ->
          prices.hasTiers() ? PRICE_TIERS.sinceVersion() : SELLING.sinceVersion();
      case ScheduleSale(_, _) -> SELLING.sinceVersion();
      case SetSaleState(_, _) -> SELLING.sinceVersion();
      case StopSale(_) -> STOPPING.sinceVersion();
      case Command.SetSaleEnded(_, _) -> SAFE_CHANGES.sinceVersion();
      case ChangeChart(_, _) -> CHART_CHANGES.sinceVersion();
    };
  }

  private static int ofSettings(EventSettings settings) {
    return switch (settings) {
      case EventSettings(_, _, _, _, _, boolean refusesLoneSeats) when refusesLoneSeats ->
          LONE_SEATS.sinceVersion();
      case EventSettings(_, _, _, _, _, _) ->
          settings.hasDefaultExtensions() ? ORIGINAL : SELLING.sinceVersion();
    };
  }

  private static int ofChange(SettingsChange change) {
    return switch (change) {
      case SettingsChange(_, _, _, _, _, var refusesLoneSeats) when refusesLoneSeats != null ->
          LONE_SEATS.sinceVersion();
      case SettingsChange(_, _, _, var extensions, var extendedMillis, _) ->
          extensions != null || extendedMillis != null ? SELLING.sinceVersion() : ORIGINAL;
    };
  }

  private static int ofSale(Command.SaleCommand command) {
    return switch (command) {
      case HoldObjects(_, _, ChannelAccess access) -> ofAccess(access);
      case HoldBestAvailable(_, _, _, _, _, _, _, _, _, _, ChannelAccess access) ->
          ofAccess(access);
      case BookObjects(_, _, _, _, ChannelAccess access) -> ofAccess(access);
      case ReleaseObjects(_, _, _) -> ORIGINAL;
      case EndToken(_) -> ORIGINAL;
      case Command.SetTokenDeadline(_) -> TOKEN_DEADLINES.sinceVersion();
      case ExtendToken(_, _) -> SELLING.sinceVersion();
      case ChangeObjectStatus(_, _, _, _) -> ORIGINAL;
      case ChangePlaces(List<ObjectStatusStep> steps) ->
          steps.stream()
              .mapToInt(step -> ofAccess(step.access()))
              .reduce(STATUS_BATCHES.sinceVersion(), Math::max);
      case Command.RestoreBookings(_, _, _, List<Command.RestoredAllocation> allocations) ->
          allocations.isEmpty() ? RESTORING.sinceVersion() : RESTORED_ALLOCATIONS.sinceVersion();
    };
  }

  private static int ofAccess(ChannelAccess access) {
    return switch (access) {
      case ChannelAccess(_, _, Caller caller, boolean channelsOnly) ->
          channelsOnly
              ? TOKEN_DEADLINES.sinceVersion()
              : caller instanceof Caller.Buyer ? SELLING.sinceVersion() : ORIGINAL;
    };
  }

  private static int ofOrder(OrderCommand command) {
    return switch (command) {
      case OpenOrder request when !request.note().source().isEmpty() ->
          ORDER_SOURCES.sinceVersion();
      case OpenOrder(_, _, _, _, _, _, _, OrderCode code, boolean withoutFees, ShopNote note) ->
          withoutFees || !note.isNone()
              ? SHOP_NOTES.sinceVersion()
              : code.isNone() ? SELLING.sinceVersion() : ORDER_ANNOTATIONS.sinceVersion();
      case OrderCommand.StartPurchase(var hold, var order, _) ->
          Math.max(PURCHASES.sinceVersion(), Math.max(ofSale(hold), ofOrder(order)));
      case ProlongOrder(_, _, _) -> ORDER_ANNOTATIONS.sinceVersion();
      case OrderCommand.ChangeTicket(_, _, var action, _, _, _, _, _) ->
          switch (action) {
            case REISSUE, ERASE_RECIPIENT -> ORDER_REISSUES.sinceVersion();
            case NONE, OFFER_RETURN, WITHDRAW_RETURN, RESELL, TRANSFER -> RESALE.sinceVersion();
            case EXPIRE_RETURN, END_BY_RESALE, NUMBER -> TICKET_HOLDERS.sinceVersion();
          };
      case ExtendReservation(_, _, _, _) -> RESERVATION_EXTENSIONS.sinceVersion();
      case RecordRefundFailure(_, _, _) -> ORDER_ANNOTATIONS.sinceVersion();
      case ConfirmOrder(_, _, _) -> SELLING.sinceVersion();
      case OrderCommand.RecordPaymentAttempt(_, _, _, _) -> PAYMENT_ATTEMPTS.sinceVersion();
      case OrderCommand.ConfirmExpiredOrder(_, _, _) -> PAYMENT_ATTEMPTS.sinceVersion();
      case OrderCommand.AdvanceOrderLink(_, _, _) -> ORDER_REISSUES.sinceVersion();
      case FailOrder(_, _) -> SELLING.sinceVersion();
      case CancelOrder(_, _) -> SELLING.sinceVersion();
      case VoidOrder(_, _) -> SELLING.sinceVersion();
      case RecordPayment(_, _, _, boolean evenSecond, long amount) ->
          amount != 0
              ? CORRECTING.sinceVersion()
              : evenSecond ? ORDER_LEDGERS.sinceVersion() : SELLING.sinceVersion();
      case CorrectOrder(_, _, _, _, _, _, _, List<Integer> tickets) ->
          tickets.isEmpty() ? CORRECTING.sinceVersion() : ISSUED_FACTS.sinceVersion();
      case OrderCommand.RecordPartPayment(_, _, _, _, _) -> LEDGER.sinceVersion();
      case OrderCommand.RecordProviderRefund(_, _, _, _, _, _) -> LEDGER.sinceVersion();
      case OrderCommand.ConvertOrder(_, _, _, _, _, _) -> ISSUED_FACTS.sinceVersion();
      case RecordRefund(_, _, _, String payment, long amount) ->
          payment.isEmpty() && amount == 0 ? SELLING.sinceVersion() : ORDER_LEDGERS.sinceVersion();
    };
  }

  private static int ofRoom(RoomCommand command) {
    return switch (command) {
      case SetRoom(_, WaitingRoomSettings(_, _, _, _, _, _, _, String beacon)) ->
          beacon.isEmpty() ? WAITING_ROOMS.sinceVersion() : FAIR_WAITING.sinceVersion();
      case SetDoor(_, _) -> WAITING_ROOMS.sinceVersion();
      case LogSlips(_, _, _) -> WAITING_ROOMS.sinceVersion();
      case RecordSeed(_, _, _, var beaconValue) ->
          beaconValue.length() == 0 ? WAITING_ROOMS.sinceVersion() : FAIR_WAITING.sinceVersion();
      case MoveDoor(_, _, _) -> WAITING_ROOMS.sinceVersion();
      case Enter(_, _, _, _) -> WAITING_ROOMS.sinceVersion();
      case LetIn(_, _) -> WAITING_ROOMS.sinceVersion();
      case AddTime(_, _) -> FAIR_WAITING.sinceVersion();
      case CallMore(_, _) -> FAIR_WAITING.sinceVersion();
    };
  }

  private static int ofWaitingList(WaitingListCommand command) {
    return switch (command) {
      case WaitingListCommand.SetWaitingList(_, _) -> RESALE.sinceVersion();
      case WaitingListCommand.JoinWaitingList(_, _, WaitingListCommand.Demand(_, _, _), _, _) ->
          RESALE.sinceVersion();
      case WaitingListCommand.LeaveWaitingList(_, _) -> RESALE.sinceVersion();
      case WaitingListCommand.StartOffer(_, _, _, _) -> RESALE.sinceVersion();
      case WaitingListCommand.SuspendOffer(_, _) -> RETURN_CLAIMS.sinceVersion();
      case WaitingListCommand.HideTicketTypes(_, _) -> RETURN_CLAIMS.sinceVersion();
    };
  }

  private static int ofShard(Command.ShardCommand command) {
    return switch (command) {
      case Tick() -> ORIGINAL;
      case Checkpoint(_, _) -> ORIGINAL;
      case SwitchFeatureVersion(_) -> ORIGINAL;
      case ConfigureShard(_, _) -> ORIGINAL;
      case NumberEvents(_, _) -> ORIGINAL;
      case Command.StartReceiptSeries(_) -> RESTORING.sinceVersion();
    };
  }

  private static int ofPlacement(Command.PlacementCommand command) {
    return switch (command) {
      case PlaceGroup(_, _) -> ORIGINAL;
      case BeginMove(_, _) -> ORIGINAL;
      case FinishMove(_, _) -> ORIGINAL;
      case AbandonMove(_, _) -> ORIGINAL;
      case Command.UpdatePlacement(_, _, _) -> CELL_MOVES.sinceVersion();
    };
  }

  private static int ofGroup(Command.GroupCommand command) {
    return switch (command) {
      case FreezeGroup(_, _, _) -> ORIGINAL;
      case UnfreezeGroup(_, _) -> ORIGINAL;
      case ActivateGroupChunk(_, _, _, _, _, _, _) -> ORIGINAL;
      case ForgetGroup(_, _) -> ORIGINAL;
    };
  }

  private static int ofArchive(ArchiveCommand command) {
    return switch (command) {
      case ArchiveCommand.ArchiveGroup(_, _) -> ARCHIVE.sinceVersion();
      case ArchiveCommand.ArchiveDocuments(_, _, _, _) -> ARCHIVE.sinceVersion();
      case ArchiveCommand.UnarchiveChunk(_, _, _, _, _, _) -> ARCHIVE.sinceVersion();
    };
  }
}
