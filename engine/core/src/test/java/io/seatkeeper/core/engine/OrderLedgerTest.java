package io.seatkeeper.core.engine;

import static io.seatkeeper.core.engine.OrderFixture.cancel;
import static io.seatkeeper.core.engine.OrderFixture.confirm;
import static io.seatkeeper.core.engine.OrderFixture.paid;
import static io.seatkeeper.core.engine.OrderFixture.refunded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.Golden;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.DeleteEvent;
import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.command.OrderCommand.RecordPayment;
import io.seatkeeper.core.command.OrderCommand.RecordRefund;
import io.seatkeeper.core.outcome.ApplyResult;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.snapshot.SnapshotCodec;
import io.seatkeeper.core.state.EventRevenueView;
import io.seatkeeper.core.version.VersionedFeature;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Money that comes twice, and money that goes back in parts. */
final class OrderLedgerTest {
  private static final long TOTAL = 10_500;

  private final OrderFixture orders = new OrderFixture();
  private final EngineFixture shard = orders.shard;
  private final int event = orders.priced("show");

  @BeforeEach
  void sell() {
    shard.done(new SwitchFeatureVersion(VersionedFeature.ORDER_LEDGERS.sinceVersion()));
    orders.openTwoSeats(event, "o1", 1, 0, 1);
    shard.done(confirm(event, "o1"));
    shard.done(paid(event, "o1"));
  }

  private Command second(String payment) {
    return new RecordPayment(event, "o1", payment, true);
  }

  private Command back(String refund, String payment, long amount) {
    return new RecordRefund(event, "o1", refund, payment, amount);
  }

  private void assertDue(long amount) {
    assertThat(orders.order(event, "o1").refundDue()).isEqualTo(amount);
    assertThat(shard.engine.view().revenue(event).refundDue()).isEqualTo(amount);
    assertThat(shard.engine.view().refundsDue(EngineFixture.WORKSPACE)).hasSize(amount > 0 ? 1 : 0);
    shard.engine.verify();
  }

  @Test
  void shouldOweASecondPaymentAndKeepTheTickets() {
    shard.done(second("charge-2"));
    shard.done(second("charge-2"));

    assertDue(TOTAL);
    assertThat(orders.order(event, "o1").paymentsToRefund()).containsExactly("charge-2");
    shard.rejected(new DeleteEvent(event, true), Rejection.ORDERS_UNSETTLED);
    shard.done(refunded(event, "o1"));

    orders.assertState(event, "o1", OrderState.CAPTURED);
    assertThat(shard.statusOf(event, 0)).isEqualTo("booked");
    assertThat(shard.engine.view().revenue(event))
        .isEqualTo(new EventRevenueView(0, 0, TOTAL, 0, TOTAL));
    assertDue(0);
  }

  @Test
  void shouldOweBothPaymentsOfACancelledOrder() {
    shard.done(second("charge-2"));
    shard.done(cancel(event, "o1"));

    assertDue(2 * TOTAL);
    shard.done(back("one", "charge-2", 0));
    shard.done(back("two", "", 0));

    assertThat(orders.order(event, "o1").refund()).isEqualTo("two");
    assertDue(0);
  }

  @Test
  void shouldOweTheRestWhenAPartWasReturned() {
    shard.done(cancel(event, "o1"));

    shard.done(back("part", "", 4_000));
    shard.done(back("part", "", 4_000));

    orders.assertState(event, "o1", OrderState.REFUND_DUE);
    assertDue(TOTAL - 4_000);
    shard.rejected(back("part", "", 5_000), Rejection.PAYMENT_DIFFERS);
    shard.rejected(back("more", "", TOTAL), Rejection.REFUND_TOO_LARGE);
    shard.done(back("rest", "", TOTAL - 4_000));

    orders.assertState(event, "o1", OrderState.REFUNDED);
    assertDue(0);
  }

  @Test
  void shouldRecordASecondPaymentOnlyOnRequest() {
    shard.rejected(new RecordPayment(event, "o1", "charge-2"), Rejection.PAYMENT_DIFFERS);
  }

  @Test
  void shouldKeepTheLedgerInSnapshots() throws IOException {
    shard.done(second("charge-2"));
    shard.done(back("part", "charge-2", 4_000));
    List<byte[]> frames = new ArrayList<>();
    SnapshotCodec.capture(shard.engine).writeFrames(frames::add);

    Iterator<byte[]> stored = frames.iterator();
    SeatEngine restored = SnapshotCodec.restore(() -> stored.hasNext() ? stored.next() : null);

    assertThat(restored.view().order(event, "o1")).isEqualTo(orders.order(event, "o1"));
  }

  /** The file says what the first build with feature version 5 wrote. */
  @Test
  void shouldWriteTheSameBytesAndHashes() throws IOException {
    List<String> written = new ArrayList<>();
    List<Command> commands =
        List.of(
            second("charge-2"),
            back("part", "charge-2", 4_000),
            new DeleteEvent(event),
            back("rest", "", 0),
            new DeleteEvent(event),
            new DeleteEvent(event, true));
    for (Command command : commands) {
      if (command.equals(new DeleteEvent(event, true))) {
        written.addAll(Golden.snapshot(shard.engine));
      }
      ApplyResult applied = shard.apply(command);
      written.add(Golden.line(command, applied, shard.engine));
    }

    Golden.assertSame("behaviour-5/money.txt", written);
  }

  @Test
  void shouldOweNoSecondPaymentAtAnOlderFeatureVersion() {
    OrderFixture older = new OrderFixture();
    int show = older.priced("show");

    older.shard.rejected(
        new RecordPayment(show, "o1", "charge-2", true), Rejection.BEHAVIOUR_TOO_OLD);
    older.shard.rejected(new RecordRefund(show, "o1", "part", "", 5), Rejection.BEHAVIOUR_TOO_OLD);
  }
}
