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
import io.seatkeeper.core.command.Command.SwitchBehaviour;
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
  private final EngineFixture house = orders.house;
  private final int event = house.event("season.show");

  ChartChangeTest() {
    house.done(new SwitchBehaviour(VersionedFeature.CHART_CHANGES.sinceVersion()));
  }

  /** Stores what the API makes of a drawing; the house itself is version 1. */
  private void draw(RevisedVenue drawing) {
    house.storeChart(
        "hall", IndexPreservingVenueRevision.of(house.view(event).venue(), drawing.venue()));
  }

  private void change(int version) {
    assertThat(house.done(new ChangeChart(event, version)))
        .isEqualTo(new ChartChanged(event, version));
  }

  private String refused(Rejection rejection) {
    return house.refused(new ChangeChart(event, 2), rejection);
  }

  @Test
  void shouldSellNewPlacesAndKeepWhatIsTaken() {
    house.done(house.hold(1, event, 0, TABLE));
    house.done(bookFree("order", "ann", Selection.of(event, 1)));
    house.done(house.holdArea(2, event, 4));
    draw(new RevisedVenue().withRowA(7).withArea(20));

    assertThat(house.apply(new ChangeChart(event, 2)).changes())
        .containsExactly(new EventChanged(event, 6, EventFact.CHART_CHANGED, "2"));

    assertThat(house.view(event).chartVersion()).isEqualTo(2);
    assertThat(house.view(event).token(0)).isEqualTo(1);
    assertThat(house.view(event).order(1)).isEqualTo("order");
    assertThat(house.view(event).areaHeld(AREA)).isEqualTo(4);
    assertThat(house.view(event).counts()).isEqualTo(new InventoryCounts(27, 6, 1, 0, 0));
    house.done(house.hold(3, event, NEW_SEAT));
    house.done(house.holdArea(4, event, 16));
    house.pass(EngineFixture.HOLD_MILLIS);
    assertThat(house.view(event).counts()).isEqualTo(new InventoryCounts(33, 0, 1, 0, 0));
  }

  @Test
  void shouldCarryOutWhatWasAskedBefore() {
    draw(new RevisedVenue().withRowA(7));
    var before = house.hold(1, event, 6);
    change(2);

    house.done(before);

    assertThat(house.view(event).venue().object(6).label()).isEqualTo("B-1");
    assertThat(house.statusOf(event, 6)).isEqualTo("held");
  }

  @Test
  void shouldLetAnOpenOrderBePaid() {
    house.done(house.hold(1, event, 2, 3));
    house.done(orders.open(event, "order", 1));
    draw(new RevisedVenue().withRowA(7));
    change(2);

    house.done(OrderFixture.confirmFree(event, "order"));

    orders.assertState(event, "order", OrderState.CONFIRMED);
    assertThat(house.view(event).order(3)).isEqualTo("order");
  }

  @Test
  void shouldKnowANewSeatsNeighbours() {
    draw(new RevisedVenue().withRowA(7));
    change(2);
    house.done(house.hold(1, event, 0, 1, 2, 3));

    ObjectsHeld held =
        (ObjectsHeld)
            house.done(
                new HoldBestAvailable(
                    house.lease(2),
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
  void shouldRefuseToTakeAwayWhatSomebodyHas() {
    house.done(house.hold(1, event, 0));
    house.done(bookFree("order", "", Selection.of(event, 1)));
    house.done(house.holdArea(2, event, 4));
    draw(new RevisedVenue().withoutRowA().withArea(3));

    assertThat(refused(Rejection.PLACES_IN_USE)).isEqualTo("A-1, A-2, GA");

    house.pass(EngineFixture.HOLD_MILLIS);
    house.done(EngineFixture.releaseBooked("order", Selection.of(event, 1)));
    change(2);
  }

  @Test
  void shouldNameTenPlacesAndCountTheOthers() {
    house.done(house.hold(1, event, 0, 1, 2, 3, 4, 5, 6, 7, 8, 9, BOOTH));
    draw(new RevisedVenue().withoutRowA().withoutRowB().withoutBooth());

    assertThat(refused(Rejection.PLACES_IN_USE)).endsWith("B-4 and 1 more");
  }

  @Test
  void shouldRefuseOtherChairsAtATableThatSomebodyHas() {
    house.done(house.hold(1, event, TABLE));
    draw(new RevisedVenue().withChairs(6));

    assertThat(refused(Rejection.PLACES_IN_USE)).isEqualTo("T");
  }

  @Test
  void shouldLeaveChannelsTheirShareOfAnArea() {
    house.done(update(event, allotments(AREA, new ChannelCapacity("club", 8))));
    draw(new RevisedVenue().withArea(7));

    assertThat(refused(Rejection.PLACES_IN_USE)).isEqualTo("GA");

    draw(new RevisedVenue().withArea(12));
    change(3);
    assertThat(house.view(event).allotments(AREA).getFirst().capacity()).isEqualTo(4);
    assertThat(house.view(event).freeToPublic()).isEqualTo(17);
  }

  @Test
  void shouldForgetWhatWasSaidOfPlacesThatAreGone() {
    house.done(status("broken", event, 0));
    house.done(update(event, block(1, "cameras"), channel(2, "club"), extraData(3, "{}")));
    house.done(update(event, allotments(AREA, new ChannelCapacity("club", 5))));
    draw(new RevisedVenue().withoutRowA().withArea(0));

    change(2);

    assertThat(house.view(event).counts()).isEqualTo(new InventoryCounts(7, 0, 0, 0, 0));
    assertThat(house.view(event).freeToPublic()).isEqualTo(7);
    assertThat(house.view(event).stateByte(0)).isEqualTo((byte) 0x40);
    assertThat(house.refused(house.hold(1, event, 0), Rejection.OBJECT_UNKNOWN)).isEqualTo("0");
    house.refused(house.holdArea(1, event, 1), Rejection.OBJECT_UNKNOWN);
    house.refused(update(event, block(1, "cameras")), Rejection.OBJECT_UNKNOWN);

    change(1);
    assertThat(house.view(event).counts()).isEqualTo(new InventoryCounts(23, 0, 0, 0, 0));
    house.done(house.holdArea(1, event, 10));
  }

  @Test
  void shouldRefuseAVersionInWhichIndexesMeanOtherPlaces() {
    Venue drawing = new RevisedVenue().withRowA(7).venue();
    house.storeChart("hall", drawing);

    assertThat(refused(Rejection.CHART_NOT_CONTINUED)).isEqualTo("season.show");
  }

  @Test
  void shouldRefuseAChartWithoutACategoryThatHasAPrice() {
    int priced = orders.priced("season.gala");
    draw(new RevisedVenue().withoutBack());

    house.refused(new ChangeChart(priced, 2), Rejection.PRICES_NOT_POSSIBLE);
  }

  @Test
  void shouldRefuseWhatCannotBe() {
    assertThat(refused(Rejection.CHART_UNKNOWN)).isEqualTo("hall in version 2");
    house.refused(new ChangeChart(event, 0), Rejection.MALFORMED_COMMAND);
    house.refused(new ChangeChart(event + 9, 1), Rejection.EVENT_UNKNOWN);
    assertThat(house.apply(new ChangeChart(event, 1)).changes()).isEmpty();
    house.done(new FreezeGroup("season", 2, "there"));
    refused(Rejection.GROUP_FROZEN);
  }

  @Test
  void shouldNeedABehaviourThatKnowsIt() {
    EngineFixture old = new EngineFixture();
    int show = old.event("show");
    Venue renewed =
        IndexPreservingVenueRevision.of(EngineFixture.house(), new RevisedVenue().venue());
    StoreChartChunk chart = EngineFixture.chart("hall", renewed);

    old.refused(new ChangeChart(show, 1), Rejection.BEHAVIOUR_TOO_OLD);
    old.refused(chart, Rejection.BEHAVIOUR_TOO_OLD);
  }

  @Test
  void shouldGoOnAfterARestart() {
    house.done(house.hold(1, event, 2));
    draw(new RevisedVenue().withRowA(7).withoutBooth());
    change(2);
    house.done(house.hold(2, event, NEW_SEAT));

    EngineFixture restored = house.restored();

    assertThat(restored.view(event).token(NEW_SEAT)).isEqualTo(2);
    restored.refused(restored.hold(3, event, BOOTH), Rejection.OBJECT_UNKNOWN);
    restored.done(restored.hold(3, event, 3));
  }
}
