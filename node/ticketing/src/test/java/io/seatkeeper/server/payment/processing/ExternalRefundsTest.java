package io.seatkeeper.server.payment.processing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.seatkeeper.core.command.OrderCommand.CancelOrder;
import io.seatkeeper.core.command.OrderCommand.ConfirmOrder;
import io.seatkeeper.core.command.OrderCommand.CorrectOrder;
import io.seatkeeper.core.command.OrderCommand.RecordPartPayment;
import io.seatkeeper.core.command.OrderCommand.RecordPayment;
import io.seatkeeper.core.command.OrderCommand.RecordRefund;
import io.seatkeeper.core.command.OrderItem;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.payment.Dispute;
import io.seatkeeper.server.payment.MadeRefund;
import io.seatkeeper.server.payment.OrderName;
import io.seatkeeper.server.payment.PaymentSettings;
import io.seatkeeper.server.payment.Providers;
import io.seatkeeper.server.payment.Standing.Taken;
import io.seatkeeper.server.payment.method.Chargebacks;
import io.seatkeeper.server.payment.processing.ProviderEventHandler.DisputeSink;
import io.seatkeeper.server.payment.processing.ProviderEventHandler.Verdict;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Money that went back at the provider is on its order once, and tickets do not outlive it. */
class ExternalRefundsTest {
  private final PaymentOrderFixture fixture = new PaymentOrderFixture();
  private final ScriptedProvider provider = new ScriptedProvider(_ -> new Taken("paid"));
  private final PaymentSettings settings = PaymentSettings.with(new Providers(provider, null));
  private final ProviderEventHandler news = handlerOn(fixture);
  private Verdict verdict = Verdict.UNDECIDED;

  private ProviderEventHandler handlerOn(PaymentOrderAccess orders) {
    DisputeSink disputes =
        new DisputeSink() {
          @Override
          public void saveDispute(OrderName order, Dispute dispute) {
            verdict = dispute.state() == Dispute.State.WON ? Verdict.WON : Verdict.LOST;
          }

          @Override
          public Verdict verdictOf(OrderName order, String dispute) {
            return verdict;
          }
        };
    return new ProviderEventHandler(orders, settings, _ -> {}, disputes, TimeSource.SYSTEM);
  }

  /** A node that dies after so many commands. */
  private ProviderEventHandler dyingAfter(int commands) {
    return handlerOn(
        new PaymentOrderAccess() {
          private int left = commands;

          @Override
          public OrderContext find(OrderName name) {
            return fixture.find(name);
          }

          @Override
          public OrderContext findLatest(OrderName name) {
            return fixture.findLatest(name);
          }

          @Override
          public Outcome submit(OrderName name, Step step) {
            if (left-- == 0) {
              throw new IllegalStateException("the node died");
            }
            return fixture.submit(name, step);
          }
        });
  }

  private OrderName paid() {
    return pay(fixture.open(1));
  }

  /** An order of 100.00. */
  private OrderName paidForTwoEvents() {
    return pay(fixture.open(1, fixture.firstEvent(), fixture.createEvent("show.second")));
  }

  private OrderName pay(OrderName order) {
    fixture.submit(order, (event, name) -> new ConfirmOrder(event, name, "paid"));
    fixture.submit(order, (event, name) -> new RecordPayment(event, name, "paid"));
    return order;
  }

  private void giveGoodwill(OrderName order, long amount) {
    int count = fixture.order(order).corrections().count();
    fixture.submit(
        order,
        (event, name) -> new CorrectOrder(event, name, count, List.of(), List.of(), 0, amount));
  }

  private void returnFirstTicket(OrderName order, long kept) {
    List<OrderItem> ticket = List.of(new OrderItem(fixture.firstEvent(), 0, 1, ""));
    fixture.submit(
        order, (event, name) -> new CorrectOrder(event, name, 0, ticket, List.of(), kept, 0));
  }

  private void recordByHand(OrderName order, String reference) {
    fixture.submit(order, (event, name) -> new RecordRefund(event, name, reference));
  }

  private static MadeRefund returned(String refund, long amount) {
    return new MadeRefund(refund, amount, MadeRefund.State.RETURNED);
  }

  /** Reports all of the payment's refunds twice, as providers may. */
  private void report(OrderName order, MadeRefund... refunds) throws InterruptedException {
    provider.hasMade(refunds);
    news.refund(order, "paid");
    news.refund(order, "paid");
  }

  private void report(OrderName order, Dispute dispute) throws InterruptedException {
    news.dispute(order, dispute);
    news.dispute(order, dispute);
  }

  private static Dispute lost(String payment, long amount) {
    return new Dispute("dp_1", payment, Dispute.State.LOST, "fraudulent", amount, "EUR", 1, null);
  }

  private static Dispute won(long amount) {
    return new Dispute("dp_1", "paid", Dispute.State.WON, "fraudulent", amount, "EUR", 1, null);
  }

  private void assertOrder(OrderName name, OrderState state, long refunded, long due) {
    OrderView order = fixture.order(name);
    assertThat(List.of(order.state(), order.refunded(), order.refundDue(), order.owed()))
        .containsExactly(state, refunded, due, 0L);
  }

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
  void shouldCancelAnOrderWhoseRestIsRefundedAfterAChargeback() throws InterruptedException {
    OrderName order = paid();
    report(order, lost("paid", 2000));

    report(order, returned("re_1", 3000));

    assertOrder(order, OrderState.REFUNDED, 5000, 0);
  }

  @Test
  void shouldCountNoMoreThanThePaymentWhenARefundedPartIsChargedBackToo()
      throws InterruptedException {
    OrderName order = paid();
    report(order, returned("re_1", 2000));

    report(order, lost("paid", 5000));

    assertOrder(order, OrderState.REFUNDED, 5000, 0);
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
  void shouldKeepTheTicketsWhenGoodwillFollowsAChargeback() throws InterruptedException {
    OrderName order = paid();
    report(order, lost("paid", 2000));
    giveGoodwill(order, 3000);
    report(order, returned("ours", 3000));

    report(order, lost("paid", 2000));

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
  void shouldCancelAnOrderOnceAllItsPaymentsAreGone() throws InterruptedException {
    OrderName order = paid();
    fixture.submit(order, (event, name) -> new RecordPayment(event, name, "more", true, 1000));
    report(order, lost("more", 1000));

    report(order, returned("re_1", 5000));

    assertOrder(order, OrderState.REFUNDED, 6000, 0);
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
  void shouldCountAReplacementOnceWhateverTheOrderOfTheReports() throws InterruptedException {
    OrderName order = paid();
    report(order, returned("re_1", 3000));

    report(order, returned("re_2", 3000), new MadeRefund("re_1", 3000, MadeRefund.State.FAILED));

    assertThat(fixture.order(order).isPaid()).isTrue();
    assertThat(fixture.order(order).refunded()).isEqualTo(3000);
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
