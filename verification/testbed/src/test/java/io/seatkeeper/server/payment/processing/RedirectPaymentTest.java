package io.seatkeeper.server.payment.processing;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.OrderCommand.CancelOrder;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.payment.Card;
import io.seatkeeper.server.payment.OrderName;
import io.seatkeeper.server.payment.Standing;
import io.seatkeeper.server.payment.Standing.AwaitsBuyer;
import io.seatkeeper.server.payment.method.OrderPayment;
import io.seatkeeper.server.payment.method.PaymentMethod;
import io.seatkeeper.server.payment.stripe.StripeKeys;
import io.seatkeeper.server.payment.stripe.StripeProvider;
import io.seatkeeper.server.payment.stripe.StripeSettings;
import io.seatkeeper.testbed.stripe.FakeStripeCard;
import io.seatkeeper.testbed.stripe.FakeStripeServer;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Payments that complete at a bank or wallet, without a webhook and without the node that began
 * them.
 */
@Tag("integration")
class RedirectPaymentTest {
  private static final StripeKeys KEYS = new StripeKeys("sk_test_a", "pk_test_b");
  private static final List<PaymentMethod> OFFERED =
      List.of(PaymentMethod.IDEAL, PaymentMethod.PAYPAL, PaymentMethod.LINK);
  private static final long HOUR = Duration.ofHours(1).toMillis();

  private final PaymentOrderFixture log = new PaymentOrderFixture();
  private final OrderName order = log.open(1);
  @AutoClose private FakeStripeServer stripe;
  @AutoClose private PaymentProcessor other;

  @BeforeEach
  void start() throws IOException {
    stripe = new FakeStripeServer(KEYS.secret());
    other = newNode();
  }

  private PaymentProcessor newNode() {
    StripeSettings settings =
        StripeSettings.of(KEYS).withFake(stripe.url()).withRateLimit(100_000, Duration.ofDays(1));
    return new PaymentProcessor(
        log,
        StripeProvider.settings(settings, new Scheduler(TimeSource.SYSTEM)),
        TimeSource.SYSTEM);
  }

  private Standing pay(String method) {
    String token =
        stripe.token(
            method, OFFERED.stream().map(PaymentMethod::apiName).toList(), FakeStripeCard.GOOD);
    try (PaymentProcessor node = newNode()) {
      return node.pay(order, new Card(token), OFFERED, "", null).join();
    }
  }

  private String redirect(String method) {
    return ((AwaitsBuyer) pay(method)).secret();
  }

  private void assertOutcome(OrderState state, long charged) {
    assertThat(log.order(order).state()).isEqualTo(state);
    assertThat(stripe.taken(order.reference())).isEqualTo(charged);
    assertThat(stripe.reserved(order.reference())).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"card", "link"})
  void shouldAuthoriseBeforeCapturingBesideImmediateMethods(String method) {
    pay(method);

    assertOutcome(OrderState.CAPTURED, 5000);
    assertThat(stripe.calls()).hasSize(3).last().asString().endsWith("/capture");
    assertThat(OrderPayment.methodOf(log.order(order)))
        .isEqualTo(PaymentMethod.fromApiName(method));
  }

  @ParameterizedTest
  @ValueSource(strings = {"ideal", "paypal"})
  void shouldCompleteAnOrderWhoseBuyerNeverReturns(String method) throws InterruptedException {
    stripe.approve(redirect(method), true);

    other.reconcile(order);

    assertOutcome(OrderState.CAPTURED, 5000);
  }

  @Test
  void shouldKeepTheSeatsForFifteenMinutes() {
    redirect("ideal");

    assertThat(log.find(order).remainingMillis()).isEqualTo(900_000);
  }

  @Test
  void shouldCancelThePaymentOfAnExpiredOrder() throws InterruptedException {
    String secret = redirect("ideal");
    log.pass(HOUR);

    other.reconcile(order);

    assertThat(stripe.approve(secret, true)).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"ideal", "paypal"})
  void shouldBookFreeSeatsForLateMoney(String method) throws InterruptedException {
    String secret = redirect(method);
    stripe.startProcessing(secret);
    log.pass(HOUR);
    other.reconcile(order);
    stripe.approve(secret, true);

    other.reconcile(order);

    assertOutcome(OrderState.CAPTURED, 5000);
    assertThat(log.booked()).isEqualTo(1);
  }

  @Test
  void shouldRefundMoneyForACancelledOrder() throws InterruptedException {
    stripe.approve(redirect("ideal"), true);
    log.submit(order, CancelOrder::new);

    other.reconcile(order);
    stripe.settleRefunds(order.reference());
    other.reconcile(order);

    assertOutcome(OrderState.REFUNDED, 0);
  }

  @Test
  void shouldLeaveTheRefundOfCancelledTicketsToStaff() throws InterruptedException {
    stripe.approve(redirect("ideal"), true);
    other.reconcile(order);
    log.submit(order, CancelOrder::new);

    other.reconcile(order);

    assertOutcome(OrderState.REFUND_DUE, 5000);
  }

  @Test
  void shouldMakeAnAbandonedPaymentUnpayable() throws InterruptedException {
    String secret = redirect("ideal");

    other.abandon(order);

    assertThat(stripe.approve(secret, true)).isFalse();
    assertOutcome(OrderState.FAILED, 0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"ideal", "paypal"})
  void shouldCompleteAnAbandonedPaymentThatHasSucceeded(String method) throws InterruptedException {
    stripe.approve(redirect(method), true);

    other.abandon(order);

    assertOutcome(OrderState.CAPTURED, 5000);
  }

  @Test
  void shouldNotChargeACardWhileARedirectIsOpen() {
    String secret = redirect("ideal");

    assertThat(pay("card")).isEqualTo(new AwaitsBuyer(secret));
    assertOutcome(OrderState.OPEN, 0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"ideal", "paypal"})
  void shouldFailAnOrderWhoseBuyerGaveUpWithoutAnError(String method) throws InterruptedException {
    stripe.giveUp(redirect(method));

    other.reconcile(order);

    assertOutcome(OrderState.FAILED, 0);
    assertThat(stripe.calls().getLast()).endsWith("/cancel");
  }

  @Test
  void shouldLetABuyerWhoGaveUpWithoutAnErrorPayAnotherWay() throws InterruptedException {
    stripe.giveUp(redirect("paypal"));

    other.abandon(order);

    assertOutcome(OrderState.FAILED, 0);
  }

  @Test
  void shouldNotChargeACardUnderTheMethodThatItsBuyerGaveUp() {
    stripe.giveUp(redirect("paypal"));

    pay("card");

    assertOutcome(OrderState.FAILED, 0);
  }
}
