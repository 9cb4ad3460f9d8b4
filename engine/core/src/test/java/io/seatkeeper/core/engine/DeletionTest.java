package io.seatkeeper.core.engine;

import static io.seatkeeper.core.engine.OrderFixture.cancel;
import static io.seatkeeper.core.engine.OrderFixture.confirm;
import static io.seatkeeper.core.engine.OrderFixture.paid;
import static io.seatkeeper.core.engine.OrderFixture.refunded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Command.BringEventBack;
import io.seatkeeper.core.command.Command.DeleteEvent;
import io.seatkeeper.core.command.Command.ForgetEvent;
import io.seatkeeper.core.command.Command.SetSaleState;
import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.command.Command.Tick;
import io.seatkeeper.core.command.SaleState;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.version.VersionedFeature;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A deleted event sells nothing, and loses nothing until it is forgotten. */
final class DeletionTest {
  private final OrderFixture orders = new OrderFixture();
  private final EngineFixture shard = orders.shard;

  @BeforeEach
  void upgrade() {
    shard.done(new SwitchFeatureVersion(VersionedFeature.SOFT_DELETION.sinceVersion()));
  }

  private int sold(String key) {
    int event = orders.priced(key);
    shard.done(shard.hold(event, event, 0, 1));
    shard.done(orders.open(event, "o1", event));
    shard.done(confirm(event, "o1"));
    shard.done(paid(event, "o1"));
    return event;
  }

  private int deleted(String key) {
    int event = sold(key);
    shard.done(new SetSaleState(event, SaleState.PAUSED));
    shard.done(new DeleteEvent(event, true));
    return event;
  }

  private void pass(long millis) {
    shard.now += millis;
    shard.done(new Tick());
  }

  private List<Integer> living() {
    return shard.engine.view().events().stream().map(EventView::event).toList();
  }

  @Test
  void shouldRejectDeletingAnEventThatIsSelling() {
    int event = sold("gala");

    assertThat(shard.rejected(new DeleteEvent(event, true), Rejection.EVENT_SELLS))
        .isEqualTo("gala");
    shard.done(new SetSaleState(event, SaleState.PAUSED));
    shard.done(new DeleteEvent(event, true));
  }

  @Test
  void shouldDeleteAnEventOnSaleOfWhichNothingIsSold() {
    int event = shard.event("gala");

    shard.done(new DeleteEvent(event));

    assertThat(shard.engine.view().eventByKey("gala")).isNull();
    assertThat(living()).isEmpty();
    assertThat(shard.rejected(shard.hold(1, event, 0), Rejection.EVENT_UNKNOWN))
        .isEqualTo(Integer.toString(event));
  }

  @Test
  void shouldUndeleteAnEventWithAllItsState() {
    int event = sold("gala");
    EventView before = shard.restored().view(event);
    shard.done(new SetSaleState(event, SaleState.PAUSED));
    shard.done(new DeleteEvent(event, true));

    shard.done(new BringEventBack(event));

    EventView after = shard.view(event);
    assertThat(shard.engine.view().eventByKey("gala")).isSameAs(after);
    assertThat(after.counts()).isEqualTo(before.counts());
    assertThat(after.prices()).isEqualTo(before.prices());
    assertThat(after.sale().state()).isEqualTo(SaleState.PAUSED);
    orders.assertState(event, "o1", OrderState.CAPTURED);
  }

  @Test
  void shouldPauseTheSaleOfAnUndeletedEvent() {
    int event = shard.event("gala");
    shard.done(new DeleteEvent(event));

    shard.done(new BringEventBack(event));

    assertThat(shard.view(event).sale().state()).isEqualTo(SaleState.PAUSED);
  }

  @Test
  void shouldNotUndeleteAnEventWhileAnotherHasItsKey() {
    int event = deleted("gala");
    int next = shard.event("gala");

    assertThat(shard.rejected(new BringEventBack(event), Rejection.EVENT_KEY_TAKEN))
        .isEqualTo("gala");
    shard.done(new DeleteEvent(next));
    shard.done(new BringEventBack(event));

    assertThat(living()).containsExactly(event);
  }

  @Test
  void shouldReturnMoneyForADeletedEvent() {
    int event = deleted("gala");

    shard.done(cancel(event, "o1"));
    shard.rejected(new ForgetEvent(event), Rejection.ORDERS_UNSETTLED);
    shard.done(refunded(event, "o1"));

    orders.assertState(event, "o1", OrderState.REFUNDED);
    assertThat(shard.view(event).counts().booked()).isZero();
  }

  @Test
  void shouldPurgeADeletedEventAfterThirtyDays() {
    int event = deleted("gala");

    pass(Limits.DELETED_MILLIS - 1000);
    assertThat(shard.engine.view().event(event)).isNotNull();
    pass(1000);

    assertThat(shard.engine.view().event(event)).isNull();
    assertThat(shard.engine.purgedEvents())
        .singleElement()
        .satisfies(left -> assertThat(left.orders()).hasSize(1));
    shard.rejected(new BringEventBack(event), Rejection.EVENT_UNKNOWN);
  }

  @Test
  void shouldKeepADeletedEventUntilItsMoneyIsReturned() {
    int event = deleted("gala");
    shard.done(cancel(event, "o1"));

    pass(Limits.DELETED_MILLIS);
    shard.done(refunded(event, "o1"));
    pass(Limits.UNSETTLED_MILLIS);

    assertThat(shard.engine.view().event(event)).isNull();
  }

  @Test
  void shouldPurgeADeletedEventAtOnceOnRequest() {
    int event = sold("gala");

    shard.rejected(new ForgetEvent(event), Rejection.EVENT_NOT_DELETED);
    shard.done(new SetSaleState(event, SaleState.CLOSED));
    shard.done(new DeleteEvent(event, true));
    shard.done(new ForgetEvent(event));

    assertThat(shard.engine.view().eventCount()).isZero();
    assertThat(shard.engine.view().orderCount()).isZero();
    assertThat(shard.engine.purgedEvents()).hasSize(1);
  }

  @Test
  void shouldKeepTheLastDeletedEventsOfWhichNothingWasSold() {
    int paid = deleted("gala");
    int first = shard.event("test");
    shard.done(new DeleteEvent(first));
    for (int more = 0; more < Limits.DELETED_UNSOLD; more++) {
      shard.done(new DeleteEvent(shard.event("test")));
    }

    assertThat(shard.engine.view().deletedEvents())
        .hasSize(1 + Limits.DELETED_UNSOLD)
        .extracting(EventView::event)
        .contains(paid)
        .doesNotContain(first);
  }

  @Test
  void shouldRestoreDeletedEventsFromASnapshot() {
    int event = deleted("gala");
    int next = shard.event("gala");
    EngineFixture restored = shard.restored();

    assertThat(restored.view(event).deletion()).isEqualTo(shard.view(event).deletion());
    assertThat(restored.engine.view().eventByKey("gala")).isSameAs(restored.view(next));
  }
}
