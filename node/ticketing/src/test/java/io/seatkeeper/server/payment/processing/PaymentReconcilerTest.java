package io.seatkeeper.server.payment.processing;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.OrderCommand.ConfirmOrder;
import io.seatkeeper.core.command.OrderCommand.ProlongOrder;
import io.seatkeeper.core.command.OrderCommand.RecordPayment;
import io.seatkeeper.core.command.OrderCommand.RecordPaymentAttempt;
import io.seatkeeper.core.outcome.Change.EventChanged;
import io.seatkeeper.core.outcome.Change.EventFact;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.replication.time.AdjustableTime;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.payment.OrderName;
import io.seatkeeper.server.payment.PaymentSettings;
import io.seatkeeper.server.payment.Providers;
import io.seatkeeper.server.payment.Standing;
import io.seatkeeper.server.payment.Standing.Pending;
import io.seatkeeper.server.payment.Standing.Taken;
import io.seatkeeper.server.payment.Standing.Unknown;
import io.seatkeeper.server.payment.UnansweredException;
import io.seatkeeper.server.payment.processing.ReconciliationSchedule.Urgency;
import io.seatkeeper.testsupport.Until;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Payments that nobody drives any more, on a real engine whose shard this node leads. */
class PaymentReconcilerTest {
  private static final Standing UNKNOWN = new Unknown();

  private final PaymentOrderFixture fixture = new PaymentOrderFixture();
  private final ScriptedProvider provider = new ScriptedProvider(_ -> UNKNOWN);
  private final AdjustableTime time = new AdjustableTime();

  @AutoClose
  private final PaymentProcessor payments =
      new PaymentProcessor(
          fixture,
          new PaymentSettings(
              new Providers(provider, null), 1, Duration.ofMinutes(1), Duration.ofSeconds(1)),
          TimeSource.SYSTEM);

  /** The schedule of a node that has just become the leader. */
  private ReconciliationSchedule refreshedSchedule() {
    var schedule = new ReconciliationSchedule(fixture.shard(), Duration.ofSeconds(5), time);
    schedule.refresh();
    return schedule;
  }

  private PaymentReconciler settler(Duration settleAfter) {
    PaymentReconciler paymentReconciler =
        new PaymentReconciler(
            new ShardRouter(List.of(fixture.shard())), payments, settleAfter, TimeSource.SYSTEM);
    paymentReconciler.start(new Scheduler(TimeSource.SYSTEM));
    return paymentReconciler;
  }

  private OrderName confirmed(long number) {
    OrderName order = fixture.open(number);
    fixture.submit(order, (event, name) -> new ConfirmOrder(event, name, "paid-" + number));
    return order;
  }

  private OrderName expired(int... events) {
    OrderName order = fixture.open(1, events);
    fixture.pass(PaymentOrderFixture.PAY_MILLIS + 1);
    return order;
  }

  private static Standing silence() {
    throw new UnansweredException("Nobody hears it.");
  }

  @Test
  void shouldContinueWithOtherOrdersWhileOneProviderCallHangs() {
    OrderName slow = confirmed(1);
    List<OrderName> others = new ArrayList<>();
    for (int number = 2; number <= 130; number++) {
      others.add(confirmed(number));
    }
    CompletableFuture<Standing> thinking = new CompletableFuture<>();
    provider.answer(
        charge -> charge.name().equals(slow) ? thinking.join() : new Taken(charge.payment()));

    try (PaymentReconciler _ = settler(Duration.ofMillis(10))) {
      Until.holds(
          "the others are captured",
          () ->
              others.stream().allMatch(name -> fixture.order(name).state() == OrderState.CAPTURED));
    } finally {
      thinking.complete(UNKNOWN);
    }
  }

  @Test
  void shouldNotCountChecksWithoutAResponse() {
    OrderName order = expired(fixture.firstEvent());
    provider.answer(_ -> silence());

    try (PaymentReconciler _ = settler(Duration.ofMillis(1))) {
      Until.holds("it is asked again and again", () -> provider.asked().size() > 15);
      provider.answer(_ -> new Taken("late"));

      Until.holds("it is known", () -> fixture.order(order).state() == OrderState.REFUND_DUE);
    }
  }

  @Test
  void shouldNotPutAPaymentOffWhenGroupsMoveIn() {
    confirmed(1);
    ReconciliationSchedule schedule =
        new ReconciliationSchedule(fixture.shard(), Duration.ofMillis(300), TimeSource.SYSTEM);
    EventChanged moved = new EventChanged(fixture.firstEvent(), 1, EventFact.MOVED_HERE, "show");

    Until.holds(
        "it is due",
        () -> {
          schedule.onEntry(1, 1, 1, List.of(moved));
          schedule.refresh();
          return schedule.pollDue(Urgency.CONFIRMED) != null;
        });
  }

  @Test
  void shouldReconcileAnOrderWhoseFirstEventIsPurged() {
    int second = fixture.createEvent("show.second");
    OrderName order = expired(fixture.firstEvent(), second);

    try (PaymentReconciler _ = settler(Duration.ofMillis(10))) {
      Until.holds("it is asked about", () -> isAskedAbout(order));
      fixture.forgetFirstEvent();

      OrderName left = new OrderName("show.second", order.reference());
      Until.holds("it is asked about by what is left", () -> isAskedAbout(left));
    }
  }

  @Test
  void shouldResumeTheAttemptOfAnOrderThatWasPaidAnotherWay() {
    OrderName order = confirmed(1);
    fixture.submit(order, (event, name) -> new RecordPaymentAttempt(event, name, "other", "ideal"));
    fixture.submit(order, (event, name) -> new RecordPayment(event, name, "paid-1"));
    provider.answer(_ -> new Taken("other"));

    try (PaymentReconciler _ = settler(Duration.ofMillis(1))) {
      Until.holds(
          "its pending refund is checked again",
          () ->
              Collections.frequency(provider.asked(), new ScriptedProvider.Asked("refund", order))
                  > 1);
    }

    assertThat(payments.duplicateRefunds()).isEqualTo(1);
  }

  @Test
  void shouldWatchAnAttemptThatWasRecordedAfterTheLastCheckOfItsOrder() {
    OrderName order = confirmed(1);
    ReconciliationSchedule schedule = refreshedSchedule();
    time.advance(Duration.ofSeconds(5));
    schedule.reschedule(
        Objects.requireNonNull(schedule.pollDue(Urgency.CONFIRMED)),
        PaymentProcessor.ReconcileResult.NO_PAYMENT);

    fixture.submit(order, (event, name) -> new RecordPaymentAttempt(event, name, "other", "ideal"));
    fixture.submit(order, (event, name) -> new RecordPayment(event, name, "paid-1"));
    schedule.refresh();
    time.advance(Duration.ofSeconds(5));

    assertThat(schedule.orderNameOf(Objects.requireNonNull(schedule.pollDue(Urgency.ENDED))))
        .isEqualTo(order);
  }

  @Test
  void shouldKeepAnOrderForAsLongAsItIsOnHold() throws InterruptedException {
    OrderName order = expired(fixture.firstEvent());
    fixture.setOnHold(true);
    ReconciliationSchedule schedule = refreshedSchedule();

    for (int hour = 0; hour < 200; hour++) {
      time.advance(Duration.ofHours(1));
      schedule.reschedule(
          Objects.requireNonNull(schedule.pollDue(Urgency.ENDED)), payments.reconcile(order));
    }

    assertThat(schedule.pendingCount()).isEqualTo(1);
  }

  @Test
  void shouldDropAnOrderThatItsOwnAttemptHasPaid() {
    OrderName order = confirmed(1);
    ReconciliationSchedule schedule = refreshedSchedule();

    fixture.submit(
        order, (event, name) -> new RecordPaymentAttempt(event, name, "paid-1", "ideal"));
    fixture.submit(order, (event, name) -> new RecordPayment(event, name, "paid-1"));
    schedule.refresh();

    assertThat(schedule.pendingCount()).isZero();
  }

  @Test
  void shouldCheckAnExtendedOrderJustBeforeItExpiresAfterALeaderChange() {
    OrderName order = fixture.openFor(30_000, 1, fixture.firstEvent());
    long payBy = fixture.order(order).payByLogMillis() + 10_000;
    fixture.submit(order, (event, name) -> new ProlongOrder(event, name, payBy));

    assertCheckedWithin35Seconds();
  }

  @Test
  void shouldCheckAnAttemptJustBeforeItsOrderExpires() {
    OrderName order = fixture.openFor(40_000, 1, fixture.firstEvent());
    fixture.submit(order, (event, name) -> new RecordPaymentAttempt(event, name, "bank", "ideal"));

    assertCheckedWithin35Seconds();
  }

  @Test
  void shouldMakeOneFinalCheckAfterALeaderChangeWhileOthersAreOverdue() {
    OrderName order = fixture.openFor(40_000, 1, fixture.firstEvent());
    fixture.submit(order, (event, name) -> new RecordPaymentAttempt(event, name, "bank", "ideal"));
    fixture.openFor(40_000, 2, fixture.firstEvent());
    ReconciliationSchedule schedule = refreshedSchedule();
    assertThat(schedule.pollDue(Urgency.EXPIRING)).isNull();

    time.advance(Duration.ofSeconds(35));

    assertThat(schedule.orderNameOf(Objects.requireNonNull(schedule.pollDue(Urgency.EXPIRING))))
        .isEqualTo(order);
    assertThat(schedule.pollDue(Urgency.EXPIRING)).isNull();
  }

  @Test
  void shouldMakeAFinalCheckOfAnAttemptThatBeganUnderThisLeader() {
    ReconciliationSchedule schedule = refreshedSchedule();
    OrderName order = fixture.openFor(200_000, 1, fixture.firstEvent());
    fixture.submit(order, (event, name) -> new RecordPaymentAttempt(event, name, "bank", "ideal"));
    schedule.refresh();

    time.advance(Duration.ofSeconds(195));

    assertThat(schedule.pollDue(Urgency.EXPIRING)).isNotNull();
  }

  @Test
  void shouldMoveTheFinalCheckWhenAnOrderIsExtended() {
    OrderName order = fixture.openFor(40_000, 1, fixture.firstEvent());
    fixture.submit(order, (event, name) -> new RecordPaymentAttempt(event, name, "bank", "ideal"));
    ReconciliationSchedule schedule = refreshedSchedule();
    long payBy = fixture.order(order).payByLogMillis() + 50_000;
    fixture.submit(order, (event, name) -> new ProlongOrder(event, name, payBy));
    schedule.refresh();

    time.advance(Duration.ofSeconds(40));
    assertThat(schedule.pollDue(Urgency.EXPIRING)).isNull();
    time.advance(Duration.ofSeconds(45));
    assertThat(schedule.pollDue(Urgency.EXPIRING)).isNotNull();
  }

  /** The backoff alone would put the second check at 45 seconds. */
  private void assertCheckedWithin35Seconds() {
    ReconciliationSchedule schedule = refreshedSchedule();
    time.advance(Duration.ofSeconds(15));
    fixture.pass(15_000);
    schedule.reschedule(
        Objects.requireNonNull(schedule.pollDue(Urgency.OPEN)),
        PaymentProcessor.ReconcileResult.RECONCILED);

    time.advance(Duration.ofSeconds(20));

    assertThat(schedule.pollDue(Urgency.EXPIRING)).isNotNull();
    assertThat(schedule.pollDue(Urgency.EXPIRING)).isNull();
  }

  private boolean isAskedAbout(OrderName order) {
    return provider.asked().contains(new ScriptedProvider.Asked("find", order));
  }

  @Test
  void shouldCheckAgainWhenTheCheckAfterANotificationFails() {
    OrderName order = expired(fixture.firstEvent());
    provider.answer(_ -> silence());

    provider.tell(order);
    Until.holds("it is asked about", () -> isAskedAbout(order));
    provider.answer(_ -> new Taken("late"));

    Until.holds("it is known", () -> fixture.order(order).state() == OrderState.REFUND_DUE);
  }

  @Test
  void shouldCheckAgainWhenANotificationArrivesDuringACheck() {
    OrderName order = expired(fixture.firstEvent());
    CompletableFuture<Standing> thinking = new CompletableFuture<>();
    provider.answer(_ -> thinking.join());

    provider.tell(order);
    Until.holds("it is asked about", () -> isAskedAbout(order));
    provider.answer(_ -> new Taken("late"));
    provider.tell(order);
    thinking.complete(new Pending());

    Until.holds("it is known", () -> fixture.order(order).state() == OrderState.REFUND_DUE);
  }
}
