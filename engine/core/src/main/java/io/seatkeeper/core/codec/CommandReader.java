package io.seatkeeper.core.codec;

import static io.seatkeeper.core.codec.ProtobufEnvelope.known;
import static io.seatkeeper.core.codec.ProtobufEnvelope.required;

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
      case HOLD_OBJECTS -> hold(known(request.getHoldObjects()));
      case HOLD_BEST_AVAILABLE -> best(known(request.getHoldBestAvailable()));
      case BOOK_OBJECTS -> book(known(request.getBookObjects()));
      case RELEASE_OBJECTS -> release(known(request.getReleaseObjects()));
      case END_TOKEN -> end(known(request.getEndToken()));
      case CHANGE_OBJECT_STATUS -> changeStatus(known(request.getChangeObjectStatus()));
      case CHANGE_PLACES -> SelectionWire.read(request.getChangePlaces());
      case RESTORE_BOOKINGS -> OrderCodec.read(request.getRestoreBookings());
      case START_RECEIPT_SERIES ->
          new Command.StartReceiptSeries(known(request.getStartReceiptSeries()).getSeries());
      case TICK -> {
        known(request.getTick());
        yield new Command.Tick();
      }
      case CHECKPOINT -> {
        CheckpointMessage message = known(request.getCheckpoint());
        yield new Command.Checkpoint(message.getPosition(), message.getStateHash());
      }
      case CREATE_WORKSPACE -> createWorkspace(known(request.getCreateWorkspace()));
      case ADD_KEY -> CatalogueWire.read(known(request.getAddKey()));
      case REVOKE_KEY -> CatalogueWire.read(known(request.getRevokeKey()));
      case STORE_PAPER -> CatalogueWire.store(known(request.getStorePaper()));
      case REMOVE_PAPER -> CatalogueWire.remove(known(request.getRemovePaper()));
      case RENAME_PAPER ->
          CatalogueWire.rename(
              known(known(request.getRenamePaper()).getPaper()),
              request.getRenamePaper().getNewName());
      case ARCHIVE_GROUP -> ArchiveWire.read(known(request.getArchiveGroup()));
      case ARCHIVE_DOCUMENTS -> ArchiveWire.read(known(request.getArchiveDocuments()));
      case UNARCHIVE_CHUNK -> ArchiveWire.read(known(request.getUnarchiveChunk()));
      case REMOVE_CHART_VERSION -> CatalogueWire.read(known(request.getRemoveChartVersion()));
      case STORE_CHART_CHUNK -> storeChunk(known(request.getStoreChartChunk()));
      case CREATE_EVENT -> createEvent(known(request.getCreateEvent()));
      case UPDATE_EVENT -> updateEvent(known(request.getUpdateEvent()));
      case DELETE_EVENT -> {
        DeleteEventMessage message = known(request.getDeleteEvent());
        yield new Command.DeleteEvent(message.getEvent(), message.getOver());
      }
      case BRING_EVENT_BACK ->
          new Command.BringEventBack(known(request.getBringEventBack()).getEvent());
      case FORGET_EVENT -> new Command.ForgetEvent(known(request.getForgetEvent()).getEvent());
      case UPDATE_OBJECTS -> updateObjects(known(request.getUpdateObjects()));
      case SWITCH_BEHAVIOUR ->
          new Command.SwitchBehaviour(known(request.getSwitchBehaviour()).getVersion());
      case CONFIGURE_SHARD -> {
        ConfigureShardMessage message = known(request.getConfigureShard());
        yield new Command.ConfigureShard(
            message.getRequestCapacity(), message.getRequestWindowMillis());
      }
      case COPY_CHART_CHUNK -> copyChunk(known(request.getCopyChartChunk()));
      case NUMBER_EVENTS -> {
        NumberEventsMessage message = known(request.getNumberEvents());
        yield new Command.NumberEvents(message.getFirstEvent(), message.getLastEvent());
      }
      case PLACE_GROUP -> PlacementGroupCommandWire.place(known(request.getPlaceGroup()));
      case BEGIN_MOVE -> PlacementGroupCommandWire.begin(known(request.getBeginMove()));
      case FINISH_MOVE ->
          PlacementGroupCommandWire.read(request.getFinishMove(), Command.FinishMove::new);
      case ABANDON_MOVE ->
          PlacementGroupCommandWire.read(request.getAbandonMove(), Command.AbandonMove::new);
      case FREEZE_GROUP -> PlacementGroupCommandWire.freeze(known(request.getFreezeGroup()));
      case UNFREEZE_GROUP ->
          PlacementGroupCommandWire.read(request.getUnfreezeGroup(), Command.UnfreezeGroup::new);
      case ACTIVATE_GROUP_CHUNK ->
          PlacementGroupCommandWire.activate(known(request.getActivateGroupChunk()));
      case FORGET_GROUP ->
          PlacementGroupCommandWire.read(request.getForgetGroup(), Command.ForgetGroup::new);
      case SET_TOKEN_DEADLINE -> {
        SetTokenDeadlineMessage message = known(request.getSetTokenDeadline());
        yield new Command.SetTokenDeadline(lease(message.hasLease(), message.getLease()));
      }
      case EXTEND_TOKEN -> {
        ExtendTokenMessage message = known(request.getExtendToken());
        yield new Command.ExtendToken(message.getToken(), message.getDeadlineLogMillis());
      }
      case SET_PRICES -> SaleWire.read(known(request.getSetPrices()));
      case SCHEDULE_SALE -> SaleWire.read(known(request.getScheduleSale()));
      case SET_SALE_STATE -> SaleWire.read(request.getSetSaleState(), Command.SetSaleState::new);
      case STOP_SALE -> SaleWire.read(request.getStopSale());
      case CHANGE_CHART -> {
        ChangeChartMessage part = known(request.getChangeChart());
        yield new Command.ChangeChart(part.getEvent(), part.getChartVersion());
      }
      case SET_ROOM -> WaitingRoomCommandWire.read(known(request.getSetRoom()));
      case SET_DOOR -> WaitingRoomCommandWire.read(known(request.getSetDoor()));
      case LOG_SLIPS -> WaitingRoomCommandWire.read(known(request.getLogSlips()));
      case RECORD_SEED -> WaitingRoomCommandWire.read(known(request.getRecordSeed()));
      case MOVE_DOOR -> WaitingRoomCommandWire.move(known(request.getMoveDoor()));
      case ENTER -> WaitingRoomCommandWire.enter(known(request.getEnter()));
      case LET_IN -> WaitingRoomCommandWire.letIn(known(request.getLetIn()));
      case ADD_TIME -> WaitingRoomCommandWire.read(known(request.getAddTime()));
      case CALL_MORE -> WaitingRoomCommandWire.read(known(request.getCallMore()));
      case SET_WAITING_LIST -> ResaleWire.read(known(request.getSetWaitingList()));
      case JOIN_WAITING_LIST -> ResaleWire.read(known(request.getJoinWaitingList()));
      case LEAVE_WAITING_LIST -> ResaleWire.read(known(request.getLeaveWaitingList()));
      case START_OFFER -> ResaleWire.read(known(request.getStartOffer()));
      case SUSPEND_OFFER -> ResaleWire.read(known(request.getSuspendOffer()));
      case HIDE_TICKET_TYPES -> ResaleWire.read(known(request.getHideTicketTypes()));
      case CHANGE_TICKET -> ResaleWire.read(known(request.getChangeTicket()));
      case COMMAND_NOT_SET -> throw new UnreadableException("a request without a command");
      default -> OrderWire.read(request);
    };
  }

  private static Command hold(HoldObjectsMessage message) {
    return new Command.HoldObjects(
        lease(message.hasLease(), message.getLease()),
        SelectionWire.read(message.getSelectionsList()),
        access(message.hasAccess(), message.getAccess()));
  }

  private static Command best(HoldBestAvailableMessage message) {
    return new Command.HoldBestAvailable(
        lease(message.hasLease(), message.getLease()),
        message.getEvent(),
        message.getCount(),
        List.copyOf(message.getCategoriesList()),
        message.hasSection() ? message.getSection() : null,
        message.hasZone() ? message.getZone() : null,
        message.getAccessible(),
        message.getScattered(),
        message.getAcrossSections(),
        message.getArea(),
        access(message.hasAccess(), message.getAccess()));
  }

  private static Command book(BookObjectsMessage message) {
    return new Command.BookObjects(
        message.getToken(),
        message.getOrder(),
        message.getBuyer(),
        SelectionWire.read(message.getSelectionsList()),
        access(message.hasAccess(), message.getAccess()));
  }

  private static Command release(ReleaseObjectsMessage message) {
    return new Command.ReleaseObjects(
        message.getToken(), message.getOrder(), SelectionWire.read(message.getSelectionsList()));
  }

  private static Command end(EndTokenMessage message) {
    return new Command.EndToken(lease(message.hasLease(), message.getLease()));
  }

  private static Command changeStatus(ChangeObjectStatusMessage message) {
    return new Command.ChangeObjectStatus(
        SelectionWire.read(message.getSelectionsList()),
        message.getStatus(),
        List.copyOf(message.getAllowedPreviousList()),
        List.copyOf(message.getRejectedPreviousList()));
  }

  static Command.CreateWorkspace createWorkspace(CreateWorkspaceMessage message) {
    return new Command.CreateWorkspace(
        message.getWorkspace(),
        mode(message.getMode()),
        message.getSecretKeyHash(),
        message.getPublicKeyHash(),
        bytes(message.getTokenSecret()));
  }

  private static Command storeChunk(StoreChartChunkMessage message) {
    return new Command.StoreChartChunk(
        message.getWorkspace(),
        message.getChart(),
        message.getUpload(),
        message.getChunk(),
        message.getChunks(),
        bytes(message.getBytes()));
  }

  private static Command copyChunk(CopyChartChunkMessage message) {
    return new Command.CopyChartChunk(
        message.getWorkspace(),
        message.getChart(),
        message.getVersion(),
        message.getUpload(),
        message.getChunk(),
        message.getChunks(),
        bytes(message.getBytes()));
  }

  private static Command createEvent(CreateEventMessage message) {
    return new Command.CreateEvent(
        message.getWorkspace(),
        message.getKey(),
        message.getName(),
        message.getChart(),
        message.getChartVersion(),
        SaleWire.settings(required(message.hasSettings(), message.getSettings())),
        message.getDraft());
  }

  private static Command updateEvent(UpdateEventMessage message) {
    return new Command.UpdateEvent(
        message.getEvent(),
        message.hasName() ? message.getName() : null,
        SaleWire.change(known(message.getSettings())));
  }

  private static Command updateObjects(UpdateObjectsMessage message) {
    List<ObjectUpdate> updates = new ArrayList<>(message.getUpdatesCount());
    for (ObjectUpdateMessage update : message.getUpdatesList()) {
      updates.add(update(known(update)));
    }
    return new Command.UpdateObjects(message.getEvent(), updates);
  }

  private static ObjectUpdate update(ObjectUpdateMessage message) {
    return new ObjectUpdate(
        message.getObject(),
        message.hasForSale() ? message.getForSale() : null,
        message.hasBlockReason() ? message.getBlockReason() : null,
        message.hasChannel() ? message.getChannel() : null,
        capacities(message),
        message.hasExtraData() ? message.getExtraData() : null);
  }

  private static @Nullable List<ChannelCapacity> capacities(ObjectUpdateMessage message) {
    if (!message.hasChannelCapacities()) {
      return null;
    }
    ChannelCapacitiesMessage column = known(message.getChannelCapacities());
    List<ChannelCapacity> capacities = new ArrayList<>(column.getCapacitiesCount());
    for (ChannelCapacityMessage capacity : column.getCapacitiesList()) {
      known(capacity);
      capacities.add(new ChannelCapacity(capacity.getChannel(), capacity.getCapacity()));
    }
    return capacities;
  }

  static TokenLease lease(boolean present, TokenLeaseMessage message) {
    required(present, message);
    return new TokenLease(
        message.getToken(),
        message.getWorkspace(),
        message.getDeadlineLogMillis(),
        message.getBuyer());
  }

  static ChannelAccess access(boolean present, ChannelAccessMessage message) {
    if (!present) {
      return ChannelAccess.GENERAL;
    }
    known(message);
    return new ChannelAccess(
        message.getEveryChannel(),
        List.copyOf(message.getChannelsList()),
        SaleWire.caller(message.hasBuyer(), message.getBuyer()),
        message.getChannelsOnly());
  }

  private static Command.Mode mode(ModeWire mode) {
    return switch (mode) {
      case MODE_WIRE_TEST -> Command.Mode.TEST;
      case MODE_WIRE_LIVE -> Command.Mode.LIVE;
      case MODE_WIRE_UNSPECIFIED -> throw new UnreadableException("a workspace without a mode");
      case UNRECOGNIZED ->
          throw new UnknownFormatException("a workspace's mode that this build does not know");
    };
  }

  static Bytes bytes(ByteString bytes) {
    return Bytes.copyOf(bytes.toByteArray());
  }
}
