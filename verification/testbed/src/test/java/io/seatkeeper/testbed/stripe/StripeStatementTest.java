package io.seatkeeper.testbed.stripe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.payment.Card;
import io.seatkeeper.server.payment.Charge;
import io.seatkeeper.server.payment.OrderName;
import io.seatkeeper.server.payment.Standing;
import io.seatkeeper.server.payment.Standing.Authorised;
import io.seatkeeper.server.payment.stripe.StripeKeys;
import io.seatkeeper.server.payment.stripe.StripeProvider;
import io.seatkeeper.server.payment.stripe.StripeSettings;
import io.seatkeeper.server.payment.stripe.StripeStatement;
import io.seatkeeper.server.payment.stripe.StripeStatement.ProviderPayment;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What Stripe has captured and refunded, as {@code admin later-sales --stripe} reads it. */
class StripeStatementTest {
  private static final StripeKeys KEYS = new StripeKeys("sk_test_standin", "pk_test_standin");

  @Test
  void shouldListCapturedPaymentsOfAllPagesWithTheirRefunds() throws Exception {
    try (FakeStripeServer stripe = new FakeStripeServer(KEYS.secret())) {
      StripeSettings settings = settings(stripe);
      StripeProvider provider = new StripeProvider(settings, new Scheduler(TimeSource.SYSTEM));
      Charge first = authorise(provider, stripe, "FIRST");
      provider.capture(first);
      provider.refundPart(first, 1500, Set.of());
      for (int order = 0; order < 100; order++) {
        authorise(provider, stripe, "NOT-CAPTURED-" + order);
      }
      provider.capture(authorise(provider, stripe, "LAST"));

      List<ProviderPayment> payments =
          StripeStatement.paymentsSince(settings, Instant.now(), TimeSource.SYSTEM);

      assertThat(payments)
          .map(payment ->
              List.of(
                  payment.order().reference(),
                  payment.currency(),
                  payment.amount(),
                  payment.refunded()))
          .containsExactly(
              List.of("LAST", "EUR", 4500L, 0L), List.of("FIRST", "EUR", 4500L, 1500L));
    }
  }

  @Test
  void shouldFailWithoutShowingARejectedKey() throws IOException {
    try (FakeStripeServer stripe = new FakeStripeServer("sk_test_another")) {
      assertThatThrownBy(() ->
              StripeStatement.paymentsSince(settings(stripe), Instant.now(), TimeSource.SYSTEM))
          .hasMessage("Stripe responded with status 401")
          .hasNoCause();
    }
  }

  private static StripeSettings settings(FakeStripeServer stripe) {
    return StripeSettings.of(KEYS)
        .withUrls(stripe.url(), stripe.url())
        .withRateLimit(100_000, Duration.ofHours(1));
  }

  private static Charge authorise(StripeProvider provider, FakeStripeServer stripe, String order)
      throws InterruptedException {
    Charge charge =
        new Charge(new OrderName("gala", order), Mode.TEST, order, "EUR", 4500, "", 60_000);
    Standing standing = provider.authorise(charge, new Card(stripe.token(FakeStripeCard.GOOD)));
    return charge.reserved(((Authorised) standing).payment());
  }
}
