package io.seatkeeper.server.sales.waitingroom.admission;

import io.seatkeeper.core.command.GroupState;
import io.seatkeeper.core.command.RoomCommand.AddTime;
import io.seatkeeper.core.command.SaleState;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.state.TokenView;
import io.seatkeeper.core.state.WaitingRoomView;
import io.seatkeeper.core.waitingroom.AdmittedVisitor;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Extends admitted buyers' time while a sale is paused, by the elapsed time and a few seconds in
 * advance. A new leader starts afresh, so nobody gets less. Confined to one thread.
 */
final class PausedSaleExtender {

  /** Enough to cover a delayed run of the task. */
  static final long AHEAD_MILLIS = 6000;

  private final Map<Integer, Long> givenUntilLogMillis = new HashMap<>();

  /** The extension that admitted visitors are due now; null for none. */
  @Nullable AddTime dueExtension(ShardView view, EventView event, long logMillis) {
    if (event.sale().state() != SaleState.PAUSED
        || view.group(event.group()).state() != GroupState.ACTIVE
        || !isAnybodyInside(view, Objects.requireNonNull(event.room()))) {
      givenUntilLogMillis.remove(event.event());
      return null;
    }
    long givenUntil = givenUntilLogMillis.computeIfAbsent(event.event(), _ -> logMillis);
    return givenUntil - logMillis > AHEAD_MILLIS / 2
        ? null
        : new AddTime(event.event(), logMillis + AHEAD_MILLIS - givenUntil);
  }

  void recordExtension(AddTime time) {
    givenUntilLogMillis.computeIfPresent(time.event(), (_, until) -> until + time.millis());
  }

  private static boolean isAnybodyInside(ShardView view, WaitingRoomView room) {
    for (int number = room.admissionCount() - 1; number >= 0; number--) {
      AdmittedVisitor visitor = room.admission(number);
      TokenView token = view.token(visitor.token());
      if (token == null ? visitor.deadlineLogMillis() > view.logMillis() : !token.ended()) {
        return true;
      }
    }
    return false;
  }
}
