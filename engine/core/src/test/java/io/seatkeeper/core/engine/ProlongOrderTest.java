package io.seatkeeper.core.engine;

import static io.seatkeeper.core.engine.OrderFixture.PAY_MILLIS;
import static io.seatkeeper.core.engine.OrderFixture.confirm;
import static io.seatkeeper.core.engine.OrderFixture.fail;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.SwitchBehaviour;
import io.seatkeeper.core.command.EventSettings;
import io.seatkeeper.core.command.OrderCommand.ProlongOrder;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Outcome.OrderOpened;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.version.VersionedFeature;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Open orders that get more time, once. */
final class ProlongOrderTest {
  private static final long MORE_MILLIS = 120_000;

  private final OrderFixture orders = new OrderFixture();
  private final EngineFixture house = orders.house;
  private final int event = orders.priced("show");
  private long payBy;

  @BeforeEach
  void open() {
    house.done(new SwitchBehaviour(VersionedFeature.ORDER_ANNOTATIONS.sinceVersion()));
    orders.openTwoSeats(event, "o1", 1, 0, 1);
    payBy = house.now + PAY_MILLIS + MORE_MILLIS;
  }

  private Command until(long payByLogMillis) {
    return new ProlongOrder(event, "o1", payByLogMillis);
  }

  @Test
  void shouldKeepTheOrderAndItsTokenForLonger() {
    assertThat(house.done(until(payBy))).isEqualTo(new OrderOpened("o1", payBy, "EUR", 10_500));

    assertThat(Objects.requireNonNull(house.engine.view().token(1)).deadlineLogMillis())
        .isEqualTo(payBy + Limits.AFTER_ORDER_MILLIS);
    house.pass(payBy - house.now - 1);
    orders.assertState(event, "o1", OrderState.OPEN);
    house.pass(1);
    orders.assertState(event, "o1", OrderState.EXPIRED);
    assertThat(house.statusOf(event, 0)).isEqualTo("free");
  }

  @Test
  void shouldBeConfirmedInTheTimeItGot() {
    house.done(until(payBy));
    house.pass(PAY_MILLIS + 1);

    house.done(confirm(event, "o1"));

    assertThat(house.statusOf(event, 0)).isEqualTo("booked");
  }

  @Test
  void shouldGetMoreTimeOnce() {
    house.done(until(payBy));

    house.done(until(payBy));
    house.refused(until(payBy + 1), Rejection.ORDER_PROLONGED);
  }

  @Test
  void shouldRefuseATimeThatIsNotLater() {
    house.refused(until(house.now + PAY_MILLIS), Rejection.MALFORMED_COMMAND);
  }

  @Test
  void shouldRefuseMoreThanTheLongestHoldOfTheEvent() {
    long longest = EventSettings.DEFAULT.maxHoldMillis();

    house.refused(until(house.now + longest + 1), Rejection.TOKEN_LEASE_TOO_LONG);
    house.done(until(house.now + longest));
  }

  @Test
  void shouldRefuseAnOrderThatIsNotOpen() {
    orders.openTwoSeats(event, "o2", 2, 2, 3);
    house.done(confirm(event, "o1"));
    house.done(fail(event, "o2"));

    house.refused(until(payBy), Rejection.ORDER_STEP_NOT_POSSIBLE);
    house.refused(new ProlongOrder(event, "o2", payBy), Rejection.ORDER_ENDED);
  }
}
