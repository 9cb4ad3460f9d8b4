package io.seatkeeper.core.engine;

import static io.seatkeeper.core.engine.OrderFixture.cancel;
import static io.seatkeeper.core.engine.OrderFixture.confirm;
import static io.seatkeeper.core.engine.OrderFixture.paid;
import static io.seatkeeper.core.engine.OrderFixture.refunded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Command.DeleteEvent;
import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.version.VersionedFeature;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An event with buyers' money in it is not deleted by mistake. */
final class PaidEventTest {
  private final OrderFixture orders = new OrderFixture();
  private final EngineFixture shard = orders.shard;
  private final int friday = orders.priced("pass.friday");
  private final int saturday = orders.priced("pass.saturday");

  @BeforeEach
  void sell() {
    shard.done(shard.hold(1, friday, 0));
    shard.done(shard.hold(1, saturday, 0));
    shard.done(orders.open(friday, "pass", 1));
    shard.done(confirm(friday, "pass"));
    shard.done(paid(friday, "pass"));
  }

  private void upgrade() {
    shard.done(new SwitchFeatureVersion(VersionedFeature.ORDER_LEDGERS.sinceVersion()));
  }

  @Test
  void shouldKeepEveryEventOfAPaidPass() {
    upgrade();

    assertThat(shard.rejected(new DeleteEvent(friday), Rejection.ORDERS_PAID))
        .isEqualTo("pass.friday");
    shard.rejected(new DeleteEvent(saturday), Rejection.ORDERS_PAID);
  }

  @Test
  void shouldDeleteAnEventWhoseMoneyWasReturned() {
    upgrade();
    shard.done(cancel(friday, "pass"));
    shard.rejected(new DeleteEvent(friday), Rejection.ORDERS_UNSETTLED);
    shard.done(refunded(friday, "pass"));

    shard.done(new DeleteEvent(friday));
  }

  @Test
  void shouldDeleteAPaidEventThatIsOver() {
    upgrade();

    shard.done(new DeleteEvent(friday, true));

    assertThat(orders.order(saturday, "pass").isPaid()).isTrue();
  }

  @Test
  void shouldKeepDueRefundsWhenAnEventIsOver() {
    upgrade();
    shard.done(cancel(friday, "pass"));

    shard.rejected(new DeleteEvent(friday, true), Rejection.ORDERS_UNSETTLED);
  }

  @Test
  void shouldKeepTheOldDeletionRuleAtAnOlderFeatureVersion() {
    shard.rejected(new DeleteEvent(friday, true), Rejection.BEHAVIOUR_TOO_OLD);
    shard.done(new DeleteEvent(friday));
  }
}
