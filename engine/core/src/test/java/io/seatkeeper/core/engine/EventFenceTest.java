package io.seatkeeper.core.engine;

import static io.seatkeeper.core.engine.EngineFixture.bookFree;
import static io.seatkeeper.core.engine.EngineFixture.bookHeld;
import static io.seatkeeper.core.engine.EngineFixture.releaseBooked;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Command.DeleteEvent;
import io.seatkeeper.core.command.Command.UpdateEvent;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.command.SettingsChange;
import io.seatkeeper.core.outcome.ApplyResult;
import io.seatkeeper.core.outcome.Change;
import io.seatkeeper.core.outcome.Change.EventChanged;
import io.seatkeeper.core.outcome.Change.EventFact;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.Corruption;
import io.seatkeeper.core.state.EventState;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** What becomes of an event whose state broke, and of everybody else. */
class EventFenceTest {
  private final EngineFixture shard = new EngineFixture();
  private final int broken = shard.event("broken");
  private final int healthy = shard.event("healthy");

  @Test
  void shouldFenceTheEventOfACommandThatMeetsABrokenInvariant() {
    shard.done(shard.hold(1, broken, 0));
    shard.done(shard.hold(2, broken, 1));
    Corruption.giveTo(state(broken), 1, 1);

    ApplyResult applied = shard.apply(bookHeld(1, "order-1", Selection.of(broken, 1)));

    assertThat(applied.outcome()).isEqualTo(new Rejected(Rejection.EVENT_FENCED, "broken"));
    assertThat(applied.changes())
        .containsExactly(
            new EventChanged(broken, 4, EventFact.FENCED, "tokens hold what the objects say"));
    assertThat(shard.view(broken).fenced()).isTrue();
  }

  @Test
  void shouldFenceOnAnyExceptionInsideAnEvent() {
    shard.done(bookFree("order-1", "bea", Selection.of(broken, 0)));
    Corruption.loseOrder(state(broken), 0);

    shard.apply(EngineFixture.release(broken, 0));

    assertThat(shard.view(broken).fenced()).isTrue();
    assertThat(shard.view(broken).version()).isPositive();
  }

  @Test
  void shouldFenceAtADeadlineAndContinue() {
    shard.done(EngineFixture.hold(shard.lease(1), Selection.of(broken, 0, 1)));
    shard.done(shard.hold(1, healthy, 2));
    Corruption.giveTo(state(broken), 0, 77);

    List<Change> changes = shard.advance(EngineFixture.HOLD_MILLIS);

    assertThat(changes.getFirst())
        .isEqualTo(
            new EventChanged(
                broken, 4, EventFact.FENCED, "object has the owner that was recorded"));
    assertThat(EngineFixture.objects(changes)).containsExactly(2);
    assertThat(shard.statusOf(broken, 1)).isEqualTo("held");
    assertThat(shard.statusOf(healthy, 2)).isEqualTo("free");
    assertThat(shard.engine.view().token(1)).isNull();
  }

  @Test
  void shouldRejectEverythingOnAFencedEventButItsDeletion() {
    fence();
    Selection seat = Selection.of(broken, 3);

    for (var command :
        List.of(
            shard.hold(3, broken, 3),
            bookFree("order-9", "", seat),
            releaseBooked("order-9", seat),
            EngineFixture.status("free", broken, 3),
            EngineFixture.update(broken, EngineFixture.forSale(3, false)),
            new UpdateEvent(broken, "Another name", SettingsChange.NONE))) {
      assertThat(shard.rejected(command, Rejection.EVENT_FENCED)).isEqualTo("broken");
    }
    shard.done(new DeleteEvent(broken));
    assertThat(shard.engine.view().eventByKey("broken")).isNull();
  }

  @Test
  void shouldKeepOtherEventsSelling() {
    fence();

    shard.done(shard.hold(3, healthy, 3));

    assertThat(shard.statusOf(healthy, 3)).isEqualTo("held");
  }

  @Test
  void shouldRestoreAFencedEventAsItIs() {
    fence();

    EngineFixture restored = shard.restored();

    assertThat(restored.view(broken).fenced()).isTrue();
    assertThat(restored.engine.view().stateHash()).isEqualTo(shard.engine.view().stateHash());
  }

  private void fence() {
    shard.done(shard.hold(1, broken, 0));
    Corruption.giveTo(state(broken), 0, 77);
    shard.advance(EngineFixture.HOLD_MILLIS);
    assertThat(shard.view(broken).fenced()).isTrue();
  }

  private EventState state(int event) {
    return Objects.requireNonNull(shard.engine.state().event(event));
  }
}
