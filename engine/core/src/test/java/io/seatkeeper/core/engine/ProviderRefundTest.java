package io.seatkeeper.core.engine;

import static io.seatkeeper.core.engine.LedgerFixture.CARD;
import static io.seatkeeper.core.engine.LedgerFixture.ORDER;
import static io.seatkeeper.core.engine.LedgerFixture.SEAT;
import static io.seatkeeper.core.engine.LedgerFixture.TOTAL;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.OrderCommand.RecordPayment;
import io.seatkeeper.core.command.OrderCommand.RecordProviderRefund;
import io.seatkeeper.core.order.Statement;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.EventRevenueView;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Refunds and chargebacks that happen at the provider, and their reversals. */
final class ProviderRefundTest {
  private static final String DISPUTE = "dispute/1";

  private final LedgerFixture sale = new LedgerFixture(LedgerFixture.VERSION);
  private final EngineFixture shard = sale.shard;

  @BeforeEach
  void pay() {
    sale.run(sale.paid());
  }

  @Test
  void shouldCancelAnOrderWhoseMoneyIsAllGone() {
    sale.run(sale.providerRefund("back", CARD, TOTAL));

    assertThat(sale.order().state()).isEqualTo(OrderState.REFUNDED);
    assertThat(shard.statusOf(sale.event, 0)).isEqualTo("free");
    assertThat(sale.revenue()).isEqualTo(new EventRevenueView(0, 0, 0, 0, TOTAL));
  }

  @Test
  void shouldKeepTheTicketsIfTheCommandSaysSo() {
    sale.run(new RecordProviderRefund(sale.event, ORDER, DISPUTE, CARD, TOTAL, true));

    assertThat(sale.order().hasTickets()).isTrue();
    assertThat(sale.order().total()).isZero();
  }

  @Test
  void shouldKeepTheTicketsThatStaffGaveAway() {
    sale.allow(TOTAL);
    sale.run(sale.providerRefund("back", CARD, TOTAL));

    assertThat(sale.order().hasTickets()).isTrue();
    assertThat(sale.order().refundDue()).isZero();
  }

  @Test
  void shouldSettleWhatIsDueAndWaiveTheRest() {
    sale.returnSeat(0, 0);
    sale.run(sale.providerRefund("back", CARD, SEAT + 1000));

    assertThat(sale.order().total()).isEqualTo(TOTAL - SEAT - 1000);
    assertThat(sale.order().refundDue()).isZero();
    assertThat(requireNonNull(sale.order().issued()).statements())
        .extracting(Statement::amount)
        .containsExactly(TOTAL, -SEAT, -1000L);
  }

  @Test
  void shouldStillAskForWhatTheBuyerOwes() {
    sale.addSeat(sale.event, 2, 2000);
    sale.run(sale.providerRefund("back", CARD, 500));

    assertThat(sale.order().owed()).isEqualTo(2000);
  }

  @Test
  void shouldBookARefundOnThePaymentThatWasRefunded() {
    sale.addSeat(sale.event, 2, 2000);
    sale.run(sale.part("extra", 2000), sale.providerRefund("back", "extra", 2000), sale.cancel());

    assertThat(sale.order().paymentsToRefund()).containsExactly(CARD);
    assertThat(sale.order().refundDueOf(CARD)).isEqualTo(TOTAL);
  }

  @Test
  void shouldTakeFromOtherPaymentsWhatATillHasRefundedOfThisOne() {
    sale.addSeat(sale.event, 2, 2000);
    sale.run(sale.part("cash", 2000));
    sale.returnSeat(2, 0);
    sale.run(sale.refund("at-the-till"), sale.providerRefund("back", CARD, TOTAL));

    assertThat(sale.order().state()).isEqualTo(OrderState.REFUNDED);
    assertThat(sale.order().refunded()).isEqualTo(TOTAL + 2000);
  }

  @Test
  void shouldGiveUpARetainedFeeThatWasRefunded() {
    sale.returnSeat(0, 300);
    sale.run(sale.cancel(), sale.refund("most"), sale.providerRefund("fee", CARD, 300));

    assertThat(sale.revenue()).isEqualTo(new EventRevenueView(0, 0, 0, 0, TOTAL));
  }

  @Test
  void shouldRetainNoMoreThanIsLeftWhenTheOrderEnds() {
    sale.returnSeat(0, 300);
    sale.run(sale.providerRefund("most", CARD, TOTAL - 100), sale.cancel());

    assertThat(sale.order().shortfall()).isZero();
    assertThat(sale.order().ledger().waivedFees()).isEqualTo(200);
  }

  @Test
  void shouldOweAWaivedFeeAgainIfItsRefundFails() {
    sale.returnSeat(0, 300);
    sale.run(sale.cancel(), sale.refund("most"), sale.providerRefund("fee", CARD, 300));
    sale.run(sale.reversal("fee"));

    assertThat(sale.order().refundDue()).isEqualTo(300);
  }

  @Test
  void shouldRetainAFeeAgainWhenItsChargebackIsWon() {
    sale.returnSeat(0, 300);
    sale.run(sale.providerRefund(DISPUTE, CARD, TOTAL), sale.reversal(DISPUTE));

    assertThat(sale.revenue()).isEqualTo(new EventRevenueView(0, 0, 0, TOTAL - 300, 0, 300, 0));
  }

  @Test
  void shouldRestoreThePriceWhenAPartialChargebackIsWon() {
    sale.allow(100);
    sale.run(sale.refund("goodwill"), sale.providerRefund(DISPUTE, CARD, 2000));
    sale.run(sale.reversal(DISPUTE));

    assertThat(sale.order().total()).isEqualTo(TOTAL - 100);
    assertThat(sale.revenue()).isEqualTo(new EventRevenueView(0, 0, TOTAL - 100, 0, 100));
    assertThat(sale.movements()).endsWith("CHARGEBACK dispute/1 2000", "REVERSAL dispute/1 2000");
  }

  @Test
  void shouldOweAgainWhatAWonChargebackHadSettled() {
    sale.returnSeat(0, 0);
    sale.run(sale.providerRefund(DISPUTE, CARD, SEAT + 1000), sale.reversal(DISPUTE));

    assertThat(sale.order().total()).isEqualTo(TOTAL - SEAT);
    assertThat(sale.order().refundDue()).isEqualTo(SEAT);
  }

  @Test
  void shouldOweAFailedGoodwillRefund() {
    sale.run(sale.providerRefund("back", CARD, 2000), sale.reversal("back"));

    assertThat(sale.order().refundDue()).isEqualTo(2000);
  }

  @Test
  void shouldIgnoreARepeatedOrOutdatedReport() {
    sale.run(sale.providerRefund(DISPUTE, CARD, 2000), sale.providerRefund(DISPUTE, CARD, 2000));
    assertThat(sale.order().refunded()).isEqualTo(2000);

    sale.run(sale.reversal(DISPUTE), sale.providerRefund(DISPUTE, CARD, 2000));
    assertThat(sale.order().refunded()).isZero();
  }

  @Test
  void shouldLeaveTheOrderAloneWhenADuplicatePaymentIsRefunded() {
    sale.run(new RecordPayment(sale.event, ORDER, "twice", true));
    sale.run(sale.providerRefund("back", "twice", TOTAL));

    assertThat(sale.order().hasTickets()).isTrue();
    assertThat(sale.revenue()).isEqualTo(new EventRevenueView(0, 0, TOTAL, 0, TOTAL));
  }

  @Test
  void shouldRecordNoMoreThanTheOrderHasBeforeFeatureVersion35() {
    shard.rejected(sale.providerRefund("back", "unknown", 1), Rejection.REFUND_NOT_DUE);

    sale.run(sale.providerRefund("back", CARD, TOTAL + 500));
    assertThat(sale.order().refunded()).isEqualTo(TOTAL);
    shard.rejected(sale.providerRefund(DISPUTE, CARD, 1), Rejection.REFUND_NOT_DUE);
  }

  @Test
  void shouldRejectARefundWithoutAReference() {
    shard.rejected(sale.providerRefund("", CARD, 1), Rejection.MALFORMED_COMMAND);
  }
}
