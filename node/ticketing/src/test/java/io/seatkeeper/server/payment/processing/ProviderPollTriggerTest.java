package io.seatkeeper.server.payment.processing;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.replication.time.AdjustableTime;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Whether there may be something that a provider has told nobody. */
class ProviderPollTriggerTest {
  @Test
  void shouldBeBusyWhileOrdersThatCostMoneyChange() {
    PaymentOrderFixture fixture = new PaymentOrderFixture();
    AdjustableTime time = new AdjustableTime();
    try (ProviderPollTrigger trigger =
        new ProviderPollTrigger(
            () -> fixture.shard().status().leader(),
            new ShardRouter(List.of(fixture.shard())),
            time)) {
      assertThat(trigger.isBusy()).isTrue();

      time.advance(ProviderPollTrigger.BUSY_WINDOW);
      assertThat(trigger.isBusy()).isFalse();

      fixture.open(1);
      assertThat(trigger.isBusy()).isTrue();
      assertThat(trigger.isOnDuty()).isTrue();
    }
  }
}
