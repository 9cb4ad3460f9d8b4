package io.seatkeeper.core.engine;

import static io.seatkeeper.core.engine.OrderFixture.cancel;
import static io.seatkeeper.core.engine.OrderFixture.confirm;
import static io.seatkeeper.core.engine.OrderFixture.confirmFree;
import static io.seatkeeper.core.engine.OrderFixture.paid;
import static io.seatkeeper.core.engine.OrderFixture.refunded;
import static io.seatkeeper.core.engine.OrderFixture.seat;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.version.VersionedFeature;
import org.junit.jupiter.api.Test;

/** Receipts have the numbers from 1 on, in the order in which money was taken. */
final class ReceiptTest {
  private final OrderFixture orders = new OrderFixture();
  private final EngineFixture fixture = orders.shard;
  private final int event = orders.priced("season.first");

  private void switchFeatureVersion() {
    fixture.done(new SwitchFeatureVersion(VersionedFeature.ORDER_ANNOTATIONS.sinceVersion()));
  }

  private void sell(OrderFixture seller, String order, long token, int seat) {
    seller.openTwoSeats(event, order, token, seat);
    seller.shard.done(confirm(event, order));
    seller.shard.done(paid(event, order));
  }

  private int receipt(String order) {
    return orders.order(event, order).receipt();
  }

  @Test
  void shouldCountFromOneWithoutGaps() {
    switchFeatureVersion();
    orders.openTwoSeats(event, "late", 1, 0);
    fixture.done(confirm(event, "late"));
    orders.openTwoSeats(event, "lost", 2, 1);
    fixture.done(cancel(event, "lost"));
    sell(orders, "o1", 3, 2);

    fixture.done(paid(event, "late"));
    fixture.done(paid(event, "late"));

    assertThat(receipt("o1")).isEqualTo(1);
    assertThat(receipt("late")).isEqualTo(2);
    assertThat(receipt("lost")).isZero();
  }

  @Test
  void shouldGiveNoNumberTwice() {
    switchFeatureVersion();
    sell(orders, "o1", 1, 0);
    fixture.done(cancel(event, "o1"));
    fixture.done(refunded(event, "o1"));

    sell(orders, "o2", 2, 0);

    assertThat(receipt("o1")).isEqualTo(1);
    assertThat(receipt("o2")).isEqualTo(2);
    assertThat(fixture.restored().engine.view().stateHash())
        .isEqualTo(fixture.engine.view().stateHash());
  }

  @Test
  void shouldCountInTheFirstEventOfAnOrder() {
    switchFeatureVersion();
    int second = orders.priced("season.second");
    sell(orders, "o1", 1, 0);
    fixture.done(fixture.hold(2, event, 1));
    fixture.done(fixture.hold(2, second, 1));
    fixture.done(orders.open(event, "o2", 2, seat(second, 1, ""), seat(event, 1, "")));
    fixture.done(confirm(event, "o2"));
    fixture.done(paid(event, "o2"));

    assertThat(receipt("o2")).isEqualTo(1);
    sell(orders, "o3", 3, 2);
    assertThat(receipt("o3")).isEqualTo(2);
  }

  @Test
  void shouldGiveNoNumberToFreeOrPreviouslyPaidOrders() {
    sell(orders, "old", 1, 0);
    switchFeatureVersion();
    int free = fixture.event("free");
    fixture.done(fixture.hold(2, free, 0));
    fixture.done(orders.open(free, "f1", 2));
    fixture.done(confirmFree(free, "f1"));

    sell(orders, "new", 3, 1);

    assertThat(receipt("old")).isZero();
    assertThat(orders.order(free, "f1").receipt()).isZero();
    assertThat(receipt("new")).isEqualTo(1);
  }

  @Test
  void shouldContinueNumberingAfterTheEventMoves() {
    MoveFixture move = new MoveFixture();
    OrderFixture here = new OrderFixture(move.source);
    OrderFixture there = new OrderFixture(move.target);
    here.shard.apply(
        Request.unkeyed(
            new SwitchFeatureVersion(VersionedFeature.ORDER_ANNOTATIONS.sinceVersion())));
    assertThat(here.priced("season.gala")).isEqualTo(event);
    sell(here, "o1", 1, 0);
    there.shard.apply(
        Request.unkeyed(new SwitchFeatureVersion(VersionedFeature.CORRECTING.sinceVersion())));
    move.freeze(2);
    assertThat(
            move.target.rejected(MoveFixture.whole(2, move.export(2)), Rejection.BEHAVIOUR_TOO_OLD))
        .isEqualTo("10");
    there.shard.apply(
        Request.unkeyed(
            new SwitchFeatureVersion(VersionedFeature.ORDER_ANNOTATIONS.sinceVersion())));
    there.shard.apply(Request.unkeyed(MoveFixture.whole(2, move.export(2))));

    sell(there, "o2", 2, 1);

    assertThat(there.order(event, "o1").receipt()).isEqualTo(1);
    assertThat(there.order(event, "o2").receipt()).isEqualTo(2);
  }
}
