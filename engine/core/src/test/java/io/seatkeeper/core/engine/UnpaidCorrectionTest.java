package io.seatkeeper.core.engine;

import static io.seatkeeper.core.engine.OrderFixture.cancel;
import static io.seatkeeper.core.engine.OrderFixture.confirm;
import static io.seatkeeper.core.engine.OrderFixture.paid;
import static io.seatkeeper.core.engine.OrderFixture.seat;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.command.OrderCommand.CorrectOrder;
import io.seatkeeper.core.command.OrderCommand.NewPlace;
import io.seatkeeper.core.command.OrderCommand.RecordPayment;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.EventRevenueView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.version.VersionedFeature;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A confirmed order changes its places before it is paid. */
final class UnpaidCorrectionTest {
  /** Two seats in front at 50.00 with a fee of 1.50 each, and 2.00 for the order. */
  private static final long TOTAL = 10_500;

  private static final long SEAT = 5150;

  private final OrderFixture orders = new OrderFixture();
  private final EngineFixture shard = orders.shard;
  private final int event = orders.priced("season.first");

  @BeforeEach
  void reserve() {
    shard.done(new SwitchFeatureVersion(VersionedFeature.UNPAID_CORRECTIONS.sinceVersion()));
    orders.openTwoSeats(event, "o1", 1, 0, 1);
    shard.done(confirm(event, "o1"));
  }

  private OrderView order() {
    return orders.order(event, "o1");
  }

  private Command giveBack(int seat, long kept, long allowance) {
    int seen = order().corrections().count();
    return new CorrectOrder(
        event, "o1", seen, List.of(seat(event, seat, "")), List.of(), kept, allowance);
  }

  private void assertMoney(long authorised, long captured, long due, long owed) {
    shard.engine.verify();
    assertThat(shard.engine.view().revenue(event))
        .isEqualTo(new EventRevenueView(0, authorised, captured, due, 0, 0, owed));
    assertThat(List.of(order().refundDue(), order().owed())).containsExactly(due, owed);
    assertThat(shard.restored().engine.view().stateHash())
        .isEqualTo(shard.engine.view().stateHash());
  }

  @Test
  void shouldLowerTheAmountDueAndRefundNothing() {
    shard.done(giveBack(1, 0, 0));

    assertThat(shard.statusOf(event, 1)).isEqualTo("free");
    orders.assertState(event, "o1", OrderState.CONFIRMED);
    assertMoney(TOTAL - SEAT, 0, 0, 0);
  }

  @Test
  void shouldBePaidByTheNewTotal() {
    shard.done(giveBack(1, 0, 0));

    shard.done(paid(event, "o1"));

    assertMoney(0, TOTAL - SEAT, 0, 0);
  }

  @Test
  void shouldRefundTheSurplusOfAPaymentOfTheEarlierTotal() {
    shard.done(giveBack(1, 0, 0));

    shard.done(new RecordPayment(event, "o1", "bank", true, TOTAL));

    assertMoney(0, TOTAL - SEAT, SEAT, 0);
  }

  @Test
  void shouldOweTheShortfallOfAPayment() {
    shard.done(giveBack(1, 0, 0));

    shard.done(new RecordPayment(event, "o1", "bank", true, 5000));

    assertMoney(0, 5000, 0, TOTAL - SEAT - 5000);
  }

  @Test
  void shouldRefundAllOfALatePayment() {
    shard.done(giveBack(1, 0, 0));
    shard.done(cancel(event, "o1"));
    assertMoney(0, 0, 0, 0);

    shard.done(new RecordPayment(event, "o1", "bank", true, TOTAL));

    assertMoney(0, 0, TOTAL, 0);
  }

  @Test
  void shouldBeCancelledWithItsLastPlace() {
    shard.done(giveBack(1, 0, 0));

    shard.done(giveBack(0, 0, 0));

    orders.assertState(event, "o1", OrderState.CANCELLED);
    assertMoney(0, 0, 0, 0);
  }

  @Test
  void shouldChargeAPlaceThatItTakes() {
    NewPlace more = new NewPlace(seat(event, 2, ""), 700);

    shard.done(new CorrectOrder(event, "o1", 0, List.of(), List.of(more), 0, 0));

    assertMoney(TOTAL + 700, 0, 0, 0);
  }

  @Test
  void shouldNeitherKeepNorRefundMoneyThatNeverCame() {
    shard.rejected(giveBack(1, 500, 0), Rejection.ORDER_STEP_NOT_POSSIBLE);
    shard.rejected(giveBack(1, 0, 500), Rejection.ORDER_STEP_NOT_POSSIBLE);
  }
}
