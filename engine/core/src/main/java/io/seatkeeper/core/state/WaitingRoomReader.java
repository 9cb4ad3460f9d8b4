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
  public WaitingRoomSettings settings() {
    return room.settings();
  }

  @Override
  public AdmissionPolicy policy() {
    return room.policy();
  }

  @Override
  public List<QueueDraw> draws() {
    return room.draws();
  }

  @Override
  public long calledCount() {
    return room.calledCount();
  }

  @Override
  public long admissionLimit() {
    return room.admissionLimit();
  }

  @Override
  public long joinedCount() {
    return room.joinedCount();
  }

  @Override
  public int batchCount() {
    return room.batches().size();
  }

  @Override
  public JoinBatch batch(int number) {
    return room.batches().get(number);
  }

  @Override
  public long joinedBefore(int batch) {
    return room.joinedBefore(batch);
  }

  @Override
  public int admissionCount() {
    return room.admissions().size();
  }

  @Override
  public AdmittedVisitor admission(int number) {
    return room.admissions().get(number);
  }

  @Override
  public int guestCount() {
    return room.guests();
  }

  @Override
  public @Nullable AdmittedVisitor admissionOf(long token) {
    return room.admissionOf(token);
  }
}
