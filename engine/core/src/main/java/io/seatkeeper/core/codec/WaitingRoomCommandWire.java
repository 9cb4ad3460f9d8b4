package io.seatkeeper.core.codec;

import static io.seatkeeper.core.codec.ProtobufEnvelope.requireKnown;
import static io.seatkeeper.core.codec.ProtobufEnvelope.requirePresent;

import io.seatkeeper.core.codec.wire.AddTimeMessage;
import io.seatkeeper.core.codec.wire.CallMoreMessage;
import io.seatkeeper.core.codec.wire.DoorMessage;
import io.seatkeeper.core.codec.wire.EnterMessage;
import io.seatkeeper.core.codec.wire.EnteredMessage;
import io.seatkeeper.core.codec.wire.LogSlipsMessage;
import io.seatkeeper.core.codec.wire.OutcomeMessage;
import io.seatkeeper.core.codec.wire.RecordSeedMessage;
import io.seatkeeper.core.codec.wire.RequestMessage;
import io.seatkeeper.core.codec.wire.RoomPlanMessage;
import io.seatkeeper.core.codec.wire.SetDoorMessage;
import io.seatkeeper.core.codec.wire.SetRoomMessage;
import io.seatkeeper.core.codec.wire.SlipProofMessage;
import io.seatkeeper.core.codec.wire.SlipsLoggedMessage;
import io.seatkeeper.core.command.AdmissionPolicy;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.RoomCommand;
import io.seatkeeper.core.command.RoomCommand.MerkleProof;
import io.seatkeeper.core.command.TokenLease;
import io.seatkeeper.core.command.WaitingRoomSettings;
import io.seatkeeper.core.outcome.Outcome;

/** Converts waiting room commands and their outcomes to and from protobuf messages. */
final class WaitingRoomCommandWire {
  private WaitingRoomCommandWire() {}

  static void write(RoomCommand command, RequestMessage.Builder request) {
    switch (command) {
      case RoomCommand.SetRoom(int event, WaitingRoomSettings settings) ->
          request.setSetRoom(SetRoomMessage.newBuilder().setEvent(event).setPlan(write(settings)));
      case RoomCommand.SetDoor(int event, AdmissionPolicy policy) ->
          request.setSetDoor(
              SetDoorMessage.newBuilder()
                  .setEvent(event)
                  .setPaused(policy.paused())
                  .setPerMinute(policy.perMinute()));
      case RoomCommand.LogSlips log ->
          request.setLogSlips(
              LogSlipsMessage.newBuilder()
                  .setEvent(log.event())
                  .setRoot(CommandWriter.toByteString(log.root()))
                  .setPeople(log.people()));
      case RoomCommand.RecordSeed seed ->
          request.setRecordSeed(
              RecordSeedMessage.newBuilder()
                  .setEvent(seed.event())
                  .setLine(CommandWriter.toByteString(seed.line()))
                  .setMilestones(CommandWriter.toByteString(seed.milestones()))
                  .setBeaconValue(CommandWriter.toByteString(seed.beaconValue())));
      case RoomCommand.MoveDoor(int event, long calledCount, long admittedCount) ->
          request.setMoveDoor(admissionMessage(event, calledCount, admittedCount));
      case RoomCommand.Enter enter ->
          request.setEnter(
              enterMessage(enter.event(), enter.lease())
                  .setSlip(CommandWriter.toByteString(enter.slip()))
                  .setProof(write(enter.proof())));
      case RoomCommand.LetIn(int event, TokenLease lease) ->
          request.setLetIn(enterMessage(event, lease));
      case RoomCommand.AddTime(int event, long millis) ->
          request.setAddTime(AddTimeMessage.newBuilder().setEvent(event).setMillis(millis));
      case RoomCommand.CallMore(int event, int people) ->
          request.setCallMore(CallMoreMessage.newBuilder().setEvent(event).setPeople(people));
    }
  }

  private static EnterMessage.Builder enterMessage(int event, TokenLease lease) {
    return EnterMessage.newBuilder().setEvent(event).setLease(CommandWriter.writeLease(lease));
  }

  static Command read(SetRoomMessage message) {
    return new RoomCommand.SetRoom(
        message.getEvent(), read(requirePresent(message.hasPlan(), message.getPlan())));
  }

  static Command read(SetDoorMessage message) {
    return new RoomCommand.SetDoor(
        message.getEvent(), new AdmissionPolicy(message.getPaused(), message.getPerMinute()));
  }

  static Command read(LogSlipsMessage message) {
    return new RoomCommand.LogSlips(
        message.getEvent(), CommandReader.readBytes(message.getRoot()), message.getPeople());
  }

  static Command read(RecordSeedMessage message) {
    return new RoomCommand.RecordSeed(
        message.getEvent(),
        CommandReader.readBytes(message.getLine()),
        CommandReader.readBytes(message.getMilestones()),
        CommandReader.readBytes(message.getBeaconValue()));
  }

  static Command read(AddTimeMessage message) {
    return new RoomCommand.AddTime(message.getEvent(), message.getMillis());
  }

  static Command read(CallMoreMessage message) {
    return new RoomCommand.CallMore(message.getEvent(), message.getPeople());
  }

  static Command readAdvanceAdmission(DoorMessage message) {
    return new RoomCommand.MoveDoor(message.getEvent(), message.getCalled(), message.getAdmitted());
  }

  static Command readEnter(EnterMessage message) {
    return new RoomCommand.Enter(
        message.getEvent(),
        CommandReader.readLease(message.hasLease(), message.getLease()),
        CommandReader.readBytes(message.getSlip()),
        read(requirePresent(message.hasProof(), message.getProof())));
  }

  static Command readAdmitGuest(EnterMessage message) {
    return new RoomCommand.LetIn(
        message.getEvent(), CommandReader.readLease(message.hasLease(), message.getLease()));
  }

  static RoomPlanMessage write(WaitingRoomSettings settings) {
    return RoomPlanMessage.newBuilder()
        .setOn(settings.on())
        .setOpensBeforeMillis(settings.opensBeforeMillis())
        .setDrawBeforeMillis(settings.drawBeforeMillis())
        .setInsideMillis(settings.insideMillis())
        .setPuzzle(CommandWriter.toByteString(settings.puzzle()))
        .setPuzzleBits(settings.puzzleBits())
        .setChainSteps(settings.chainSteps())
        .setBeacon(settings.beacon())
        .build();
  }

  static WaitingRoomSettings read(RoomPlanMessage message) {
    requireKnown(message);
    return new WaitingRoomSettings(
        message.getOn(),
        message.getOpensBeforeMillis(),
        message.getDrawBeforeMillis(),
        message.getInsideMillis(),
        CommandReader.readBytes(message.getPuzzle()),
        message.getPuzzleBits(),
        message.getChainSteps(),
        message.getBeacon());
  }

  static SlipProofMessage write(MerkleProof proof) {
    return SlipProofMessage.newBuilder()
        .setBatch(proof.batch())
        .setLeaf(proof.leaf())
        .setPath(CommandWriter.toByteString(proof.path()))
        .build();
  }

  static MerkleProof read(SlipProofMessage message) {
    requireKnown(message);
    return new MerkleProof(
        message.getBatch(), message.getLeaf(), CommandReader.readBytes(message.getPath()));
  }

  static void write(Outcome.RoomDone outcome, OutcomeMessage.Builder message) {
    switch (outcome) {
      case Outcome.RoomSet(int event) -> message.setRoomSet(event);
      case Outcome.SlipsLogged(int event, int batch, long before, boolean late) ->
          message.setSlipsLogged(
              SlipsLoggedMessage.newBuilder()
                  .setEvent(event)
                  .setBatch(batch)
                  .setBefore(before)
                  .setLate(late));
      case Outcome.SeedRecorded(int event) -> message.setSeedRecorded(event);
      case Outcome.DoorMoved(int event, long calledCount, long admittedCount) ->
          message.setDoorMoved(admissionMessage(event, calledCount, admittedCount));
      case Outcome.Entered(int event, long token, long deadlineLogMillis) ->
          message.setEntered(
              EnteredMessage.newBuilder()
                  .setEvent(event)
                  .setToken(token)
                  .setDeadlineLogMillis(deadlineLogMillis));
    }
  }

  static Outcome read(SlipsLoggedMessage message) {
    return new Outcome.SlipsLogged(
        message.getEvent(), message.getBatch(), message.getBefore(), message.getLate());
  }

  static Outcome readAdmissionAdvanced(DoorMessage message) {
    return new Outcome.DoorMoved(message.getEvent(), message.getCalled(), message.getAdmitted());
  }

  static Outcome read(EnteredMessage message) {
    return new Outcome.Entered(
        message.getEvent(), message.getToken(), message.getDeadlineLogMillis());
  }

  private static DoorMessage admissionMessage(int event, long calledCount, long admittedCount) {
    return DoorMessage.newBuilder()
        .setEvent(event)
        .setCalled(calledCount)
        .setAdmitted(admittedCount)
        .build();
  }
}
