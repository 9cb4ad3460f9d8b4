package io.seatkeeper.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.ChannelAccess;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.HoldObjects;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.command.TokenLease;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Rejection;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** What can be said of a request without the log, once what it asks for is taken. */
class TakenTest {
  private final EngineFixture shard = new EngineFixture();
  private final int event = shard.event("show");

  @Test
  void shouldPredictThatASeatIsTaken() {
    shard.done(shard.hold(1, event, 2));

    assertThat(foretold(shard.hold(2, event, 1, 2)))
        .isEqualTo(new Rejected(Rejection.OBJECT_NOT_FREE, "A-3"));
    assertThat(foretold(shard.hold(2, event, 1))).isNull();
  }

  @Test
  void shouldPredictThatAnAreaIsFull() {
    shard.done(shard.holdArea(1, event, 9));

    assertThat(foretold(shard.holdArea(2, event, 2)))
        .isEqualTo(new Rejected(Rejection.AREA_FULL, "GA"));
  }

  @Test
  void shouldPredictNothingOnceAnExpiryMayHaveReleasedSeats() {
    shard.done(shard.hold(1, event, 2));
    Request request = Request.unkeyed(shard.hold(2, event, 2));

    assertThat(shard.engine.precheckTaken(EngineFixture.HOLD_MILLIS - 1, request)).isNotNull();
    assertThat(shard.engine.precheckTaken(EngineFixture.HOLD_MILLIS, request)).isNull();
  }

  @Test
  void shouldLeaveARepeatedRequestToTheLog() {
    Request won = new Request(shard.hold(1, event, 2), new RequestKey(7, 7, 7, 7));
    shard.apply(won);

    assertThat(shard.engine.precheckTaken(shard.now, won)).isNull();
  }

  @Test
  void shouldLeaveBuyersWithAPresaleCodeToTheLog() {
    shard.done(shard.hold(1, event, 2));
    List<Selection> taken = List.of(Selection.of(event, 2));

    assertThat(
            foretold(new HoldObjects(shard.lease(2), taken, ChannelAccess.ofBuyer(List.of(), ""))))
        .isNotNull();
    assertThat(
            foretold(
                new HoldObjects(
                    shard.lease(2), taken, ChannelAccess.ofBuyer(List.of(), OrderFixture.CODE))))
        .isNull();
  }

  @Test
  void shouldLeaveATokenThatHasEndedToTheLog() {
    shard.done(shard.hold(1, event, 2));
    TokenLease ended = new TokenLease(2, EngineFixture.WORKSPACE, shard.now, "");

    assertThat(foretold(EngineFixture.hold(ended, Selection.of(event, 2)))).isNull();
  }

  @Test
  void shouldLeaveOtherRejectionsToTheLog() {
    assertThat(foretold(shard.hold(1, 99, 0))).isNull();
  }

  private @Nullable Rejected foretold(Command command) {
    return shard.engine.precheckTaken(shard.now, Request.unkeyed(command));
  }
}
