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
  public AdmissionPolicy rule = AdmissionPolicy.MEASURED;
  public final List<QueueDraw> draws = new ArrayList<>(List.of(QueueDraw.OPEN));
  public long called;
  public long admitted;
  public final List<JoinBatch> batches = new ArrayList<>();
  public final List<AdmittedVisitor> entries = new ArrayList<>();

  public boolean isUnused() {
    return plan.equals(WaitingRoomSettings.NONE)
        && rule.equals(AdmissionPolicy.MEASURED)
        && draws.equals(List.of(QueueDraw.OPEN))
        && called == 0
        && admitted == 0
        && batches.isEmpty()
        && entries.isEmpty();
  }

  @Override
  public WaitingRoomSettings plan() {
    return plan;
  }

  @Override
  public AdmissionPolicy rule() {
    return rule;
  }

  @Override
  public List<QueueDraw> draws() {
    return List.copyOf(draws);
  }

  @Override
  public long called() {
    return called;
  }

  @Override
  public long admitted() {
    return admitted;
  }

  @Override
  public long people() {
    return peopleBefore(batches.size());
  }

  @Override
  public int batches() {
    return batches.size();
  }

  @Override
  public JoinBatch batch(int number) {
    return batches.get(number);
  }

  @Override
  public long peopleBefore(int batch) {
    return batches.subList(0, batch).stream().mapToLong(JoinBatch::people).sum();
  }

  @Override
  public int entries() {
    return entries.size();
  }

  @Override
  public AdmittedVisitor entry(int number) {
    return entries.get(number);
  }

  @Override
  public int guests() {
    return (int) entries.stream().filter(AdmittedVisitor::isGuest).count();
  }

  @Override
  public @Nullable AdmittedVisitor entryOf(long token) {
    return entries.stream().filter(entry -> entry.token() == token).findFirst().orElse(null);
  }
}
