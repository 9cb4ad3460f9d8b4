package io.seatkeeper.core.codec;

import static io.seatkeeper.core.codec.ProtobufEnvelope.requireKnown;
import static io.seatkeeper.core.codec.ProtobufEnvelope.requirePresent;

import com.google.protobuf.ByteString;
import io.seatkeeper.core.codec.wire.RoomDrawMessage;
import io.seatkeeper.core.codec.wire.RoomEntryMessage;
import io.seatkeeper.core.codec.wire.RoomPartMessage;
import io.seatkeeper.core.command.AdmissionPolicy;
import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.state.WaitingRoomSnapshot;
import io.seatkeeper.core.waitingroom.AdmittedVisitor;
import io.seatkeeper.core.waitingroom.JoinBatch;
import io.seatkeeper.core.waitingroom.QueueDraw;
import io.seatkeeper.core.waitingroom.QueueDrawHasher;
import java.util.ArrayList;
import java.util.List;

/** The waiting room of an event in a snapshot. */
final class WaitingRoomSnapshotWire {
  private WaitingRoomSnapshotWire() {}

  static RoomPartMessage write(WaitingRoomSnapshot room) {
    RoomPartMessage.Builder message =
        RoomPartMessage.newBuilder()
            .setPlan(WaitingRoomCommandWire.write(room.plan()))
            .setPaused(room.rule().paused())
            .setPerMinute(room.rule().perMinute())
            .setCalled(room.called())
            .setAdmitted(room.admitted());
    QueueDraw draw = room.draws().getFirst();
    if (room.draws().size() == 1 && draw.isLegacy()) {
      message
          .setClosed(draw.closed())
          .setDrawnBatches(draw.batches())
          .setDrawnPeople(draw.people())
          .setLine(CommandWriter.toByteString(draw.queueHash()))
          .setMilestones(CommandWriter.toByteString(draw.milestones()));
    } else {
      room.draws().forEach(queueDraw -> message.addDraws(write(queueDraw)));
    }
    ByteString.Output roots = ByteString.newOutput(room.batches().size() * QueueDrawHasher.BYTES);
    for (JoinBatch batch : room.batches()) {
      byte[] root = batch.root().toArray();
      roots.write(root, 0, root.length);
      message.addPeople(batch.people());
    }
    message.setRoots(roots.toByteString());
    for (AdmittedVisitor visitor : room.entries()) {
      message.addEntries(write(visitor));
    }
    return message.build();
  }

  private static RoomDrawMessage write(QueueDraw draw) {
    return RoomDrawMessage.newBuilder()
        .setClosed(draw.closed())
        .setFirstBatch(draw.firstBatch())
        .setBatches(draw.batches())
        .setPeople(draw.people())
        .setLine(CommandWriter.toByteString(draw.queueHash()))
        .setClosedWallMillis(draw.closedWallMillis())
        .setBeacon(draw.beacon())
        .setBeaconValue(CommandWriter.toByteString(draw.beaconValue()))
        .setMilestones(CommandWriter.toByteString(draw.milestones()))
        .build();
  }

  private static RoomEntryMessage write(AdmittedVisitor visitor) {
    RoomEntryMessage.Builder message =
        RoomEntryMessage.newBuilder()
            .setToken(visitor.token())
            .setDeadlineLogMillis(visitor.deadlineLogMillis());
    return visitor.isGuest()
        ? message.build()
        : message
            .setSlip(CommandWriter.toByteString(visitor.queueEntry()))
            .setProof(WaitingRoomCommandWire.write(visitor.proof()))
            .setPosition(visitor.position())
            .build();
  }

  static WaitingRoomSnapshot read(RoomPartMessage message) {
    return new WaitingRoomSnapshot(
        WaitingRoomCommandWire.read(requirePresent(message.hasPlan(), message.getPlan())),
        new AdmissionPolicy(message.getPaused(), message.getPerMinute()),
        message.getDrawsCount() == 0
            ? List.of(readLegacyDraw(message))
            : message.getDrawsList().stream().map(WaitingRoomSnapshotWire::read).toList(),
        message.getCalled(),
        message.getAdmitted(),
        readBatches(message),
        message.getEntriesList().stream().map(WaitingRoomSnapshotWire::read).toList());
  }

  private static QueueDraw readLegacyDraw(RoomPartMessage message) {
    return new QueueDraw(
        message.getClosed(),
        0,
        message.getDrawnBatches(),
        message.getDrawnPeople(),
        CommandReader.readBytes(message.getLine()),
        0,
        "",
        Bytes.EMPTY,
        CommandReader.readBytes(message.getMilestones()));
  }

  private static QueueDraw read(RoomDrawMessage message) {
    requireKnown(message);
    return new QueueDraw(
        message.getClosed(),
        message.getFirstBatch(),
        message.getBatches(),
        message.getPeople(),
        CommandReader.readBytes(message.getLine()),
        message.getClosedWallMillis(),
        message.getBeacon(),
        CommandReader.readBytes(message.getBeaconValue()),
        CommandReader.readBytes(message.getMilestones()));
  }

  private static List<JoinBatch> readBatches(RoomPartMessage message) {
    ByteString roots = message.getRoots();
    ProtobufColumnReader.requireSize(
        "roots", roots.size(), message.getPeopleCount() * QueueDrawHasher.BYTES);
    List<JoinBatch> batches = new ArrayList<>(message.getPeopleCount());
    for (int i = 0; i < message.getPeopleCount(); i++) {
      ByteString root = roots.substring(i * QueueDrawHasher.BYTES, (i + 1) * QueueDrawHasher.BYTES);
      batches.add(new JoinBatch(CommandReader.readBytes(root), message.getPeople(i)));
    }
    return batches;
  }

  private static AdmittedVisitor read(RoomEntryMessage message) {
    requireKnown(message);
    return message.hasProof()
        ? new AdmittedVisitor(
            CommandReader.readBytes(message.getSlip()),
            WaitingRoomCommandWire.read(message.getProof()),
            message.getPosition(),
            message.getToken(),
            message.getDeadlineLogMillis())
        : AdmittedVisitor.guest(message.getToken(), message.getDeadlineLogMillis());
  }
}
