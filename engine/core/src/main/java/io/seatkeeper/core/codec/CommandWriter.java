package io.seatkeeper.core.codec;

import static io.seatkeeper.core.codec.ProtobufEnvelope.validText;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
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
import io.seatkeeper.core.codec.wire.DeletedEventMessage;
import io.seatkeeper.core.codec.wire.EndTokenMessage;
import io.seatkeeper.core.codec.wire.ExtendTokenMessage;
import io.seatkeeper.core.codec.wire.HoldBestAvailableMessage;
import io.seatkeeper.core.codec.wire.HoldObjectsMessage;
import io.seatkeeper.core.codec.wire.ModeWire;
import io.seatkeeper.core.codec.wire.NumberEventsMessage;
import io.seatkeeper.core.codec.wire.ObjectUpdateMessage;
import io.seatkeeper.core.codec.wire.ReceiptSeriesMessage;
import io.seatkeeper.core.codec.wire.ReleaseObjectsMessage;
import io.seatkeeper.core.codec.wire.RequestMessage;
import io.seatkeeper.core.codec.wire.SetTokenDeadlineMessage;
import io.seatkeeper.core.codec.wire.StoreChartChunkMessage;
import io.seatkeeper.core.codec.wire.SwitchBehaviourMessage;
import io.seatkeeper.core.codec.wire.TickMessage;
import io.seatkeeper.core.codec.wire.TokenLeaseMessage;
import io.seatkeeper.core.codec.wire.UpdateEventMessage;
import io.seatkeeper.core.codec.wire.UpdateObjectsMessage;
import io.seatkeeper.core.command.ArchiveCommand;
import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Caller;
import io.seatkeeper.core.command.ChannelAccess;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.ObjectUpdate;
import io.seatkeeper.core.command.ObjectUpdate.ChannelCapacity;
import io.seatkeeper.core.command.OrderCommand;
import io.seatkeeper.core.command.RoomCommand;
import io.seatkeeper.core.command.SaleState;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.command.SettingsChange;
import io.seatkeeper.core.command.TokenLease;
import io.seatkeeper.core.command.WaitingListCommand;
import java.util.List;

/** Converts commands to protobuf messages. */
final class CommandWriter {
  private CommandWriter() {}

  static void write(Command command, RequestMessage.Builder request) {
    switch (command) {
      case Command.SaleCommand sale -> writeSale(sale, request);
      case Command.EventCommand event -> writeEvent(event, request);
      case Command.CatalogueCommand catalogue -> writeCatalogue(catalogue, request);
      case Command.ShardCommand shard -> writeShard(shard, request);
      case Command.PlacementCommand placement ->
          PlacementGroupCommandWire.write(placement, request);
      case Command.GroupCommand group -> PlacementGroupCommandWire.write(group, request);
      case ArchiveCommand archive -> ArchiveWire.write(archive, request);
      case OrderCommand order -> OrderWire.write(order, request);
      case WaitingListCommand list -> ResaleWire.write(list, request);
      case RoomCommand room -> WaitingRoomCommandWire.write(room, request);
    }
  }

  private static void writeSale(Command.SaleCommand command, RequestMessage.Builder request) {
    switch (command) {
      case Command.HoldObjects hold -> request.setHoldObjects(writeHold(hold));
      case Command.HoldBestAvailable best -> request.setHoldBestAvailable(writeBestAvailable(best));
      case Command.BookObjects book -> {
        BookObjectsMessage.Builder message = BookObjectsMessage.newBuilder();
        message
            .setToken(book.token())
            .setOrder(validText(book.order()))
            .setBuyer(validText(book.buyer()));
        for (Selection selection : book.selections()) {
          message.addSelections(SelectionWire.write(selection));
        }
        if (!book.access().equals(ChannelAccess.GENERAL)) {
          message.setAccess(writeAccess(book.access()));
        }
        request.setBookObjects(message);
      }
      case Command.ReleaseObjects release -> {
        ReleaseObjectsMessage.Builder message = ReleaseObjectsMessage.newBuilder();
        message.setToken(release.token()).setOrder(validText(release.order()));
        for (Selection selection : release.selections()) {
          message.addSelections(SelectionWire.write(selection));
        }
        request.setReleaseObjects(message);
      }
      case Command.SetTokenDeadline set ->
          request.setSetTokenDeadline(
              SetTokenDeadlineMessage.newBuilder().setLease(writeLease(set.lease())));
      case Command.EndToken end ->
          request.setEndToken(EndTokenMessage.newBuilder().setLease(writeLease(end.lease())));
      case Command.ExtendToken(long token, long deadlineLogMillis) ->
          request.setExtendToken(
              ExtendTokenMessage.newBuilder()
                  .setToken(token)
                  .setDeadlineLogMillis(deadlineLogMillis));
      case Command.RestoreBookings restore -> request.setRestoreBookings(OrderCodec.write(restore));
      case Command.ChangePlaces change -> request.setChangePlaces(SelectionWire.write(change));
      case Command.ChangeObjectStatus change -> {
        ChangeObjectStatusMessage.Builder message = ChangeObjectStatusMessage.newBuilder();
        for (Selection selection : change.selections()) {
          message.addSelections(SelectionWire.write(selection));
        }
        request.setChangeObjectStatus(
            message
                .setStatus(validText(change.status()))
                .addAllAllowedPrevious(validTexts(change.allowedPrevious()))
                .addAllRejectedPrevious(validTexts(change.rejectedPrevious())));
      }
    }
  }

  static HoldObjectsMessage writeHold(Command.HoldObjects hold) {
    HoldObjectsMessage.Builder message = HoldObjectsMessage.newBuilder();
    message.setLease(writeLease(hold.lease()));
    for (Selection selection : hold.selections()) {
      message.addSelections(SelectionWire.write(selection));
    }
    if (!hold.access().equals(ChannelAccess.GENERAL)) {
      message.setAccess(writeAccess(hold.access()));
    }
    return message.build();
  }

  static HoldBestAvailableMessage writeBestAvailable(Command.HoldBestAvailable best) {
    HoldBestAvailableMessage.Builder message =
        HoldBestAvailableMessage.newBuilder()
            .setLease(writeLease(best.lease()))
            .setEvent(best.event())
            .setCount(best.count())
            .addAllCategories(validTexts(best.categories()))
            .setAccessible(best.accessible())
            .setScattered(best.scattered())
            .setAcrossSections(best.acrossSections())
            .setArea(best.area());
    String section = best.section();
    if (section != null) {
      message.setSection(validText(section));
    }
    String zone = best.zone();
    if (zone != null) {
      message.setZone(validText(zone));
    }
    if (!best.access().equals(ChannelAccess.GENERAL)) {
      message.setAccess(writeAccess(best.access()));
    }
    return message.build();
  }

  private static void writeEvent(Command.EventCommand command, RequestMessage.Builder request) {
    switch (command) {
      case Command.CreateEvent create ->
          request.setCreateEvent(
              CreateEventMessage.newBuilder()
                  .setWorkspace(validText(create.workspace()))
                  .setKey(validText(create.key()))
                  .setName(validText(create.name()))
                  .setChart(validText(create.chart()))
                  .setChartVersion(create.chartVersion())
                  .setSettings(SaleWire.convertSettings(create.settings()))
                  .setDraft(create.draft()));
      case Command.SetPrices prices -> request.setSetPrices(SaleWire.write(prices));
      case Command.ScheduleSale schedule -> request.setScheduleSale(SaleWire.write(schedule));
      case Command.SetSaleState(int event, SaleState state) ->
          request.setSetSaleState(SaleWire.write(event, state));
      case Command.StopSale stop -> request.setStopSale(SaleWire.write(stop));
      case Command.SetSaleEnded end -> request.setSetSaleEnded(SaleWire.write(end));
      case Command.ChangeChart(int event, int chartVersion) ->
          request.setChangeChart(writeChartChange(event, chartVersion));
      case Command.UpdateEvent update -> {
        UpdateEventMessage.Builder message = UpdateEventMessage.newBuilder();
        message.setEvent(update.event());
        String name = update.name();
        if (name != null) {
          message.setName(validText(name));
        }
        if (!update.settings().equals(SettingsChange.NONE)) {
          message.setSettings(SaleWire.convertSettingsChange(update.settings()));
        }
        request.setUpdateEvent(message);
      }
      case Command.DeleteEvent delete ->
          request.setDeleteEvent(
              DeleteEventMessage.newBuilder().setEvent(delete.event()).setOver(delete.over()));
      case Command.BringEventBack undeletion ->
          request.setBringEventBack(DeletedEventMessage.newBuilder().setEvent(undeletion.event()));
      case Command.ForgetEvent forget ->
          request.setForgetEvent(DeletedEventMessage.newBuilder().setEvent(forget.event()));
      case Command.UpdateObjects update -> {
        UpdateObjectsMessage.Builder message = UpdateObjectsMessage.newBuilder();
        message.setEvent(update.event());
        for (ObjectUpdate object : update.updates()) {
          message.addUpdates(writeObjectUpdate(object));
        }
        request.setUpdateObjects(message);
      }
    }
  }

  private static ObjectUpdateMessage writeObjectUpdate(ObjectUpdate update) {
    ObjectUpdateMessage.Builder message = ObjectUpdateMessage.newBuilder();
    message.setObject(update.object());
    Boolean forSale = update.forSale();
    if (forSale != null) {
      message.setForSale(forSale);
    }
    String blockReason = update.blockReason();
    if (blockReason != null) {
      message.setBlockReason(validText(blockReason));
    }
    String channel = update.channel();
    if (channel != null) {
      message.setChannel(validText(channel));
    }
    List<ChannelCapacity> capacities = update.channelCapacities();
    if (capacities != null) {
      ChannelCapacitiesMessage.Builder column = ChannelCapacitiesMessage.newBuilder();
      for (ChannelCapacity capacity : capacities) {
        column.addCapacities(
            ChannelCapacityMessage.newBuilder()
                .setChannel(validText(capacity.channel()))
                .setCapacity(capacity.capacity()));
      }
      message.setChannelCapacities(column);
    }
    String extraData = update.extraData();
    if (extraData != null) {
      message.setExtraData(validText(extraData));
    }
    return message.build();
  }

  private static void writeCatalogue(
      Command.CatalogueCommand command, RequestMessage.Builder request) {
    switch (command) {
      case Command.CreateWorkspace create -> request.setCreateWorkspace(writeWorkspace(create));
      case Command.KeyCommand key -> CatalogueWire.write(key, request);
      case Command.DocumentCommand document -> CatalogueWire.write(document, request);
      case Command.RemoveChartVersion removal ->
          request.setRemoveChartVersion(CatalogueWire.write(removal));
      case Command.StoreChartChunk store ->
          request.setStoreChartChunk(
              StoreChartChunkMessage.newBuilder()
                  .setWorkspace(validText(store.workspace()))
                  .setChart(validText(store.chart()))
                  .setUpload(store.upload())
                  .setChunk(store.chunk())
                  .setChunks(store.chunks())
                  .setBytes(toByteString(store.bytes())));
      case Command.CopyChartChunk copy ->
          request.setCopyChartChunk(
              CopyChartChunkMessage.newBuilder()
                  .setWorkspace(validText(copy.workspace()))
                  .setChart(validText(copy.chart()))
                  .setVersion(copy.version())
                  .setUpload(copy.upload())
                  .setChunk(copy.chunk())
                  .setChunks(copy.chunks())
                  .setBytes(toByteString(copy.bytes())));
    }
  }

  static CreateWorkspaceMessage writeWorkspace(Command.CreateWorkspace create) {
    return CreateWorkspaceMessage.newBuilder()
        .setWorkspace(validText(create.workspace()))
        .setMode(writeMode(create.mode()))
        .setSecretKeyHash(validText(create.secretKeyHash()))
        .setPublicKeyHash(validText(create.publicKeyHash()))
        .setTokenSecret(toByteString(create.tokenSecret()))
        .build();
  }

  private static void writeShard(Command.ShardCommand command, RequestMessage.Builder request) {
    switch (command) {
      case Command.Tick _ -> request.setTick(TickMessage.getDefaultInstance());
      case Command.Checkpoint checkpoint ->
          request.setCheckpoint(
              CheckpointMessage.newBuilder()
                  .setPosition(checkpoint.position())
                  .setStateHash(checkpoint.stateHash()));
      case Command.SwitchFeatureVersion versionSwitch ->
          request.setSwitchBehaviour(
              SwitchBehaviourMessage.newBuilder().setVersion(versionSwitch.version()));
      case Command.ConfigureShard configure ->
          request.setConfigureShard(
              ConfigureShardMessage.newBuilder()
                  .setRequestCapacity(configure.requestCapacity())
                  .setRequestWindowMillis(configure.requestWindowMillis()));
      case Command.NumberEvents(int firstEvent, int lastEvent) ->
          request.setNumberEvents(writeEventRange(firstEvent, lastEvent));
      case Command.StartReceiptSeries(int series) ->
          request.setStartReceiptSeries(ReceiptSeriesMessage.newBuilder().setSeries(series));
    }
  }

  static ChangeChartMessage writeChartChange(int event, int chartVersion) {
    return ChangeChartMessage.newBuilder().setEvent(event).setChartVersion(chartVersion).build();
  }

  static NumberEventsMessage writeEventRange(int firstEvent, int lastEvent) {
    return NumberEventsMessage.newBuilder()
        .setFirstEvent(firstEvent)
        .setLastEvent(lastEvent)
        .build();
  }

  static TokenLeaseMessage writeLease(TokenLease lease) {
    return TokenLeaseMessage.newBuilder()
        .setToken(lease.token())
        .setWorkspace(validText(lease.workspace()))
        .setDeadlineLogMillis(lease.deadlineLogMillis())
        .setBuyer(validText(lease.buyer()))
        .build();
  }

  static ChannelAccessMessage writeAccess(ChannelAccess access) {
    ChannelAccessMessage.Builder message =
        ChannelAccessMessage.newBuilder()
            .setEveryChannel(access.everyChannel())
            .setChannelsOnly(access.channelsOnly())
            .addAllChannels(validTexts(access.channels()));
    if (access.caller() instanceof Caller.Buyer buyer) {
      message.setBuyer(SaleWire.write(buyer));
    }
    return message.build();
  }

  private static ModeWire writeMode(Command.Mode mode) {
    return switch (mode) {
      case TEST -> ModeWire.MODE_WIRE_TEST;
      case LIVE -> ModeWire.MODE_WIRE_LIVE;
    };
  }

  static ByteString toByteString(Bytes bytes) {
    return UnsafeByteOperations.unsafeWrap(bytes.toArray());
  }

  private static List<String> validTexts(List<String> texts) {
    for (String text : texts) {
      validText(text);
    }
    return texts;
  }
}
