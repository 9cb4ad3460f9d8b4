package io.seatkeeper.simulation.model;

import io.seatkeeper.core.command.DoorRule;
import io.seatkeeper.core.command.RoomPlan;
import io.seatkeeper.core.state.RoomDraw;
import io.seatkeeper.core.state.RoomEntry;
import io.seatkeeper.core.state.RoomView;
import io.seatkeeper.core.state.SlipBatch;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A waiting room as the model knows it: everything counted afresh. */
final class NaiveRoom implements RoomView {
  RoomPlan plan = RoomPlan.NONE;
  DoorRule rule = DoorRule.MEASURED;
  final List<RoomDraw> draws = new ArrayList<>(List.of(RoomDraw.OPEN));
  long called;
  long admitted;
  final List<SlipBatch> batches = new ArrayList<>();
  final List<RoomEntry> entries = new ArrayList<>();

  /** Whether nothing is left of it. */
  boolean isUnused() {
    return plan.equals(RoomPlan.NONE)
        && rule.equals(DoorRule.MEASURED)
        && draws.equals(List.of(RoomDraw.OPEN))
        && called == 0
        && admitted == 0
        && batches.isEmpty()
        && entries.isEmpty();
  }

  @Override
  public RoomPlan plan() {
    return plan;
  }

  @Override
  public DoorRule rule() {
    return rule;
  }

  @Override
  public List<RoomDraw> draws() {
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
  public SlipBatch batch(int number) {
    return batches.get(number);
  }

  @Override
  public long peopleBefore(int batch) {
    return batches.subList(0, batch).stream().mapToLong(SlipBatch::people).sum();
  }

  @Override
  public int entries() {
    return entries.size();
  }

  @Override
  public RoomEntry entry(int number) {
    return entries.get(number);
  }

  @Override
  public int guests() {
    return (int) entries.stream().filter(RoomEntry::isGuest).count();
  }

  @Override
  public @Nullable RoomEntry entryOf(long token) {
    return entries.stream().filter(entry -> entry.token() == token).findFirst().orElse(null);
  }
}
