package io.seatkeeper.core.codec;

import static io.seatkeeper.core.codec.Wire.known;
import static io.seatkeeper.core.codec.Wire.required;

import com.google.protobuf.ByteString;
import io.seatkeeper.core.codec.wire.RoomDrawMessage;
import io.seatkeeper.core.codec.wire.RoomEntryMessage;
import io.seatkeeper.core.codec.wire.RoomPartMessage;
import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.DoorRule;
import io.seatkeeper.core.room.DrawHashes;
import io.seatkeeper.core.state.RoomDraw;
import io.seatkeeper.core.state.RoomEntry;
import io.seatkeeper.core.state.RoomImage;
import io.seatkeeper.core.state.SlipBatch;
import java.util.ArrayList;
import java.util.List;

/** The waiting room of an event in a snapshot. */
final class RoomPart {
  private RoomPart() {}

  static RoomPartMessage write(RoomImage room) {
    RoomPartMessage.Builder message =
        RoomPartMessage.newBuilder()
            .setPlan(RoomWire.write(room.plan()))
            .setPaused(room.rule().paused())
            .setPerMinute(room.rule().perMinute())
            .setCalled(room.called())
            .setAdmitted(room.admitted());
    RoomDraw draw = room.draws().getFirst();
    if (room.draws().size() == 1 && draw.isPlain()) {
      message
          .setClosed(draw.closed())
          .setDrawnBatches(draw.batches())
          .setDrawnPeople(draw.people())
          .setLine(CommandWriter.bytes(draw.line()))
          .setMilestones(CommandWriter.bytes(draw.milestones()));
    } else {
      room.draws().forEach(each -> message.addDraws(write(each)));
    }
    ByteString.Output roots = ByteString.newOutput(room.batches().size() * DrawHashes.BYTES);
    for (SlipBatch batch : room.batches()) {
      byte[] root = batch.root().toArray();
      roots.write(root, 0, root.length);
      message.addPeople(batch.people());
    }
    message.setRoots(roots.toByteString());
    for (RoomEntry entry : room.entries()) {
      message.addEntries(write(entry));
    }
    return message.build();
  }

  private static RoomDrawMessage write(RoomDraw draw) {
    return RoomDrawMessage.newBuilder()
        .setClosed(draw.closed())
        .setFirstBatch(draw.firstBatch())
        .setBatches(draw.batches())
        .setPeople(draw.people())
        .setLine(CommandWriter.bytes(draw.line()))
        .setClosedWallMillis(draw.closedWallMillis())
        .setBeacon(draw.beacon())
        .setBeaconValue(CommandWriter.bytes(draw.beaconValue()))
        .setMilestones(CommandWriter.bytes(draw.milestones()))
        .build();
  }

  private static RoomEntryMessage write(RoomEntry entry) {
    RoomEntryMessage.Builder message =
        RoomEntryMessage.newBuilder()
            .setToken(entry.token())
            .setDeadlineLogMillis(entry.deadlineLogMillis());
    return entry.isGuest()
        ? message.build()
        : message
            .setSlip(CommandWriter.bytes(entry.slip()))
            .setProof(RoomWire.write(entry.proof()))
            .setPosition(entry.position())
            .build();
  }

  static RoomImage read(RoomPartMessage message) {
    return new RoomImage(
        RoomWire.read(required(message.hasPlan(), message.getPlan())),
        new DoorRule(message.getPaused(), message.getPerMinute()),
        message.getDrawsCount() == 0
            ? List.of(plainDraw(message))
            : message.getDrawsList().stream().map(RoomPart::read).toList(),
        message.getCalled(),
        message.getAdmitted(),
        batches(message),
        message.getEntriesList().stream().map(RoomPart::read).toList());
  }

  private static RoomDraw plainDraw(RoomPartMessage message) {
    return new RoomDraw(
        message.getClosed(),
        0,
        message.getDrawnBatches(),
        message.getDrawnPeople(),
        CommandReader.bytes(message.getLine()),
        0,
        "",
        Bytes.EMPTY,
        CommandReader.bytes(message.getMilestones()));
  }

  private static RoomDraw read(RoomDrawMessage message) {
    known(message);
    return new RoomDraw(
        message.getClosed(),
        message.getFirstBatch(),
        message.getBatches(),
        message.getPeople(),
        CommandReader.bytes(message.getLine()),
        message.getClosedWallMillis(),
        message.getBeacon(),
        CommandReader.bytes(message.getBeaconValue()),
        CommandReader.bytes(message.getMilestones()));
  }

  private static List<SlipBatch> batches(RoomPartMessage message) {
    ByteString roots = message.getRoots();
    Columns.requireSize("roots", roots.size(), message.getPeopleCount() * DrawHashes.BYTES);
    List<SlipBatch> batches = new ArrayList<>(message.getPeopleCount());
    for (int at = 0; at < message.getPeopleCount(); at++) {
      ByteString root = roots.substring(at * DrawHashes.BYTES, (at + 1) * DrawHashes.BYTES);
      batches.add(new SlipBatch(CommandReader.bytes(root), message.getPeople(at)));
    }
    return batches;
  }

  private static RoomEntry read(RoomEntryMessage message) {
    known(message);
    return message.hasProof()
        ? new RoomEntry(
            CommandReader.bytes(message.getSlip()),
            RoomWire.read(message.getProof()),
            message.getPosition(),
            message.getToken(),
            message.getDeadlineLogMillis())
        : RoomEntry.guest(message.getToken(), message.getDeadlineLogMillis());
  }
}
