package io.seatkeeper.server.payment.processing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.seatkeeper.core.command.OrderCommand.CancelOrder;
import io.seatkeeper.core.command.OrderCommand.ConfirmOrder;
import io.seatkeeper.core.command.OrderCommand.FailOrder;
import io.seatkeeper.core.command.OrderCommand.RecordPayment;
import io.seatkeeper.core.command.OrderCommand.VoidOrder;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.payment.Card;
import io.seatkeeper.server.payment.OrderName;
import io.seatkeeper.server.payment.PaymentSettings;
import io.seatkeeper.server.payment.Providers;
import io.seatkeeper.server.payment.Standing;
import io.seatkeeper.server.payment.Standing.Authorised;
import io.seatkeeper.server.payment.Standing.AwaitsBuyer;
import io.seatkeeper.server.payment.Standing.Pending;
import io.seatkeeper.server.payment.Standing.Returned;
import io.seatkeeper.server.payment.Standing.Taken;
import io.seatkeeper.server.payment.Standing.Unknown;
import io.seatkeeper.server.payment.UnansweredException;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.testsupport.TestSeed;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

/**
 * Payments on a real engine, through an erratic provider, with cancellations, declines, other
 * payments, the end of time and lost answers in between: whatever happens, no money is silent.
 *
 * <p>{@code -Dseatkeeper.seed} chooses other walks.
 */
class PaymentWalkTest {
  private static final long SEED = TestSeed.first();
  private static final int WALKS = 3_000;
  private static final Card CARD = new Card("4242424242424242");

  private final PaymentOrderFixture fixture = new PaymentOrderFixture();
  private final ErraticProvider provider = new ErraticProvider();
  private SplittableRandom random = new SplittableRandom(SEED);
  private boolean erratic;
  private int elsewhere;

  /** The log as a node sees that may die between its steps, while others ask too. */
  private final PaymentOrderAccess steps =
      new PaymentOrderAccess() {
        @Override
        public OrderContext find(OrderName order) {
          return fixture.find(order);
        }

        @Override
        public OrderContext findLatest(OrderName order) {
          return fixture.findLatest(order);
        }

        @Override
        public Outcome submit(OrderName order, Step step) {
          meanwhile(order);
          Outcome outcome = fixture.submit(order, step);
          if (erratic && random.nextInt(8) == 0) {
            throw new UnansweredException("The node has died.");
          }
          return outcome;
        }
      };

  private final PaymentProcessor payments =
      new PaymentProcessor(
          steps,
          new PaymentSettings(
              new Providers(provider, null), 1, Duration.ofSeconds(10), Duration.ofSeconds(1)),
          TimeSource.SYSTEM);

  @Test
  void shouldEndEveryPaymentInSeatsOrInMoneyThatIsToBeReturned() throws InterruptedException {
    Map<OrderState, Integer> ends = new EnumMap<>(OrderState.class);
    for (int walk = 1; walk <= WALKS; walk++) {
      random = new SplittableRandom(SEED * 1_000_003 + walk);
      provider.begin(random.split());
      OrderName order = fixture.open(walk);
      int bookedBefore = fixture.booked();

      erratic = true;
      for (int step = 0; step < 1 + random.nextInt(8); step++) {
        walk(order);
      }
      erratic = false;
      provider.calmDown();
      fixture.pass(PaymentOrderFixture.MAX_MILLIS);
      payments.reconcile(order);

      String fault = fault(order, fixture.booked() - bookedBefore);
      assertThat(fault).as("walk %d of -Dseatkeeper.seed=%d", walk, SEED).isEmpty();
      ends.merge(fixture.order(order).state(), 1, Integer::sum);
      assertReturned(order);
    }

    assertThat(elsewhere).isPositive();
    assertThat(ends.keySet())
        .contains(
            OrderState.CAPTURED,
            OrderState.FAILED,
            OrderState.EXPIRED,
            OrderState.CANCELLED,
            OrderState.VOIDED,
            OrderState.REFUND_DUE);
  }

  private void walk(OrderName order) throws InterruptedException {
    switch (random.nextInt(4)) {
      case 0 -> payments.reconcile(order);
      case 1 -> provider.stir(order);
      case 2 -> meanwhile(order);
      default -> {
        try {
          payments.pay(order, CARD).join();
        } catch (CompletionException | ProblemException e) {
          throw new AssertionError("a payment broke", e);
        }
      }
    }
  }

  /** What others do between two steps. */
  private void meanwhile(OrderName order) {
    if (!erratic) {
      return;
    }
    switch (random.nextInt(30)) {
      case 0 -> fixture.submit(order, CancelOrder::new);
      case 1 -> fixture.submit(order, FailOrder::new);
      case 2 -> fixture.submit(order, (event, name) -> new ConfirmOrder(event, name, "own"));
      case 3 -> fixture.pass(PaymentOrderFixture.PAY_MILLIS + 1);
      case 4 -> provider.stir(order);
      case 5 -> fixture.submit(order, VoidOrder::new);
      case 6 -> fixture.submit(order, (event, name) -> new RecordPayment(event, name, "own"));
      default -> {}
    }
  }

  /** Money that is due is returned by who has it: the provider its own, the shop the rest. */
  private void assertReturned(OrderName name) throws InterruptedException {
    if (fixture.order(name).state() != OrderState.REFUND_DUE) {
      return;
    }
    if (fixture.order(name).payment().equals("own")) {
      assertThatExceptionOfType(ProblemException.class)
          .isThrownBy(() -> payments.refund(name))
          .matches(rejected -> rejected.problem().code().equals("PAYMENT_ELSEWHERE"));
      assertThat(fixture.order(name).state()).isEqualTo(OrderState.REFUND_DUE);
      elsewhere++;
    } else {
      payments.refund(name);
      assertThat(fixture.order(name).state()).isEqualTo(OrderState.REFUNDED);
      assertThat(provider.standing(name)).isInstanceOf(Returned.class);
    }
  }

  /** What is wrong with how an order and its payment stand at rest; empty for nothing. */
  private String fault(OrderName name, int booked) {
    OrderState state = fixture.order(name).state();
    Standing standing = provider.standing(name);
    boolean own = fixture.order(name).payment().equals("own");
    boolean right =
        switch (standing) {
          case Pending _, Authorised _, AwaitsBuyer _ -> false;
          case Taken _ -> !own && (state == OrderState.CAPTURED || state == OrderState.REFUND_DUE);
          case Returned _ -> own;
          default -> own || (state != OrderState.CAPTURED && state != OrderState.REFUND_DUE);
        };
    boolean seated = state.isBooked() ? booked == 1 : booked == 0;
    boolean ended = own || (state != OrderState.OPEN && state != OrderState.CONFIRMED);
    boolean queriedIfNeeded = !(standing instanceof Unknown) || own || !state.isBooked();
    return right && seated && ended && queriedIfNeeded
        ? ""
        : "%s with %s, %d booked".formatted(state, standing, booked);
  }
}
