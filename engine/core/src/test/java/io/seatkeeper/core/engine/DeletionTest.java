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
import io.seatkeeper.core.command.Command.SwitchBehaviour;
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
  private final EngineFixture house = orders.house;

  @BeforeEach
  void upgrade() {
    house.done(new SwitchBehaviour(VersionedFeature.SOFT_DELETION.sinceVersion()));
  }

  private int sold(String key) {
    int event = orders.priced(key);
    house.done(house.hold(event, event, 0, 1));
    house.done(orders.open(event, "o1", event));
    house.done(confirm(event, "o1"));
    house.done(paid(event, "o1"));
    return event;
  }

  private int deleted(String key) {
    int event = sold(key);
    house.done(new SetSaleState(event, SaleState.PAUSED));
    house.done(new DeleteEvent(event, true));
    return event;
  }

  private void pass(long millis) {
    house.now += millis;
    house.done(new Tick());
  }

  private List<Integer> living() {
    return house.engine.view().events().stream().map(EventView::event).toList();
  }

  @Test
  void shouldRefuseToDeleteAnEventThatIsSelling() {
    int event = sold("gala");

    assertThat(house.refused(new DeleteEvent(event, true), Rejection.EVENT_SELLS))
        .isEqualTo("gala");
    house.done(new SetSaleState(event, SaleState.PAUSED));
    house.done(new DeleteEvent(event, true));
  }

  @Test
  void shouldDeleteAnEventOnSaleOfWhichNothingIsSold() {
    int event = house.event("gala");

    house.done(new DeleteEvent(event));

    assertThat(house.engine.view().eventByKey("gala")).isNull();
    assertThat(living()).isEmpty();
    assertThat(house.refused(house.hold(1, event, 0), Rejection.EVENT_UNKNOWN))
        .isEqualTo(Integer.toString(event));
  }

  @Test
  void shouldBringAnEventBackWithEverythingInIt() {
    int event = sold("gala");
    EventView before = house.restored().view(event);
    house.done(new SetSaleState(event, SaleState.PAUSED));
    house.done(new DeleteEvent(event, true));

    house.done(new BringEventBack(event));

    EventView after = house.view(event);
    assertThat(house.engine.view().eventByKey("gala")).isSameAs(after);
    assertThat(after.counts()).isEqualTo(before.counts());
    assertThat(after.prices()).isEqualTo(before.prices());
    assertThat(after.sale().state()).isEqualTo(SaleState.PAUSED);
    orders.assertState(event, "o1", OrderState.CAPTURED);
  }

  @Test
  void shouldPauseTheSaleOfWhatComesBack() {
    int event = house.event("gala");
    house.done(new DeleteEvent(event));

    house.done(new BringEventBack(event));

    assertThat(house.view(event).sale().state()).isEqualTo(SaleState.PAUSED);
  }

  @Test
  void shouldNotBringAnEventBackWhileAnotherOneHasItsKey() {
    int event = deleted("gala");
    int next = house.event("gala");

    assertThat(house.refused(new BringEventBack(event), Rejection.EVENT_KEY_TAKEN))
        .isEqualTo("gala");
    house.done(new DeleteEvent(next));
    house.done(new BringEventBack(event));

    assertThat(living()).containsExactly(event);
  }

  @Test
  void shouldReturnMoneyForADeletedEvent() {
    int event = deleted("gala");

    house.done(cancel(event, "o1"));
    house.refused(new ForgetEvent(event), Rejection.ORDERS_UNSETTLED);
    house.done(refunded(event, "o1"));

    orders.assertState(event, "o1", OrderState.REFUNDED);
    assertThat(house.view(event).counts().booked()).isZero();
  }

  @Test
  void shouldForgetADeletedEventAfterThirtyDays() {
    int event = deleted("gala");

    pass(Limits.DELETED_MILLIS - 1000);
    assertThat(house.engine.view().event(event)).isNotNull();
    pass(1000);

    assertThat(house.engine.view().event(event)).isNull();
    assertThat(house.engine.purgedEvents())
        .singleElement()
        .satisfies(left -> assertThat(left.orders()).hasSize(1));
    house.refused(new BringEventBack(event), Rejection.EVENT_UNKNOWN);
  }

  @Test
  void shouldKeepADeletedEventUntilItsMoneyIsReturned() {
    int event = deleted("gala");
    house.done(cancel(event, "o1"));

    pass(Limits.DELETED_MILLIS);
    house.done(refunded(event, "o1"));
    pass(Limits.UNSETTLED_MILLIS);

    assertThat(house.engine.view().event(event)).isNull();
  }

  @Test
  void shouldForgetADeletedEventAtOnceWhenAsked() {
    int event = sold("gala");

    house.refused(new ForgetEvent(event), Rejection.EVENT_NOT_DELETED);
    house.done(new SetSaleState(event, SaleState.CLOSED));
    house.done(new DeleteEvent(event, true));
    house.done(new ForgetEvent(event));

    assertThat(house.engine.view().eventCount()).isZero();
    assertThat(house.engine.view().orderCount()).isZero();
    assertThat(house.engine.purgedEvents()).hasSize(1);
  }

  @Test
  void shouldKeepTheLastDeletedEventsOfWhichNothingWasSold() {
    int paid = deleted("gala");
    int first = house.event("test");
    house.done(new DeleteEvent(first));
    for (int more = 0; more < Limits.DELETED_UNSOLD; more++) {
      house.done(new DeleteEvent(house.event("test")));
    }

    assertThat(house.engine.view().deletedEvents())
        .hasSize(1 + Limits.DELETED_UNSOLD)
        .extracting(EventView::event)
        .contains(paid)
        .doesNotContain(first);
  }

  @Test
  void shouldRestoreDeletedEventsFromASnapshot() {
    int event = deleted("gala");
    int next = house.event("gala");
    EngineFixture restored = house.restored();

    assertThat(restored.view(event).deletion()).isEqualTo(house.view(event).deletion());
    assertThat(restored.engine.view().eventByKey("gala")).isSameAs(restored.view(next));
  }
}
