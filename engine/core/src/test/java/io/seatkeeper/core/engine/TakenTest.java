package io.seatkeeper.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.ChannelAccess;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.HoldObjects;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.command.TokenLease;
import io.seatkeeper.core.outcome.Outcome.Refused;
import io.seatkeeper.core.outcome.Rejection;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** What can be said of a request without the log, once what it asks for is taken. */
class TakenTest {
  private final EngineFixture house = new EngineFixture();
  private final int event = house.event("show");

  @Test
  void shouldForetellThatASeatIsTaken() {
    house.done(house.hold(1, event, 2));

    assertThat(foretold(house.hold(2, event, 1, 2)))
        .isEqualTo(new Refused(Rejection.OBJECT_NOT_FREE, "A-3"));
    assertThat(foretold(house.hold(2, event, 1))).isNull();
  }

  @Test
  void shouldForetellThatAnAreaIsFull() {
    house.done(house.holdArea(1, event, 9));

    assertThat(foretold(house.holdArea(2, event, 2)))
        .isEqualTo(new Refused(Rejection.AREA_FULL, "GA"));
  }

  @Test
  void shouldForetellNothingOnceADeadlineMayHaveGivenSeatsBack() {
    house.done(house.hold(1, event, 2));
    Request request = Request.unkeyed(house.hold(2, event, 2));

    assertThat(house.engine.precheckTaken(EngineFixture.HOLD_MILLIS - 1, request)).isNotNull();
    assertThat(house.engine.precheckTaken(EngineFixture.HOLD_MILLIS, request)).isNull();
  }

  @Test
  void shouldLeaveARepeatedRequestToTheLog() {
    Request won = new Request(house.hold(1, event, 2), new RequestKey(7, 7, 7, 7));
    house.apply(won);

    assertThat(house.engine.precheckTaken(house.now, won)).isNull();
  }

  @Test
  void shouldLeaveBuyersWithAPresaleCodeToTheLog() {
    house.done(house.hold(1, event, 2));
    List<Selection> taken = List.of(Selection.of(event, 2));

    assertThat(
            foretold(new HoldObjects(house.lease(2), taken, ChannelAccess.ofBuyer(List.of(), ""))))
        .isNotNull();
    assertThat(
            foretold(
                new HoldObjects(
                    house.lease(2), taken, ChannelAccess.ofBuyer(List.of(), OrderFixture.CODE))))
        .isNull();
  }

  @Test
  void shouldLeaveATokenThatHasEndedToTheLog() {
    house.done(house.hold(1, event, 2));
    TokenLease ended = new TokenLease(2, EngineFixture.WORKSPACE, house.now, "");

    assertThat(foretold(EngineFixture.hold(ended, Selection.of(event, 2)))).isNull();
  }

  @Test
  void shouldLeaveOtherRefusalsToTheLog() {
    assertThat(foretold(house.hold(1, 99, 0))).isNull();
  }

  private @Nullable Refused foretold(Command command) {
    return house.engine.precheckTaken(house.now, Request.unkeyed(command));
  }
}
