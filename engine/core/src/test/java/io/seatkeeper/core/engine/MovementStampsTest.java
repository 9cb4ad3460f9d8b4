package io.seatkeeper.core.engine;

import static io.seatkeeper.core.engine.LedgerFixture.CARD;
import static io.seatkeeper.core.engine.LedgerFixture.ORDER;
import static io.seatkeeper.core.engine.LedgerFixture.TOTAL;
import static io.seatkeeper.core.engine.LedgerFixture.VERSION;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.Golden;
import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.command.OrderCommand.RecordPayment;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.order.Movement;
import io.seatkeeper.core.order.Stamp;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Rejection;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** The time and actor of money movements, and ledgers that began without them. */
final class MovementStampsTest {
  private static final String FILE = "behaviour-34/snapshot.txt";

  @Test
  void shouldKeepWhenAndByWhomEachMovementWasRecorded() {
    LedgerFixture sale = new LedgerFixture(VERSION);
    sale.shard.apply(new Request(sale.paid(), null, "shop"));
    long paidMillis = sale.order().changedWallMillis();
    sale.shard.advance(500);
    sale.returnSeat(0, 200);
    sale.shard.advance(500);
    sale.shard.apply(new Request(sale.refund("back"), null, "clerk"));

    assertThat(sale.movements())
        .containsExactly("PAYMENT pay-order 10500", "RETAINED_FEE  200", "REFUND back 4950");
    assertThat(sale.order().movements())
        .extracting(Movement::stamp)
        .containsExactly(
            new Stamp(paidMillis, "shop"),
            new Stamp(paidMillis + 500, ""),
            new Stamp(paidMillis + 1000, "clerk"));
  }

  @Test
  void shouldKeepAFailedRefundBesideItsReversal() {
    LedgerFixture sale = new LedgerFixture(VERSION - 1);
    sale.run(sale.paid(), sale.cancel(), sale.refund("old"), new SwitchFeatureVersion(VERSION));
    sale.run(sale.reversal("old"), sale.refund("new"));

    assertThat(sale.order().state()).isEqualTo(OrderState.REFUNDED);
    assertThat(sale.movements())
        .containsExactly(
            "PAYMENT pay-order 10500",
            "REFUND old 10500",
            "REVERSAL old 10500",
            "REFUND new 10500");
  }

  @Test
  void shouldRestoreThePriceThatAnOlderChargebackHadWaived() {
    LedgerFixture sale = new LedgerFixture(VERSION - 1);
    sale.run(sale.paid());
    sale.allow(TOTAL);
    sale.run(sale.refund("dispute/1"), new SwitchFeatureVersion(VERSION));
    sale.run(sale.reversal("dispute/1"));

    assertThat(sale.order().total()).isEqualTo(TOTAL);
    assertThat(sale.order().refundDue()).isZero();
  }

  @Test
  void shouldRaiseNoTotalBeforeTheOrderIsConverted() {
    LedgerFixture sale = new LedgerFixture(VERSION - 2);
    sale.run(sale.paid());
    sale.allow(TOTAL);
    sale.run(sale.refund("dispute/1"), new SwitchFeatureVersion(VERSION));

    sale.shard.rejected(sale.reversal("dispute/1"), Rejection.ORDER_STEP_NOT_POSSIBLE);
  }

  @Test
  void shouldListOlderMovementsAsTheyAreAfterASnapshot() {
    LedgerFixture sale = new LedgerFixture(VERSION - 1);
    sale.run(sale.paid());
    sale.returnSeat(0, 0);
    sale.run(sale.refund("failed"), sale.reversal("failed"), sale.refund("back"));
    sale.run(new RecordPayment(sale.event, ORDER, "twice", true));
    sale.run(new RecordPayment(sale.event, ORDER, "extra", true, 100));

    assertThat(sale.shard.restored().engine.view().order(sale.event, ORDER))
        .isEqualTo(sale.order());
  }

  @Test
  void shouldWriteAndRestoreTheSnapshotOfItsVersion() throws IOException {
    LedgerFixture sale = new LedgerFixture(VERSION);
    sale.shard.apply(new Request(sale.part("cash", 500), null, "clerk"));
    sale.run(sale.paid(), new RecordPayment(sale.event, ORDER, "twice", true));
    sale.run(sale.providerRefund("dispute/1", CARD, 700), sale.reversal("dispute/1"));
    sale.returnSeat(0, 200);
    sale.run(sale.refund("back"), sale.providerRefund("all", CARD, TOTAL));

    Golden.assertSame(FILE, Golden.snapshot(sale.shard.engine));
    SeatEngine restored = Golden.restore(FILE);
    assertThat(restored.view().stateHash()).isEqualTo(sale.shard.engine.view().stateHash());
    assertThat(restored.view().order(sale.event, ORDER)).isEqualTo(sale.order());
  }
}
