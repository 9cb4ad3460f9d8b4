package io.seatkeeper.core.codec;

import static io.seatkeeper.core.codec.ProtobufEnvelope.requireKnown;

import com.google.protobuf.ByteString;
import io.seatkeeper.core.codec.format.UnknownFormatException;
import io.seatkeeper.core.codec.format.UnreadableException;
import io.seatkeeper.core.codec.wire.GroupPartMessage;
import io.seatkeeper.core.codec.wire.GroupStateWire;
import io.seatkeeper.core.codec.wire.GroupUploadPartMessage;
import io.seatkeeper.core.codec.wire.ParkedTokenMessage;
import io.seatkeeper.core.codec.wire.PlacementMessage;
import io.seatkeeper.core.codec.wire.PlacementsPartMessage;
import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.GroupState;
import io.seatkeeper.core.state.ParkedToken;
import io.seatkeeper.core.state.PlacementGroupMoveRecord;
import io.seatkeeper.core.state.ShardPlacementSnapshot;
import io.seatkeeper.core.state.TokenLifecycle;
import io.seatkeeper.core.upload.PlacementGroupUploadSnapshot;
import java.util.ArrayList;
import java.util.List;

/** Converts placements, groups and groups in transit to and from snapshot parts. */
final class PlacementGroupSnapshotWire {
  private PlacementGroupSnapshotWire() {}

  static PlacementsPartMessage write(List<ShardPlacementSnapshot> placements) {
    PlacementsPartMessage.Builder message = PlacementsPartMessage.newBuilder();
    for (ShardPlacementSnapshot placement : placements) {
      message.addPlacements(
          PlacementMessage.newBuilder()
              .setGroup(placement.group())
              .setShard(placement.shard())
              .setEpoch(placement.epoch())
              .setMovingTo(placement.movingTo())
              .setLastEpoch(placement.lastEpoch()));
    }
    return message.build();
  }

  static List<ShardPlacementSnapshot> read(PlacementsPartMessage message) {
    List<ShardPlacementSnapshot> placements = new ArrayList<>(message.getPlacementsCount());
    for (PlacementMessage placement : message.getPlacementsList()) {
      requireKnown(placement);
      placements.add(
          new ShardPlacementSnapshot(
              placement.getGroup(),
              placement.getShard(),
              placement.getEpoch(),
              placement.getMovingTo(),
              placement.getLastEpoch()));
    }
    return placements;
  }

  static GroupPartMessage write(PlacementGroupMoveRecord group) {
    GroupPartMessage.Builder message =
        GroupPartMessage.newBuilder()
            .setGroup(group.group())
            .setState(write(group.state()))
            .setEpoch(group.epoch())
            .setMoveEpoch(group.moveEpoch())
            .setToShard(group.toShard())
            .setFrozenLogMillis(group.frozenLogMillis());
    group.parked().forEach(token -> message.addParked(write(token)));
    for (int event : group.movedEvents()) {
      message.addMovedEvents(event);
    }
    return message.build();
  }

  static PlacementGroupMoveRecord read(GroupPartMessage message) {
    return new PlacementGroupMoveRecord(
        message.getGroup(),
        read(message.getState()),
        message.getEpoch(),
        message.getMoveEpoch(),
        message.getToShard(),
        message.getFrozenLogMillis(),
        read(message.getParkedList()),
        ProtobufColumnReader.toIntArray(message.getMovedEventsList()));
  }

  static ParkedTokenMessage write(ParkedToken token) {
    ParkedTokenMessage.Builder message =
        ParkedTokenMessage.newBuilder()
            .setToken(token.token())
            .setWorkspace(token.workspace())
            .setBuyer(token.buyer())
            .setRemainingMillis(token.remainingMillis());
    if (!token.lifecycle().equals(TokenLifecycle.NONE)) {
      message.setUse(HoldTokenSnapshotCollector.write(token.lifecycle()));
    }
    for (int number : token.holdings()) {
      message.addHoldings(number);
    }
    return message.build();
  }

  static List<ParkedToken> read(List<ParkedTokenMessage> messages) {
    List<ParkedToken> tokens = new ArrayList<>(messages.size());
    for (ParkedTokenMessage message : messages) {
      requireKnown(message);
      if (message.getHoldingsCount() % HoldTokenSnapshotCollector.INTS_PER_HOLDING != 0) {
        throw new UnreadableException("a parked token has half a holding");
      }
      tokens.add(
          new ParkedToken(
              message.getToken(),
              message.getWorkspace(),
              message.getBuyer(),
              message.getRemainingMillis(),
              message.hasUse()
                  ? HoldTokenSnapshotCollector.read(message.getUse())
                  : TokenLifecycle.NONE,
              ProtobufColumnReader.toIntArray(message.getHoldingsList())));
    }
    return tokens;
  }

  static GroupUploadPartMessage write(PlacementGroupUploadSnapshot upload) {
    GroupUploadPartMessage.Builder message =
        GroupUploadPartMessage.newBuilder()
            .setGroup(upload.group())
            .setEpoch(upload.epoch())
            .setUpload(upload.upload())
            .setChunks(upload.chunks())
            .setTouchedLogMillis(upload.touchedLogMillis());
    for (Bytes piece : upload.pieces()) {
      message.addPieces(CommandWriter.toByteString(piece));
    }
    return message.build();
  }

  static PlacementGroupUploadSnapshot read(GroupUploadPartMessage message) {
    List<Bytes> pieces = new ArrayList<>(message.getPiecesCount());
    for (ByteString piece : message.getPiecesList()) {
      pieces.add(CommandReader.readBytes(piece));
    }
    return new PlacementGroupUploadSnapshot(
        message.getGroup(),
        message.getEpoch(),
        message.getUpload(),
        message.getChunks(),
        message.getTouchedLogMillis(),
        pieces);
  }

  private static GroupStateWire write(GroupState state) {
    return switch (state) {
      case ACTIVE -> GroupStateWire.GROUP_STATE_WIRE_ACTIVE;
      case FROZEN -> GroupStateWire.GROUP_STATE_WIRE_FROZEN;
      case MOVED -> GroupStateWire.GROUP_STATE_WIRE_MOVED;
    };
  }

  private static GroupState read(GroupStateWire state) {
    return switch (state) {
      case GROUP_STATE_WIRE_ACTIVE -> GroupState.ACTIVE;
      case GROUP_STATE_WIRE_FROZEN -> GroupState.FROZEN;
      case GROUP_STATE_WIRE_MOVED -> GroupState.MOVED;
      case GROUP_STATE_WIRE_UNSPECIFIED -> throw new UnreadableException("a group without a state");
      case UNRECOGNIZED ->
          throw new UnknownFormatException("a group's state that this build does not know");
    };
  }
}
