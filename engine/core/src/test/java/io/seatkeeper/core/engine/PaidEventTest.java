package io.seatkeeper.core.engine;

import static io.seatkeeper.core.engine.OrderFixture.cancel;
import static io.seatkeeper.core.engine.OrderFixture.confirm;
import static io.seatkeeper.core.engine.OrderFixture.paid;
import static io.seatkeeper.core.engine.OrderFixture.refunded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Command.DeleteEvent;
import io.seatkeeper.core.command.Command.SwitchBehaviour;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.version.VersionedFeature;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An event with buyers' money in it is not deleted by mistake. */
final class PaidEventTest {
  private final OrderFixture orders = new OrderFixture();
  private final EngineFixture house = orders.house;
  private final int friday = orders.priced("pass.friday");
  private final int saturday = orders.priced("pass.saturday");

  @BeforeEach
  void sell() {
    house.done(house.hold(1, friday, 0));
    house.done(house.hold(1, saturday, 0));
    house.done(orders.open(friday, "pass", 1));
    house.done(confirm(friday, "pass"));
    house.done(paid(friday, "pass"));
  }

  private void upgrade() {
    house.done(new SwitchBehaviour(VersionedFeature.ORDER_LEDGERS.sinceVersion()));
  }

  @Test
  void shouldKeepEveryEveningOfAPassThatIsPaidFor() {
    upgrade();

    assertThat(house.refused(new DeleteEvent(friday), Rejection.ORDERS_PAID))
        .isEqualTo("pass.friday");
    house.refused(new DeleteEvent(saturday), Rejection.ORDERS_PAID);
  }

  @Test
  void shouldDeleteAnEventWhoseMoneyWasReturned() {
    upgrade();
    house.done(cancel(friday, "pass"));
    house.refused(new DeleteEvent(friday), Rejection.ORDERS_UNSETTLED);
    house.done(refunded(friday, "pass"));

    house.done(new DeleteEvent(friday));
  }

  @Test
  void shouldDeleteAPaidEventThatIsOver() {
    upgrade();

    house.done(new DeleteEvent(friday, true));

    assertThat(orders.order(saturday, "pass").isPaid()).isTrue();
  }

  @Test
  void shouldNotForgetMoneyThatIsToBeReturnedBecauseAnEventIsOver() {
    upgrade();
    house.done(cancel(friday, "pass"));

    house.refused(new DeleteEvent(friday, true), Rejection.ORDERS_UNSETTLED);
  }

  @Test
  void shouldDeleteAsBeforeUntilTheWholeClusterIsNewer() {
    house.refused(new DeleteEvent(friday, true), Rejection.BEHAVIOUR_TOO_OLD);
    house.done(new DeleteEvent(friday));
  }
}
