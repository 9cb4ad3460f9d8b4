package io.seatkeeper.server.payment.processing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.seatkeeper.core.command.OrderCommand.CancelOrder;
import io.seatkeeper.core.command.OrderCommand.RecordPayment;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.server.payment.Dispute;
import io.seatkeeper.server.payment.MadeRefund;
import io.seatkeeper.server.payment.OrderName;
import io.seatkeeper.server.payment.method.Chargebacks;
import io.seatkeeper.server.payment.processing.ProviderEventHandler.Verdict;
import org.junit.jupiter.api.Test;

/** A lost dispute is on its order once, and a late win reverses it. */
class ChargebackTest extends ProviderNewsFixture {
  @Test
  void shouldCancelAnOrderWhoseRestIsRefundedAfterAChargeback() throws InterruptedException {
    OrderName order = paid();
    report(order, lost("paid", 2000));

    report(order, returned("re_1", 3000));

    assertOrder(order, OrderState.REFUNDED, 5000, 0);
  }

  @Test
  void shouldCountBothWhenARefundedPartIsChargedBackToo() throws InterruptedException {
    OrderName order = paid();
    report(order, returned("re_1", 2000));

    report(order, lost("paid", 5000));

    assertOrder(order, OrderState.REFUNDED, 7000, 0);
  }

  @Test
  void shouldNotBlameAChargebackForAnEarlierCancellation() throws InterruptedException {
    OrderName order = paid();
    fixture.submit(order, CancelOrder::new);
    fixture.pass(1_000);

    report(order, lost("paid", 5000));

    assertThat(Chargebacks.haveEnded(fixture.order(order))).isFalse();
  }

  @Test
  void shouldCountAnEarlierRefundThatIsReportedAfterTheChargeback() throws InterruptedException {
    OrderName order = paid();
    long minuteAgo = fixture.order(order).changedWallMillis() - 60_000;
    report(order, lost("paid", 5000));

    report(order, new MadeRefund("re_1", 2000, MadeRefund.State.RETURNED, minuteAgo));

    assertOrder(order, OrderState.REFUNDED, 7000, 0);
  }

  @Test
  void shouldKeepTheTicketsWhenGoodwillFollowsAChargeback() throws InterruptedException {
    OrderName order = paid();
    report(order, lost("paid", 2000));
    giveGoodwill(order, 3000);
    report(order, returned("ours", 3000));

    report(order, lost("paid", 2000));

    assertOrder(order, OrderState.CAPTURED, 5000, 0);
  }

  @Test
  void shouldCancelAnOrderOnceAllItsPaymentsAreGone() throws InterruptedException {
    OrderName order = paid();
    fixture.submit(order, (event, name) -> new RecordPayment(event, name, "more", true, 1000));
    report(order, lost("more", 1000));

    report(order, returned("re_1", 5000));

    assertOrder(order, OrderState.REFUNDED, 6000, 0);
  }

  @Test
  void shouldRecordAChargebackInOneStepWhenItIsReportedAgain() throws InterruptedException {
    OrderName order = paidForTwoEvents();
    assertThatIllegalStateException()
        .isThrownBy(() -> dyingAfter(0).dispute(order, lost("paid", 10_000)));

    dyingAfter(1).dispute(order, lost("paid", 10_000));

    assertOrder(order, OrderState.REFUNDED, 10_000, 0);
  }

  @Test
  void shouldCancelAnOrderThatIsChargedBackInFull() throws InterruptedException {
    OrderName order = paid();

    report(order, lost("paid", 5000));

    assertOrder(order, OrderState.REFUNDED, 5000, 0);
    assertThat(Chargebacks.amountOf(fixture.order(order))).isEqualTo(5000);
    assertThat(fixture.booked()).isZero();
  }

  @Test
  void shouldKeepTheTicketsOfALossThatAnEarlierReleaseStored() throws InterruptedException {
    OrderName order = paid();

    for (int report = 0; report < 2; report++) {
      verdict = Verdict.LOST_IN_EARLIER_RELEASE;
      news.dispute(order, lost("paid", 5000));
    }

    assertOrder(order, OrderState.CAPTURED, 5000, 0);
  }

  @Test
  void shouldSettleTheRefundThatWasDueWhenTheBankDecided() throws InterruptedException {
    OrderName order = paid();
    fixture.submit(order, CancelOrder::new);

    report(order, lost("paid", 5000));

    assertOrder(order, OrderState.REFUNDED, 5000, 0);
  }

  @Test
  void shouldOweTheRestWhereTheBankTookAPart() throws InterruptedException {
    OrderName order = paid();

    report(order, lost("paid", 2000));
    fixture.submit(order, CancelOrder::new);

    assertOrder(order, OrderState.REFUND_DUE, 2000, 3000);
  }

  @Test
  void shouldReturnASecondPaymentOnly() throws InterruptedException {
    OrderName order = paid();
    fixture.submit(order, (event, name) -> new RecordPayment(event, name, "again", true));

    report(order, lost("again", 5000));

    assertThat(fixture.order(order).total()).isEqualTo(5000);
    assertOrder(order, OrderState.CAPTURED, 5000, 0);
  }

  @Test
  void shouldOweTheBuyerWhatALateWinBringsBack() throws InterruptedException {
    OrderName order = paid();
    report(order, lost("paid", 5000));

    report(order, won(5000));

    assertOrder(order, OrderState.REFUND_DUE, 0, 5000);
  }

  @Test
  void shouldOweNothingAfterALateWinWhileTheBuyerHasTheTickets() throws InterruptedException {
    OrderName order = paid();
    report(order, lost("paid", 2000));

    report(order, won(2000));
    assertThat(fixture.order(order).total()).isEqualTo(5000);
    assertThat(fixture.order(order).refunded()).isZero();

    assertThat(fixture.order(order).refundDue()).isZero();
  }

  @Test
  void shouldNotTakeAClosedInquiryForALateWin() throws InterruptedException {
    OrderName order = paid();
    report(order, lost("paid", 5000));

    report(
        order,
        new Dispute(
            "dp_1", "paid", Dispute.State.WON, "", 5000, "EUR", 1, null, Dispute.Kind.INQUIRY));

    assertThat(fixture.order(order).refundDue()).isZero();
  }

  @Test
  void shouldIgnoreALossThatIsReportedAfterTheWin() throws InterruptedException {
    OrderName order = paid();
    report(order, won(5000));

    report(order, lost("paid", 5000));

    assertOrder(order, OrderState.CAPTURED, 0, 0);
  }
}
