package io.seatkeeper.core.state;

import io.seatkeeper.core.command.AdmissionPolicy;
import io.seatkeeper.core.command.WaitingRoomSettings;
import io.seatkeeper.core.waitingroom.AdmittedVisitor;
import io.seatkeeper.core.waitingroom.JoinBatch;
import io.seatkeeper.core.waitingroom.QueueDraw;
import java.util.List;

/** A copy of a waiting room, for snapshots. */
public record WaitingRoomSnapshot(
    WaitingRoomSettings plan,
    AdmissionPolicy rule,
    List<QueueDraw> draws,
    long called,
    long admitted,
    List<JoinBatch> batches,
    List<AdmittedVisitor> entries) {
  /** An event that never had one. */
  public static final WaitingRoomSnapshot NONE =
      new WaitingRoomSnapshot(
          WaitingRoomSettings.NONE,
          AdmissionPolicy.ADAPTIVE,
          List.of(QueueDraw.OPEN),
          0,
          0,
          List.of(),
          List.of());

  public WaitingRoomSnapshot {
    draws = List.copyOf(draws);
    batches = List.copyOf(batches);
    entries = List.copyOf(entries);
  }

  /** Whether it uses nothing that feature version 14 added. */
  boolean isLegacy() {
    return plan.beacon().isEmpty() && draws.stream().allMatch(QueueDraw::isLegacy);
  }

  /** Shifts every admission deadline. */
  WaitingRoomSnapshot delayedBy(long millis) {
    return new WaitingRoomSnapshot(
        plan,
        rule,
        draws,
        called,
        admitted,
        batches,
        entries.stream()
            .map(entry -> entry.withDeadline(entry.deadlineLogMillis() + millis))
            .toList());
  }
}
