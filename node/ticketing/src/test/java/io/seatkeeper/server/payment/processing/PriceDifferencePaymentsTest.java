package io.seatkeeper.server.payment.processing;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.OrderCommand.CancelOrder;
import io.seatkeeper.core.command.OrderCommand.CorrectOrder;
import io.seatkeeper.core.command.OrderCommand.NewPlace;
import io.seatkeeper.core.command.OrderCommand.RecordPayment;
import io.seatkeeper.core.command.OrderItem;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.payment.Card;
import io.seatkeeper.server.payment.Charge;
import io.seatkeeper.server.payment.OrderName;
import io.seatkeeper.server.payment.PaymentSettings;
import io.seatkeeper.server.payment.Providers;
import io.seatkeeper.server.payment.Standing.Authorised;
import io.seatkeeper.server.payment.Standing.Declined;
import io.seatkeeper.server.payment.Standing.GivenUp;
import io.seatkeeper.server.payment.Standing.Taken;
import io.seatkeeper.server.payment.TestProvider;
import io.seatkeeper.server.payment.TestProvider.TestCard;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Buyers who were moved to dearer places and pay the difference by card. */
class PriceDifferencePaymentsTest {
  private static final long PAID = 5000;
  private static final long DIFFERENCE = 3000;

  private final PaymentOrderFixture fixture = new PaymentOrderFixture();
  private final TestProvider provider = new TestProvider();

  @AutoClose
  private final PaymentProcessor payments =
      new PaymentProcessor(
          fixture, PaymentSettings.with(new Providers(provider, null)), TimeSource.SYSTEM);

  private static Card card(TestCard card) {
    return new Card(card.number());
  }

  /** An order that was paid, and got a dearer place then. */
  private OrderName moved() {
    OrderName order = fixture.open(1);
    payments.pay(order, card(TestCard.SUCCEEDS)).join();
    OrderItem place = new OrderItem(fixture.firstEvent(), 0, 1, "adult");
    fixture.submit(
        order,
        (event, name) ->
            new CorrectOrder(
                event,
                name,
                0,
                List.of(place),
                List.of(new NewPlace(place, PAID + DIFFERENCE)),
                0,
                0));
    assertThat(fixture.order(order).owed()).isEqualTo(DIFFERENCE);
    return order;
  }

  @Test
  void shouldTakeTheDifferenceOnce() {
    OrderName order = moved();

    assertThat(payments.pay(order, card(TestCard.SUCCEEDS)).join()).isInstanceOf(Taken.class);
    payments.pay(order, card(TestCard.SUCCEEDS)).join();

    OrderView after = fixture.order(order);
    assertThat(after.owed()).isZero();
    assertThat(after.totalPaid()).isEqualTo(PAID + DIFFERENCE);
  }

  @Test
  void shouldTakeAnotherCardAfterADeclinedOne() {
    OrderName order = moved();

    assertThat(payments.pay(order, card(TestCard.DECLINED)).join()).isInstanceOf(Declined.class);
    payments.pay(order, card(TestCard.SUCCEEDS)).join();

    assertThat(fixture.order(order).owed()).isZero();
  }

  @Test
  void shouldVoidThePaymentOfADifferencePaidAtTheCounterMeanwhile() throws InterruptedException {
    OrderName order = moved();
    String difference = PriceDifferencePaymentAttempt.of(fixture.order(order), 0).encode();
    OrderName named = new OrderName(order.event(), order.reference(), difference);
    Charge charge =
        new Charge(
            named,
            fixture.find(order).mode(),
            fixture.order(order).idempotencyId() + ":" + difference,
            "EUR",
            DIFFERENCE,
            "",
            0);
    assertThat(provider.authorise(charge, card(TestCard.SUCCEEDS))).isInstanceOf(Authorised.class);
    fixture.submit(
        order, (event, name) -> new RecordPayment(event, name, "cash", true, DIFFERENCE));

    payments.reconcile(named);

    assertThat(provider.find(charge)).isInstanceOf(GivenUp.class);
    assertThat(fixture.order(order).totalPaid()).isEqualTo(PAID + DIFFERENCE);
  }

  @Test
  void shouldReturnBothPaymentsOfACancelledOrder() throws InterruptedException {
    OrderName order = moved();
    payments.pay(order, card(TestCard.SUCCEEDS)).join();
    fixture.submit(order, CancelOrder::new);

    payments.refund(order);

    OrderView after = fixture.order(order);
    assertThat(after.state()).isEqualTo(OrderState.REFUNDED);
    assertThat(after.refunds().stream().mapToLong(refund -> refund.amount()))
        .containsExactly(PAID, DIFFERENCE);
  }
}
