package io.seatkeeper.core.engine;

import static io.seatkeeper.core.engine.LedgerFixture.CARD;
import static io.seatkeeper.core.engine.LedgerFixture.ORDER;
import static io.seatkeeper.core.engine.LedgerFixture.TOTAL;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.OrderCommand.RecordPayment;
import io.seatkeeper.core.command.OrderCommand.RecordProviderRefund;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.EventRevenueView;
import io.seatkeeper.core.version.VersionedFeature;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A bank takes back a whole payment, some of which was refunded before. */
final class OverdraftTest {
  private static final String DISPUTE = "dispute/1";

  private final LedgerFixture sale = new LedgerFixture(VersionedFeature.OVERDRAFTS.sinceVersion());

  @BeforeEach
  void pay() {
    sale.run(sale.paid());
  }

  private void refundAndChargeBack(long refunded) {
    sale.allow(refunded);
    sale.run(sale.refund("goodwill"), sale.providerRefund(DISPUTE, CARD, TOTAL));
  }

  @Test
  void shouldRecordTheWholeChargeback() {
    refundAndChargeBack(3000);

    assertThat(sale.movements()).endsWith("CHARGEBACK dispute/1 " + TOTAL);
    assertThat(sale.order().overdraft()).isEqualTo(3000);
    assertThat(sale.revenue()).isEqualTo(new EventRevenueView(0, 0, -3000, 0, TOTAL + 3000));
  }

  @Test
  void shouldCancelAnOrderThatHadNoMoneyLeft() {
    refundAndChargeBack(TOTAL);

    assertThat(sale.order().state()).isEqualTo(OrderState.REFUNDED);
    assertThat(sale.shard.statusOf(sale.event, 0)).isEqualTo("free");
  }

  @Test
  void shouldOverdrawAnOrderThatWasOnlyCancelledAndRefunded() {
    sale.run(sale.cancel(), sale.refund("all"), sale.providerRefund(DISPUTE, CARD, TOTAL));

    assertThat(sale.order().refunded()).isEqualTo(2 * TOTAL);
    assertThat(sale.order().overdraft()).isEqualTo(TOTAL);
  }

  @Test
  void shouldOweNothingWhenTheEarlierRefundFails() {
    refundAndChargeBack(3000);

    sale.run(sale.reversal("goodwill"));

    assertThat(sale.order().state()).isEqualTo(OrderState.REFUNDED);
    assertThat(sale.revenue()).isEqualTo(new EventRevenueView(0, 0, 0, 0, TOTAL));
  }

  @Test
  void shouldNameTheChargebackAsTheRefundWhenTheEarlierOneFails() {
    sale.run(sale.cancel(), sale.refund("all"), sale.providerRefund(DISPUTE, CARD, TOTAL));

    sale.run(sale.reversal("all"));

    assertThat(sale.order().refund()).isEqualTo(DISPUTE);
  }

  @Test
  void shouldOweOnlyTheUnrefundedPartWhenTheDisputeIsWon() {
    refundAndChargeBack(3000);

    sale.run(sale.reversal(DISPUTE));

    assertThat(sale.order().refundDue()).isEqualTo(TOTAL - 3000);
  }

  @Test
  void shouldRecordAChargebackOnItsOwnPaymentAndSetItAgainstTheOthers() {
    sale.addSeat(sale.event, 2, 4000);
    sale.run(sale.part("transfer", 4000));

    refundAndChargeBack(3000);

    assertThat(sale.movements()).endsWith("CHARGEBACK dispute/1 " + TOTAL);
    assertThat(sale.order().leftOf("transfer")).isEqualTo(1000);
    assertThat(sale.order().hasTickets()).isTrue();
  }

  @Test
  void shouldKeepWhatTheBuyerPaysBack() {
    refundAndChargeBack(3000);

    sale.run(sale.part("transfer", 3000));

    assertThat(sale.order().state()).isEqualTo(OrderState.REFUNDED);
    assertThat(sale.order().overdraft()).isZero();
  }

  @Test
  void shouldOweWhatTheBuyerPaysBackTooMuch() {
    refundAndChargeBack(3000);

    sale.run(sale.part("transfer", 3500));

    assertThat(sale.order().state()).isEqualTo(OrderState.REFUND_DUE);
    assertThat(sale.order().refundDueOf("transfer")).isEqualTo(500);
  }

  @Test
  void shouldNeverOverdrawAnOrderThatKeepsItsTickets() {
    sale.run(new RecordProviderRefund(sale.event, ORDER, DISPUTE, CARD, TOTAL + 500, true));

    assertThat(sale.order().refunded()).isEqualTo(TOTAL);
  }

  @Test
  void shouldNeverOverdrawADuplicatePayment() {
    sale.run(new RecordPayment(sale.event, ORDER, "twice", true), sale.refund("by-hand"));

    sale.shard.rejected(sale.providerRefund("back", "twice", TOTAL), Rejection.REFUND_NOT_DUE);
  }
}
