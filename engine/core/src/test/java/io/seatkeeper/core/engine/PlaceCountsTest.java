package io.seatkeeper.core.engine;

import static io.seatkeeper.core.engine.EngineFixture.AREA;
import static io.seatkeeper.core.engine.EngineFixture.BOOTH;
import static io.seatkeeper.core.engine.EngineFixture.TABLE;
import static io.seatkeeper.core.engine.EngineFixture.allotments;
import static io.seatkeeper.core.engine.EngineFixture.block;
import static io.seatkeeper.core.engine.EngineFixture.bookFree;
import static io.seatkeeper.core.engine.EngineFixture.channel;
import static io.seatkeeper.core.engine.EngineFixture.forSale;
import static io.seatkeeper.core.engine.EngineFixture.status;
import static io.seatkeeper.core.engine.EngineFixture.update;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.ObjectUpdate.ChannelCapacity;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.state.InventoryCounts;
import org.junit.jupiter.api.Test;

/** An event's places counted by what can become of them: 13 objects and an area for ten. */
class PlaceCountsTest {
  private final EngineFixture shard = new EngineFixture();
  private final int event = shard.event("show");

  @Test
  void shouldCountEveryPlaceOnce() {
    shard.done(shard.hold(1, event, 0, 1));
    shard.done(shard.holdArea(1, event, 4));
    shard.done(bookFree("order", "bea", Selection.of(event, TABLE)));
    shard.done(status("broken", event, BOOTH));
    shard.done(update(event, block(2, "camera"), forSale(3, false)));

    assertThat(counts(shard)).isEqualTo(new InventoryCounts(7 + 6, 2 + 4, 1, 2, 1));
  }

  @Test
  void shouldCountAWithdrawnPlaceOnlyWhileItIsFree() {
    shard.done(shard.hold(1, event, 2));
    shard.done(update(event, block(2, "camera")));
    shard.done(update(event, forSale(2, false)));
    assertThat(counts(shard)).isEqualTo(new InventoryCounts(12 + 10, 1, 0, 0, 0));

    shard.advance(EngineFixture.HOLD_MILLIS);

    assertThat(counts(shard)).isEqualTo(new InventoryCounts(12 + 10, 0, 0, 1, 0));
    shard.done(update(event, block(2, "")));
    shard.done(update(event, forSale(2, true)));
    assertThat(counts(shard)).isEqualTo(new InventoryCounts(13 + 10, 0, 0, 0, 0));
  }

  @Test
  void shouldCountTheRestOfAWithdrawnAreaAsBlocked() {
    shard.done(shard.holdArea(1, event, 4));
    shard.done(update(event, forSale(AREA, false)));

    assertThat(counts(shard)).isEqualTo(new InventoryCounts(13, 4, 0, 6, 0));
  }

  @Test
  void shouldContinueCountingAfterASnapshot() {
    shard.done(shard.hold(1, event, 0));
    shard.done(update(event, block(2, "camera")));

    EngineFixture restored = shard.restored();

    assertThat(counts(restored)).isEqualTo(new InventoryCounts(11 + 10, 1, 0, 1, 0));
    restored.done(update(event, block(2, "")));
    assertThat(counts(restored)).isEqualTo(new InventoryCounts(12 + 10, 1, 0, 0, 0));
  }

  @Test
  void shouldCountOnlyPlacesOutsideChannelsAsFreeToThePublic() {
    shard.done(shard.hold(1, event, 0));
    shard.done(shard.holdArea(1, event, 4));
    shard.done(update(event, block(1, "camera"), channel(2, "fans"), channel(3, "fans")));
    shard.done(update(event, channel(TABLE, "fans"), block(3, "camera")));
    shard.done(update(event, allotments(AREA, new ChannelCapacity("fans", 5))));

    assertThat(counts(shard).free()).isEqualTo(10 + 6);
    assertThat(shard.view(event).freeToPublic()).isEqualTo(8 + 1);
    assertThat(shard.restored().view(event).freeToPublic()).isEqualTo(8 + 1);

    shard.done(update(event, forSale(AREA, false)));
    assertThat(shard.view(event).freeToPublic()).isEqualTo(8);
  }

  private InventoryCounts counts(EngineFixture of) {
    return of.view(event).counts();
  }
}
