package io.seatkeeper.server.payment.processing;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.OrderCommand.CancelOrder;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.payment.Card;
import io.seatkeeper.server.payment.OrderName;
import io.seatkeeper.server.payment.PaymentProvider;
import io.seatkeeper.server.payment.PaymentSettings;
import io.seatkeeper.server.payment.Standing;
import io.seatkeeper.server.payment.Standing.AwaitsBuyer;
import io.seatkeeper.server.payment.stripe.StripeKeys;
import io.seatkeeper.server.payment.stripe.StripeProvider;
import io.seatkeeper.server.payment.stripe.StripeSettings;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.testbed.stripe.FakeStripeCard;
import io.seatkeeper.testbed.stripe.FakeStripeServer;
import io.seatkeeper.testbed.stripe.FakeStripeServer.Delivery;
import io.seatkeeper.testbed.stripe.FakeStripeServer.FailureMode;
import io.seatkeeper.testsupport.TestSeed;
import io.seatkeeper.testsupport.Until;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Purchases on a real engine, paid by way of Stripe's stand-in, while nodes die between any two
 * steps, answers are lost, buyers approve or decline, and orders end: all money ends in seats, or
 * is returned or due. Refunds come back, payments are ended in Stripe's Dashboard, and events come
 * twice, reversed or never.
 *
 * <p>{@code -Dseatkeeper.seed} chooses other purchases, {@code -Dseatkeeper.walks} how many.
 */
@Tag("integration")
class StripeWalkTest {
  private static final long SEED = TestSeed.first();
  private static final int WALKS = Integer.getInteger("seatkeeper.walks", 150);
  private static final int TOTAL = 5000;
  private static final List<FakeStripeCard> CARDS = List.of(FakeStripeCard.values());
  private static final List<Delivery> DELIVERIES = List.of(Delivery.values());
  private static final String SECRET = "whsec_standin";
  private static final StripeKeys KEYS = new StripeKeys("sk_test_a", "pk_test_b", List.of(SECRET));

  private final PaymentOrderFixture fixture = new PaymentOrderFixture();
  private SplittableRandom random = new SplittableRandom(SEED);
  private final List<OrderName> returned = new ArrayList<>();
  private FakeStripeServer fakeStripeServer;
  private volatile PaymentProvider provider;
  private PaymentProcessor node;
  private ProviderEventHandler handler;
  private String approval = "";

  @BeforeEach
  void start() throws IOException {
    fakeStripeServer = new FakeStripeServer(KEYS.secret());
    begin();
    fakeStripeServer.setWebhook(
        (signature, body) -> provider.hear(_ -> signature, body) == null ? 200 : 400, SECRET);
  }

  @AfterEach
  void stop() {
    end();
    fakeStripeServer.close();
  }

  /** Begins with a node that knows nothing of what others did. */
  private void begin() {
    StripeSettings settings =
        StripeSettings.of(KEYS)
            .withUrls(fakeStripeServer.url(), fakeStripeServer.url())
            .withRateLimit(100_000, Duration.ofMillis(20))
            .withEventPollInterval(Duration.ofMillis(50));
    PaymentSettings payments = StripeProvider.settings(settings, new Scheduler(TimeSource.SYSTEM));
    provider = Objects.requireNonNull(payments.providers().test());
    node = new PaymentProcessor(fixture, payments, TimeSource.SYSTEM);
    handler =
        new ProviderEventHandler(
            fixture, payments, node::reconcileLater, (_, _) -> {}, TimeSource.SYSTEM);
  }

  private void end() {
    handler.close();
    node.close();
  }

  @Test
  void shouldEndAllMoneyInSeatsOrReturnIt() throws InterruptedException {
    Map<OrderState, Integer> ends = new EnumMap<>(OrderState.class);
    for (int walk = 1; walk <= WALKS; walk++) {
      random = new SplittableRandom(SEED * 1_000_003 + walk);
      OrderName order = fixture.open(walk);
      int bookedBefore = fixture.booked();
      approval = "";
      for (int step = 0; step < 1 + random.nextInt(8); step++) {
        walk(order);
      }
      fakeStripeServer.clearFailures();
      fixture.pass(PaymentOrderFixture.MAX_MILLIS);

      String name = "purchase %d of -Dseatkeeper.seed=%d".formatted(walk, SEED);
      Until.holds(name + " comes to rest", () -> isAtRest(order));
      OrderState state = fixture.order(order).state();
      assertThat(fixture.booked() - bookedBefore).as(name).isEqualTo(state.isBooked() ? 1 : 0);
      if (state == OrderState.CAPTURED && random.nextInt(3) == 0) {
        fixture.submit(order, CancelOrder::new);
      }
      if (fixture.order(order).state() == OrderState.REFUND_DUE) {
        Until.holds(name + " is returned", () -> isReturned(order));
        returned.add(order);
      }
      ends.merge(state, 1, Integer::sum);
    }
    Until.holds("whatever came back is due", () -> returned.stream().allMatch(this::isOwned));
    assertThat(returned).anyMatch(order -> !fixture.order(order).ledger().reversals().isEmpty());
    assertThat(ends.keySet())
        .contains(OrderState.CAPTURED, OrderState.EXPIRED, OrderState.CANCELLED, OrderState.FAILED);
  }

  /** Some refunds take their time: one asks again. */
  private boolean isReturned(OrderName order) {
    try {
      node.refund(order);
    } catch (ProblemException e) {
      assertThat(e.problem().code()).isIn("REFUND_UNDER_WAY", "PAYMENT_DISPUTED");
      fakeStripeServer.closeDispute(order.reference(), true);
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
    return fixture.order(order).state() == OrderState.REFUNDED
        && fakeStripeServer.taken(order.reference()) == 0;
  }

  /** Whether the order says truly whose the money is. */
  private boolean isOwned(OrderName order) {
    return fixture.order(order).refundDue() == fakeStripeServer.taken(order.reference());
  }

  private void walk(OrderName order) throws InterruptedException {
    switch (random.nextInt(12)) {
      case 0 -> {
        end();
        begin();
      }
      case 1 -> fakeStripeServer.failNextCalls(FailureMode.BROKEN);
      case 2 -> fakeStripeServer.failNextCalls(FailureMode.CUT_LINE, FailureMode.CUT_LINE);
      case 3 -> fakeStripeServer.approve(approval, random.nextInt(4) > 0);
      case 4 -> node.reconcile(order);
      case 5 -> {
        if (random.nextInt(3) == 0) {
          fixture.submit(order, CancelOrder::new);
        }
      }
      case 6 -> fakeStripeServer.setDeliveryMode(DELIVERIES.get(random.nextInt(DELIVERIES.size())));
      case 7 -> {
        if (random.nextInt(3) == 0) {
          fakeStripeServer.cancel(order.reference());
        }
      }
      default -> pay(order);
    }
  }

  private void pay(OrderName order) {
    FakeStripeCard card = CARDS.get(random.nextInt(CARDS.size()));
    try {
      Standing standing = node.pay(order, new Card(fakeStripeServer.token(card))).join();
      approval = standing instanceof AwaitsBuyer(String secret) ? secret : approval;
    } catch (CompletionException | ProblemException e) {
      throw new AssertionError("a payment broke", e);
    }
  }

  /** Whether log and provider agree, as they do in the end, looked after again and again. */
  private boolean isAtRest(OrderName order) {
    try {
      node.reconcile(order);
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
    OrderState state = fixture.order(order).state();
    long taken = fakeStripeServer.taken(order.reference());
    boolean ended = state != OrderState.OPEN && state != OrderState.CONFIRMED;
    boolean owned = state == OrderState.CAPTURED || state == OrderState.REFUND_DUE;
    return ended
        && fakeStripeServer.reserved(order.reference()) == 0
        && taken == (owned ? TOTAL : 0);
  }
}
