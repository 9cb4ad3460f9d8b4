package io.seatkeeper.core.engine;

import static io.seatkeeper.core.engine.EngineFixture.bookFree;
import static io.seatkeeper.core.engine.EngineFixture.bookHeld;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.outcome.Change;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Copies of the state, and engines that go on from them. */
class SnapshotImageTest {
  private final EngineFixture shard = new EngineFixture();
  private final int event = shard.event("show");

  @Test
  void shouldContinueFromAnImageLikeTheOriginal() {
    shard.done(shard.hold(1, event, 3, 1));
    shard.done(shard.holdArea(1, event, 4));
    shard.done(bookHeld(1, "order-1", EngineFixture.area(event, 2), Selection.of(event, 3)));
    shard.done(bookFree("order-2", "bea", Selection.of(event, EngineFixture.TABLE)));
    shard.done(
        EngineFixture.update(
            event,
            EngineFixture.block(0, "camera"),
            EngineFixture.channel(5, "press"),
            EngineFixture.extraData(2, "aisle"),
            EngineFixture.forSale(4, false)));
    shard.done(EngineFixture.status("broken", event, 8));
    EngineFixture restored = shard.restored();

    List<Change> expected = shard.advance(EngineFixture.HOLD_MILLIS);

    assertThat(restored.advance(EngineFixture.HOLD_MILLIS)).isEqualTo(expected);
    assertThat(restored.engine.view().stateHash()).isEqualTo(shard.engine.view().stateHash());
  }

  @Test
  void shouldNotBeTouchedByLaterCommands() {
    shard.done(shard.hold(1, event, 3, 1));
    var image = shard.engine.image();
    long hash = shard.engine.view().stateHash();

    shard.done(shard.hold(1, event, 2));
    shard.advance(EngineFixture.HOLD_MILLIS);

    assertThat(SeatEngine.fromSnapshot(image).view().stateHash()).isEqualTo(hash);
  }
}
