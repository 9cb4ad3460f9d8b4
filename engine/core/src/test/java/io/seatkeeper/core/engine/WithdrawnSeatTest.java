package io.seatkeeper.core.engine;

import static io.seatkeeper.core.engine.EngineFixture.AREA;
import static io.seatkeeper.core.engine.OrderFixture.confirmFree;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Command.SwitchBehaviour;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.version.VersionedFeature;
import org.junit.jupiter.api.Test;

/** Production takes seats off sale while buyers have them in their baskets. */
final class WithdrawnSeatTest {
  private final OrderFixture orders = new OrderFixture();
  private final EngineFixture house = orders.house;
  private final int event = house.event("show");

  private void switchBehaviour() {
    house.done(new SwitchBehaviour(VersionedFeature.WITHDRAWING.sinceVersion()));
  }

  @Test
  void shouldNotOrderWhatWasBlockedWhileItWasHeld() {
    switchBehaviour();
    house.done(house.hold(1, event, 0, 1));
    house.done(EngineFixture.update(event, EngineFixture.block(0, "Camera")));

    assertThat(house.refused(orders.openByBuyer(event, "o", 1), Rejection.OBJECT_BLOCKED))
        .isEqualTo("A-1");
    house.done(orders.open(event, "rest", 1, OrderFixture.seat(event, 1, "")));
  }

  @Test
  void shouldNotOrderPlacesOfAnAreaThatIsNotForSaleAnyMore() {
    switchBehaviour();
    house.done(house.holdArea(1, event, 3));
    house.done(EngineFixture.update(event, EngineFixture.forSale(AREA, false)));

    house.refused(orders.openByBuyer(event, "o", 1), Rejection.OBJECT_NOT_FOR_SALE);
  }

  @Test
  void shouldFinishAnOrderThatWasOpenBeforeTheBlock() {
    switchBehaviour();
    house.done(house.hold(1, event, 0));
    house.done(orders.openByBuyer(event, "o", 1));
    house.done(EngineFixture.update(event, EngineFixture.block(0, "Camera")));

    house.done(confirmFree(event, "o"));

    assertThat(house.statusOf(event, 0)).isEqualTo("booked");
  }

  @Test
  void shouldSellAsBeforeUntilTheWholeClusterIsNewer() {
    house.done(house.hold(1, event, 0));
    house.done(EngineFixture.update(event, EngineFixture.block(0, "Camera")));

    house.done(orders.openByBuyer(event, "o", 1));
  }
}
