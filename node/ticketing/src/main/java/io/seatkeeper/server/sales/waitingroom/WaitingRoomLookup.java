package io.seatkeeper.server.sales.waitingroom;

import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.WaitingRoomView;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.state.events.EventMetadata;
import java.util.Optional;
import java.util.function.Function;

/** Reads the waiting rooms of events. */
final class WaitingRoomLookup {

  private WaitingRoomLookup() {}

  /**
   * Reads a value from an event's waiting room; may block.
   *
   * @throws ProblemException when it has none
   */
  static <T> T read(EventMetadata metadata, Function<WaitingRoomView, T> reader) {
    return metadata
        .readOr(Optional.<T>empty(), (_, event) -> Optional.ofNullable(event.room()).map(reader))
        .orElseThrow(() -> Problem.of(Rejection.ROOM_NOT_OPEN, metadata.key()).toException());
  }
}
