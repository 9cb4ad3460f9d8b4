package io.seatkeeper.core.engine;

import static io.seatkeeper.core.engine.EngineFixture.AREA;
import static io.seatkeeper.core.engine.OrderFixture.confirmFree;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.version.VersionedFeature;
import org.junit.jupiter.api.Test;

/** Production takes seats off sale while buyers have them in their baskets. */
final class WithdrawnSeatTest {
  private final OrderFixture orders = new OrderFixture();
  private final EngineFixture shard = orders.shard;
  private final int event = shard.event("show");

  private void switchFeatureVersion() {
    shard.done(new SwitchFeatureVersion(VersionedFeature.WITHDRAWING.sinceVersion()));
  }

  @Test
  void shouldNotOrderASeatThatWasBlockedWhileHeld() {
    switchFeatureVersion();
    shard.done(shard.hold(1, event, 0, 1));
    shard.done(EngineFixture.update(event, EngineFixture.block(0, "Camera")));

    assertThat(shard.rejected(orders.openByBuyer(event, "o", 1), Rejection.OBJECT_BLOCKED))
        .isEqualTo("A-1");
    shard.done(orders.open(event, "rest", 1, OrderFixture.seat(event, 1, "")));
  }

  @Test
  void shouldNotOrderPlacesOfAnAreaThatIsNotForSaleAnyMore() {
    switchFeatureVersion();
    shard.done(shard.holdArea(1, event, 3));
    shard.done(EngineFixture.update(event, EngineFixture.forSale(AREA, false)));

    shard.rejected(orders.openByBuyer(event, "o", 1), Rejection.OBJECT_NOT_FOR_SALE);
  }

  @Test
  void shouldFinishAnOrderThatWasOpenBeforeTheBlock() {
    switchFeatureVersion();
    shard.done(shard.hold(1, event, 0));
    shard.done(orders.openByBuyer(event, "o", 1));
    shard.done(EngineFixture.update(event, EngineFixture.block(0, "Camera")));

    shard.done(confirmFree(event, "o"));

    assertThat(shard.statusOf(event, 0)).isEqualTo("booked");
  }

  @Test
  void shouldKeepTheOldSaleRuleAtAnOlderFeatureVersion() {
    shard.done(shard.hold(1, event, 0));
    shard.done(EngineFixture.update(event, EngineFixture.block(0, "Camera")));

    shard.done(orders.openByBuyer(event, "o", 1));
  }
}
