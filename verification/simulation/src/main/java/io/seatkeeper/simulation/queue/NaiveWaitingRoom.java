package io.seatkeeper.simulation.queue;

import io.seatkeeper.core.command.AdmissionPolicy;
import io.seatkeeper.core.command.WaitingRoomSettings;
import io.seatkeeper.core.state.WaitingRoomView;
import io.seatkeeper.core.waitingroom.AdmittedVisitor;
import io.seatkeeper.core.waitingroom.JoinBatch;
import io.seatkeeper.core.waitingroom.QueueDraw;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A waiting room in the reference model. Every count is recomputed on demand. */
public final class NaiveWaitingRoom implements WaitingRoomView {
  public WaitingRoomSettings plan = WaitingRoomSettings.NONE;
  public AdmissionPolicy rule = AdmissionPolicy.ADAPTIVE;
  public final List<QueueDraw> draws = new ArrayList<>(List.of(QueueDraw.OPEN));
  public long called;
  public long admitted;
  public final List<JoinBatch> batches = new ArrayList<>();
  public final List<AdmittedVisitor> entries = new ArrayList<>();

  public boolean isUnused() {
    return plan.equals(WaitingRoomSettings.NONE)
        && rule.equals(AdmissionPolicy.ADAPTIVE)
        && draws.equals(List.of(QueueDraw.OPEN))
        && called == 0
        && admitted == 0
        && batches.isEmpty()
        && entries.isEmpty();
  }

  @Override
  public WaitingRoomSettings settings() {
    return plan;
  }

  @Override
  public AdmissionPolicy policy() {
    return rule;
  }

  @Override
  public List<QueueDraw> draws() {
    return List.copyOf(draws);
  }

  @Override
  public long calledCount() {
    return called;
  }

  @Override
  public long admissionLimit() {
    return admitted;
  }

  @Override
  public long joinedCount() {
    return joinedBefore(batches.size());
  }

  @Override
  public int batchCount() {
    return batches.size();
  }

  @Override
  public JoinBatch batch(int number) {
    return batches.get(number);
  }

  @Override
  public long joinedBefore(int batch) {
    return batches.subList(0, batch).stream().mapToLong(JoinBatch::people).sum();
  }

  @Override
  public int admissionCount() {
    return entries.size();
  }

  @Override
  public AdmittedVisitor admission(int number) {
    return entries.get(number);
  }

  @Override
  public int guestCount() {
    return (int) entries.stream().filter(AdmittedVisitor::isGuest).count();
  }

  @Override
  public @Nullable AdmittedVisitor admissionOf(long token) {
    return entries.stream().filter(entry -> entry.token() == token).findFirst().orElse(null);
  }
}
