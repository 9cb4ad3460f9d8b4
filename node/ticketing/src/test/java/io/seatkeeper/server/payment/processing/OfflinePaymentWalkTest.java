package io.seatkeeper.server.payment.processing;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.OrderCommand.CancelOrder;
import io.seatkeeper.core.command.OrderCommand.ConfirmOrder;
import io.seatkeeper.core.command.OrderCommand.RecordPayment;
import io.seatkeeper.core.command.OrderCommand.RecordRefund;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.PaymentRecorded;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.payment.Card;
import io.seatkeeper.server.payment.OrderName;
import io.seatkeeper.server.payment.PaymentSettings;
import io.seatkeeper.server.payment.Providers;
import io.seatkeeper.server.payment.Standing;
import io.seatkeeper.server.payment.method.OfflinePayment;
import io.seatkeeper.server.payment.method.OfflinePayment.Way;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.testsupport.TestSeed;
import io.seatkeeper.testsupport.Until;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Orders on a real engine that are paid by bank transfer, at the counter or at a till, by buyers
 * who may have begun with a card, while nodes die between any two steps, clerks press twice, orders
 * are cancelled, and time runs out: money that came ends in seats, or is due; nothing twice.
 *
 * <p>{@code -Dseatkeeper.seed} chooses other walks.
 */
@Tag("integration")
class OfflinePaymentWalkTest {
  private static final long SEED = TestSeed.first();
  private static final int WALKS = 2_000;
  private static final Set<OrderState> ENDS =
      Set.of(
          OrderState.CAPTURED,
          OrderState.VOIDED,
          OrderState.CANCELLED,
          OrderState.REFUND_DUE,
          OrderState.REFUNDED);
  private static final long TIME_TO_PAY = 7 * 24 * 3_600_000L;
  private static final Card CARD = new Card("4242424242424242");

  private final PaymentOrderFixture fixture = new PaymentOrderFixture();
  private final ErraticProvider provider = new ErraticProvider();
  private final PaymentProcessor payments =
      new PaymentProcessor(
          fixture,
          new PaymentSettings(
              new Providers(provider, null), 1, Duration.ofSeconds(10), Duration.ofSeconds(1)),
          TimeSource.SYSTEM);
  private SplittableRandom random = new SplittableRandom(SEED);

  /** Payments whose money somebody has in hand, by the references that the log was told. */
  private final Set<String> told = new HashSet<>();

  @Test
  void shouldEndAllMoneyInSeatsOrHaveItDue() throws InterruptedException {
    Map<OrderState, Integer> ends = new EnumMap<>(OrderState.class);
    try (UnpaidOrderExpiry expiry = ender()) {
      expiry.start(new Scheduler(TimeSource.SYSTEM));
      // Few walks end in a refund, so some seeds need more of them.
      for (int walk = 1; walk <= (ends.keySet().containsAll(ENDS) ? WALKS : 10 * WALKS); walk++) {
        random = new SplittableRandom(SEED * 1_000_003 + walk);
        provider.begin(random.split());
        told.clear();
        OrderName order = fixture.open(walk);
        int bookedBefore = fixture.booked();
        for (int step = 0; step < 2 + random.nextInt(6); step++) {
          walk(order);
        }
        provider.calmDown();
        fixture.pass(TIME_TO_PAY + 1);

        String name = "walk %d of -Dseatkeeper.seed=%d".formatted(walk, SEED);
        Until.holds(name + " comes to rest", () -> isAtRest(order));
        assertRight(name, fixture.order(order), fixture.booked() - bookedBefore);
        ends.merge(fixture.order(order).state(), 1, Integer::sum);
      }
    }
    assertThat(ends.keySet()).containsAll(ENDS);
  }

  private UnpaidOrderExpiry ender() {
    return new UnpaidOrderExpiry(
        new ShardRouter(List.of(fixture.shard())),
        fixture,
        Duration.ofMillis(1),
        TimeSource.SYSTEM);
  }

  private void walk(OrderName order) throws InterruptedException {
    switch (random.nextInt(12)) {
      case 0, 1, 2 -> choose(order, random.nextBoolean() ? Way.TRANSFER : Way.COUNTER);
      case 3 -> sell(order);
      case 4, 5 -> moneyComes(order);
      case 6 -> fixture.submit(order, CancelOrder::new);
      case 7 -> fixture.pass(TIME_TO_PAY + 1);
      case 8 -> payments.reconcile(order);
      case 9 -> giveBack(order);
      default -> payByCard(order);
    }
  }

  private void choose(OrderName order, Way way) throws InterruptedException {
    long until = fixture.order(order).openedWallMillis() + TIME_TO_PAY;
    String payment = OfflinePayment.dueBy(way, until, order.reference()).reference();
    fixture.submit(order, (event, name) -> new ConfirmOrder(event, name, payment));
    payments.reconcileWithProvider(order);
  }

  /** Sells at a till, whose node may die before the log has heard of the money. */
  private void sell(OrderName order) {
    String payment = new OfflinePayment(Way.CASH, "0k3x9a2b", order.reference()).reference();
    fixture.submit(order, (event, name) -> new ConfirmOrder(event, name, payment));
    if (fixture.order(order).payment().equals(payment)) {
      told.add(payment);
      if (random.nextBoolean()) {
        fixture.submit(order, (event, name) -> new RecordPayment(event, name, payment));
      }
    }
  }

  /** A clerk has seen the money on the account, and may press the button twice. */
  private void moneyComes(OrderName order) {
    OfflinePayment payment = OfflinePayment.of(fixture.order(order));
    if (payment == null || !payment.method().isDeferred()) {
      return;
    }
    for (int press = 0; press < 1 + random.nextInt(2); press++) {
      Outcome outcome =
          fixture.submit(
              order, (event, name) -> new RecordPayment(event, name, payment.reference(), true));
      assertThat(outcome).isInstanceOf(PaymentRecorded.class);
    }
    told.add(payment.reference());
  }

  private void giveBack(OrderName order) {
    if (OfflinePayment.of(fixture.order(order)) != null) {
      fixture.submit(order, (event, name) -> new RecordRefund(event, name, "cash/0k3x9a2b/1"));
    }
  }

  private void payByCard(OrderName order) {
    try {
      payments.pay(order, CARD).join();
    } catch (CompletionException | ProblemException e) {
      throw new AssertionError("a payment broke", e);
    }
  }

  private boolean isAtRest(OrderName order) {
    try {
      payments.reconcile(order);
      payments.reconcileWithProvider(order);
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
    OrderView now = fixture.order(order);
    boolean ended = now.state() != OrderState.OPEN && now.state() != OrderState.CONFIRMED;
    boolean late = told.contains(now.payment()) && now.state() == OrderState.CANCELLED;
    return ended && !late && (OfflinePayment.of(now) == null || !hasCardMoney(order));
  }

  /** Whether the card's provider still has money of an order that the venue was paid for. */
  private boolean hasCardMoney(OrderName order) {
    return switch (provider.standing(order)) {
      case Standing.Authorised _, Standing.Taken _, Standing.AwaitsBuyer _, Standing.Pending _ ->
          true;
      default -> false;
    };
  }

  private void assertRight(String name, OrderView order, int booked) {
    assertThat(booked).as(name).isEqualTo(order.state().isBooked() ? 1 : 0);
    if (OfflinePayment.of(order) != null) {
      boolean known =
          order.state() == OrderState.CAPTURED
              || order.state() == OrderState.REFUND_DUE
              || order.state() == OrderState.REFUNDED;
      assertThat(known).as(name + " " + order).isEqualTo(told.contains(order.payment()));
      assertThat(order.ledger().duplicatePayments()).as(name).isEmpty();
    }
  }
}
