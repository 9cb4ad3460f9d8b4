package io.seatkeeper.server.metrics;

import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.state.TokenView;
import io.seatkeeper.core.state.WaitingRoomView;
import io.seatkeeper.core.waitingroom.AdmittedVisitor;
import io.seatkeeper.server.json.ApiDoc;

/** A waiting room's statistics, from its replicated state. */
public record WaitingRoomStatistics(
    @ApiDoc("The number of people who have joined the queue.") long people,
    @ApiDoc("The number of queue positions that have been called.") long called,
    @ApiDoc("How many of those have entered.") long came,
    @ApiDoc("The number of people admitted without queuing.") int guests,
    @ApiDoc("Admitted people who have time left and have not ordered yet.") int choosing,
    @ApiDoc("Of these, people who entered during the last minute and have no hold.") int looking,
    @ApiDoc("Seats and standing places available to everyone.") long free) {
  /** A visitor without a hold after this long may have left, and no longer delays others. */
  private static final long LOOKING_MILLIS = 60_000;

  public static WaitingRoomStatistics of(ShardView view, EventView event, WaitingRoomView room) {
    return new WaitingRoomStatistics(
        room.joinedCount(),
        room.calledCount(),
        (long) room.admissionCount() - room.guestCount(),
        room.guestCount(),
        view.activeBuyers(event.event()),
        looking(view, event, room),
        event.freeToPublic());
  }

  private static int looking(ShardView view, EventView event, WaitingRoomView room) {
    long since = view.logMillis() + Math.max(0, room.settings().insideMillis() - LOOKING_MILLIS);
    int looking = 0;
    for (int number = 0; number < room.admissionCount(); number++) {
      AdmittedVisitor visitor = room.admission(number);
      looking += visitor.deadlineLogMillis() > since && isLooking(view, event, visitor) ? 1 : 0;
    }
    return looking;
  }

  private static boolean isLooking(ShardView view, EventView event, AdmittedVisitor visitor) {
    TokenView token = view.token(visitor.token());
    return token == null
        || (!token.ended()
            && token.selections().isEmpty()
            && token.lifecycle().orders() == 0
            && event.quantityOf(token.buyer()) == 0);
  }
}
