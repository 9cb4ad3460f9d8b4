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
  WaitingRoomSettings plan();

  AdmissionPolicy rule();

  /** Its draws in their order, at least one; a sale that was postponed after a draw has another. */
  List<QueueDraw> draws();

  /** The latest draw. */
  default QueueDraw draw() {
    return draws().getLast();
  }

  /** The closed draw that a batch is in; null where its people stand in order of coming. */
  default @Nullable QueueDraw drawOf(int batch) {
    return draws().stream()
        .filter(draw -> draw.firstBatch() <= batch && batch < draw.batches())
        .findFirst()
        .orElse(null);
  }

  /** Whether everybody in line has a place. */
  default boolean isDrawn() {
    return draws().stream().allMatch(QueueDraw::isDrawn);
  }

  /**
   * When the draw closes; {@link Long#MAX_VALUE} when it is closed, or no time closes it.
   *
   * @param opensAtWallMillis when the sale opens
   */
  default long drawClosesAtWallMillis(long opensAtWallMillis) {
    return !plan().on() || draw().closed() || opensAtWallMillis == Long.MAX_VALUE
        ? Long.MAX_VALUE
        : opensAtWallMillis - plan().drawBeforeMillis();
  }

  /** How many places of the line are called: all below this one. */
  long called();

  /** How many may have come in through the line so far. */
  long admitted();

  /** How many have joined. */
  long people();

  /** How many batches they came in. */
  int batches();

  JoinBatch batch(int number);

  /** How many had joined before a batch. */
  long peopleBefore(int batch);

  /** How many were let in, guests included. */
  int entries();

  /** Who was let in, in that order. */
  AdmittedVisitor entry(int number);

  /** How many came past the line. */
  int guests();

  /** How a hold token was let in; null when it was not. */
  @Nullable AdmittedVisitor entryOf(long token);
}
