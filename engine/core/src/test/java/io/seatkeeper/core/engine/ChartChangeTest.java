package io.seatkeeper.core.engine;

import static io.seatkeeper.core.engine.EngineFixture.AREA;
import static io.seatkeeper.core.engine.EngineFixture.BOOTH;
import static io.seatkeeper.core.engine.EngineFixture.TABLE;
import static io.seatkeeper.core.engine.EngineFixture.allotments;
import static io.seatkeeper.core.engine.EngineFixture.block;
import static io.seatkeeper.core.engine.EngineFixture.bookFree;
import static io.seatkeeper.core.engine.EngineFixture.channel;
import static io.seatkeeper.core.engine.EngineFixture.extraData;
import static io.seatkeeper.core.engine.EngineFixture.status;
import static io.seatkeeper.core.engine.EngineFixture.update;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.chart.IndexPreservingVenueRevision;
import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.command.ChannelAccess;
import io.seatkeeper.core.command.Command.ChangeChart;
import io.seatkeeper.core.command.Command.FreezeGroup;
import io.seatkeeper.core.command.Command.HoldBestAvailable;
import io.seatkeeper.core.command.Command.StoreChartChunk;
import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.command.ObjectUpdate.ChannelCapacity;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.outcome.Change.EventChanged;
import io.seatkeeper.core.outcome.Change.EventFact;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Outcome.ChartChanged;
import io.seatkeeper.core.outcome.Outcome.ObjectsHeld;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.InventoryCounts;
import io.seatkeeper.core.version.VersionedFeature;
import java.util.List;
import org.junit.jupiter.api.Test;

/** An event goes over to a newer version of its chart while it sells. */
class ChartChangeTest {
  private static final int NEW_SEAT = 14;

  private final OrderFixture orders = new OrderFixture();
  private final EngineFixture shard = orders.shard;
  private final int event = shard.event("season.show");

  ChartChangeTest() {
    shard.done(new SwitchFeatureVersion(VersionedFeature.CHART_CHANGES.sinceVersion()));
  }

  /** Stores what the API makes of a drawing; the venue itself is version 1. */
  private void draw(RevisedVenue drawing) {
    shard.storeChart(
        "hall", IndexPreservingVenueRevision.of(shard.view(event).venue(), drawing.venue()));
  }

  private void change(int version) {
    assertThat(shard.done(new ChangeChart(event, version)))
        .isEqualTo(new ChartChanged(event, version));
  }

  private String rejected(Rejection rejection) {
    return shard.rejected(new ChangeChart(event, 2), rejection);
  }

  @Test
  void shouldSellNewPlacesAndKeepTakenOnes() {
    shard.done(shard.hold(1, event, 0, TABLE));
    shard.done(bookFree("order", "ann", Selection.of(event, 1)));
    shard.done(shard.holdArea(2, event, 4));
    draw(new RevisedVenue().withRowA(7).withArea(20));

    assertThat(shard.apply(new ChangeChart(event, 2)).changes())
        .containsExactly(new EventChanged(event, 6, EventFact.CHART_CHANGED, "2"));

    assertThat(shard.view(event).chartVersion()).isEqualTo(2);
    assertThat(shard.view(event).token(0)).isEqualTo(1);
    assertThat(shard.view(event).order(1)).isEqualTo("order");
    assertThat(shard.view(event).areaHeld(AREA)).isEqualTo(4);
    assertThat(shard.view(event).counts()).isEqualTo(new InventoryCounts(27, 6, 1, 0, 0));
    shard.done(shard.hold(3, event, NEW_SEAT));
    shard.done(shard.holdArea(4, event, 16));
    shard.advance(EngineFixture.HOLD_MILLIS);
    assertThat(shard.view(event).counts()).isEqualTo(new InventoryCounts(33, 0, 1, 0, 0));
  }

  @Test
  void shouldApplyAHoldThatWasBuiltForThePreviousChart() {
    draw(new RevisedVenue().withRowA(7));
    var before = shard.hold(1, event, 6);
    change(2);

    shard.done(before);

    assertThat(shard.view(event).venue().object(6).label()).isEqualTo("B-1");
    assertThat(shard.statusOf(event, 6)).isEqualTo("held");
  }

  @Test
  void shouldLetAnOpenOrderBePaid() {
    shard.done(shard.hold(1, event, 2, 3));
    shard.done(orders.open(event, "order", 1));
    draw(new RevisedVenue().withRowA(7));
    change(2);

    shard.done(OrderFixture.confirmFree(event, "order"));

    orders.assertState(event, "order", OrderState.CONFIRMED);
    assertThat(shard.view(event).order(3)).isEqualTo("order");
  }

  @Test
  void shouldLinkANewSeatToItsNeighbours() {
    draw(new RevisedVenue().withRowA(7));
    change(2);
    shard.done(shard.hold(1, event, 0, 1, 2, 3));

    ObjectsHeld held =
        (ObjectsHeld)
            shard.done(
                new HoldBestAvailable(
                    shard.lease(2),
                    event,
                    3,
                    List.of("front"),
                    null,
                    null,
                    false,
                    false,
                    false,
                    false,
                    ChannelAccess.GENERAL));

    assertThat(held.selections()).containsExactly(Selection.of(event, 4, 5, NEW_SEAT));
  }

  @Test
  void shouldRejectRemovalOfATakenPlace() {
    shard.done(shard.hold(1, event, 0));
    shard.done(bookFree("order", "", Selection.of(event, 1)));
    shard.done(shard.holdArea(2, event, 4));
    draw(new RevisedVenue().withoutRowA().withArea(3));

    assertThat(rejected(Rejection.PLACES_IN_USE)).isEqualTo("A-1, A-2, GA");

    shard.advance(EngineFixture.HOLD_MILLIS);
    shard.done(EngineFixture.releaseBooked("order", Selection.of(event, 1)));
    change(2);
  }

  @Test
  void shouldNameTenPlacesAndCountTheOthers() {
    shard.done(shard.hold(1, event, 0, 1, 2, 3, 4, 5, 6, 7, 8, 9, BOOTH));
    draw(new RevisedVenue().withoutRowA().withoutRowB().withoutBooth());

    assertThat(rejected(Rejection.PLACES_IN_USE)).endsWith("B-4 and 1 more");
  }

  @Test
  void shouldRejectChangingTheChairsOfATakenTable() {
    shard.done(shard.hold(1, event, TABLE));
    draw(new RevisedVenue().withChairs(6));

    assertThat(rejected(Rejection.PLACES_IN_USE)).isEqualTo("T");
  }

  @Test
  void shouldLeaveChannelsTheirShareOfAnArea() {
    shard.done(update(event, allotments(AREA, new ChannelCapacity("club", 8))));
    draw(new RevisedVenue().withArea(7));

    assertThat(rejected(Rejection.PLACES_IN_USE)).isEqualTo("GA");

    draw(new RevisedVenue().withArea(12));
    change(3);
    assertThat(shard.view(event).allotments(AREA).getFirst().capacity()).isEqualTo(4);
    assertThat(shard.view(event).freeToPublic()).isEqualTo(17);
  }

  @Test
  void shouldDropThePropertiesOfRemovedPlaces() {
    shard.done(status("broken", event, 0));
    shard.done(update(event, block(1, "cameras"), channel(2, "club"), extraData(3, "{}")));
    shard.done(update(event, allotments(AREA, new ChannelCapacity("club", 5))));
    draw(new RevisedVenue().withoutRowA().withArea(0));

    change(2);

    assertThat(shard.view(event).counts()).isEqualTo(new InventoryCounts(7, 0, 0, 0, 0));
    assertThat(shard.view(event).freeToPublic()).isEqualTo(7);
    assertThat(shard.view(event).stateByte(0)).isEqualTo((byte) 0x40);
    assertThat(shard.rejected(shard.hold(1, event, 0), Rejection.OBJECT_UNKNOWN)).isEqualTo("0");
    shard.rejected(shard.holdArea(1, event, 1), Rejection.OBJECT_UNKNOWN);
    shard.rejected(update(event, block(1, "cameras")), Rejection.OBJECT_UNKNOWN);

    change(1);
    assertThat(shard.view(event).counts()).isEqualTo(new InventoryCounts(23, 0, 0, 0, 0));
    shard.done(shard.holdArea(1, event, 10));
  }

  @Test
  void shouldRejectAVersionInWhichIndexesMeanOtherPlaces() {
    Venue drawing = new RevisedVenue().withRowA(7).venue();
    shard.storeChart("hall", drawing);

    assertThat(rejected(Rejection.CHART_NOT_CONTINUED)).isEqualTo("season.show");
  }

  @Test
  void shouldRejectAChartWithoutACategoryThatHasAPrice() {
    int priced = orders.priced("season.gala");
    draw(new RevisedVenue().withoutBack());

    shard.rejected(new ChangeChart(priced, 2), Rejection.PRICES_NOT_POSSIBLE);
  }

  @Test
  void shouldRejectInvalidChartChanges() {
    assertThat(rejected(Rejection.CHART_UNKNOWN)).isEqualTo("hall in version 2");
    shard.rejected(new ChangeChart(event, 0), Rejection.MALFORMED_COMMAND);
    shard.rejected(new ChangeChart(event + 9, 1), Rejection.EVENT_UNKNOWN);
    assertThat(shard.apply(new ChangeChart(event, 1)).changes()).isEmpty();
    shard.done(new FreezeGroup("season", 2, "there"));
    rejected(Rejection.GROUP_FROZEN);
  }

  @Test
  void shouldRequireItsFeatureVersion() {
    EngineFixture old = new EngineFixture();
    int show = old.event("show");
    Venue renewed =
        IndexPreservingVenueRevision.of(EngineFixture.venue(), new RevisedVenue().venue());
    StoreChartChunk chart = EngineFixture.chart("hall", renewed);

    old.rejected(new ChangeChart(show, 1), Rejection.BEHAVIOUR_TOO_OLD);
    old.rejected(chart, Rejection.BEHAVIOUR_TOO_OLD);
  }

  @Test
  void shouldContinueAfterARestart() {
    shard.done(shard.hold(1, event, 2));
    draw(new RevisedVenue().withRowA(7).withoutBooth());
    change(2);
    shard.done(shard.hold(2, event, NEW_SEAT));

    EngineFixture restored = shard.restored();

    assertThat(restored.view(event).token(NEW_SEAT)).isEqualTo(2);
    restored.rejected(restored.hold(3, event, BOOTH), Rejection.OBJECT_UNKNOWN);
    restored.done(restored.hold(3, event, 3));
  }
}
