package io.seatkeeper.core.engine;

import static io.seatkeeper.core.engine.LedgerFixture.CARD;
import static io.seatkeeper.core.engine.LedgerFixture.ORDER;
import static io.seatkeeper.core.engine.LedgerFixture.SEAT;
import static io.seatkeeper.core.engine.LedgerFixture.TOTAL;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.OrderCommand.RecordPartPayment;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Outcome.OrderCancelled;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.EventRevenueView;
import org.junit.jupiter.api.Test;

/** Orders that are paid in several parts. */
final class PartPaymentTest {
  private final LedgerFixture sale = new LedgerFixture(LedgerFixture.VERSION);
  private final EngineFixture shard = sale.shard;

  @Test
  void shouldIssueNoTicketsForADeposit() {
    sale.run(sale.part("cash", 3000));

    assertThat(sale.order().hasTickets()).isFalse();
    assertThat(sale.order().outstanding()).isEqualTo(TOTAL - 3000);
    assertThat(sale.revenue()).isEqualTo(new EventRevenueView(0, TOTAL - 3000, 3000, 0, 0));
  }

  @Test
  void shouldIssueTicketsAndAReceiptOnceThePartsCoverTheTotal() {
    sale.run(sale.part("cash", 3000), sale.part("voucher", 500), sale.part("card", TOTAL - 3500));

    assertThat(sale.order().hasTickets()).isTrue();
    assertThat(sale.order().receipt()).isEqualTo(1);
    assertThat(sale.movements())
        .containsExactly("DEPOSIT cash 3000", "DEPOSIT voucher 500", "PAYMENT card 7000");
    assertThat(sale.revenue()).isEqualTo(new EventRevenueView(0, 0, TOTAL, 0, 0));
  }

  @Test
  void shouldTakeAPaymentWithoutAnAmountForTheRest() {
    sale.run(sale.part("cash", 3000), sale.paid());

    assertThat(sale.order().totalPaid()).isEqualTo(TOTAL);
    assertThat(sale.order().outstanding()).isZero();
  }

  @Test
  void shouldKeepAnOrderThatIsPaidAtOnceCompact() {
    sale.run(sale.part("cash", TOTAL));

    assertThat(sale.order().isPaid()).isTrue();
    assertThat(sale.order().ledger().isEmpty()).isTrue();
    assertThat(sale.order().annotations().issued()).isNull();
  }

  @Test
  void shouldOweTheBuyerWhatWasPaidTooMuch() {
    sale.run(sale.part("transfer", TOTAL + 100));

    assertThat(sale.order().isPaid()).isTrue();
    assertThat(sale.order().refundDue()).isEqualTo(100);
  }

  @Test
  void shouldRefundEarlierPartsFirst() {
    sale.run(sale.part("cash", 3000), sale.part("card", TOTAL - 3000));
    sale.returnSeat(0, 0);

    assertThat(sale.order().paymentsToRefund()).containsExactly("cash", "card");
    assertThat(sale.order().refundDueOf("cash")).isEqualTo(3000);
    assertThat(sale.order().refundDueOf("card")).isEqualTo(SEAT - 3000);
  }

  @Test
  void shouldOweTheDepositsOfACancelledReservation() {
    sale.run(sale.part("cash", 3000), sale.part("card", 500));

    assertThat(shard.done(sale.cancel()))
        .isEqualTo(new OrderCancelled(ORDER, OrderState.REFUND_DUE, 2));
    assertThat(sale.revenue()).isEqualTo(new EventRevenueView(0, 0, 0, 3500, 0));
    assertThat(sale.order().receipt()).isZero();
  }

  @Test
  void shouldStillListTheDepositsOfAnEndedReservationAsDeposits() {
    sale.run(sale.part("cash", 3000), sale.part("card", 500), sale.cancel());

    assertThat(sale.movements()).containsExactly("DEPOSIT cash 3000", "DEPOSIT card 500");
  }

  @Test
  void shouldOweTheDepositOfAReservationThatExpires() {
    sale.run(sale.part("cash", 3000), OrderFixture.voidPayment(sale.event, ORDER));

    assertThat(sale.order().refundDueOf("cash")).isEqualTo(3000);
    assertThat(shard.statusOf(sale.event, 0)).isEqualTo("free");
  }

  @Test
  void shouldCountAReservationAsPaidWhenItsTotalFallsBelowItsDeposit() {
    sale.run(sale.part("cash", 6000));
    sale.returnSeat(0, 0);

    assertThat(sale.order().hasTickets()).isTrue();
    assertThat(sale.order().receipt()).isEqualTo(1);
    assertThat(sale.order().refundDue()).isEqualTo(6000 - (TOTAL - SEAT));
  }

  @Test
  void shouldAskForMoreWhenAReservationGrowsAfterItsDeposit() {
    sale.run(sale.part("cash", 6000));
    sale.addSeat(sale.event, 2, 1000);

    assertThat(sale.order().outstanding()).isEqualTo(TOTAL + 1000 - 6000);
  }

  @Test
  void shouldAskAgainForADepositThatTheProviderRefunded() {
    sale.run(sale.part("card", 3000), sale.providerRefund("back", "card", 3000));

    assertThat(sale.order().outstanding()).isEqualTo(TOTAL);
    sale.run(sale.cancel());
    assertThat(sale.order().state()).isEqualTo(OrderState.REFUNDED);
  }

  @Test
  void shouldOweAPartThatArrivesAfterTheOrderHasEnded() {
    sale.run(sale.cancel(), sale.part(CARD, 700));
    assertThat(sale.order().refundDue()).isEqualTo(700);

    sale.run(sale.refund("back"), sale.part("later", 300));
    assertThat(sale.order().state()).isEqualTo(OrderState.REFUND_DUE);
    assertThat(sale.order().refundDue()).isEqualTo(300);
  }

  @Test
  void shouldRecordARepeatedPartOnce() {
    sale.run(sale.part("cash", 3000), sale.part("cash", 3000));

    assertThat(sale.order().totalPaid()).isEqualTo(3000);
    shard.rejected(sale.part("cash", 2000), Rejection.PAYMENT_DIFFERS);
  }

  @Test
  void shouldNotLetTwoClerksTakeTheSameMoney() {
    sale.run(new RecordPartPayment(sale.event, ORDER, "first", 3000, TOTAL));
    shard.rejected(
        new RecordPartPayment(sale.event, ORDER, "second", 3000, TOTAL), Rejection.ORDER_CORRECTED);

    sale.run(sale.paid());
    shard.rejected(
        new RecordPartPayment(sale.event, ORDER, "third", 100, TOTAL - 3000),
        Rejection.ORDER_STEP_NOT_POSSIBLE);
  }

  @Test
  void shouldKeepTheAwaitedReferenceForTheLastPart() {
    shard.rejected(sale.part(CARD, 3000), Rejection.PAYMENT_DIFFERS);
  }

  @Test
  void shouldRejectAPartBeforeTheCheckoutIsOver() {
    sale.resale.open("open", 2, 3);

    shard.rejected(
        new RecordPartPayment(sale.event, "open", "cash", 1, 0), Rejection.ORDER_NOT_CONFIRMED);
  }

  @Test
  void shouldRejectAPartWithoutAReferenceOrAnAmount() {
    shard.rejected(sale.part("", 1), Rejection.MALFORMED_COMMAND);
    shard.rejected(sale.part("cash", 0), Rejection.MALFORMED_COMMAND);
    shard.rejected(sale.part("cash", Limits.AMOUNT + 1), Rejection.MALFORMED_COMMAND);
  }

  @Test
  void shouldLimitTheNumberOfDepositsButTakeTheRest() {
    for (int part = 0; part < Limits.LEDGER_ENTRIES; part++) {
      sale.run(sale.part("coin-" + part, 1));
    }

    shard.rejected(sale.part("one-more", 1), Rejection.TOO_MUCH_STATE);
    sale.run(sale.part("the-rest", TOTAL - Limits.LEDGER_ENTRIES));
    assertThat(sale.order().isPaid()).isTrue();
  }
}
