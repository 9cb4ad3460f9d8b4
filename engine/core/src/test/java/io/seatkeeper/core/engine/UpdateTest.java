package io.seatkeeper.core.engine;

import static io.seatkeeper.core.engine.EngineFixture.AREA;
import static io.seatkeeper.core.engine.EngineFixture.allotments;
import static io.seatkeeper.core.engine.EngineFixture.block;
import static io.seatkeeper.core.engine.EngineFixture.bookHeld;
import static io.seatkeeper.core.engine.EngineFixture.channel;
import static io.seatkeeper.core.engine.EngineFixture.extraData;
import static io.seatkeeper.core.engine.EngineFixture.forSale;
import static io.seatkeeper.core.engine.EngineFixture.update;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.ChannelAccess;
import io.seatkeeper.core.command.Command.HoldObjects;
import io.seatkeeper.core.command.ObjectUpdate;
import io.seatkeeper.core.command.ObjectUpdate.ChannelCapacity;
import io.seatkeeper.core.outcome.ApplyResult;
import io.seatkeeper.core.outcome.Change.ObjectChanged;
import io.seatkeeper.core.outcome.Change.Reason;
import io.seatkeeper.core.outcome.Outcome.ObjectsUpdated;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.EventView.AllotmentView;
import io.seatkeeper.core.state.EventView.AreaShareView;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What organisers decide about objects, and areas cut into allotments. */
class UpdateTest {
  private final EngineFixture shard = new EngineFixture();
  private final int event = shard.event("show");

  @Test
  void shouldPublishOnlyActualChanges() {
    ApplyResult applied =
        shard.apply(update(event, forSale(0, true), block(1, "camera"), extraData(2, "aisle")));

    assertThat(applied.outcome()).isEqualTo(new ObjectsUpdated(event, 2));
    assertThat(applied.changes())
        .containsExactly(
            new ObjectChanged(
                event, 2, 1, Reason.UPDATED, "free", "free", true, true, 1, 0, 0, 0, ""),
            new ObjectChanged(
                event, 3, 2, Reason.UPDATED, "free", "free", true, false, 1, 0, 0, 0, ""));
    assertThat(shard.view(event).blockReason(1)).isEqualTo("camera");
    assertThat(shard.view(event).extraData(2)).isEqualTo("aisle");
  }

  @Test
  void shouldClearProperties() {
    shard.done(update(event, block(1, "camera"), forSale(2, false), channel(3, "press")));
    shard.done(update(event, block(1, ""), forSale(2, true), channel(3, "")));

    shard.done(shard.hold(1, event, 1, 2, 3));
  }

  @Test
  void shouldShowStateAsOneByte() {
    shard.done(update(event, forSale(0, false), block(1, "camera")));
    shard.done(shard.hold(1, event, 2));

    assertThat(shard.view(event).stateByte(0)).isEqualTo((byte) 0x40);
    assertThat(shard.view(event).stateByte(1)).isEqualTo((byte) 0x80);
    assertThat(shard.view(event).stateByte(2)).isEqualTo((byte) 1);
  }

  @Test
  void shouldUseUpAllotmentsInTheOrderOfTheChannelsNamed() {
    shard.done(update(event, allotments(AREA, capacity("fans", 3), capacity("press", 2))));

    shard.done(shard.holdArea(1, event, 7, "press", "nobody", "fans", "press"));

    assertThat(shard.view(event).allotments(AREA))
        .containsExactly(
            new AllotmentView("", 5, 2, 0),
            new AllotmentView("fans", 3, 3, 0),
            new AllotmentView("press", 2, 2, 0));
  }

  @Test
  void shouldKeepAllotmentsForTheirChannels() {
    shard.done(update(event, allotments(AREA, capacity("fans", 3), capacity("press", 2))));

    shard.rejected(shard.holdArea(1, event, 6), Rejection.AREA_FULL);
    shard.rejected(shard.holdArea(1, event, 9, "fans"), Rejection.AREA_FULL);
    shard.done(shard.holdArea(1, event, 8, "fans"));
  }

  @Test
  void shouldTakeTheGeneralAllotmentFirstWithEveryChannel() {
    shard.done(update(event, allotments(AREA, capacity("fans", 3), capacity("press", 2))));

    shard.done(
        new HoldObjects(
            shard.lease(1), List.of(EngineFixture.area(event, 6)), ChannelAccess.EVERY));

    assertThat(shard.view(event).allotments(AREA))
        .extracting(AllotmentView::held)
        .containsExactly(5, 1, 0);
  }

  @Test
  void shouldBookAndReleaseFromTheGeneralAllotmentFirst() {
    shard.done(update(event, allotments(AREA, capacity("fans", 3))));
    shard.done(shard.holdArea(1, event, 5, "fans"));

    shard.done(bookHeld(1, "order-1", EngineFixture.area(event, 3)));
    shard.done(EngineFixture.releaseBooked("order-1", EngineFixture.area(event, 2)));

    assertThat(shard.view(event).areaShares(AREA))
        .containsExactly(
            new AreaShareView("fans", 1, "", 2), new AreaShareView("fans", 0, "order-1", 1));
  }

  @Test
  void shouldReorderAllotmentsWithTheirTakenQuantities() {
    shard.done(update(event, allotments(AREA, capacity("fans", 3), capacity("press", 2))));
    shard.done(shard.holdArea(1, event, 2, "press"));

    shard.done(update(event, allotments(AREA, capacity("press", 4), capacity("crew", 6))));

    assertThat(shard.view(event).allotments(AREA))
        .containsExactly(
            new AllotmentView("", 0, 0, 0),
            new AllotmentView("press", 4, 2, 0),
            new AllotmentView("crew", 6, 0, 0));
  }

  @Test
  void shouldRejectAllotmentsBelowTheirTakenQuantity() {
    shard.done(update(event, allotments(AREA, capacity("fans", 3))));
    shard.done(shard.holdArea(1, event, 5, "fans"));

    for (ObjectUpdate tooSmall :
        List.of(
            allotments(AREA, capacity("fans", 2)),
            allotments(AREA),
            allotments(AREA, capacity("fans", 9)))) {
      assertThat(shard.rejected(update(event, tooSmall), Rejection.CHANNEL_CAPACITY_TAKEN))
          .isEqualTo("GA");
    }
  }

  @Test
  void shouldRejectInvalidUpdates() {
    for (ObjectUpdate impossible :
        List.of(
            channel(AREA, "press"),
            channel(0, "no spaces"),
            allotments(0, capacity("press", 1)),
            allotments(AREA, capacity("", 1)),
            allotments(AREA, capacity("press", -1)),
            allotments(AREA, capacity("press", 1), capacity("press", 1)),
            allotments(AREA, capacity("press", 6), capacity("fans", 5)),
            block(0, "b".repeat(257)))) {
      shard.rejected(update(event, impossible), Rejection.UPDATE_NOT_POSSIBLE);
    }
    assertThat(shard.view(event).version()).isEqualTo(1);
  }

  @Test
  void shouldRejectTooMuchExtraData() {
    shard.rejected(update(event, extraData(0, "ö".repeat(513))), Rejection.EXTRA_DATA_TOO_LONG);
    shard.done(update(event, extraData(0, "ö".repeat(512))));
  }

  @Test
  void shouldRejectInvalidSelections() {
    shard.rejected(update(event), Rejection.NOTHING_SELECTED);
    shard.rejected(update(99, forSale(0, false)), Rejection.EVENT_UNKNOWN);
    shard.rejected(update(event, forSale(99, false)), Rejection.OBJECT_UNKNOWN);
    shard.rejected(update(event, forSale(0, false), block(0, "x")), Rejection.OBJECT_REPEATED);
    ObjectUpdate[] many =
        IntStream.range(0, 101)
            .mapToObj(object -> forSale(object, false))
            .toArray(ObjectUpdate[]::new);
    shard.rejected(update(event, many), Rejection.TOO_MANY_OBJECTS);
  }

  @Test
  void shouldAllowAThousandChannelsPerEvent() {
    for (int round = 0; round < 100; round++) {
      ChannelCapacity[] newChannels = new ChannelCapacity[10];
      for (int at = 0; at < newChannels.length; at++) {
        newChannels[at] = capacity("channel-" + (10 * round + at), 1);
      }
      shard.done(update(event, allotments(AREA, newChannels)));
    }

    assertThat(shard.rejected(update(event, channel(0, "one-more")), Rejection.EVENT_NAMES_USED_UP))
        .isEqualTo("channels");
    shard.done(update(event, channel(0, "channel-7")));
  }

  private static ChannelCapacity capacity(String channel, int capacity) {
    return new ChannelCapacity(channel, capacity);
  }
}
