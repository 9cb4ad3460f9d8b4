package io.seatkeeper.core.state;

import io.seatkeeper.core.command.AdmissionPolicy;
import io.seatkeeper.core.command.WaitingRoomSettings;
import io.seatkeeper.core.waitingroom.AdmittedVisitor;
import io.seatkeeper.core.waitingroom.JoinBatch;
import io.seatkeeper.core.waitingroom.QueueDraw;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A read-only view of a waiting room that hides its mutators. */
final class WaitingRoomReader implements WaitingRoomView {
  private final WaitingRoomState room;

  WaitingRoomReader(WaitingRoomState room) {
    this.room = room;
  }

  @Override
  public WaitingRoomSettings plan() {
    return room.plan();
  }

  @Override
  public AdmissionPolicy rule() {
    return room.rule();
  }

  @Override
  public List<QueueDraw> draws() {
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
  public JoinBatch batch(int number) {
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
  public AdmittedVisitor entry(int number) {
    return room.entries().get(number);
  }

  @Override
  public int guests() {
    return room.guests();
  }

  @Override
  public @Nullable AdmittedVisitor entryOf(long token) {
    return room.entryOf(token);
  }
}
