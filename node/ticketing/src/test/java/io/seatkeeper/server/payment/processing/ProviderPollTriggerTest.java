package io.seatkeeper.server.payment.processing;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.ShardRouter;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Whether there may be something that a provider has told nobody. */
class ProviderPollTriggerTest {
  @Test
  void shouldBeBusyWhileOrdersThatCostMoneyChange() {
    PaymentOrderFixture fixture = new PaymentOrderFixture();
    AtomicLong nanos = new AtomicLong();
    try (ProviderPollTrigger trigger =
        new ProviderPollTrigger(
            () -> fixture.shard().status().leader(),
            new ShardRouter(List.of(fixture.shard())),
            nanos::get)) {
      assertThat(trigger.isBusy()).isTrue();

      nanos.addAndGet(ProviderPollTrigger.BUSY_WINDOW.toNanos());
      assertThat(trigger.isBusy()).isFalse();

      fixture.open(1);
      assertThat(trigger.isBusy()).isTrue();
      assertThat(trigger.isOnDuty()).isTrue();
    }
  }
}
