package io.seatkeeper.testbed.stripe;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.payment.Dispute;
import io.seatkeeper.server.payment.Lookout;
import io.seatkeeper.server.payment.OrderName;
import io.seatkeeper.server.payment.PaymentNews;
import io.seatkeeper.server.payment.PaymentProvider.Listening;
import io.seatkeeper.server.payment.Standing;
import io.seatkeeper.server.payment.stripe.StripeKeys;
import io.seatkeeper.server.payment.stripe.StripeProvider;
import io.seatkeeper.server.payment.stripe.StripeSettings;
import io.seatkeeper.testsupport.Until;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** How often nodes ask Stripe for what nobody has told them: each month only so much is free. */
class StripeReadsTest {
  private static final StripeKeys KEYS = new StripeKeys("sk_test_standin", "pk_test_standin");
  private static final Duration EVERY = Duration.ofMillis(5);

  /** A node that cannot hear what it has asked for. */
  private static final PaymentNews NOBODY =
      new PaymentNews() {
        @Override
        public void payment(OrderName order, Standing seen) {}

        @Override
        public void refund(OrderName order, String payment) {}

        @Override
        public void dispute(OrderName order, Dispute dispute) {}
      };

  private record Duty(boolean isOnDuty, boolean isBusy) implements Lookout {}

  /** A node with an account of its own, so that one can tell who asks. */
  private record Node(FakeStripeServer stripe, Listening sweep, Listening events)
      implements AutoCloseable {
    static Node start(Duty duty) throws IOException {
      FakeStripeServer stripe = new FakeStripeServer(KEYS.secret());
      StripeProvider provider =
          new StripeProvider(
              StripeSettings.of(KEYS)
                  .withUrls(stripe.url(), stripe.url())
                  .withRateLimit(100_000, EVERY)
                  .withEventPollInterval(EVERY),
              new Scheduler(TimeSource.SYSTEM));
      provider.follow(duty);
      return new Node(stripe, provider.listen(_ -> {}), provider.listen(NOBODY));
    }

    long reads(String what) {
      return stripe.calls().stream().filter(call -> call.endsWith(what)).count();
    }

    boolean hasAsked(int times) {
      return reads("/search") >= 2L * times && reads("/events") >= 2L * times;
    }

    @Override
    public void close() {
      sweep.close();
      events.close();
      stripe.close();
    }
  }

  @Test
  void shouldPollOnOneNodeAndRarelyWhileNoPaymentWasBegun() throws IOException {
    try (Node other = Node.start(new Duty(false, true));
        Node idle = Node.start(new Duty(true, false));
        Node busy = Node.start(new Duty(true, true))) {
      Until.holds("the idle one has asked", () -> idle.hasAsked(1));
      Until.holds("the busy one asks on and on", () -> busy.hasAsked(20));

      assertThat(other.stripe.calls()).isEmpty();
      assertThat(idle.stripe.calls()).hasSize(4);
    }
  }
}
