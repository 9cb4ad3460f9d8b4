package io.seatkeeper.core.engine;

import static io.seatkeeper.core.engine.OrderFixture.PAY_MILLIS;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.command.EventSettings;
import io.seatkeeper.core.command.OrderCommand.ProlongOrder;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Outcome.OrderOpened;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.version.VersionedFeature;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An order that was extended in the last feature version that allows only one extension. */
final class RepeatedExtensionTest {
  private static final int VERSION = VersionedFeature.REPEATED_EXTENSIONS.sinceVersion();
  private static final long MORE_MILLIS = 120_000;

  private final OrderFixture orders = new OrderFixture();
  private final EngineFixture shard = orders.shard;
  private final int event = orders.priced("show");
  private long payBy;

  @BeforeEach
  void extendOnce() {
    shard.done(new SwitchFeatureVersion(VERSION - 1));
    orders.openTwoSeats(event, "o1", 1, 0, 1);
    payBy = shard.now + PAY_MILLIS + MORE_MILLIS;
    shard.done(until(payBy));
  }

  private Command until(long payByLogMillis) {
    return new ProlongOrder(event, "o1", payByLogMillis);
  }

  @Test
  void shouldRejectASecondExtensionBeforeTheSwitch() {
    shard.rejected(until(payBy + MORE_MILLIS), Rejection.ORDER_PROLONGED);
  }

  @Test
  void shouldKeepTheSeatsUntilTheLatestDeadline() {
    shard.done(new SwitchFeatureVersion(VERSION));
    shard.done(until(payBy + MORE_MILLIS));
    shard.done(until(payBy + 2 * MORE_MILLIS));

    shard.advance(payBy + 2 * MORE_MILLIS - shard.now - 1);
    orders.assertState(event, "o1", OrderState.OPEN);
    assertThat(shard.statusOf(event, 0)).isEqualTo("held");
    shard.advance(1);
    orders.assertState(event, "o1", OrderState.EXPIRED);
    assertThat(shard.statusOf(event, 0)).isEqualTo("free");
  }

  @Test
  void shouldAcceptARetryOfTheLatestExtension() {
    shard.done(new SwitchFeatureVersion(VERSION));

    assertThat(shard.done(until(payBy))).isEqualTo(new OrderOpened("o1", payBy, "EUR", 10_500));
  }

  @Test
  void shouldNotLetALateRetryOfAnEarlierExtensionShortenTheOrder() {
    shard.done(new SwitchFeatureVersion(VERSION));
    shard.done(until(payBy + MORE_MILLIS));

    shard.rejected(until(payBy), Rejection.MALFORMED_COMMAND);
  }

  @Test
  void shouldLimitEachExtensionToTheMaxHoldTimeFromNow() {
    shard.done(new SwitchFeatureVersion(VERSION));
    shard.advance(PAY_MILLIS);
    long latest = shard.now + EventSettings.DEFAULT.maxHoldMillis();

    shard.rejected(until(latest + 1), Rejection.TOKEN_LEASE_TOO_LONG);
    shard.done(until(latest));
  }
}
