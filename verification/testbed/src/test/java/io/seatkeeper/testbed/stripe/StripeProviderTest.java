package io.seatkeeper.testbed.stripe;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.payment.Card;
import io.seatkeeper.server.payment.Charge;
import io.seatkeeper.server.payment.NotDoneException;
import io.seatkeeper.server.payment.OrderName;
import io.seatkeeper.server.payment.PartRefund;
import io.seatkeeper.server.payment.Standing;
import io.seatkeeper.server.payment.Standing.Authorised;
import io.seatkeeper.server.payment.Standing.AwaitsBuyer;
import io.seatkeeper.server.payment.Standing.Declined;
import io.seatkeeper.server.payment.Standing.GivenUp;
import io.seatkeeper.server.payment.Standing.Returned;
import io.seatkeeper.server.payment.Standing.Taken;
import io.seatkeeper.server.payment.Standing.Unknown;
import io.seatkeeper.server.payment.UnansweredException;
import io.seatkeeper.server.payment.processing.PaymentClock;
import io.seatkeeper.server.payment.stripe.StripeKeys;
import io.seatkeeper.server.payment.stripe.StripeProvider;
import io.seatkeeper.server.payment.stripe.StripeSettings;
import io.seatkeeper.testbed.stripe.FakeStripeServer.FailureMode;
import io.seatkeeper.testsupport.Until;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Payments by way of Stripe, tried against its stand-in. */
class StripeProviderTest {
  private static final String ORDER = "K7Q2-9XFD";
  private static final StripeKeys KEYS = new StripeKeys("sk_live_standin", "pk_live_standin");

  @AutoClose private FakeStripeServer fakeStripeServer;
  private StripeProvider provider;

  @BeforeEach
  void start() throws IOException {
    fakeStripeServer = new FakeStripeServer(KEYS.secret());
    provider = node();
  }

  /** A node that knows nothing of what others did. */
  private StripeProvider node() {
    return new StripeProvider(settings(), new Scheduler(TimeSource.SYSTEM));
  }

  private StripeSettings settings() {
    return StripeSettings.of(KEYS).withUrls(fakeStripeServer.url(), fakeStripeServer.url());
  }

  private static Charge charge(String payment) {
    return new Charge(
        new OrderName("gala", ORDER), Mode.LIVE, "id-of-" + ORDER, "EUR", 4500, payment, 60_000);
  }

  private Standing pay(FakeStripeCard card) throws InterruptedException {
    return provider.authorise(charge(""), new Card(fakeStripeServer.token(card)));
  }

  private String reserved() throws InterruptedException {
    return ((Authorised) pay(FakeStripeCard.GOOD)).payment();
  }

  @Test
  void shouldAuthoriseCaptureAndRefund() throws InterruptedException {
    String payment = reserved();
    assertThat(fakeStripeServer.reserved(ORDER)).isEqualTo(4500);

    assertThat(provider.capture(charge(payment))).isEqualTo(new Taken(payment));
    assertThat(fakeStripeServer.taken(ORDER)).isEqualTo(4500);

    assertThat(provider.refund(charge(payment))).isInstanceOf(Returned.class);
    assertThat(provider.refund(charge(payment))).isInstanceOf(Returned.class);
    assertThat(fakeStripeServer.taken(ORDER)).isZero();
  }

  @Test
  void shouldFindAStaleAuthorisationInAnAccountWithoutSearch() throws InterruptedException {
    reserved();
    fakeStripeServer.disableSearch();
    List<OrderName> notifiedOrders = new CopyOnWriteArrayList<>();
    StripeProvider other =
        new StripeProvider(
            settings().withRateLimit(100_000, Duration.ofMillis(5)),
            new Scheduler(TimeSource.SYSTEM));

    try (var _ = other.listen((OrderName name) -> notifiedOrders.add(name))) {
      Until.holds("it is found", () -> !notifiedOrders.isEmpty());
    }

    assertThat(notifiedOrders).containsExactly(new OrderName("gala", ORDER));
  }

  @Test
  void shouldLeaveNothingThatCouldBePaidAfterADeclinedCard() throws InterruptedException {
    assertThat(pay(FakeStripeCard.DECLINED)).isEqualTo(new Declined());

    assertThat(fakeStripeServer.calls().getLast()).endsWith("/cancel");
    assertThat(provider.find(charge(""))).isEqualTo(new Declined());
  }

  @Test
  void shouldAuthoriseOnceForTwoNodesAndTwoCards() throws InterruptedException {
    String payment = reserved();

    Standing other =
        node().authorise(charge(""), new Card(fakeStripeServer.token(FakeStripeCard.GOOD)));

    assertThat(other).isEqualTo(new Authorised(payment));
    assertThat(fakeStripeServer.reserved(ORDER)).isEqualTo(4500);
  }

  @Test
  void shouldContinueWhenTheBuyerHasApproved() throws InterruptedException {
    Card card = new Card(fakeStripeServer.token(FakeStripeCard.APPROVED));
    Standing standing = provider.authorise(charge(""), card);
    assertThat(standing).isInstanceOf(AwaitsBuyer.class);
    assertThat(standing.toString()).doesNotContain("secret");

    assertThat(fakeStripeServer.approve(((AwaitsBuyer) standing).secret(), true)).isTrue();

    assertThat(provider.authorise(charge(""), card)).isInstanceOf(Authorised.class);
  }

  @Test
  void shouldDeclineACardWhoseBuyerGaveUpWithoutAnErrorOnEveryNode() throws InterruptedException {
    Card card = new Card(fakeStripeServer.token(FakeStripeCard.APPROVED));
    String secret = ((AwaitsBuyer) provider.authorise(charge(""), card)).secret();
    fakeStripeServer.giveUp(secret);
    StripeProvider other = node();

    other.hearOfApproval(charge(""), secret);

    assertThat(other.authorise(charge(""), card)).isEqualTo(new Declined());
    assertThat(other.refused()).isZero();
  }

  @Test
  void shouldFindThatACardsBuyerGaveUpWithoutAnError() throws InterruptedException {
    fakeStripeServer.giveUp(((AwaitsBuyer) pay(FakeStripeCard.APPROVED)).secret());

    assertThat(provider.find(charge(""))).isEqualTo(new Declined());
  }

  @Test
  void shouldEndAnApprovalThatIsTooLate() throws InterruptedException {
    AwaitsBuyer approval = (AwaitsBuyer) pay(FakeStripeCard.APPROVED);

    assertThat(provider.giveUp(charge(""))).isInstanceOf(GivenUp.class);

    assertThat(fakeStripeServer.approve(approval.secret(), true)).isFalse();
  }

  @ParameterizedTest
  @EnumSource(
      value = FailureMode.class,
      names = {"CUT_LINE", "BROKEN"})
  void shouldResolveTheOutcomeOfACallWithoutAResponse(FailureMode mood)
      throws InterruptedException {
    String payment = reserved();
    // A call whose line is cut is repeated once by the JDK itself.
    fakeStripeServer.failNextCalls(mood, mood);

    assertThatThrownBy(() -> provider.capture(charge(payment)))
        .isInstanceOf(UnansweredException.class);

    assertThat(provider.find(charge(payment))).isEqualTo(new Taken(payment));
    assertThat(fakeStripeServer.taken(ORDER)).isEqualTo(4500);
  }

  @Test
  void shouldRetryWhenStripeIsTooBusy() throws InterruptedException {
    fakeStripeServer.failNextCalls(FailureMode.TOO_BUSY, FailureMode.TOO_BUSY);

    assertThat(pay(FakeStripeCard.GOOD)).isInstanceOf(Authorised.class);
  }

  @Test
  void shouldReportACaptureWhenVoidingComesTooLate() throws InterruptedException {
    String payment = reserved();
    node().capture(charge(payment));

    assertThat(provider.giveUp(charge(payment))).isEqualTo(new Taken(payment));
  }

  @Test
  void shouldReturnPartsOnce() throws InterruptedException {
    Charge charge = charge(reserved());
    provider.capture(charge);

    PartRefund first = requireNonNull(provider.refundPart(charge, 1000, Set.of()));
    PartRefund lost = provider.refundPart(charge, 1000, Set.of());
    PartRefund second = requireNonNull(provider.refundPart(charge, 500, Set.of(first.refund())));

    assertThat(lost).isEqualTo(first).isEqualTo(new PartRefund(first.refund(), 1000, true));
    assertThat(second.refund()).isNotEqualTo(first.refund());
    assertThat(fakeStripeServer.taken(ORDER)).isEqualTo(3000);
  }

  @Test
  void shouldReportThatARefundIsUnderWay() throws InterruptedException {
    String payment = ((Authorised) pay(FakeStripeCard.REFUNDED_LATER)).payment();
    provider.capture(charge(payment));

    assertThat(provider.refund(charge(payment))).isEqualTo(new Taken(payment));

    assertThat(provider.refund(charge(payment))).isEqualTo(new Taken(payment));
    assertThat(provider.refund(charge(payment))).isInstanceOf(Returned.class);
  }

  @Test
  void shouldTakeTheSamePaymentOnEveryNodeAfterAFaultThatStripeRepeats()
      throws InterruptedException {
    fakeStripeServer.failNextCalls(FailureMode.FAULTY);
    assertThatThrownBy(() -> pay(FakeStripeCard.GOOD)).isInstanceOf(UnansweredException.class);

    String payment = reserved();

    Standing other =
        node().authorise(charge(""), new Card(fakeStripeServer.token(FakeStripeCard.GOOD)));
    assertThat(other).isEqualTo(new Authorised(payment));
    assertThat(fakeStripeServer.reserved(ORDER)).isEqualTo(4500);
  }

  @Test
  void shouldReturnAllAfterAFaultThatStripeRepeats() throws InterruptedException {
    Charge charge = charge(reserved());
    provider.capture(charge);
    fakeStripeServer.failNextCalls(FailureMode.FAULTY);
    assertThatThrownBy(() -> provider.refund(charge)).isInstanceOf(UnansweredException.class);

    assertThat(provider.refund(charge)).isInstanceOf(Returned.class);
    assertThat(fakeStripeServer.taken(ORDER)).isZero();
  }

  @Test
  void shouldReturnAPartAgainOnlyOnceItsRefundWouldShow() throws InterruptedException {
    Charge charge = charge(reserved());
    provider.capture(charge);
    StripeProvider later =
        new StripeProvider(
            settings(),
            new Scheduler(TimeSource.SYSTEM),
            new PaymentClock(TimeSource.SYSTEM, 1_000_000));
    fakeStripeServer.failNextCalls(FailureMode.FAULTY);

    for (StripeProvider node : List.of(provider, provider, later)) {
      assertThatThrownBy(() -> node.refundPart(charge, 1000, Set.of()))
          .isInstanceOf(UnansweredException.class);
    }

    assertThat(later.refundPart(charge, 1000, Set.of())).isNotNull();
    assertThat(fakeStripeServer.taken(ORDER)).isEqualTo(3500);
  }

  @Test
  void shouldNotSlowDownForALockedPayment() throws InterruptedException {
    StripeProvider node =
        new StripeProvider(
            settings(),
            new Scheduler(TimeSource.SYSTEM),
            new PaymentClock(TimeSource.SYSTEM, 1000));
    Duration pace = node.pace();

    for (int number = 0; number < 3; number++) {
      fakeStripeServer.failNextCalls(
          FailureMode.LOCKED, FailureMode.LOCKED, FailureMode.LOCKED, FailureMode.LOCKED);
      OrderName name = new OrderName("gala", "order-" + number);
      Charge charge = new Charge(name, Mode.LIVE, "id-" + number, "EUR", 4500, "", 60_000);
      assertThat(node.authorise(charge, new Card(fakeStripeServer.token(FakeStripeCard.GOOD))))
          .isInstanceOf(Authorised.class);
    }

    assertThat(node.pace()).isEqualTo(pace);
  }

  @Test
  void shouldRejectAtOnceOnceTheKeyWasRolled() throws InterruptedException {
    fakeStripeServer.rollSecretKey("sk_live_another");

    assertThatThrownBy(() -> pay(FakeStripeCard.GOOD))
        .isInstanceOf(NotDoneException.class)
        .hasMessageContaining("moved no money");

    assertThat(provider.refused()).isEqualTo(1);
  }

  @Test
  void shouldRefundNothingWithAKeyThatLacksThePermission() throws InterruptedException {
    String payment = reserved();
    provider.capture(charge(payment));
    fakeStripeServer.restrictKey(true);

    assertThatThrownBy(() -> provider.refund(charge(payment))).isInstanceOf(NotDoneException.class);

    fakeStripeServer.restrictKey(false);
    assertThat(provider.refund(charge(payment))).isInstanceOf(Returned.class);
  }

  @Test
  void shouldRejectAnAmountThatTheAccountDoesNotTakeAndDeclineNoCard() {
    fakeStripeServer.setMinAmount(5000);

    assertThatThrownBy(() -> pay(FakeStripeCard.GOOD)).isInstanceOf(NotDoneException.class);

    assertThat(provider.refused()).isEqualTo(1);
  }

  @Test
  void shouldReportAShopsOwnPaymentAsUnknownWithoutACall() throws InterruptedException {
    assertThat(provider.find(charge("charge-17"))).isEqualTo(new Unknown());
    assertThat(fakeStripeServer.calls()).isEmpty();
  }

  private void payWithForeignToken(String order) {
    Charge charge =
        new Charge(new OrderName("gala", order), Mode.LIVE, "id-" + order, "EUR", 4500, "", 60_000);
    assertThatThrownBy(() -> provider.authorise(charge, new Card("ctoken_foreign")))
        .isInstanceOf(NotDoneException.class)
        .hasMessageContaining("different accounts");
  }

  @Test
  void shouldCountKeysOfTwoAccountsFromTheThirdOrder() {
    List.of("A", "A", "A", "B").forEach(this::payWithForeignToken);
    assertThat(provider.refused()).isZero();

    payWithForeignToken("C");

    assertThat(provider.refused()).isEqualTo(1);
  }

  @Test
  void shouldNotCountInventedTokensOnceTheKeysHaveWorked() throws InterruptedException {
    reserved();

    List.of("A", "B", "C", "D").forEach(this::payWithForeignToken);

    assertThat(provider.refused()).isZero();
  }

  @Test
  void shouldAcceptAValidTokenAfterAnUnknownOne() throws InterruptedException {
    assertThatThrownBy(() -> provider.authorise(charge(""), new Card("ctoken_foreign")))
        .isInstanceOf(NotDoneException.class);

    assertThat(pay(FakeStripeCard.GOOD)).isInstanceOf(Authorised.class);
  }

  @Test
  void shouldReportADisputeUnderEitherErrorCode() throws InterruptedException {
    Charge charge = charge(((Authorised) pay(FakeStripeCard.DISPUTED)).payment());
    provider.capture(charge);

    assertThatThrownBy(() -> provider.refund(charge)).hasMessageContaining("disputing");
    assertThatThrownBy(() -> provider.refundPart(charge, 1000, Set.of()))
        .hasMessageContaining("disputing");
  }
}
