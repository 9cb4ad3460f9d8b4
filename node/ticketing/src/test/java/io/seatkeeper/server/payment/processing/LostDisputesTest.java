package io.seatkeeper.server.payment.processing;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.OrderCommand.CancelOrder;
import io.seatkeeper.core.command.OrderCommand.ConfirmOrder;
import io.seatkeeper.core.command.OrderCommand.RecordPayment;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.server.payment.Dispute;
import io.seatkeeper.server.payment.OrderName;
import org.junit.jupiter.api.Test;

/** Money that a bank has taken back for good is nobody's to return. */
class LostDisputesTest {
  private final PaymentOrderFixture fixture = new PaymentOrderFixture();
  private final LostDisputes disputes = new LostDisputes(fixture);

  private OrderName paid(int... events) {
    OrderName order = fixture.open(1, events);
    fixture.submit(order, (event, name) -> new ConfirmOrder(event, name, "paid"));
    fixture.submit(order, (event, name) -> new RecordPayment(event, name, "paid"));
    return order;
  }

  private static Dispute lost(String payment, long amount) {
    return new Dispute("dp_1", payment, Dispute.State.LOST, "fraudulent", amount, "EUR", 1, null);
  }

  private void assertReturned(OrderName name, OrderState state, long amount) {
    OrderView order = fixture.order(name);
    assertThat(order.state()).isEqualTo(state);
    assertThat(order.refundDue()).isZero();
    assertThat(LostDisputes.chargedBackAmount(order)).isEqualTo(amount);
  }

  @Test
  void shouldOweNothingWhenTheOrderIsCancelledLater() throws InterruptedException {
    OrderName order = paid(fixture.firstEvent());

    disputes.recordLoss(order, lost("paid", 5000));
    disputes.recordLoss(order, lost("paid", 5000));
    assertReturned(order, OrderState.CAPTURED, 5000);
    fixture.submit(order, CancelOrder::new);

    assertReturned(order, OrderState.REFUNDED, 5000);
  }

  @Test
  void shouldSettleTheRefundThatWasDueWhenTheBankDecided() throws InterruptedException {
    OrderName order = paid(fixture.firstEvent());
    fixture.submit(order, CancelOrder::new);

    disputes.recordLoss(order, lost("paid", 5000));

    assertReturned(order, OrderState.REFUNDED, 5000);
  }

  @Test
  void shouldOweTheRestWhereTheBankTookAPart() throws InterruptedException {
    OrderName order = paid(fixture.firstEvent());

    disputes.recordLoss(order, lost("paid", 2000));
    fixture.submit(order, CancelOrder::new);

    assertThat(fixture.order(order).refundDue()).isEqualTo(3000);
  }

  @Test
  void shouldRecordTheLossInAllEventsOfAnOrder() throws InterruptedException {
    OrderName order = paid(fixture.firstEvent(), fixture.createEvent("show.second"));

    disputes.recordLoss(order, lost("paid", 10_000));

    assertThat(fixture.order(order).total()).isZero();
    assertReturned(order, OrderState.CAPTURED, 10_000);
  }

  @Test
  void shouldReturnASecondPaymentOnly() throws InterruptedException {
    OrderName order = paid(fixture.firstEvent());
    fixture.submit(order, (event, name) -> new RecordPayment(event, name, "again", true));

    disputes.recordLoss(order, lost("again", 5000));

    assertThat(fixture.order(order).total()).isEqualTo(5000);
    assertReturned(order, OrderState.CAPTURED, 5000);
  }
}
