package io.seatkeeper.core.codec;

import static io.seatkeeper.core.codec.ProtobufEnvelope.requireKnown;

import io.seatkeeper.core.codec.format.UnknownFormatException;
import io.seatkeeper.core.codec.format.UnreadableException;
import io.seatkeeper.core.codec.wire.ChangeChartMessage;
import io.seatkeeper.core.codec.wire.ChartStoredMessage;
import io.seatkeeper.core.codec.wire.EmptyMessage;
import io.seatkeeper.core.codec.wire.EventCreatedMessage;
import io.seatkeeper.core.codec.wire.NumberEventsMessage;
import io.seatkeeper.core.codec.wire.ObjectsBookedMessage;
import io.seatkeeper.core.codec.wire.ObjectsHeldMessage;
import io.seatkeeper.core.codec.wire.ObjectsUpdatedMessage;
import io.seatkeeper.core.codec.wire.OutcomeMessage;
import io.seatkeeper.core.codec.wire.PaperStoredMessage;
import io.seatkeeper.core.codec.wire.RefusedMessage;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Rejection;

/** Encodes outcomes: a format byte, then an {@code OutcomeMessage}. */
public final class OutcomeCodec {
  private static final int FORMAT = 1;

  private OutcomeCodec() {}

  public static byte[] encode(Outcome outcome) {
    return ProtobufEnvelope.write(FORMAT, write(outcome));
  }

  static OutcomeMessage write(Outcome outcome) {
    OutcomeMessage.Builder message = OutcomeMessage.newBuilder();
    switch (outcome) {
      case Outcome.Rejected rejection ->
          message.setRefused(
              RefusedMessage.newBuilder()
                  .setRejection(rejection.rejection().number())
                  .setSubject(rejection.subject()));
      case Outcome.Done success -> write(success, message);
    }
    return message.build();
  }

  private static void write(Outcome.Done success, OutcomeMessage.Builder message) {
    switch (success) {
      case Outcome.WorkspaceCreated(String workspace) -> message.setWorkspaceCreated(workspace);
      case Outcome.KeyAdded(String name) -> message.setKeyAdded(name);
      case Outcome.KeyRevoked(String name) -> message.setKeyRevoked(name);
      case Outcome.DocumentStored(String name, long revision) ->
          message.setPaperStored(
              PaperStoredMessage.newBuilder().setName(name).setRevision(revision));
      case Outcome.DocumentRemoved(String name) -> message.setPaperRemoved(name);
      case Outcome.Archived(String archive) -> message.setArchived(archive);
      case Outcome.Unarchived(String archive) -> message.setUnarchived(archive);
      case Outcome.ChartVersionRemoved(String chart, int version) ->
          message.setChartVersionRemoved(
              ChartStoredMessage.newBuilder().setChart(chart).setVersion(version));
      case Outcome.ChartChunkStored(int chunk) -> message.setChartChunkStored(chunk);
      case Outcome.ChartStored(String chart, int version) ->
          message.setChartStored(
              ChartStoredMessage.newBuilder().setChart(chart).setVersion(version));
      case Outcome.EventCreated(int event, String key) ->
          message.setEventCreated(EventCreatedMessage.newBuilder().setEvent(event).setKey(key));
      case Outcome.EventUpdated(int event) -> message.setEventUpdated(event);
      case Outcome.EventDeleted(int event) -> message.setEventDeleted(event);
      case Outcome.ChartChanged(int event, int chartVersion) ->
          message.setChartChanged(CommandWriter.writeChartChange(event, chartVersion));
      case Outcome.ObjectsUpdated(int event, int objects) ->
          message.setObjectsUpdated(
              ObjectsUpdatedMessage.newBuilder().setEvent(event).setObjects(objects));
      case Outcome.ObjectsHeld hold -> {
        ObjectsHeldMessage.Builder part = ObjectsHeldMessage.newBuilder();
        part.setToken(hold.token()).setDeadlineLogMillis(hold.deadlineLogMillis());
        for (Selection selection : hold.selections()) {
          part.addSelections(SelectionWire.write(selection));
        }
        message.setObjectsHeld(part);
      }
      case Outcome.ObjectsBooked(String order, int objects) ->
          message.setObjectsBooked(
              ObjectsBookedMessage.newBuilder().setOrder(order).setObjects(objects));
      case Outcome.ObjectsReleased(int objects) -> message.setObjectsReleased(objects);
      case Outcome.StatusChanged(int objects) -> message.setStatusChanged(objects);
      case Outcome.TokenEnded(int objects) -> message.setTokenEnded(objects);
      case Outcome.Ticked() -> message.setTicked(EmptyMessage.getDefaultInstance());
      case Outcome.CheckpointPassed(long position) -> message.setCheckpointPassed(position);
      case Outcome.FeatureVersionSwitched(int version) -> message.setBehaviourSwitched(version);
      case Outcome.ShardConfigured() ->
          message.setShardConfigured(EmptyMessage.getDefaultInstance());
      case Outcome.EventsNumbered(int firstEvent, int lastEvent) ->
          message.setEventsNumbered(CommandWriter.writeEventRange(firstEvent, lastEvent));
      case Outcome.GroupPlaced(String group, String shard, long epoch) ->
          message.setGroupPlaced(PlacementGroupCommandWire.convertPlaced(group, shard, epoch));
      case Outcome.MoveBegun move ->
          message.setMoveBegun(PlacementGroupCommandWire.convertMoveBegun(move));
      case Outcome.MoveFinished(String group, String shard, long epoch) ->
          message.setMoveFinished(PlacementGroupCommandWire.convertPlaced(group, shard, epoch));
      case Outcome.MoveAbandoned(String group, long epoch) ->
          message.setMoveAbandoned(PlacementGroupCommandWire.writeMove(group, epoch));
      case Outcome.GroupFrozen(String group, long epoch) ->
          message.setGroupFrozen(PlacementGroupCommandWire.writeMove(group, epoch));
      case Outcome.GroupUnfrozen(String group, long epoch) ->
          message.setGroupUnfrozen(PlacementGroupCommandWire.writeMove(group, epoch));
      case Outcome.GroupChunkStored groupChunk ->
          message.setGroupChunkStored(PlacementGroupCommandWire.convertChunkStored(groupChunk));
      case Outcome.GroupActivated(String group, long epoch) ->
          message.setGroupActivated(PlacementGroupCommandWire.writeMove(group, epoch));
      case Outcome.GroupForgotten(String group, long epoch) ->
          message.setGroupForgotten(PlacementGroupCommandWire.writeMove(group, epoch));
      case Outcome.TokenExtended extension ->
          message.setTokenExtended(OrderOutcomes.convertTokenExtended(extension));
      case Outcome.SaleDone sale -> SaleWire.write(sale, message);
      case Outcome.RoomDone room -> WaitingRoomCommandWire.write(room, message);
      case Outcome.OrderDone order -> OrderOutcomes.write(order, message);
    }
  }

  /**
   * Decodes an outcome.
   *
   * @throws UnknownFormatException when a newer build wrote it
   * @throws UnreadableException when the bytes are malformed
   */
  public static Outcome decode(byte[] bytes, int offset, int length) {
    return read(
        ProtobufEnvelope.read(
            "an outcome", FORMAT, OutcomeMessage.parser(), bytes, offset, length));
  }

  static Outcome read(OutcomeMessage message) {
    requireKnown(message);
    return switch (message.getOutcomeCase()) {
      case REFUSED -> readRejection(requireKnown(message.getRefused()));
      case OBJECTS_HELD -> readHeld(requireKnown(message.getObjectsHeld()));
      case OBJECTS_BOOKED -> readBooked(requireKnown(message.getObjectsBooked()));
      case OBJECTS_RELEASED -> new Outcome.ObjectsReleased(message.getObjectsReleased());
      case STATUS_CHANGED -> new Outcome.StatusChanged(message.getStatusChanged());
      case TOKEN_ENDED -> new Outcome.TokenEnded(message.getTokenEnded());
      case TICKED -> {
        requireKnown(message.getTicked());
        yield new Outcome.Ticked();
      }
      case CHECKPOINT_PASSED -> new Outcome.CheckpointPassed(message.getCheckpointPassed());
      case WORKSPACE_CREATED -> new Outcome.WorkspaceCreated(message.getWorkspaceCreated());
      case KEY_ADDED -> new Outcome.KeyAdded(message.getKeyAdded());
      case KEY_REVOKED -> new Outcome.KeyRevoked(message.getKeyRevoked());
      case PAPER_STORED -> {
        PaperStoredMessage document = requireKnown(message.getPaperStored());
        yield new Outcome.DocumentStored(document.getName(), document.getRevision());
      }
      case PAPER_REMOVED -> new Outcome.DocumentRemoved(message.getPaperRemoved());
      case ARCHIVED -> new Outcome.Archived(message.getArchived());
      case UNARCHIVED -> new Outcome.Unarchived(message.getUnarchived());
      case CHART_VERSION_REMOVED -> {
        ChartStoredMessage part = requireKnown(message.getChartVersionRemoved());
        yield new Outcome.ChartVersionRemoved(part.getChart(), part.getVersion());
      }
      case CHART_CHUNK_STORED -> new Outcome.ChartChunkStored(message.getChartChunkStored());
      case CHART_STORED -> {
        ChartStoredMessage part = requireKnown(message.getChartStored());
        yield new Outcome.ChartStored(part.getChart(), part.getVersion());
      }
      case EVENT_CREATED -> {
        EventCreatedMessage part = requireKnown(message.getEventCreated());
        yield new Outcome.EventCreated(part.getEvent(), part.getKey());
      }
      case EVENT_UPDATED -> new Outcome.EventUpdated(message.getEventUpdated());
      case EVENT_DELETED -> new Outcome.EventDeleted(message.getEventDeleted());
      case CHART_CHANGED -> {
        ChangeChartMessage part = requireKnown(message.getChartChanged());
        yield new Outcome.ChartChanged(part.getEvent(), part.getChartVersion());
      }
      case OBJECTS_UPDATED -> {
        ObjectsUpdatedMessage part = requireKnown(message.getObjectsUpdated());
        yield new Outcome.ObjectsUpdated(part.getEvent(), part.getObjects());
      }
      case BEHAVIOUR_SWITCHED -> new Outcome.FeatureVersionSwitched(message.getBehaviourSwitched());
      case SHARD_CONFIGURED -> {
        requireKnown(message.getShardConfigured());
        yield new Outcome.ShardConfigured();
      }
      case EVENTS_NUMBERED -> {
        NumberEventsMessage part = requireKnown(message.getEventsNumbered());
        yield new Outcome.EventsNumbered(part.getFirstEvent(), part.getLastEvent());
      }
      case GROUP_PLACED ->
          PlacementGroupCommandWire.convertPlaced(requireKnown(message.getGroupPlaced()));
      case MOVE_BEGUN ->
          PlacementGroupCommandWire.convertMoveBegun(requireKnown(message.getMoveBegun()));
      case MOVE_FINISHED ->
          PlacementGroupCommandWire.readMoveFinished(requireKnown(message.getMoveFinished()));
      case MOVE_ABANDONED ->
          PlacementGroupCommandWire.read(message.getMoveAbandoned(), Outcome.MoveAbandoned::new);
      case GROUP_FROZEN ->
          PlacementGroupCommandWire.read(message.getGroupFrozen(), Outcome.GroupFrozen::new);
      case GROUP_UNFROZEN ->
          PlacementGroupCommandWire.read(message.getGroupUnfrozen(), Outcome.GroupUnfrozen::new);
      case GROUP_CHUNK_STORED ->
          PlacementGroupCommandWire.convertChunkStored(requireKnown(message.getGroupChunkStored()));
      case GROUP_ACTIVATED ->
          PlacementGroupCommandWire.read(message.getGroupActivated(), Outcome.GroupActivated::new);
      case GROUP_FORGOTTEN ->
          PlacementGroupCommandWire.read(message.getGroupForgotten(), Outcome.GroupForgotten::new);
      case TOKEN_EXTENDED ->
          OrderOutcomes.convertTokenExtended(requireKnown(message.getTokenExtended()));
      case ROOM_SET -> new Outcome.RoomSet(message.getRoomSet());
      case SLIPS_LOGGED -> WaitingRoomCommandWire.read(requireKnown(message.getSlipsLogged()));
      case SEED_RECORDED -> new Outcome.SeedRecorded(message.getSeedRecorded());
      case DOOR_MOVED ->
          WaitingRoomCommandWire.readAdmissionAdvanced(requireKnown(message.getDoorMoved()));
      case ENTERED -> WaitingRoomCommandWire.read(requireKnown(message.getEntered()));
      case OUTCOME_NOT_SET -> throw new UnreadableException("an outcome without a kind");
      default -> OrderOutcomes.read(message);
    };
  }

  private static Outcome readRejection(RefusedMessage message) {
    try {
      return new Outcome.Rejected(Rejection.ofNumber(message.getRejection()), message.getSubject());
    } catch (IllegalArgumentException e) {
      throw new UnknownFormatException("an outcome that is refused, but " + e.getMessage());
    }
  }

  private static Outcome readHeld(ObjectsHeldMessage message) {
    return new Outcome.ObjectsHeld(
        message.getToken(),
        message.getDeadlineLogMillis(),
        SelectionWire.read(message.getSelectionsList()));
  }

  private static Outcome readBooked(ObjectsBookedMessage message) {
    return new Outcome.ObjectsBooked(message.getOrder(), message.getObjects());
  }
}
