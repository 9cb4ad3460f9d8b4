package io.seatkeeper.core.engine;

import static io.seatkeeper.core.engine.EngineFixture.AREA;
import static io.seatkeeper.core.engine.EngineFixture.TABLE;
import static io.seatkeeper.core.engine.EngineFixture.area;
import static io.seatkeeper.core.engine.EngineFixture.bookFree;
import static io.seatkeeper.core.engine.EngineFixture.bookHeld;
import static io.seatkeeper.core.engine.EngineFixture.release;
import static io.seatkeeper.core.engine.EngineFixture.releaseBooked;
import static io.seatkeeper.core.engine.EngineFixture.releaseHeld;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Command.ChangeObjectStatus;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.outcome.ApplyResult;
import io.seatkeeper.core.outcome.Change.ObjectChanged;
import io.seatkeeper.core.outcome.Change.Reason;
import io.seatkeeper.core.outcome.Outcome.ObjectsBooked;
import io.seatkeeper.core.outcome.Outcome.ObjectsHeld;
import io.seatkeeper.core.outcome.Outcome.ObjectsReleased;
import io.seatkeeper.core.outcome.Outcome.StatusChanged;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.EventView.AreaShareView;
import io.seatkeeper.core.state.TokenView;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** What holding, booking and releasing do. */
class SaleTest {
  private final EngineFixture shard = new EngineFixture();
  private final int event = shard.event("show");

  @Test
  void shouldHoldSeatsForAToken() {
    ApplyResult applied = shard.apply(shard.hold(1, event, 2, 0));

    assertThat(applied.outcome())
        .isEqualTo(
            new ObjectsHeld(1, EngineFixture.HOLD_MILLIS, List.of(Selection.of(event, 2, 0))));
    assertThat(applied.changes())
        .containsExactly(
            new ObjectChanged(
                event, 2, 2, Reason.HELD, "free", "held", true, false, 1, 0, 0, 1, ""),
            new ObjectChanged(
                event, 3, 0, Reason.HELD, "free", "held", true, false, 1, 0, 0, 1, ""));
    assertThat(shard.view(event).token(2)).isEqualTo(1);
    assertThat(shard.view(event).quantityOf("buyer-1")).isEqualTo(2);
    TokenView token = Objects.requireNonNull(shard.engine.view().token(1));
    assertThat(token.selections()).containsExactly(Selection.of(event, 2, 0));
  }

  @Test
  void shouldRejectATakenSeat() {
    shard.done(shard.hold(1, event, 2));

    assertThat(shard.rejected(shard.hold(2, event, 1, 2), Rejection.OBJECT_NOT_FREE))
        .isEqualTo("A-3");
    assertThat(shard.statusOf(event, 1)).isEqualTo("free");
  }

  @Test
  void shouldBookWhatATokenHolds() {
    shard.done(shard.hold(1, event, 2, 3));

    ApplyResult applied = shard.apply(bookHeld(1, "order-1", Selection.of(event, 2)));

    assertThat(applied.outcome()).isEqualTo(new ObjectsBooked("order-1", 1));
    assertThat(shard.statusOf(event, 2)).isEqualTo("booked");
    assertThat(shard.view(event).order(2)).isEqualTo("order-1");
    assertThat(shard.statusOf(event, 3)).isEqualTo("held");
    assertThat(shard.view(event).quantityOf("buyer-1")).isEqualTo(2);
  }

  @Test
  void shouldBookTheSameOrderAgainWithoutAChange() {
    shard.done(shard.hold(1, event, 2, 3));
    shard.done(bookHeld(1, "order-1", Selection.of(event, 2, 3)));
    shard.advance(EngineFixture.HOLD_MILLIS);

    ApplyResult again = shard.apply(bookHeld(1, "order-1", Selection.of(event, 3, 2)));

    assertThat(again.outcome()).isEqualTo(new ObjectsBooked("order-1", 0));
    assertThat(again.repeated()).isFalse();
    assertThat(again.changes()).isEmpty();
  }

  @Test
  void shouldCountATableByItsChairs() {
    shard.done(shard.hold(1, event, TABLE));

    assertThat(shard.view(event).quantityOf("buyer-1")).isEqualTo(4);
  }

  @Test
  void shouldMoveQuantitiesOfAnArea() {
    shard.done(shard.holdArea(1, event, 3));
    shard.done(shard.holdArea(1, event, 2));
    shard.done(bookHeld(1, "order-1", area(event, 4)));

    assertThat(shard.view(event).areaHeld(AREA)).isEqualTo(1);
    assertThat(shard.view(event).areaBooked(AREA)).isEqualTo(4);
    assertThat(shard.view(event).areaShares(AREA))
        .containsExactly(new AreaShareView("", 1, "", 1), new AreaShareView("", 0, "order-1", 4));
    assertThat(shard.rejected(shard.holdArea(2, event, 6), Rejection.AREA_FULL)).isEqualTo("GA");
    shard.done(shard.holdArea(2, event, 5));
  }

  @Test
  void shouldReleaseWhatATokenHolds() {
    shard.done(shard.hold(1, event, 2, 3));

    assertThat(shard.done(releaseHeld(1, Selection.of(event, 2))))
        .isEqualTo(new ObjectsReleased(1));

    assertThat(shard.statusOf(event, 2)).isEqualTo("free");
    assertThat(shard.view(event).quantityOf("buyer-1")).isEqualTo(1);
  }

  @Test
  void shouldReleaseWhatAnOrderBooked() {
    shard.done(bookFree("order-1", "bea", Selection.of(event, 2), area(event, 3)));

    shard.done(releaseBooked("order-1", Selection.of(event, 2), area(event, 1)));

    assertThat(shard.statusOf(event, 2)).isEqualTo("free");
    assertThat(shard.view(event).areaBooked(AREA)).isEqualTo(2);
    assertThat(shard.view(event).quantityOf("bea")).isEqualTo(2);
  }

  @Test
  void shouldReleaseAPlaceRegardlessOfItsHolder() {
    shard.done(shard.hold(1, event, 2));
    shard.done(bookFree("order-1", "", Selection.of(event, 3)));

    shard.done(release(event, 3, 2));

    assertThat(shard.statusOf(event, 2)).isEqualTo("free");
    assertThat(shard.statusOf(event, 3)).isEqualTo("free");
    assertThat(Objects.requireNonNull(shard.engine.view().token(1)).selections()).isEmpty();
  }

  @Test
  void shouldHoldOverSeveralEventsOfAGroup() {
    int first = shard.event("season.first");
    int second = shard.event("season.second");

    shard.done(EngineFixture.hold(shard.lease(1), Selection.of(first, 0), Selection.of(second, 1)));

    assertThat(shard.statusOf(first, 0)).isEqualTo("held");
    assertThat(shard.statusOf(second, 1)).isEqualTo("held");
  }

  @Test
  void shouldBookMarkAndReleaseOverSeveralEventsOfAGroup() {
    int first = shard.event("season.first");
    int second = shard.event("season.second");
    Selection[] both = {
      Selection.of(first, 0, EngineFixture.BOOTH), Selection.of(second, EngineFixture.TABLE)
    };
    shard.done(EngineFixture.hold(shard.lease(1), both));

    assertThat(shard.done(EngineFixture.bookHeld(1, "season-1", both)))
        .isEqualTo(new ObjectsBooked("season-1", 3));
    assertThat(shard.done(EngineFixture.releaseBooked("season-1", both)))
        .isEqualTo(new ObjectsReleased(3));
    assertThat(
            shard.done(
                new ChangeObjectStatus(List.of(both), "reserved", List.of("free"), List.of())))
        .isEqualTo(new StatusChanged(3));

    assertThat(shard.statusOf(first, EngineFixture.BOOTH)).isEqualTo("reserved");
    assertThat(shard.statusOf(second, EngineFixture.TABLE)).isEqualTo("reserved");
    assertThat(shard.view(second).quantityOf("buyer-1")).isZero();
  }

  @Test
  void shouldChangeNothingWhenOneOfSeveralEventsRejects() {
    int first = shard.event("season.first");
    int second = shard.event("season.second");
    shard.done(shard.hold(1, second, 1));

    shard.rejected(
        EngineFixture.hold(shard.lease(2), Selection.of(first, 0), Selection.of(second, 1)),
        Rejection.OBJECT_NOT_FREE);

    assertThat(shard.statusOf(first, 0)).isEqualTo("free");
  }
}
