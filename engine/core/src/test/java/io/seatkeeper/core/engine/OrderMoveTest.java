package io.seatkeeper.core.engine;

import static io.seatkeeper.core.engine.OrderFixture.cancel;
import static io.seatkeeper.core.engine.OrderFixture.confirm;
import static io.seatkeeper.core.engine.OrderFixture.paid;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Command.ForgetGroup;
import io.seatkeeper.core.command.Command.ScheduleSale;
import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.command.Command.Tick;
import io.seatkeeper.core.command.Command.UnfreezeGroup;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.SaleSchedule;
import io.seatkeeper.core.command.SaleState;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Outcome.OrderOpened;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.EventRevenueView;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.version.VersionedFeature;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Orders of a group that moves from shard to shard. */
class OrderMoveTest {
  private final MoveFixture move = new MoveFixture();
  private final OrderFixture here = new OrderFixture(move.source);
  private final OrderFixture there = new OrderFixture(move.target);

  @BeforeEach
  void sellWithOrders() {
    for (OrderFixture side : List.of(here, there)) {
      side.shard.apply(
          Request.unkeyed(new SwitchFeatureVersion(VersionedFeature.SELLING.sinceVersion())));
    }
  }

  @Test
  void shouldKeepTheTimeThatWasLeftToPay() {
    int event = here.priced("season.gala");
    here.openTwoSeats(event, "open", 1, 0, 1);
    here.openTwoSeats(event, "paid", 2, 2, 3);
    here.shard.done(confirm(event, "paid"));
    here.shard.done(paid(event, "paid"));
    here.shard.advance(10_000);

    move.move(2);

    long left = OrderFixture.PAY_MILLIS - 10_000;
    assertThat(there.order(event, "open").payByLogMillis()).isEqualTo(there.shard.now + left);
    assertThat(there.shard.engine.view().revenue(event))
        .isEqualTo(new EventRevenueView(10_500, 0, 10_500, 0, 0));
    assertThat(here.shard.engine.view().orderCount()).isZero();
    here.shard.rejected(cancel(event, "paid"), Rejection.GROUP_MOVED);
    there.shard.advance(left - 1);
    there.assertState(event, "open", OrderState.OPEN);
    there.shard.advance(1);
    there.assertState(event, "open", OrderState.EXPIRED);
    there.shard.done(cancel(event, "paid"));
    there.assertState(event, "paid", OrderState.REFUND_DUE);
  }

  @Test
  void shouldStopTheTimeOfAFrozenOrder() {
    int event = here.priced("season.gala");
    here.openTwoSeats(event, "open", 1, 0, 1);
    long payBy = here.order(event, "open").payByLogMillis();
    move.freeze(2);
    here.shard.advance(500_000);
    here.shard.rejected(confirm(event, "open"), Rejection.GROUP_FROZEN);
    assertThat(here.shard.restored().engine.view().order(event, "open"))
        .isEqualTo(here.order(event, "open"));

    here.shard.done(new UnfreezeGroup("season", 2));

    assertThat(here.order(event, "open").payByLogMillis()).isEqualTo(payBy + 500_000);
    here.shard.done(confirm(event, "open"));
  }

  @Test
  void shouldConvertARetriedOutcomeToTheTargetShardsTime() {
    int event = here.priced("season.gala");
    here.shard.done(here.shard.hold(1, event, 0));
    here.shard.apply(here.open(event, "o1", 1));
    long key = here.shard.keys;

    move.move(2);

    there.shard.keys = key - 1;
    assertThat(there.shard.apply(here.open(event, "o1", 1)).outcome())
        .isEqualTo(new OrderOpened("o1", there.shard.now + OrderFixture.PAY_MILLIS, "EUR", 5350));
  }

  @Test
  void shouldNotShutASaleThatAnotherClockHasOpened() {
    int event = here.draft("season.gala");
    long opening = 1_000_000 + there.shard.now + 3_000_000;
    here.shard.done(new ScheduleSale(event, new SaleSchedule(opening, List.of())));
    here.shard.now = there.shard.now + 4_000_000;
    here.shard.apply(Request.unkeyed(new Tick()));
    long seen = here.shard.engine.view().wallMillis();

    move.move(2);

    EventView moved = Objects.requireNonNull(there.shard.engine.view().event(event));
    assertThat(moved.sale().state()).isEqualTo(SaleState.ON_SALE);
    assertThat(there.shard.engine.view().wallMillis()).isEqualTo(seen);
  }

  @Test
  void shouldRejectOrdersOnAShardAtAnOlderFeatureVersion() {
    MoveFixture old = new MoveFixture();
    OrderFixture newer = new OrderFixture(old.source);
    newer.shard.apply(
        Request.unkeyed(new SwitchFeatureVersion(VersionedFeature.SELLING.sinceVersion())));
    int event = newer.priced("season.gala");
    newer.openTwoSeats(event, "open", 1, 0, 1);
    old.freeze(2);

    assertThat(
            old.target.rejected(MoveFixture.whole(2, old.export(2)), Rejection.BEHAVIOUR_TOO_OLD))
        .isEqualTo("3");
    old.source.rejected(new ForgetGroup("season", 3), Rejection.GROUP_NOT_FROZEN);
  }
}
