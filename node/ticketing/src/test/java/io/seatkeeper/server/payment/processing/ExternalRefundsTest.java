package io.seatkeeper.server.payment.processing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.seatkeeper.core.command.OrderCommand.CancelOrder;
import io.seatkeeper.core.command.OrderCommand.ConfirmOrder;
import io.seatkeeper.core.command.OrderCommand.RecordPartPayment;
import io.seatkeeper.core.command.OrderCommand.RecordPayment;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.server.payment.MadeRefund;
import io.seatkeeper.server.payment.OrderName;
import org.junit.jupiter.api.Test;

/** A refund at the provider is on its order once, and tickets do not outlive their money. */
class ExternalRefundsTest extends ProviderNewsFixture {
  @Test
  void shouldCancelAnOrderThatIsRefundedInFull() throws InterruptedException {
    OrderName order = paid();

    report(order, returned("re_1", 5000));

    assertOrder(order, OrderState.REFUNDED, 5000, 0);
    assertThat(fixture.booked()).isZero();
  }

  @Test
  void shouldKeepTheTicketsAfterAPartialRefund() throws InterruptedException {
    OrderName order = paid();

    report(order, returned("re_1", 2000));

    assertOrder(order, OrderState.CAPTURED, 2000, 0);
    assertThat(fixture.order(order).total()).isEqualTo(3000);
  }

  @Test
  void shouldCancelAnOrderWhoseRefundsAddUpToItsPayment() throws InterruptedException {
    OrderName order = paid();

    report(order, returned("re_2", 3000), returned("re_1", 2000));

    assertOrder(order, OrderState.REFUNDED, 5000, 0);
  }

  @Test
  void shouldCountBothWhenATillHasRefundedTheSameMoney() throws InterruptedException {
    OrderName order = paid();
    fixture.submit(order, CancelOrder::new);
    recordByHand(order, "cash/till-1/1");

    report(order, returned("re_1", 5000));

    assertOrder(order, OrderState.REFUNDED, 10_000, 0);
  }

  @Test
  void shouldWaitForAPendingRefund() throws InterruptedException {
    OrderName order = paid();

    report(order, new MadeRefund("re_1", 5000, MadeRefund.State.UNDER_WAY));

    assertOrder(order, OrderState.CAPTURED, 0, 0);
  }

  @Test
  void shouldOweARefundThatFailsLater() throws InterruptedException {
    OrderName order = paid();
    report(order, returned("re_1", 5000));

    report(order, new MadeRefund("re_1", 5000, MadeRefund.State.FAILED));

    assertOrder(order, OrderState.REFUND_DUE, 0, 5000);
  }

  @Test
  void shouldIgnoreAStaleReportOfARefundThatHasFailed() throws InterruptedException {
    OrderName order = paid();
    report(order, returned("re_1", 3000));
    report(order, new MadeRefund("re_1", 3000, MadeRefund.State.FAILED));
    recordByHand(order, "cash/till-1/1");

    report(order, returned("re_1", 3000));

    assertOrder(order, OrderState.CAPTURED, 3000, 0);
  }

  @Test
  void shouldKeepTheTicketsOfAnOrderThatStaffRefundAsGoodwill() throws InterruptedException {
    OrderName order = paid();
    giveGoodwill(order, 5000);

    report(order, returned("ours", 5000));

    assertOrder(order, OrderState.CAPTURED, 5000, 0);
  }

  @Test
  void shouldCountBothWhenARefundOvertakesOneOfOurs() throws InterruptedException {
    OrderName order = paid();
    giveGoodwill(order, 1000);
    report(order, returned("re_1", 500), new MadeRefund("ours", 1000, MadeRefund.State.UNDER_WAY));

    report(order, returned("re_1", 500), returned("ours", 1000));

    assertOrder(order, OrderState.CAPTURED, 1500, 0);
  }

  @Test
  void shouldNotCountARefundAgainThatStaffRecordedByHand() throws InterruptedException {
    OrderName order = paidForTwoEvents();
    returnFirstTicket(order, 0);
    recordByHand(order, "see Stripe");

    report(order, returned("re_1", 5000));

    assertOrder(order, OrderState.CAPTURED, 5000, 0);
  }

  @Test
  void shouldNotSettleALaterRefundWithOneThatStaffRecordedByHand() throws InterruptedException {
    OrderName order = paidForTwoEvents();
    returnFirstTicket(order, 0);
    recordByHand(order, "see Stripe");
    long minuteAgo = fixture.order(order).changedWallMillis() - 60_000;
    fixture.submit(order, CancelOrder::new);

    report(order, new MadeRefund("re_1", 5000, MadeRefund.State.RETURNED, minuteAgo));

    assertOrder(order, OrderState.REFUND_DUE, 5000, 5000);
  }

  @Test
  void shouldNotMistakeTheRefundOfATransferForTheProviders() throws InterruptedException {
    OrderName order = fixture.open(1);
    String transfer = "transfer/4000000000/" + order.reference();
    fixture.submit(order, (event, name) -> new ConfirmOrder(event, name, transfer));
    fixture.submit(
        order, (event, name) -> new RecordPartPayment(event, name, transfer + "/1", 2000, 0));
    fixture.submit(order, (event, name) -> new RecordPayment(event, name, "paid", true));
    giveGoodwill(order, 2000);
    recordByHand(order, "by bank");

    report(order, returned("re_1", 3000));

    assertOrder(order, OrderState.REFUNDED, 5000, 0);
  }

  @Test
  void shouldNotMistakeARefundAtATillForTheProviders() throws InterruptedException {
    OrderName order = paidForTwoEvents();
    returnFirstTicket(order, 0);
    recordByHand(order, "cash/till-1/1");

    report(order, returned("re_1", 5000));

    assertOrder(order, OrderState.REFUNDED, 10_000, 0);
  }

  @Test
  void shouldRecordTheRefundOfARetainedFee() throws InterruptedException {
    OrderName order = paidForTwoEvents();
    returnFirstTicket(order, 1000);
    report(order, returned("ours", 4000));

    report(order, returned("re_1", 6000), returned("ours", 4000));

    assertOrder(order, OrderState.REFUNDED, 10_000, 0);
    assertThat(fixture.order(order).retained()).isZero();
  }

  @Test
  void shouldIgnoreTheRefundOfAPaymentThatTheOrderNeverHad() throws InterruptedException {
    OrderName order = paid();
    provider.hasMade(returned("re_1", 5000));

    news.refund(order, "duplicate");

    assertOrder(order, OrderState.CAPTURED, 0, 0);
  }

  @Test
  void shouldKeepTheTicketsWhileAnotherPaymentIsLeft() throws InterruptedException {
    OrderName order = paid();
    fixture.submit(order, (event, name) -> new RecordPayment(event, name, "more", true, 1000));

    report(order, returned("re_1", 5000));

    assertOrder(order, OrderState.CAPTURED, 5000, 0);
    assertThat(fixture.order(order).total()).isEqualTo(1000);
  }

  @Test
  void shouldAskForTheReportAgainWhileTheOrderIsOnHold() {
    OrderName order = paid();
    fixture.setOnHold(true);

    assertThatIllegalStateException().isThrownBy(() -> report(order, returned("re_1", 5000)));

    assertOrder(order, OrderState.CAPTURED, 0, 0);
  }

  @Test
  void shouldRecordARefundInOneStepWhenItIsReportedAgain() throws InterruptedException {
    OrderName order = paidForTwoEvents();
    provider.hasMade(returned("re_1", 10_000));
    assertThatIllegalStateException().isThrownBy(() -> dyingAfter(0).refund(order, "paid"));

    dyingAfter(1).refund(order, "paid");

    assertOrder(order, OrderState.REFUNDED, 10_000, 0);
  }

  @Test
  void shouldCountAReplacementOnceWhateverTheOrderOfTheReports() throws InterruptedException {
    OrderName order = paid();
    report(order, returned("re_1", 3000));

    report(order, returned("re_2", 3000), new MadeRefund("re_1", 3000, MadeRefund.State.FAILED));

    assertThat(fixture.order(order).isPaid()).isTrue();
    assertThat(fixture.order(order).refunded()).isEqualTo(3000);
    assertThat(fixture.order(order).refundDue()).isZero();
  }
}
