package io.seatkeeper.core.state;

import io.seatkeeper.core.command.DoorRule;
import io.seatkeeper.core.command.RoomPlan;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Shows a waiting room to readers, who get no hold of its mutators. */
final class RoomReader implements RoomView {
  private final RoomState room;

  RoomReader(RoomState room) {
    this.room = room;
  }

  @Override
  public RoomPlan plan() {
    return room.plan();
  }

  @Override
  public DoorRule rule() {
    return room.rule();
  }

  @Override
  public List<RoomDraw> draws() {
    return room.draws();
  }

  @Override
  public long called() {
    return room.called();
  }

  @Override
  public long admitted() {
    return room.admitted();
  }

  @Override
  public long people() {
    return room.people();
  }

  @Override
  public int batches() {
    return room.batches().size();
  }

  @Override
  public SlipBatch batch(int number) {
    return room.batches().get(number);
  }

  @Override
  public long peopleBefore(int batch) {
    return room.peopleBefore(batch);
  }

  @Override
  public int entries() {
    return room.entries().size();
  }

  @Override
  public RoomEntry entry(int number) {
    return room.entries().get(number);
  }

  @Override
  public int guests() {
    return room.guests();
  }

  @Override
  public @Nullable RoomEntry entryOf(long token) {
    return room.entryOf(token);
  }
}
