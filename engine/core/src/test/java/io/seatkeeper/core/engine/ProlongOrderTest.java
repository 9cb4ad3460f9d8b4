package io.seatkeeper.core.engine;

import static io.seatkeeper.core.engine.OrderFixture.PAY_MILLIS;
import static io.seatkeeper.core.engine.OrderFixture.confirm;
import static io.seatkeeper.core.engine.OrderFixture.fail;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.command.EventSettings;
import io.seatkeeper.core.command.OrderCommand.ProlongOrder;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Outcome.OrderOpened;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.version.VersionedFeature;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Open orders that get more time. */
final class ProlongOrderTest {
  private static final long MORE_MILLIS = 120_000;

  private final OrderFixture orders = new OrderFixture();
  private final EngineFixture shard = orders.shard;
  private final int event = orders.priced("show");
  private long payBy;

  @BeforeEach
  void open() {
    shard.done(new SwitchFeatureVersion(VersionedFeature.ORDER_ANNOTATIONS.sinceVersion()));
    orders.openTwoSeats(event, "o1", 1, 0, 1);
    payBy = shard.now + PAY_MILLIS + MORE_MILLIS;
  }

  private Command until(long payByLogMillis) {
    return new ProlongOrder(event, "o1", payByLogMillis);
  }

  @Test
  void shouldKeepTheOrderAndItsTokenForLonger() {
    assertThat(shard.done(until(payBy))).isEqualTo(new OrderOpened("o1", payBy, "EUR", 10_500));

    assertThat(Objects.requireNonNull(shard.engine.view().token(1)).deadlineLogMillis())
        .isEqualTo(payBy + Limits.AFTER_ORDER_MILLIS);
    shard.advance(payBy - shard.now - 1);
    orders.assertState(event, "o1", OrderState.OPEN);
    shard.advance(1);
    orders.assertState(event, "o1", OrderState.EXPIRED);
    assertThat(shard.statusOf(event, 0)).isEqualTo("free");
  }

  @Test
  void shouldBeConfirmableWithinTheExtension() {
    shard.done(until(payBy));
    shard.advance(PAY_MILLIS + 1);

    shard.done(confirm(event, "o1"));

    assertThat(shard.statusOf(event, 0)).isEqualTo("booked");
  }

  @Test
  void shouldBeProlongedOnlyOnceBeforeRepeatedExtensions() {
    shard.done(until(payBy));

    shard.done(until(payBy));
    shard.rejected(until(payBy + 1), Rejection.ORDER_PROLONGED);
  }

  @Test
  void shouldRejectATimeThatIsNotLater() {
    shard.rejected(until(shard.now + PAY_MILLIS), Rejection.MALFORMED_COMMAND);
  }

  @Test
  void shouldRejectMoreThanTheMaxHoldTimeOfTheEvent() {
    long longest = EventSettings.DEFAULT.maxHoldMillis();

    shard.rejected(until(shard.now + longest + 1), Rejection.TOKEN_LEASE_TOO_LONG);
    shard.done(until(shard.now + longest));
  }

  @Test
  void shouldRejectAnOrderThatIsNotOpen() {
    orders.openTwoSeats(event, "o2", 2, 2, 3);
    shard.done(confirm(event, "o1"));
    shard.done(fail(event, "o2"));

    shard.rejected(until(payBy), Rejection.ORDER_STEP_NOT_POSSIBLE);
    shard.rejected(new ProlongOrder(event, "o2", payBy), Rejection.ORDER_ENDED);
  }
}
