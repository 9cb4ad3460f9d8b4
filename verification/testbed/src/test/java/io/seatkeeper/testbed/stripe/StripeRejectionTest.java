package io.seatkeeper.testbed.stripe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.replication.time.AdjustableTime;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.server.payment.Card;
import io.seatkeeper.server.payment.Charge;
import io.seatkeeper.server.payment.NotDoneException;
import io.seatkeeper.server.payment.OrderName;
import io.seatkeeper.server.payment.Standing;
import io.seatkeeper.server.payment.Standing.Authorised;
import io.seatkeeper.server.payment.Standing.Returned;
import io.seatkeeper.server.payment.UnansweredException;
import io.seatkeeper.server.payment.stripe.StripeKeys;
import io.seatkeeper.server.payment.stripe.StripeProvider;
import io.seatkeeper.server.payment.stripe.StripeSettings;
import io.seatkeeper.testbed.stripe.FakeStripeServer.FailureMode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Requests that Stripe rejects for a cause that passes. */
class StripeRejectionTest {
  private static final String ORDER = "K7Q2-9XFD";
  private static final StripeKeys KEYS = new StripeKeys("sk_live_standin", "pk_live_standin");
  private static final Charge CHARGE =
      new Charge(new OrderName("gala", ORDER), Mode.LIVE, "id", "EUR", 4500, "", 60_000);

  private final AdjustableTime time = new AdjustableTime();
  @AutoClose private FakeStripeServer stripe;
  private StripeProvider provider;

  @BeforeEach
  void start() throws IOException {
    stripe = new FakeStripeServer(KEYS.secret());
    provider = node();
  }

  /** A node that knows nothing of what others did. */
  private StripeProvider node() {
    return new StripeProvider(
        StripeSettings.of(KEYS).withFake(stripe.url()).withRateLimit(100_000, Duration.ofDays(1)),
        new Scheduler(time));
  }

  private Standing pay(StripeProvider node, FakeStripeCard card) throws InterruptedException {
    return node.authorise(CHARGE, new Card(stripe.token(card)));
  }

  private Charge capture(FakeStripeCard card) throws InterruptedException {
    Charge charge = CHARGE.reserved(((Authorised) pay(provider, card)).payment());
    provider.capture(charge);
    return charge;
  }

  /** Returns a payment of which a refund of 1000 was rejected so often before a top-up. */
  private Charge withRejectedPart(int times) throws InterruptedException {
    Charge charge = capture(FakeStripeCard.GOOD);
    stripe.setBalanceEmpty(true);
    for (int attempt = 0; attempt < times; attempt++) {
      assertThatThrownBy(() -> provider.refundPart(charge, 1000, Set.of()))
          .hasMessageContaining("balance_insufficient");
    }
    stripe.setBalanceEmpty(false);
    return charge;
  }

  @Test
  void shouldRefundInFullAfterATopUp() throws InterruptedException {
    Charge charge = capture(FakeStripeCard.GOOD);
    stripe.setBalanceEmpty(true);
    assertThatThrownBy(() -> provider.refund(charge)).hasMessageContaining("balance_insufficient");
    stripe.setBalanceEmpty(false);

    assertThat(provider.refund(charge)).isInstanceOf(Returned.class);
    assertThat(stripe.taken(ORDER)).isZero();
  }

  @Test
  void shouldRefundAPartOnceAfterATopUp() throws InterruptedException {
    Charge charge = withRejectedPart(3);

    assertThat(node().refundPart(charge, 1000, Set.of()))
        .isEqualTo(provider.refundPart(charge, 1000, Set.of()));
    assertThat(stripe.taken(ORDER)).isEqualTo(3500);
  }

  @Test
  void shouldRefundOnceADisputeIsWon() throws InterruptedException {
    Charge charge = capture(FakeStripeCard.DISPUTED);
    assertThatThrownBy(() -> provider.refund(charge)).hasMessageContaining("disputing");
    stripe.closeDispute(ORDER, true);

    assertThat(provider.refund(charge)).isInstanceOf(Returned.class);
  }

  @Test
  void shouldRefundAnotherAmountOnlyOnceTheRejectedOneWouldShow() throws InterruptedException {
    Charge charge = withRejectedPart(1);
    assertThatThrownBy(() -> provider.refundPart(charge, 1500, Set.of()))
        .isInstanceOf(UnansweredException.class);

    time.advance(Duration.ofMinutes(5));
    provider.refundPart(charge, 1500, Set.of());

    assertThat(stripe.taken(ORDER)).isEqualTo(3000);
  }

  @Test
  void shouldWaitAfterAServerErrorThatFollowsAnOldRejection() throws InterruptedException {
    Charge charge = withRejectedPart(2);
    time.advance(Duration.ofHours(1));
    // The first two calls get the stored rejections.
    stripe.failNextCalls(FailureMode.FAULTY, FailureMode.FAULTY, FailureMode.FAULTY);

    for (int attempt = 0; attempt < 2; attempt++) {
      assertThatThrownBy(() -> provider.refundPart(charge, 1000, Set.of()))
          .isInstanceOf(UnansweredException.class);
    }

    assertThat(stripe.taken(ORDER)).isEqualTo(4500);
  }

  @Test
  void shouldUseTheKeyOfEveryOtherNodeOnceStripeHasForgottenTheRejections()
      throws InterruptedException {
    Charge charge = withRejectedPart(3);
    stripe.idempotency().expire();

    provider.refundPart(charge, 1000, Set.of());

    assertThat(stripe.idempotency().keys()).containsExactly("seatkeeper:id:part:0");
  }

  @Test
  void shouldCreateOnePaymentOnceTheAccountTakesIt() throws InterruptedException {
    stripe.setMinAmount(5000);
    assertThatThrownBy(() -> pay(provider, FakeStripeCard.GOOD))
        .isInstanceOf(NotDoneException.class);
    stripe.setMinAmount(1);

    assertThat(pay(provider, FakeStripeCard.GOOD)).isEqualTo(pay(node(), FakeStripeCard.GOOD));
    assertThat(stripe.reserved(ORDER)).isEqualTo(4500);
    assertThat(provider.refused()).isEqualTo(1);
  }

  @Test
  void shouldCountARejectedConfirmationAndDeclineNoCard() throws InterruptedException {
    Card ofAnotherForm = new Card(stripe.token("card", List.of("ideal"), FakeStripeCard.GOOD));

    assertThatThrownBy(() -> provider.authorise(CHARGE, ofAnotherForm))
        .hasMessageContaining("rejects this shop's requests");

    assertThat(provider.refused()).isEqualTo(1);
    assertThat(pay(provider, FakeStripeCard.GOOD)).isInstanceOf(Authorised.class);
  }

  @Test
  void shouldNotCountADecline() throws InterruptedException {
    assertThat(pay(provider, FakeStripeCard.DECLINED)).isEqualTo(new Standing.Declined());

    assertThat(provider.refused()).isZero();
  }
}
