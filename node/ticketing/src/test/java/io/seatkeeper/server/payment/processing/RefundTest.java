package io.seatkeeper.server.payment.processing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.seatkeeper.core.command.OrderCommand.CancelOrder;
import io.seatkeeper.core.command.OrderCommand.ConfirmOrder;
import io.seatkeeper.core.command.OrderCommand.CorrectOrder;
import io.seatkeeper.core.command.OrderCommand.RecordPayment;
import io.seatkeeper.core.command.OrderCommand.RecordRefund;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.payment.Card;
import io.seatkeeper.server.payment.MadeRefund;
import io.seatkeeper.server.payment.OrderName;
import io.seatkeeper.server.payment.PaymentSettings;
import io.seatkeeper.server.payment.Providers;
import io.seatkeeper.server.payment.Standing.Pending;
import io.seatkeeper.server.payment.Standing.Returned;
import io.seatkeeper.server.payment.Standing.Taken;
import io.seatkeeper.server.payment.TestProvider;
import io.seatkeeper.server.problem.ProblemException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Money that is returned once, however long the provider takes and whoever else returns it. */
class RefundTest {
  private final PaymentOrderFixture fixture = new PaymentOrderFixture();
  private final ScriptedProvider provider = new ScriptedProvider(_ -> new Taken("paid"));
  private final PaymentSettings settings = PaymentSettings.with(new Providers(provider, null));

  private OrderName refundDue() {
    OrderName order = fixture.open(1);
    fixture.submit(order, (event, name) -> new ConfirmOrder(event, name, "paid"));
    fixture.submit(order, (event, name) -> new RecordPayment(event, name, "paid"));
    fixture.submit(order, CancelOrder::new);
    return order;
  }

  @Test
  void shouldReportARefundInProgressWhileTheProviderProcessesIt() throws InterruptedException {
    OrderName order = refundDue();
    try (PaymentProcessor payments = new PaymentProcessor(fixture, settings, TimeSource.SYSTEM)) {
      assertUnderWay(payments, order);
      provider.answer(_ -> new Pending());
      assertUnderWay(payments, order);

      provider.answer(_ -> new Returned("paid", "back"));
      payments.refund(order);

      assertThat(fixture.order(order).state()).isEqualTo(OrderState.REFUNDED);
    }
  }

  @Test
  void shouldFindARefundWhoseResponseWasLost() throws InterruptedException {
    OrderName order = refundDue();
    provider.hasMade(new MadeRefund("back", 5000, MadeRefund.State.RETURNED));
    try (PaymentProcessor payments = new PaymentProcessor(fixture, settings, TimeSource.SYSTEM)) {
      payments.reconcile(order);
    }

    assertThat(fixture.order(order).state()).isEqualTo(OrderState.REFUNDED);
    assertThat(fixture.order(order).refund()).isEqualTo("back");
  }

  private static void assertUnderWay(PaymentProcessor payments, OrderName order) {
    assertThatExceptionOfType(ProblemException.class)
        .isThrownBy(() -> payments.refund(order))
        .matches(rejected -> rejected.problem().code().equals("REFUND_UNDER_WAY"));
  }

  @Test
  void shouldReturnTheDifferenceOfAChangedOrder() throws InterruptedException {
    TestProvider test = new TestProvider();
    OrderName order = fixture.open(1);
    try (PaymentProcessor payments =
        new PaymentProcessor(
            fixture, PaymentSettings.with(new Providers(test, null)), TimeSource.SYSTEM)) {
      payments.pay(order, new Card(TestProvider.TestCard.SUCCEEDS.number())).join();
      for (int corrections = 0; corrections < 2; corrections++) {
        int before = corrections;
        fixture.submit(
            order,
            (event, name) -> new CorrectOrder(event, name, before, List.of(), List.of(), 0, 1000));
        payments.refund(order);
      }
    }

    OrderView after = fixture.order(order);
    assertThat(after.refundDue()).isZero();
    assertThat(after.state()).isEqualTo(OrderState.CAPTURED);
    assertThat(after.refunds()).hasSize(2).allMatch(refund -> refund.amount() == 1000);
  }

  @Test
  void shouldNotRepeatARefundThatThisNodeHasNotSeen() throws InterruptedException {
    OrderName order = refundDue();
    PaymentOrderAccess.OrderContext before = fixture.find(order);
    PaymentOrderAccess lagging =
        new PaymentOrderAccess() {
          @Override
          public OrderContext find(OrderName name) {
            return before;
          }

          @Override
          public OrderContext findLatest(OrderName name) {
            return fixture.findLatest(name);
          }

          @Override
          public Outcome submit(OrderName name, Step step) {
            return fixture.submit(name, step);
          }
        };
    fixture.submit(order, (event, name) -> new RecordRefund(event, name, "own-back"));

    try (PaymentProcessor payments = new PaymentProcessor(lagging, settings, TimeSource.SYSTEM)) {
      payments.refund(order);
    }

    assertThat(provider.asked()).isEmpty();
    assertThat(fixture.order(order).refund()).isEqualTo("own-back");
  }
}
