package io.seatkeeper.core.codec;

import static io.seatkeeper.core.codec.ProtobufEnvelope.requireKnown;
import static io.seatkeeper.core.codec.ProtobufEnvelope.validText;

import io.seatkeeper.core.codec.wire.ActivateGroupChunkMessage;
import io.seatkeeper.core.codec.wire.BeginMoveMessage;
import io.seatkeeper.core.codec.wire.FreezeGroupMessage;
import io.seatkeeper.core.codec.wire.GroupChunkStoredMessage;
import io.seatkeeper.core.codec.wire.GroupPlacedMessage;
import io.seatkeeper.core.codec.wire.MoveBegunMessage;
import io.seatkeeper.core.codec.wire.MoveMessage;
import io.seatkeeper.core.codec.wire.PlaceGroupMessage;
import io.seatkeeper.core.codec.wire.RequestMessage;
import io.seatkeeper.core.codec.wire.UpdatePlacementMessage;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.outcome.Outcome;

/** Converts placement group commands and outcomes to and from protobuf messages. */
final class PlacementGroupCommandWire {
  private PlacementGroupCommandWire() {}

  static void write(Command.PlacementCommand command, RequestMessage.Builder request) {
    switch (command) {
      case Command.PlaceGroup(String group, String shard) ->
          request.setPlaceGroup(
              PlaceGroupMessage.newBuilder().setGroup(validText(group)).setShard(validText(shard)));
      case Command.BeginMove(String group, String toShard) ->
          request.setBeginMove(
              BeginMoveMessage.newBuilder()
                  .setGroup(validText(group))
                  .setToShard(validText(toShard)));
      case Command.UpdatePlacement(String group, String shard, long epoch) ->
          request.setUpdatePlacement(
              UpdatePlacementMessage.newBuilder()
                  .setGroup(validText(group))
                  .setShard(validText(shard))
                  .setEpoch(epoch));
      case Command.FinishMove(String group, long epoch) ->
          request.setFinishMove(writeMove(group, epoch));
      case Command.AbandonMove(String group, long epoch) ->
          request.setAbandonMove(writeMove(group, epoch));
    }
  }

  static void write(Command.GroupCommand command, RequestMessage.Builder request) {
    switch (command) {
      case Command.FreezeGroup(String group, long epoch, String toShard) ->
          request.setFreezeGroup(
              FreezeGroupMessage.newBuilder()
                  .setGroup(validText(group))
                  .setEpoch(epoch)
                  .setToShard(validText(toShard)));
      case Command.UnfreezeGroup(String group, long epoch) ->
          request.setUnfreezeGroup(writeMove(group, epoch));
      case Command.ForgetGroup(String group, long epoch) ->
          request.setForgetGroup(writeMove(group, epoch));
      case Command.ActivateGroupChunk chunk ->
          request.setActivateGroupChunk(
              ActivateGroupChunkMessage.newBuilder()
                  .setGroup(validText(chunk.group()))
                  .setEpoch(chunk.epoch())
                  .setFromShard(validText(chunk.fromShard()))
                  .setUpload(chunk.upload())
                  .setChunk(chunk.chunk())
                  .setChunks(chunk.chunks())
                  .setBytes(CommandWriter.toByteString(chunk.bytes())));
    }
  }

  static Command readPlaceGroup(PlaceGroupMessage message) {
    return new Command.PlaceGroup(message.getGroup(), message.getShard());
  }

  static Command readBeginMove(BeginMoveMessage message) {
    return new Command.BeginMove(message.getGroup(), message.getToShard());
  }

  static Command readUpdate(UpdatePlacementMessage message) {
    return new Command.UpdatePlacement(message.getGroup(), message.getShard(), message.getEpoch());
  }

  static Command readFreeze(FreezeGroupMessage message) {
    return new Command.FreezeGroup(message.getGroup(), message.getEpoch(), message.getToShard());
  }

  static Command readActivate(ActivateGroupChunkMessage message) {
    return new Command.ActivateGroupChunk(
        message.getGroup(),
        message.getEpoch(),
        message.getFromShard(),
        message.getUpload(),
        message.getChunk(),
        message.getChunks(),
        CommandReader.readBytes(message.getBytes()));
  }

  interface MoveFactory<T> {
    T of(String group, long epoch);
  }

  static <T> T read(MoveMessage message, MoveFactory<T> factory) {
    requireKnown(message);
    return factory.of(message.getGroup(), message.getEpoch());
  }

  static MoveMessage writeMove(String group, long epoch) {
    return MoveMessage.newBuilder().setGroup(validText(group)).setEpoch(epoch).build();
  }

  static GroupPlacedMessage convertPlaced(String group, String shard, long epoch) {
    return GroupPlacedMessage.newBuilder().setGroup(group).setShard(shard).setEpoch(epoch).build();
  }

  static MoveBegunMessage convertMoveBegun(Outcome.MoveBegun move) {
    return MoveBegunMessage.newBuilder()
        .setGroup(move.group())
        .setFromShard(move.fromShard())
        .setToShard(move.toShard())
        .setEpoch(move.epoch())
        .build();
  }

  static GroupChunkStoredMessage convertChunkStored(Outcome.GroupChunkStored chunk) {
    return GroupChunkStoredMessage.newBuilder()
        .setGroup(chunk.group())
        .setChunk(chunk.chunk())
        .build();
  }

  static Outcome convertPlaced(GroupPlacedMessage message) {
    return new Outcome.GroupPlaced(message.getGroup(), message.getShard(), message.getEpoch());
  }

  static Outcome readMoveFinished(GroupPlacedMessage message) {
    return new Outcome.MoveFinished(message.getGroup(), message.getShard(), message.getEpoch());
  }

  static Outcome convertMoveBegun(MoveBegunMessage message) {
    return new Outcome.MoveBegun(
        message.getGroup(), message.getFromShard(), message.getToShard(), message.getEpoch());
  }

  static Outcome convertChunkStored(GroupChunkStoredMessage message) {
    return new Outcome.GroupChunkStored(message.getGroup(), message.getChunk());
  }
}
