package io.seatkeeper.core.engine;

import static io.seatkeeper.core.engine.EngineFixture.AREA;
import static io.seatkeeper.core.engine.EngineFixture.bookHeld;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.command.TokenLease;
import io.seatkeeper.core.outcome.ApplyResult;
import io.seatkeeper.core.outcome.Change;
import io.seatkeeper.core.outcome.Change.ObjectChanged;
import io.seatkeeper.core.outcome.Change.Reason;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Outcome.TokenEnded;
import io.seatkeeper.core.outcome.Rejection;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What happens at deadlines, and to tokens that have ended. */
class DeadlineExpiryTest {
  private final EngineFixture shard = new EngineFixture();
  private final int event = shard.event("show");

  @Test
  void shouldReleaseHoldsAtTheirDeadline() {
    shard.done(shard.hold(1, event, 3, 1));

    assertThat(shard.advance(EngineFixture.HOLD_MILLIS - 1)).isEmpty();
    List<Change> changes = shard.advance(1);

    assertThat(EngineFixture.objects(changes)).containsExactly(3, 1);
    assertThat(changes)
        .allSatisfy(
            change -> assertThat(((ObjectChanged) change).reason()).isEqualTo(Reason.EXPIRED));
    assertThat(shard.statusOf(event, 3)).isEqualTo("free");
    assertThat(shard.engine.view().token(1)).isNull();
  }

  @Test
  void shouldExpireByDeadlineThenByTokenUnsigned() {
    shard.done(EngineFixture.hold(lease(-1, 500), Selection.of(event, 0)));
    shard.done(EngineFixture.hold(lease(9, 500), Selection.of(event, 1)));
    shard.done(EngineFixture.hold(lease(5, 600), Selection.of(event, 2)));
    shard.done(EngineFixture.hold(lease(7, 400), Selection.of(event, 3)));

    assertThat(EngineFixture.objects(shard.advance(1000))).containsExactly(3, 1, 0, 2);
  }

  @Test
  void shouldExpireBeforeTheCommandThatComesAfterTheDeadline() {
    shard.done(shard.hold(1, event, 3));
    shard.now += EngineFixture.HOLD_MILLIS;

    ApplyResult applied = shard.apply(shard.hold(2, event, 3));

    assertThat(applied.changes())
        .extracting(change -> ((ObjectChanged) change).reason())
        .containsExactly(Reason.EXPIRED, Reason.HELD);
  }

  @Test
  void shouldNotBookAfterTheDeadline() {
    shard.done(shard.hold(1, event, 3));
    shard.now += EngineFixture.HOLD_MILLIS;

    ApplyResult applied = shard.apply(bookHeld(1, "order-1", Selection.of(event, 3)));

    assertThat(applied.outcome()).isEqualTo(new Rejected(Rejection.TOKEN_EXPIRED, ""));
    assertThat(shard.statusOf(event, 3)).isEqualTo("free");
  }

  @Test
  void shouldKeepTheFirstDeadlineOfAToken() {
    shard.done(EngineFixture.hold(lease(1, 500), Selection.of(event, 0)));
    shard.done(EngineFixture.hold(lease(1, 5000), Selection.of(event, 1)));

    assertThat(EngineFixture.objects(shard.advance(500))).containsExactly(0, 1);
  }

  @Test
  void shouldReleaseAnAreaHoldInOneChange() {
    shard.done(shard.holdArea(1, event, 3));
    shard.done(shard.hold(1, event, 0));
    shard.done(shard.holdArea(1, event, 2));

    List<Change> changes = shard.advance(EngineFixture.HOLD_MILLIS);

    assertThat(EngineFixture.objects(changes)).containsExactly(AREA, 0);
    assertThat(((ObjectChanged) changes.getFirst()).quantity()).isEqualTo(5);
    assertThat(shard.view(event).areaHeld(AREA)).isZero();
  }

  @Test
  void shouldEndATokenPermanently() {
    shard.done(shard.hold(1, event, 0, 1));

    assertThat(shard.done(EngineFixture.end(shard.lease(1)))).isEqualTo(new TokenEnded(2));

    assertThat(shard.statusOf(event, 0)).isEqualTo("free");
    shard.rejected(shard.hold(1, event, 0), Rejection.TOKEN_EXPIRED);
    assertThat(shard.done(EngineFixture.end(shard.lease(1)))).isEqualTo(new TokenEnded(0));
  }

  @Test
  void shouldEndATokenThatWasNeverUsed() {
    shard.done(EngineFixture.end(shard.lease(1)));

    shard.rejected(shard.hold(1, event, 0), Rejection.TOKEN_EXPIRED);
    shard.advance(EngineFixture.HOLD_MILLIS);
    assertThat(shard.engine.view().token(1)).isNull();
  }

  @Test
  void shouldNeverMoveLogTimeBackwards() {
    shard.advance(1000);
    shard.now -= 900;
    shard.advance(0);

    assertThat(shard.engine.view().logMillis()).isEqualTo(1000);
  }

  private TokenLease lease(long token, long deadline) {
    return new TokenLease(token, EngineFixture.WORKSPACE, deadline, "");
  }
}
