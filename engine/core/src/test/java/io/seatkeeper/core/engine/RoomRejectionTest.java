package io.seatkeeper.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.AdmissionPolicy;
import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.RoomCommand.Enter;
import io.seatkeeper.core.command.RoomCommand.LetIn;
import io.seatkeeper.core.command.RoomCommand.LogSlips;
import io.seatkeeper.core.command.RoomCommand.MoveDoor;
import io.seatkeeper.core.command.RoomCommand.RecordSeed;
import io.seatkeeper.core.command.RoomCommand.SetDoor;
import io.seatkeeper.core.command.RoomCommand.SetRoom;
import io.seatkeeper.core.command.WaitingRoomSettings;
import io.seatkeeper.core.engine.RoomFixture.Joined;
import io.seatkeeper.core.outcome.Outcome.Entered;
import io.seatkeeper.core.outcome.Outcome.RoomSet;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.WaitingRoomView;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What a waiting room does not take. */
class RoomRejectionTest {
  private static final Bytes HASH = Bytes.copyOf(new byte[32]);
  private static final Bytes PUZZLE = Bytes.copyOf(new byte[16]);
  private static final long MONTH_MILLIS = 30L * 24 * 60 * 60 * 1000;

  private final EngineFixture shard = new EngineFixture();
  private final RoomFixture room = new RoomFixture(shard);

  static Stream<WaitingRoomSettings> impossiblePlans() {
    return Stream.of(
        new WaitingRoomSettings(true, -1, 0, 1000, PUZZLE, 0, 0),
        new WaitingRoomSettings(true, MONTH_MILLIS + 1, 0, 1000, PUZZLE, 0, 0),
        new WaitingRoomSettings(true, 1000, -1, 1000, PUZZLE, 0, 0),
        new WaitingRoomSettings(true, 1000, 1001, 1000, PUZZLE, 0, 0),
        new WaitingRoomSettings(true, 1000, 0, 999, PUZZLE, 0, 0),
        new WaitingRoomSettings(true, 1000, 0, MONTH_MILLIS + 1, PUZZLE, 0, 0),
        new WaitingRoomSettings(true, 1000, 0, 1000, HASH, 0, 0),
        new WaitingRoomSettings(true, 1000, 0, 1000, PUZZLE, -1, 0),
        new WaitingRoomSettings(true, 1000, 0, 1000, PUZZLE, 41, 0),
        new WaitingRoomSettings(true, 1000, 0, 1000, PUZZLE, 0, -1),
        new WaitingRoomSettings(true, 1000, 0, 1000, PUZZLE, 0, 2_000_000_000_001L));
  }

  @ParameterizedTest
  @MethodSource("impossiblePlans")
  void shouldRejectImpossiblePlans(WaitingRoomSettings settings) {
    int event = shard.event("show");

    shard.rejected(new SetRoom(event, settings), Rejection.ROOM_NOT_POSSIBLE);
  }

  @Test
  void shouldRejectEveryCommandWithoutAWaitingRoom() {
    int event = shard.event("show");
    Joined elsewhere = room.join(room.scheduled("other"), 1);

    shard.rejected(new SetDoor(event, new AdmissionPolicy(true, 0)), Rejection.ROOM_NOT_OPEN);
    shard.rejected(new LogSlips(event, HASH, 1), Rejection.ROOM_NOT_OPEN);
    shard.rejected(new MoveDoor(event, 1, 1), Rejection.ROOM_NOT_OPEN);
    shard.rejected(room.enter(event, 1, elsewhere, 0), Rejection.ROOM_NOT_OPEN);
    shard.rejected(new LetIn(event, shard.lease(1)), Rejection.ROOM_NOT_OPEN);
    assertThat(shard.engine.view().activeBuyers(event)).isZero();
    assertThat(shard.engine.view().activeBuyers(99)).isZero();
  }

  @Test
  void shouldRejectMalformedCommands() {
    int event = room.scheduled("show");
    Joined joined = room.join(event, 1);

    shard.rejected(new SetDoor(event, new AdmissionPolicy(false, -1)), Rejection.ROOM_NOT_POSSIBLE);
    shard.rejected(new LogSlips(event, PUZZLE, 1), Rejection.MALFORMED_COMMAND);
    shard.rejected(new LogSlips(event, HASH, 0), Rejection.MALFORMED_COMMAND);
    shard.rejected(new LogSlips(event, HASH, 1_000_001), Rejection.MALFORMED_COMMAND);
    shard.rejected(new RecordSeed(event, HASH, HASH), Rejection.MALFORMED_COMMAND);
    shard.rejected(
        new Enter(event, shard.lease(1), PUZZLE, joined.proof(0)), Rejection.MALFORMED_COMMAND);
  }

  @Test
  void shouldLetEachTokenInOnce() {
    int event = room.scheduled("show");
    Joined joined = room.join(event, 2);
    shard.rejected(room.enter(event, 1, joined, 0), Rejection.NOT_ON_SALE_YET);
    shard.advance(60_000);
    shard.rejected(room.enter(event, 1, joined, 0), Rejection.NOT_YOUR_TURN);
    room.draw(event);
    shard.done(new MoveDoor(event, 2, 2));
    shard.done(room.enter(event, 1, joined, 0));

    shard.rejected(room.enter(event, 1, joined, 1), Rejection.MALFORMED_COMMAND);
    Entered guest = (Entered) shard.done(new LetIn(event, shard.lease(7)));
    assertThat(shard.done(new LetIn(event, shard.lease(7)))).isEqualTo(guest);
  }

  @Test
  void shouldExposeTheWholeStateOfAWaitingRoom() {
    int event = room.scheduled("show");
    shard.event("without");
    room.join(event, 3);
    AdmissionPolicy slow = new AdmissionPolicy(false, 30);
    assertThat(shard.done(new SetDoor(event, slow))).isEqualTo(new RoomSet(event));
    assertThat(shard.done(new SetDoor(event, slow))).isEqualTo(new RoomSet(event));

    WaitingRoomView shown = room.room(event);

    assertThat(shard.engine.view().eventsWithRooms())
        .extracting(EventView::event)
        .containsExactly(event);
    assertThat(shown.settings()).isEqualTo(RoomFixture.PLAN);
    assertThat(shown.policy()).isEqualTo(slow);
    assertThat(shown.joinedCount()).isEqualTo(3);
    assertThat(shown.batchCount()).isEqualTo(1);
    assertThat(shown.batch(0).people()).isEqualTo(3);
    assertThat(shown.joinedBefore(0)).isZero();
    assertThat(shown.calledCount() + shown.admissionLimit()).isZero();
    assertThat(shown.admissionOf(1)).isNull();
  }
}
