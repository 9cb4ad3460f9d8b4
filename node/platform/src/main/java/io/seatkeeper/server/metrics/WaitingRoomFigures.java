package io.seatkeeper.server.metrics;

import io.seatkeeper.core.state.AdmittedVisitor;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.state.TokenView;
import io.seatkeeper.core.state.WaitingRoomView;
import io.seatkeeper.server.json.ApiDoc;

/** The figures of a waiting room, from its replicated state. */
public record WaitingRoomFigures(
    @ApiDoc("How many have joined.") long people,
    @ApiDoc("How many places are called.") long called,
    @ApiDoc("How many of those have come in.") long came,
    @ApiDoc("How many were let in past the line.") int guests,
    @ApiDoc("People inside who have time left and have not ordered yet.") int choosing,
    @ApiDoc("Of these, people who came in during the last minute and hold nothing.") int looking,
    @ApiDoc("Places that anybody may take.") long free) {
  /** Who holds nothing for longer may be gone, or finds nothing: others get their chance. */
  private static final long LOOKING_MILLIS = 60_000;

  /** The figures of an event's waiting room. */
  public static WaitingRoomFigures of(ShardView view, EventView event, WaitingRoomView room) {
    return new WaitingRoomFigures(
        room.people(),
        room.called(),
        (long) room.entries() - room.guests(),
        room.guests(),
        view.choosing(event.event()),
        looking(view, event, room),
        event.freeToAll());
  }

  private static int looking(ShardView view, EventView event, WaitingRoomView room) {
    long since = view.logMillis() + Math.max(0, room.plan().insideMillis() - LOOKING_MILLIS);
    int looking = 0;
    for (int number = 0; number < room.entries(); number++) {
      AdmittedVisitor visitor = room.entry(number);
      looking += visitor.deadlineLogMillis() > since && isLooking(view, event, visitor) ? 1 : 0;
    }
    return looking;
  }

  private static boolean isLooking(ShardView view, EventView event, AdmittedVisitor visitor) {
    TokenView token = view.token(visitor.token());
    return token == null
        || (!token.ended()
            && token.selections().isEmpty()
            && token.use().orders() == 0
            && event.peopleOf(token.buyer()) == 0);
  }
}
