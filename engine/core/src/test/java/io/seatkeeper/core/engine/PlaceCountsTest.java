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
  private final EngineFixture house = new EngineFixture();
  private final int event = house.event("show");

  @Test
  void shouldCountEveryPlaceOnce() {
    house.done(house.hold(1, event, 0, 1));
    house.done(house.holdArea(1, event, 4));
    house.done(bookFree("order", "bea", Selection.of(event, TABLE)));
    house.done(status("broken", event, BOOTH));
    house.done(update(event, block(2, "camera"), forSale(3, false)));

    assertThat(counts(house)).isEqualTo(new InventoryCounts(7 + 6, 2 + 4, 1, 2, 1));
  }

  @Test
  void shouldCountWhatIsWithdrawnOnlyWhileItIsFree() {
    house.done(house.hold(1, event, 2));
    house.done(update(event, block(2, "camera")));
    house.done(update(event, forSale(2, false)));
    assertThat(counts(house)).isEqualTo(new InventoryCounts(12 + 10, 1, 0, 0, 0));

    house.pass(EngineFixture.HOLD_MILLIS);

    assertThat(counts(house)).isEqualTo(new InventoryCounts(12 + 10, 0, 0, 1, 0));
    house.done(update(event, block(2, "")));
    house.done(update(event, forSale(2, true)));
    assertThat(counts(house)).isEqualTo(new InventoryCounts(13 + 10, 0, 0, 0, 0));
  }

  @Test
  void shouldCountTheRestOfAWithdrawnAreaAsBlocked() {
    house.done(house.holdArea(1, event, 4));
    house.done(update(event, forSale(AREA, false)));

    assertThat(counts(house)).isEqualTo(new InventoryCounts(13, 4, 0, 6, 0));
  }

  @Test
  void shouldGoOnCountingFromAnImage() {
    house.done(house.hold(1, event, 0));
    house.done(update(event, block(2, "camera")));

    EngineFixture restored = house.restored();

    assertThat(counts(restored)).isEqualTo(new InventoryCounts(11 + 10, 1, 0, 1, 0));
    restored.done(update(event, block(2, "")));
    assertThat(counts(restored)).isEqualTo(new InventoryCounts(12 + 10, 1, 0, 0, 0));
  }

  @Test
  void shouldCountForAllOnlyWhatNoChannelKeeps() {
    house.done(house.hold(1, event, 0));
    house.done(house.holdArea(1, event, 4));
    house.done(update(event, block(1, "camera"), channel(2, "fans"), channel(3, "fans")));
    house.done(update(event, channel(TABLE, "fans"), block(3, "camera")));
    house.done(update(event, allotments(AREA, new ChannelCapacity("fans", 5))));

    assertThat(counts(house).free()).isEqualTo(10 + 6);
    assertThat(house.view(event).freeToPublic()).isEqualTo(8 + 1);
    assertThat(house.restored().view(event).freeToPublic()).isEqualTo(8 + 1);

    house.done(update(event, forSale(AREA, false)));
    assertThat(house.view(event).freeToPublic()).isEqualTo(8);
  }

  private InventoryCounts counts(EngineFixture of) {
    return of.view(event).counts();
  }
}
