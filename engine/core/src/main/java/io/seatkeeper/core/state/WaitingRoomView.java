package io.seatkeeper.core.state;

import io.seatkeeper.core.command.AdmissionPolicy;
import io.seatkeeper.core.command.WaitingRoomSettings;
import io.seatkeeper.core.waitingroom.AdmittedVisitor;
import io.seatkeeper.core.waitingroom.JoinBatch;
import io.seatkeeper.core.waitingroom.QueueDraw;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A read-only view of an event's waiting room, under the same rule as {@link ShardView}. */
public interface WaitingRoomView {
  WaitingRoomSettings settings();

  AdmissionPolicy policy();

  /** Its draws in their order, at least one; a sale that was postponed after a draw has another. */
  List<QueueDraw> draws();

  /** The latest draw. */
  default QueueDraw latestDraw() {
    return draws().getLast();
  }

  /** The closed draw that includes a batch; null if its visitors queue in order of arrival. */
  default @Nullable QueueDraw drawOf(int batch) {
    return draws().stream()
        .filter(draw -> draw.firstBatch() <= batch && batch < draw.batches())
        .findFirst()
        .orElse(null);
  }

  /** Whether every visitor in the queue has a position. */
  default boolean isDrawn() {
    return draws().stream().allMatch(QueueDraw::isDrawn);
  }

  /**
   * The scheduled close of the draw; {@link Long#MAX_VALUE} if it is closed or has none.
   *
   * @param opensAtWallMillis the start of the sale
   */
  default long drawClosesAtWallMillis(long opensAtWallMillis) {
    return !settings().on() || latestDraw().closed() || opensAtWallMillis == Long.MAX_VALUE
        ? Long.MAX_VALUE
        : opensAtWallMillis - settings().drawBeforeMillis();
  }

  /** All queue positions below this one are called. */
  long calledCount();

  /** The total number of admissions from the queue allowed so far. */
  long admissionLimit();

  /** The number of visitors who have joined. */
  long joinedCount();

  int batchCount();

  JoinBatch batch(int number);

  /** The number of visitors who joined before a batch. */
  long joinedBefore(int batch);

  /** The number of admitted visitors, including guests. */
  int admissionCount();

  /** Visitors are numbered in order of admission. */
  AdmittedVisitor admission(int number);

  /** The number of visitors who bypassed the queue. */
  int guestCount();

  /** Null if the hold token was not admitted. */
  @Nullable AdmittedVisitor admissionOf(long token);
}
