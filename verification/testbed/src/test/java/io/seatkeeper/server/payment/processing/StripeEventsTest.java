package io.seatkeeper.server.payment.processing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.seatkeeper.core.command.OrderCommand.CancelOrder;
import io.seatkeeper.core.command.OrderCommand.ConfirmOrder;
import io.seatkeeper.core.command.OrderCommand.CorrectOrder;
import io.seatkeeper.core.command.OrderCommand.RecordPayment;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.payment.Card;
import io.seatkeeper.server.payment.Dispute;
import io.seatkeeper.server.payment.OrderName;
import io.seatkeeper.server.payment.PaymentProvider;
import io.seatkeeper.server.payment.PaymentSettings;
import io.seatkeeper.server.payment.Standing;
import io.seatkeeper.server.payment.Standing.AwaitsBuyer;
import io.seatkeeper.server.payment.method.PaymentMethod;
import io.seatkeeper.server.payment.stripe.StripeKeys;
import io.seatkeeper.server.payment.stripe.StripeProvider;
import io.seatkeeper.server.payment.stripe.StripeSettings;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.testbed.stripe.FakeStripeCard;
import io.seatkeeper.testbed.stripe.FakeStripeServer;
import io.seatkeeper.testbed.stripe.FakeStripeServer.Delivery;
import io.seatkeeper.testsupport.Until;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What Stripe says later: by its webhook, or when a node reads what it missed. */
@Tag("integration")
class StripeEventsTest {
  private static final String SECRET = "whsec_standin";
  private static final StripeKeys KEYS =
      new StripeKeys("sk_test_a", "pk_test_b", List.of("whsec_other", SECRET));
  private static final Duration NEVER = Duration.ofDays(1);

  private final PaymentOrderFixture fixture = new PaymentOrderFixture();
  private final Map<String, Dispute> disputes = new ConcurrentHashMap<>();
  private FakeStripeServer fakeStripeServer;
  private Node node;

  @BeforeEach
  void start() throws IOException {
    fakeStripeServer = new FakeStripeServer(KEYS.secret());
    node = new Node(NEVER);
    fakeStripeServer.setWebhook((signature, body) -> node.hear(signature, body), SECRET);
  }

  @AfterEach
  void stop() {
    node.close();
    fakeStripeServer.close();
  }

  /** A node that knows nothing of what others did, and looks for nothing but events. */
  private final class Node implements AutoCloseable {
    private final PaymentProvider provider;
    private final PaymentProcessor payments;
    private final ProviderEventHandler handler;

    private Node(Duration eventsEvery) {
      PaymentSettings settings =
          StripeProvider.settings(
              StripeSettings.of(KEYS)
                  .withUrls(fakeStripeServer.url(), fakeStripeServer.url())
                  .withRateLimit(100_000, NEVER)
                  .withEventPollInterval(eventsEvery),
              new Scheduler(TimeSource.SYSTEM));
      provider = Objects.requireNonNull(settings.providers().test());
      payments = new PaymentProcessor(fixture, settings, TimeSource.SYSTEM);
      handler =
          new ProviderEventHandler(
              fixture,
              settings,
              payments::reconcileLater,
              (order, dispute) -> disputes.put(order.reference(), dispute),
              TimeSource.SYSTEM);
    }

    private int hear(String signature, byte[] body) {
      String fault =
          provider.hear(name -> name.equals("stripe-signature") ? signature : null, body);
      return fault == null ? 200 : 400;
    }

    private Standing pay(OrderName order, FakeStripeCard card) {
      return payments.pay(order, new Card(fakeStripeServer.token(card))).join();
    }

    @Override
    public void close() {
      handler.close();
      payments.close();
    }
  }

  private OrderView paid(OrderName order, FakeStripeCard card) {
    node.pay(order, card);
    assertThat(fixture.order(order).state()).isEqualTo(OrderState.CAPTURED);
    return fixture.order(order);
  }

  private void refund(OrderName order) throws InterruptedException {
    fixture.submit(order, CancelOrder::new);
    node.payments.refund(order);
    assertThat(fixture.order(order).state()).isEqualTo(OrderState.REFUNDED);
  }

  private OrderState state(OrderName order) {
    return fixture.order(order).state();
  }

  @Test
  void shouldBookAPaymentApprovedAfterTheBuyerLeftThePage() {
    OrderName order = fixture.open(1);
    AwaitsBuyer asked = (AwaitsBuyer) node.pay(order, FakeStripeCard.APPROVED);

    fakeStripeServer.approve(asked.secret(), true);

    Until.holds("the places are booked and paid", () -> state(order) == OrderState.CAPTURED);
  }

  private AwaitsBuyer redirect(OrderName order) {
    Card token = new Card(fakeStripeServer.token("ideal", List.of("ideal"), FakeStripeCard.GOOD));
    return (AwaitsBuyer)
        node.payments.pay(order, token, List.of(PaymentMethod.IDEAL), "", null).join();
  }

  @Test
  void shouldCompleteARedirectWithOneRead() {
    OrderName order = fixture.open(1);

    fakeStripeServer.approve(redirect(order).secret(), true);

    Until.holds("the places are booked and paid", () -> state(order) == OrderState.CAPTURED);
    assertThat(fakeStripeServer.calls())
        .filteredOn(call -> call.startsWith("GET /v1/payment_intents/pi_"))
        .hasSize(1);
  }

  @Test
  void shouldNotTrustASignedSuccessWithoutARead() {
    OrderName order = fixture.open(1);
    String payment = redirect(order).secret().split("_secret", -1)[0];
    byte[] event =
        """
        {"type":"payment_intent.succeeded","data":{"object":{"id":"%s","status":"succeeded",
         "metadata":{"seatkeeper_event":"%s","seatkeeper_order":"%s"}}}}\
        """
            .formatted(payment, order.event(), order.reference())
            .getBytes(UTF_8);

    node.hear(fakeStripeServer.signature(SECRET, event), event);

    Until.holds(
        "the payment is read",
        () -> fakeStripeServer.calls().contains("GET /v1/payment_intents/" + payment));
    assertThat(state(order)).isEqualTo(OrderState.OPEN);
  }

  @Test
  void shouldFreePlacesWhoseReservationEndedElsewhere() throws InterruptedException {
    OrderName order = fixture.open(1);
    AwaitsBuyer asked = (AwaitsBuyer) node.pay(order, FakeStripeCard.APPROVED);

    fakeStripeServer.cancel(order.reference());

    Until.holds("the order fails", () -> state(order) == OrderState.FAILED);
    assertThat(fakeStripeServer.approve(asked.secret(), true)).isFalse();
  }

  @Test
  void shouldNotCallStripeWhenEventsOnlyRepeatTheOrderState() throws InterruptedException {
    fakeStripeServer.setDeliveryMode(Delivery.TWICE);
    paid(fixture.open(1), FakeStripeCard.GOOD);
    fakeStripeServer.setDeliveryMode(Delivery.HELD);
    paid(fixture.open(2), FakeStripeCard.GOOD);
    node.close();
    node = new Node(NEVER);
    List<String> before = fakeStripeServer.calls();
    // Reversed, and to a node that did not take part.
    fakeStripeServer.setDeliveryMode(Delivery.ONCE);

    OrderName last = fixture.open(3);
    AwaitsBuyer asked = (AwaitsBuyer) node.pay(last, FakeStripeCard.APPROVED);
    fakeStripeServer.approve(asked.secret(), true);
    Until.holds("later events were followed up", () -> state(last) == OrderState.CAPTURED);

    String paid =
        "/v1/payment_intents/" + fixture.order(new OrderName("show", "order-2")).payment();
    assertThat(fakeStripeServer.calls().subList(before.size(), fakeStripeServer.calls().size()))
        .noneMatch(call -> call.endsWith(paid));
  }

  @Test
  void shouldRefundAReservationThatWasPaidByCard() throws InterruptedException {
    OrderName order = fixture.open(1);
    fixture.submit(
        order, (event, name) -> new ConfirmOrder(event, name, "transfer/4000000000/" + name));

    assertThat(paid(order, FakeStripeCard.GOOD).payment()).startsWith("pi_");
    refund(order);

    assertThat(fixture.order(order).refunded()).isEqualTo(5000);
  }

  @Test
  void shouldOweAFailedRefundAgain() throws InterruptedException {
    OrderName order = fixture.open(1);
    paid(order, FakeStripeCard.GOOD);
    refund(order);
    String first = fixture.order(order).refund();

    fakeStripeServer.failRefunds(order.reference());

    Until.holds("the money is due", () -> state(order) == OrderState.REFUND_DUE);
    assertThat(fixture.order(order).ledger().reversals()).containsExactly(first);
    assertThat(fixture.order(order).refundDue()).isEqualTo(5000);
  }

  @Test
  void shouldRetryARefundOnRequest() throws InterruptedException {
    OrderName order = fixture.open(1);
    paid(order, FakeStripeCard.GOOD);
    refund(order);
    fakeStripeServer.failRefunds(order.reference());
    Until.holds("the money is due", () -> state(order) == OrderState.REFUND_DUE);

    node.payments.refund(order);

    assertThat(state(order)).isEqualTo(OrderState.REFUNDED);
    assertThat(fakeStripeServer.taken(order.reference())).isZero();
  }

  @Test
  void shouldPollForChangesThatNoWebhookDelivered() throws InterruptedException {
    OrderName order = fixture.open(1);
    paid(order, FakeStripeCard.GOOD);
    refund(order);
    fakeStripeServer.setDeliveryMode(Delivery.NEVER);
    fakeStripeServer.failRefunds(order.reference());
    OrderName approved = fixture.open(2);
    AwaitsBuyer asked = (AwaitsBuyer) node.pay(approved, FakeStripeCard.APPROVED);
    fakeStripeServer.approve(asked.secret(), true);

    try (Node other = new Node(NEVER)) {
      Until.holds("the money is due", () -> state(order) == OrderState.REFUND_DUE);
      Until.holds("the places are booked", () -> state(approved) == OrderState.CAPTURED);
      assertThat(other.payments.inFlightCount()).isZero();
    }
  }

  @Test
  void shouldNoteARefundThatWasUnderWay() throws InterruptedException {
    OrderName order = fixture.open(1);
    paid(order, FakeStripeCard.REFUNDED_LATER);
    fixture.submit(order, CancelOrder::new);
    try {
      node.payments.refund(order);
    } catch (ProblemException e) {
      assertThat(e.problem().code()).isEqualTo("REFUND_UNDER_WAY");
    }

    fakeStripeServer.settleRefunds(order.reference());

    Until.holds("the order knows of it", () -> state(order) == OrderState.REFUNDED);
  }

  @Test
  void shouldRefundOnlyTheRestAfterAPartialRefund() throws InterruptedException {
    OrderName order = fixture.open(1);
    paid(order, FakeStripeCard.GOOD);
    fakeStripeServer.refund(order.reference(), 1500);
    fixture.submit(order, CancelOrder::new);

    node.payments.refund(order);

    assertThat(state(order)).isEqualTo(OrderState.REFUNDED);
    assertThat(fakeStripeServer.taken(order.reference())).isZero();
  }

  @Test
  void shouldKeepThePlacesUntilADisputeIsLost() {
    OrderName order = fixture.open(1);
    paid(order, FakeStripeCard.DISPUTED);

    Until.holds("the organiser is told", () -> disputes.containsKey(order.reference()));
    Dispute open = Objects.requireNonNull(disputes.get(order.reference()));
    assertThat(open.state()).isEqualTo(Dispute.State.OPEN);
    assertThat(open.amount()).isEqualTo(5000);
    assertThat(open.answerByMillis()).isNotNull();
    assertThat(state(order)).isEqualTo(OrderState.CAPTURED);

    fakeStripeServer.closeDispute(order.reference(), false);

    Until.holds(
        "it is lost",
        () ->
            Objects.requireNonNull(disputes.get(order.reference())).state() == Dispute.State.LOST);
    assertThat(state(order)).isEqualTo(OrderState.REFUNDED);
  }

  @Test
  void shouldCancelAnOrderThatIsRefundedInTheDashboard() {
    OrderName order = fixture.open(1);
    paid(order, FakeStripeCard.GOOD);
    fakeStripeServer.setDeliveryMode(Delivery.TWICE);

    fakeStripeServer.refund(order.reference(), 1500);
    fakeStripeServer.refund(order.reference(), 3500);

    Until.holds("the order has ended", () -> state(order) == OrderState.REFUNDED);
    assertThat(fixture.order(order).refunded()).isEqualTo(5000);
  }

  @Test
  void shouldExplainWhyADisputedPaymentCannotBeRefunded() {
    OrderName order = fixture.open(1);
    paid(order, FakeStripeCard.DISPUTED);
    fixture.submit(order, CancelOrder::new);

    assertThatThrownBy(() -> node.payments.refund(order))
        .isInstanceOf(ProblemException.class)
        .hasMessageContaining("bank is disputing this payment");
  }

  @Test
  void shouldAcceptOnlySignedEvents() {
    byte[] event = "{\"id\":\"evt_1\",\"type\":\"something.new\",\"data\":null}".getBytes(UTF_8);

    assertThat(node.hear("t=1,v1=00", event)).isEqualTo(400);
    assertThat(node.hear(fakeStripeServer.signature(SECRET, event), event)).isEqualTo(200);
    assertThat(node.hear(fakeStripeServer.signature(SECRET, new byte[] {1}), new byte[] {1}))
        .isEqualTo(200);
  }

  @Test
  void shouldGiveMoreTimeOnceForAnApproval() {
    OrderName order = fixture.open(1);
    long before = fixture.order(order).payByLogMillis();

    node.pay(order, FakeStripeCard.APPROVED);
    long after = fixture.order(order).payByLogMillis();
    node.pay(order, FakeStripeCard.GOOD);

    assertThat(after)
        .isEqualTo(
            before - PaymentOrderFixture.PAY_MILLIS + PaymentApprovalOrderExtender.MAX_MILLIS);
    assertThat(fixture.order(order).payByLogMillis()).isEqualTo(after);
  }

  @Test
  void shouldNotifyBuyersWhenTheKeyWasRolledAndKeepTheirPlaces() {
    OrderName order = fixture.open(1);
    fakeStripeServer.rollSecretKey("sk_test_another");

    assertThat(node.payments.pay(order, new Card(fakeStripeServer.token(FakeStripeCard.GOOD))))
        .failsWithin(Duration.ofSeconds(60))
        .withThrowableThat()
        .withRootCauseInstanceOf(ProblemException.class)
        .withMessageContaining("rejects this shop's requests");
    assertThat(state(order)).isEqualTo(OrderState.OPEN);
    assertThat(node.payments.rejectedCalls()).isPositive();

    fakeStripeServer.rollSecretKey(KEYS.secret());
    node.pay(order, FakeStripeCard.GOOD);
    assertThat(state(order)).isEqualTo(OrderState.CAPTURED);
  }

  @Test
  void shouldBeginNoPaymentInTheLastSeconds() {
    OrderName order = fixture.open(1);
    fixture.pass(PaymentOrderFixture.PAY_MILLIS - 5_000);

    assertThat(node.payments.pay(order, new Card(fakeStripeServer.token(FakeStripeCard.GOOD))))
        .failsWithin(Duration.ofSeconds(60))
        .withThrowableThat()
        .withRootCauseInstanceOf(ProblemException.class)
        .withMessageContaining("too soon for a payment");
    assertThat(fakeStripeServer.reserved(order.reference())).isZero();
    assertThat(state(order)).isEqualTo(OrderState.OPEN);
  }

  @Test
  void shouldRecordOverlappingPartialRefundsWithoutAWebhook() {
    fakeStripeServer.setDeliveryMode(Delivery.NEVER);
    OrderName order = fixture.open(1);
    paid(order, FakeStripeCard.REFUNDED_LATER);
    for (int before : List.of(0, 1)) {
      fixture.submit(
          order,
          (event, name) -> new CorrectOrder(event, name, before, List.of(), List.of(), 0, 1000));
      assertThatThrownBy(() -> node.payments.refund(order))
          .hasMessageContaining("not completed the refund");
    }
    assertThat(fakeStripeServer.taken(order.reference())).isEqualTo(3000);

    fakeStripeServer.settleRefunds(order.reference());

    try (Node _ = new Node(NEVER)) {
      Until.holds("both are recorded", () -> fixture.order(order).refunded() == 2000);
    }
  }

  @Test
  void shouldReportThatStripeRejectsARefund() {
    OrderName order = fixture.open(1);
    fixture.submit(order, CancelOrder::new);
    fixture.submit(order, (event, name) -> new RecordPayment(event, name, "pi_ofAnotherAccount"));

    assertThatThrownBy(() -> node.payments.refund(order))
        .hasMessageContaining("rejected the refund (resource_missing");
    assertThat(node.payments.unansweredCalls()).isZero();
  }
}
