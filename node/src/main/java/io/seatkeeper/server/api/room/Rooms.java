package io.seatkeeper.server.api.room;

import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.RoomView;
import io.seatkeeper.server.api.ask.KnownEvent;
import io.seatkeeper.server.problem.Problem;
import java.util.function.Function;

/** Reads the waiting rooms of events. */
final class Rooms {

  private Rooms() {}

  /**
   * What is found in an event's waiting room; may block.
   *
   * @throws ProblemException when it has none
   */
  static <T> T read(KnownEvent event, Function<RoomView, T> found) {
    T seen =
        event
            .shard()
            .read(
                view -> {
                  EventView about = view.event(event.number());
                  RoomView room = about == null ? null : about.room();
                  return room == null ? null : found.apply(room);
                });
    if (seen == null) {
      throw Problem.of(Rejection.ROOM_NOT_OPEN, event.key()).thrown();
    }
    return seen;
  }
}
