package io.seatkeeper.server.payment;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.time.AdjustableTime;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.server.payment.stripe.StripeKeys;
import io.seatkeeper.server.payment.stripe.StripeProvider;
import io.seatkeeper.server.payment.stripe.StripeSettings;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ProvidersTest {

  @Test
  void shouldCheckPaymentsAtTheLiveLimitBesideASandbox() {
    Providers providers = new Providers(stripe("test", 25), stripe("live", 5));

    assertThat(providers.ownReadsPerSecond()).hasValue(4);
  }

  @Test
  void shouldCheckPaymentsAtTheSandboxLimitBeforeGoingLive() {
    Providers providers = new Providers(stripe("test", 6), null);

    assertThat(providers.ownReadsPerSecond()).hasValue(5);
  }

  /** It makes no call, because nobody listens to it. */
  private static StripeProvider stripe(String mode, int limit) {
    StripeKeys keys = new StripeKeys("sk_" + mode + "_example", "pk_" + mode + "_example");
    String nowhere = "http://127.0.0.1:1";
    Duration every = Duration.ofMinutes(1);
    return new StripeProvider(
        new StripeSettings(keys, nowhere, nowhere + "/stripe.js", limit, every, every),
        new Scheduler(new AdjustableTime()));
  }
}
