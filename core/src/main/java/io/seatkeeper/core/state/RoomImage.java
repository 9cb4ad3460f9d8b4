package io.seatkeeper.core.state;

import io.seatkeeper.core.command.DoorRule;
import io.seatkeeper.core.command.RoomPlan;
import java.util.List;

/** A copy of a waiting room, for snapshots. */
public record RoomImage(
    RoomPlan plan,
    DoorRule rule,
    List<RoomDraw> draws,
    long called,
    long admitted,
    List<SlipBatch> batches,
    List<RoomEntry> entries) {
  /** An event that never had one. */
  public static final RoomImage NONE =
      new RoomImage(
          RoomPlan.NONE, DoorRule.MEASURED, List.of(RoomDraw.OPEN), 0, 0, List.of(), List.of());

  public RoomImage {
    draws = List.copyOf(draws);
    batches = List.copyOf(batches);
    entries = List.copyOf(entries);
  }

  /** Whether it has no more than a room had before behaviour version 14. */
  boolean isPlain() {
    return plan.beacon().isEmpty() && draws.stream().allMatch(RoomDraw::isPlain);
  }

  /** The same with every deadline so much later. */
  RoomImage delayed(long millis) {
    return new RoomImage(
        plan,
        rule,
        draws,
        called,
        admitted,
        batches,
        entries.stream().map(entry -> entry.until(entry.deadlineLogMillis() + millis)).toList());
  }
}
