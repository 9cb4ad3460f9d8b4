package io.seatkeeper.server.payment.processing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.seatkeeper.core.command.OrderCommand.ConfirmOrder;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.payment.Card;
import io.seatkeeper.server.payment.Charge;
import io.seatkeeper.server.payment.OrderName;
import io.seatkeeper.server.payment.PaymentProvider;
import io.seatkeeper.server.payment.PaymentSettings;
import io.seatkeeper.server.payment.Providers;
import io.seatkeeper.server.payment.Standing;
import io.seatkeeper.server.payment.Standing.Authorised;
import io.seatkeeper.server.payment.Standing.Taken;
import io.seatkeeper.testsupport.Until;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Buyers stand in line before a provider that begins one payment at a time. */
class PaymentQueueTest {
  private static final Card CARD = new Card("a card");

  private final PaymentOrderFixture fixture = new PaymentOrderFixture();
  @AutoClose private PaymentProcessor payments = paying(Duration.ofSeconds(100));

  private PaymentProcessor paying(Duration pace) {
    Providers providers = new Providers(new SlowProvider(pace), null);
    return new PaymentProcessor(
        fixture,
        PaymentSettings.with(providers),
        TimeSource.SYSTEM,
        new PaymentClock(TimeSource.SYSTEM, 100));
  }

  /** Takes everybody's money, one payment after another. */
  private static final class SlowProvider implements PaymentProvider {
    private final Set<OrderName> startedOrders = ConcurrentHashMap.newKeySet();
    private final Duration pace;

    private SlowProvider(Duration pace) {
      this.pace = pace;
    }

    @Override
    public Duration pace() {
      return pace;
    }

    @Override
    public boolean isBegun(Charge charge) {
      return startedOrders.contains(charge.name());
    }

    @Override
    public void hearOfApproval(Charge charge, String approval) {
      if (approval.equals("yes")) {
        startedOrders.add(charge.name());
      }
    }

    @Override
    public @Nullable String fault(Card card) {
      return null;
    }

    @Override
    public Standing authorise(Charge charge, Card card) {
      return new Authorised("payment of " + charge.name().reference());
    }

    @Override
    public Standing capture(Charge charge) {
      return new Taken(charge.payment());
    }

    @Override
    public Standing giveUp(Charge charge) {
      throw new AssertionError("nothing is to be given up");
    }

    @Override
    public Standing refund(Charge charge) {
      throw new AssertionError("nothing is to be returned");
    }

    @Override
    public Standing find(Charge charge) {
      return new Standing.Unknown();
    }

    @Override
    public Listening listen(Consumer<OrderName> listener) {
      return () -> {};
    }
  }

  private OrderState state(OrderName order) {
    return fixture.order(order).state();
  }

  @Test
  void shouldLetBuyersPayOneAfterAnother() {
    OrderName first = fixture.open(1);
    OrderName second = fixture.open(2);
    OrderName third = fixture.open(3);
    payments.pay(first, CARD).join();

    var _ = payments.pay(second, CARD);
    CompletableFuture<Standing> last = payments.pay(third, CARD);

    PaymentQueuePosition line = Objects.requireNonNull(payments.queuePosition(third));
    assertThat(line.payments()).isEqualTo(1);
    assertThat(line.waitMillis()).isBetween(100_000L, 200_000L);
    last.join();
    assertThat(state(second)).isEqualTo(OrderState.CAPTURED);
    assertThat(state(third)).isEqualTo(OrderState.CAPTURED);
  }

  @Test
  void shouldGiveAnOrderMoreTimeWhileItWaits() {
    payments.pay(fixture.open(1), CARD).join();
    OrderName waiting = fixture.open(2);

    CompletableFuture<Standing> flight = payments.pay(waiting, CARD);

    Until.holds("it has more time", () -> fixture.order(waiting).annotations().prolonged());
    fixture.pass(PaymentOrderFixture.PAY_MILLIS + 1);
    flight.join();
    assertThat(state(waiting)).isEqualTo(OrderState.CAPTURED);
  }

  @Test
  void shouldRejectAtOnceWhenAnOrderWouldExpireBeforeItsTurn() {
    payments = paying(Duration.ofHours(1));
    payments.pay(fixture.open(1), CARD).join();
    OrderName late = fixture.open(2);

    assertThatThrownBy(() -> payments.pay(late, CARD)).hasMessageContaining("before its turn");

    assertThat(payments.queuePosition(late))
        .extracting(PaymentQueuePosition::inTime)
        .isEqualTo(false);
    assertThat(state(late)).isEqualTo(OrderState.OPEN);
  }

  @Test
  void shouldNotWaitForAnOrderThatWasPaidElsewhere() {
    payments.pay(fixture.open(1), CARD).join();
    OrderName elsewhere = fixture.open(2);
    CompletableFuture<Standing> over = payments.pay(elsewhere, CARD);
    fixture.submit(elsewhere, (event, order) -> new ConfirmOrder(event, order, "another node's"));

    assertThat(over.join()).isEqualTo(new Standing.Unknown());
    assertThat(state(elsewhere)).isEqualTo(OrderState.CONFIRMED);
  }

  @Test
  void shouldContinueAnApprovedPaymentWithoutQueueing() {
    payments = paying(Duration.ofMinutes(5));
    payments.pay(fixture.open(1), CARD).join();
    OrderName approved = fixture.open(2);

    payments.pay(approved, CARD, List.of(), "yes", null).join();

    assertThat(payments.queuedCount()).isZero();
    assertThat(state(approved)).isEqualTo(OrderState.CAPTURED);
  }
}
