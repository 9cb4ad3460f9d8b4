package io.seatkeeper.core.codec;

import static io.seatkeeper.core.codec.ProtobufEnvelope.requireKnown;
import static io.seatkeeper.core.codec.ProtobufEnvelope.requirePresent;

import com.google.protobuf.ByteString;
import io.seatkeeper.core.codec.format.UnknownFormatException;
import io.seatkeeper.core.codec.format.UnreadableException;
import io.seatkeeper.core.codec.wire.BookObjectsMessage;
import io.seatkeeper.core.codec.wire.ChangeChartMessage;
import io.seatkeeper.core.codec.wire.ChangeObjectStatusMessage;
import io.seatkeeper.core.codec.wire.ChannelAccessMessage;
import io.seatkeeper.core.codec.wire.ChannelCapacitiesMessage;
import io.seatkeeper.core.codec.wire.ChannelCapacityMessage;
import io.seatkeeper.core.codec.wire.CheckpointMessage;
import io.seatkeeper.core.codec.wire.ConfigureShardMessage;
import io.seatkeeper.core.codec.wire.CopyChartChunkMessage;
import io.seatkeeper.core.codec.wire.CreateEventMessage;
import io.seatkeeper.core.codec.wire.CreateWorkspaceMessage;
import io.seatkeeper.core.codec.wire.DeleteEventMessage;
import io.seatkeeper.core.codec.wire.EndTokenMessage;
import io.seatkeeper.core.codec.wire.ExtendTokenMessage;
import io.seatkeeper.core.codec.wire.HoldBestAvailableMessage;
import io.seatkeeper.core.codec.wire.HoldObjectsMessage;
import io.seatkeeper.core.codec.wire.ModeWire;
import io.seatkeeper.core.codec.wire.NumberEventsMessage;
import io.seatkeeper.core.codec.wire.ObjectUpdateMessage;
import io.seatkeeper.core.codec.wire.ReleaseObjectsMessage;
import io.seatkeeper.core.codec.wire.RequestMessage;
import io.seatkeeper.core.codec.wire.SetTokenDeadlineMessage;
import io.seatkeeper.core.codec.wire.StoreChartChunkMessage;
import io.seatkeeper.core.codec.wire.TokenLeaseMessage;
import io.seatkeeper.core.codec.wire.UpdateEventMessage;
import io.seatkeeper.core.codec.wire.UpdateObjectsMessage;
import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.ChannelAccess;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.ObjectUpdate;
import io.seatkeeper.core.command.ObjectUpdate.ChannelCapacity;
import io.seatkeeper.core.command.TokenLease;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Converts protobuf messages to commands. */
final class CommandReader {
  private CommandReader() {}

  static Command read(RequestMessage request) {
    return switch (request.getCommandCase()) {
      case HOLD_OBJECTS -> readHold(requireKnown(request.getHoldObjects()));
      case HOLD_BEST_AVAILABLE -> readBestAvailable(requireKnown(request.getHoldBestAvailable()));
      case BOOK_OBJECTS -> readBook(requireKnown(request.getBookObjects()));
      case RELEASE_OBJECTS -> readRelease(requireKnown(request.getReleaseObjects()));
      case END_TOKEN -> readEndToken(requireKnown(request.getEndToken()));
      case CHANGE_OBJECT_STATUS -> readChangeStatus(requireKnown(request.getChangeObjectStatus()));
      case CHANGE_PLACES -> SelectionWire.read(request.getChangePlaces());
      case RESTORE_BOOKINGS -> OrderCodec.read(request.getRestoreBookings());
      case START_RECEIPT_SERIES ->
          new Command.StartReceiptSeries(requireKnown(request.getStartReceiptSeries()).getSeries());
      case TICK -> {
        requireKnown(request.getTick());
        yield new Command.Tick();
      }
      case CHECKPOINT -> {
        CheckpointMessage message = requireKnown(request.getCheckpoint());
        yield new Command.Checkpoint(message.getPosition(), message.getStateHash());
      }
      case CREATE_WORKSPACE -> readCreateWorkspace(requireKnown(request.getCreateWorkspace()));
      case ADD_KEY -> CatalogueWire.read(requireKnown(request.getAddKey()));
      case REVOKE_KEY -> CatalogueWire.read(requireKnown(request.getRevokeKey()));
      case STORE_PAPER -> CatalogueWire.readStoreDocument(requireKnown(request.getStorePaper()));
      case REMOVE_PAPER -> CatalogueWire.readRemoveDocument(requireKnown(request.getRemovePaper()));
      case COPY_PAPER ->
          CatalogueWire.readCopyDocument(
              requireKnown(requireKnown(request.getCopyPaper()).getPaper()),
              request.getCopyPaper().getStoredWallMillis());
      case RENAME_PAPER ->
          CatalogueWire.readRenameDocument(
              requireKnown(requireKnown(request.getRenamePaper()).getPaper()),
              request.getRenamePaper().getNewName());
      case ARCHIVE_GROUP -> ArchiveWire.read(requireKnown(request.getArchiveGroup()));
      case ARCHIVE_DOCUMENTS -> ArchiveWire.read(requireKnown(request.getArchiveDocuments()));
      case UNARCHIVE_CHUNK -> ArchiveWire.read(requireKnown(request.getUnarchiveChunk()));
      case REMOVE_CHART_VERSION ->
          CatalogueWire.read(requireKnown(request.getRemoveChartVersion()));
      case STORE_CHART_CHUNK -> readStoreChunk(requireKnown(request.getStoreChartChunk()));
      case CREATE_EVENT -> readCreateEvent(requireKnown(request.getCreateEvent()));
      case UPDATE_EVENT -> readUpdateEvent(requireKnown(request.getUpdateEvent()));
      case DELETE_EVENT -> {
        DeleteEventMessage message = requireKnown(request.getDeleteEvent());
        yield new Command.DeleteEvent(message.getEvent(), message.getOver());
      }
      case BRING_EVENT_BACK ->
          new Command.BringEventBack(requireKnown(request.getBringEventBack()).getEvent());
      case FORGET_EVENT ->
          new Command.ForgetEvent(requireKnown(request.getForgetEvent()).getEvent());
      case UPDATE_OBJECTS -> readUpdateObjects(requireKnown(request.getUpdateObjects()));
      case SWITCH_BEHAVIOUR ->
          new Command.SwitchFeatureVersion(requireKnown(request.getSwitchBehaviour()).getVersion());
      case CONFIGURE_SHARD -> {
        ConfigureShardMessage message = requireKnown(request.getConfigureShard());
        yield new Command.ConfigureShard(
            message.getRequestCapacity(), message.getRequestWindowMillis());
      }
      case COPY_CHART_CHUNK -> readCopyChunk(requireKnown(request.getCopyChartChunk()));
      case NUMBER_EVENTS -> {
        NumberEventsMessage message = requireKnown(request.getNumberEvents());
        yield new Command.NumberEvents(message.getFirstEvent(), message.getLastEvent());
      }
      case PLACE_GROUP ->
          PlacementGroupCommandWire.readPlaceGroup(requireKnown(request.getPlaceGroup()));
      case BEGIN_MOVE ->
          PlacementGroupCommandWire.readBeginMove(requireKnown(request.getBeginMove()));
      case FINISH_MOVE ->
          PlacementGroupCommandWire.read(request.getFinishMove(), Command.FinishMove::new);
      case ABANDON_MOVE ->
          PlacementGroupCommandWire.read(request.getAbandonMove(), Command.AbandonMove::new);
      case UPDATE_PLACEMENT ->
          PlacementGroupCommandWire.readUpdate(requireKnown(request.getUpdatePlacement()));
      case FREEZE_GROUP ->
          PlacementGroupCommandWire.readFreeze(requireKnown(request.getFreezeGroup()));
      case UNFREEZE_GROUP ->
          PlacementGroupCommandWire.read(request.getUnfreezeGroup(), Command.UnfreezeGroup::new);
      case ACTIVATE_GROUP_CHUNK ->
          PlacementGroupCommandWire.readActivate(requireKnown(request.getActivateGroupChunk()));
      case FORGET_GROUP ->
          PlacementGroupCommandWire.read(request.getForgetGroup(), Command.ForgetGroup::new);
      case SET_TOKEN_DEADLINE -> {
        SetTokenDeadlineMessage message = requireKnown(request.getSetTokenDeadline());
        yield new Command.SetTokenDeadline(readLease(message.hasLease(), message.getLease()));
      }
      case EXTEND_TOKEN -> {
        ExtendTokenMessage message = requireKnown(request.getExtendToken());
        yield new Command.ExtendToken(message.getToken(), message.getDeadlineLogMillis());
      }
      case SET_PRICES -> SaleWire.read(requireKnown(request.getSetPrices()));
      case SCHEDULE_SALE -> SaleWire.read(requireKnown(request.getScheduleSale()));
      case SET_SALE_STATE -> SaleWire.read(request.getSetSaleState(), Command.SetSaleState::new);
      case STOP_SALE -> SaleWire.read(request.getStopSale());
      case SET_SALE_ENDED -> SaleWire.read(request.getSetSaleEnded());
      case CHANGE_CHART -> {
        ChangeChartMessage part = requireKnown(request.getChangeChart());
        yield new Command.ChangeChart(part.getEvent(), part.getChartVersion());
      }
      case SET_ROOM -> WaitingRoomCommandWire.read(requireKnown(request.getSetRoom()));
      case SET_DOOR -> WaitingRoomCommandWire.read(requireKnown(request.getSetDoor()));
      case LOG_SLIPS -> WaitingRoomCommandWire.read(requireKnown(request.getLogSlips()));
      case RECORD_SEED -> WaitingRoomCommandWire.read(requireKnown(request.getRecordSeed()));
      case MOVE_DOOR ->
          WaitingRoomCommandWire.readAdvanceAdmission(requireKnown(request.getMoveDoor()));
      case ENTER -> WaitingRoomCommandWire.readEnter(requireKnown(request.getEnter()));
      case LET_IN -> WaitingRoomCommandWire.readAdmitGuest(requireKnown(request.getLetIn()));
      case ADD_TIME -> WaitingRoomCommandWire.read(requireKnown(request.getAddTime()));
      case CALL_MORE -> WaitingRoomCommandWire.read(requireKnown(request.getCallMore()));
      case SET_WAITING_LIST -> ResaleWire.read(requireKnown(request.getSetWaitingList()));
      case JOIN_WAITING_LIST -> ResaleWire.read(requireKnown(request.getJoinWaitingList()));
      case LEAVE_WAITING_LIST -> ResaleWire.read(requireKnown(request.getLeaveWaitingList()));
      case START_OFFER -> ResaleWire.read(requireKnown(request.getStartOffer()));
      case SUSPEND_OFFER -> ResaleWire.read(requireKnown(request.getSuspendOffer()));
      case HIDE_TICKET_TYPES -> ResaleWire.read(requireKnown(request.getHideTicketTypes()));
      case CHANGE_TICKET -> ResaleWire.read(requireKnown(request.getChangeTicket()));
      case COMMAND_NOT_SET -> throw new UnreadableException("a request without a command");
      default -> OrderWire.read(request);
    };
  }

  static Command.HoldCommand readHold(HoldObjectsMessage message) {
    return new Command.HoldObjects(
        readLease(message.hasLease(), message.getLease()),
        SelectionWire.read(message.getSelectionsList()),
        readAccess(message.hasAccess(), message.getAccess()));
  }

  static Command.HoldCommand readBestAvailable(HoldBestAvailableMessage message) {
    return new Command.HoldBestAvailable(
        readLease(message.hasLease(), message.getLease()),
        message.getEvent(),
        message.getCount(),
        List.copyOf(message.getCategoriesList()),
        message.hasSection() ? message.getSection() : null,
        message.hasZone() ? message.getZone() : null,
        message.getAccessible(),
        message.getScattered(),
        message.getAcrossSections(),
        message.getArea(),
        readAccess(message.hasAccess(), message.getAccess()));
  }

  private static Command readBook(BookObjectsMessage message) {
    return new Command.BookObjects(
        message.getToken(),
        message.getOrder(),
        message.getBuyer(),
        SelectionWire.read(message.getSelectionsList()),
        readAccess(message.hasAccess(), message.getAccess()));
  }

  private static Command readRelease(ReleaseObjectsMessage message) {
    return new Command.ReleaseObjects(
        message.getToken(), message.getOrder(), SelectionWire.read(message.getSelectionsList()));
  }

  private static Command readEndToken(EndTokenMessage message) {
    return new Command.EndToken(readLease(message.hasLease(), message.getLease()));
  }

  private static Command readChangeStatus(ChangeObjectStatusMessage message) {
    return new Command.ChangeObjectStatus(
        SelectionWire.read(message.getSelectionsList()),
        message.getStatus(),
        List.copyOf(message.getAllowedPreviousList()),
        List.copyOf(message.getRejectedPreviousList()));
  }

  static Command.CreateWorkspace readCreateWorkspace(CreateWorkspaceMessage message) {
    return new Command.CreateWorkspace(
        message.getWorkspace(),
        readMode(message.getMode()),
        message.getSecretKeyHash(),
        message.getPublicKeyHash(),
        readBytes(message.getTokenSecret()));
  }

  private static Command readStoreChunk(StoreChartChunkMessage message) {
    return new Command.StoreChartChunk(
        message.getWorkspace(),
        message.getChart(),
        message.getUpload(),
        message.getChunk(),
        message.getChunks(),
        readBytes(message.getBytes()));
  }

  private static Command readCopyChunk(CopyChartChunkMessage message) {
    return new Command.CopyChartChunk(
        message.getWorkspace(),
        message.getChart(),
        message.getVersion(),
        message.getUpload(),
        message.getChunk(),
        message.getChunks(),
        readBytes(message.getBytes()));
  }

  private static Command readCreateEvent(CreateEventMessage message) {
    return new Command.CreateEvent(
        message.getWorkspace(),
        message.getKey(),
        message.getName(),
        message.getChart(),
        message.getChartVersion(),
        SaleWire.convertSettings(requirePresent(message.hasSettings(), message.getSettings())),
        message.getDraft());
  }

  private static Command readUpdateEvent(UpdateEventMessage message) {
    return new Command.UpdateEvent(
        message.getEvent(),
        message.hasName() ? message.getName() : null,
        SaleWire.convertSettingsChange(requireKnown(message.getSettings())));
  }

  private static Command readUpdateObjects(UpdateObjectsMessage message) {
    List<ObjectUpdate> updates = new ArrayList<>(message.getUpdatesCount());
    for (ObjectUpdateMessage update : message.getUpdatesList()) {
      updates.add(readObjectUpdate(requireKnown(update)));
    }
    return new Command.UpdateObjects(message.getEvent(), updates);
  }

  private static ObjectUpdate readObjectUpdate(ObjectUpdateMessage message) {
    return new ObjectUpdate(
        message.getObject(),
        message.hasForSale() ? message.getForSale() : null,
        message.hasBlockReason() ? message.getBlockReason() : null,
        message.hasChannel() ? message.getChannel() : null,
        readCapacities(message),
        message.hasExtraData() ? message.getExtraData() : null);
  }

  private static @Nullable List<ChannelCapacity> readCapacities(ObjectUpdateMessage message) {
    if (!message.hasChannelCapacities()) {
      return null;
    }
    ChannelCapacitiesMessage column = requireKnown(message.getChannelCapacities());
    List<ChannelCapacity> capacities = new ArrayList<>(column.getCapacitiesCount());
    for (ChannelCapacityMessage capacity : column.getCapacitiesList()) {
      requireKnown(capacity);
      capacities.add(new ChannelCapacity(capacity.getChannel(), capacity.getCapacity()));
    }
    return capacities;
  }

  static TokenLease readLease(boolean present, TokenLeaseMessage message) {
    requirePresent(present, message);
    return new TokenLease(
        message.getToken(),
        message.getWorkspace(),
        message.getDeadlineLogMillis(),
        message.getBuyer());
  }

  static ChannelAccess readAccess(boolean present, ChannelAccessMessage message) {
    if (!present) {
      return ChannelAccess.GENERAL;
    }
    requireKnown(message);
    return new ChannelAccess(
        message.getEveryChannel(),
        List.copyOf(message.getChannelsList()),
        SaleWire.readCaller(message.hasBuyer(), message.getBuyer()),
        message.getChannelsOnly());
  }

  private static Command.Mode readMode(ModeWire mode) {
    return switch (mode) {
      case MODE_WIRE_TEST -> Command.Mode.TEST;
      case MODE_WIRE_LIVE -> Command.Mode.LIVE;
      case MODE_WIRE_UNSPECIFIED -> throw new UnreadableException("a workspace without a mode");
      case UNRECOGNIZED ->
          throw new UnknownFormatException("a workspace's mode that this build does not know");
    };
  }

  static Bytes readBytes(ByteString bytes) {
    return Bytes.copyOf(bytes.toByteArray());
  }
}
