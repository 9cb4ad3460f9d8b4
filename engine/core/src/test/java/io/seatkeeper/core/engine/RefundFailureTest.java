package io.seatkeeper.core.engine;

import static io.seatkeeper.core.engine.OrderFixture.cancel;
import static io.seatkeeper.core.engine.OrderFixture.confirm;
import static io.seatkeeper.core.engine.OrderFixture.paid;
import static io.seatkeeper.core.engine.OrderFixture.seat;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.command.OrderCommand.CorrectOrder;
import io.seatkeeper.core.command.OrderCommand.RecordPayment;
import io.seatkeeper.core.command.OrderCommand.RecordRefund;
import io.seatkeeper.core.command.OrderCommand.RecordRefundFailure;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Outcome.RefundFailureRecorded;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.version.VersionedFeature;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Refunds that had succeeded, and came back weeks later. */
final class RefundFailureTest {
  private static final long TOTAL = 10_500;

  private final OrderFixture orders = new OrderFixture();
  private final EngineFixture shard = orders.shard;
  private final int event = orders.priced("show");

  @BeforeEach
  void sell() {
    shard.done(new SwitchFeatureVersion(VersionedFeature.ORDER_ANNOTATIONS.sinceVersion()));
    orders.openTwoSeats(event, "o1", 1, 0, 1);
    shard.done(confirm(event, "o1"));
    shard.done(paid(event, "o1"));
  }

  private Command returned(String refund, String payment, long amount) {
    return new RecordRefund(event, "o1", refund, payment, amount);
  }

  private Command cameBack(String refund) {
    return new RecordRefundFailure(event, "o1", refund);
  }

  private void assertMoney(OrderState state, long due, long refunded) {
    orders.assertState(event, "o1", state);
    assertThat(orders.order(event, "o1").refundDue()).isEqualTo(due);
    assertThat(shard.engine.view().revenue(event).refundDue()).isEqualTo(due);
    assertThat(shard.engine.view().revenue(event).refunded()).isEqualTo(refunded);
    assertThat(shard.engine.view().refundsDue(EngineFixture.WORKSPACE)).hasSize(due > 0 ? 1 : 0);
  }

  @Test
  void shouldOweTheMoneyOfACancelledOrderAgain() {
    shard.done(cancel(event, "o1"));
    shard.done(returned("r1", "", 0));

    assertThat(shard.done(cameBack("r1")))
        .isEqualTo(new RefundFailureRecorded("o1", OrderState.REFUND_DUE));

    assertMoney(OrderState.REFUND_DUE, TOTAL, 0);
    shard.done(returned("r2", "", 0));
    assertMoney(OrderState.REFUNDED, 0, TOTAL);
  }

  @Test
  void shouldIgnoreRepeatedReportsOfAFailedRefund() {
    shard.done(cancel(event, "o1"));
    shard.done(returned("r1", "", 0));
    shard.done(cameBack("r1"));

    shard.done(returned("r1", "", 0));
    shard.done(cameBack("r1"));

    assertMoney(OrderState.REFUND_DUE, TOTAL, 0);
  }

  @Test
  void shouldOweOnlyThePartWhoseRefundFailed() {
    shard.done(cancel(event, "o1"));
    shard.done(returned("part", "", 4000));
    shard.done(returned("rest", "", 0));

    shard.done(cameBack("part"));

    assertMoney(OrderState.REFUND_DUE, 4000, TOTAL - 4000);
    shard.done(returned("part-2", "", 4000));
    assertMoney(OrderState.REFUNDED, 0, TOTAL);
  }

  @Test
  void shouldOweASecondPaymentAgainAndKeepTheTickets() {
    shard.done(new RecordPayment(event, "o1", "twice", true));
    shard.done(returned("r1", "twice", 0));

    shard.done(cameBack("r1"));

    assertMoney(OrderState.CAPTURED, TOTAL, 0);
    assertThat(orders.order(event, "o1").paymentsToRefund()).containsExactly("twice");
    assertThat(shard.statusOf(event, 0)).isEqualTo("booked");
  }

  @Test
  void shouldKeepTheOrdersOwnRefundWhenThatOfASecondPaymentFails() {
    shard.done(new RecordPayment(event, "o1", "twice", true));
    shard.done(cancel(event, "o1"));
    shard.done(returned("own", "pay-o1", 0));
    shard.done(returned("second", "twice", 0));

    shard.done(cameBack("second"));

    assertMoney(OrderState.REFUNDED, TOTAL, TOTAL);
    assertThat(orders.order(event, "o1").paymentsToRefund()).containsExactly("twice");
  }

  @Test
  void shouldOweThePriceOfAReturnedPlace() {
    shard.done(new CorrectOrder(event, "o1", 0, List.of(seat(event, 0, "")), List.of(), 0, 0));
    shard.done(returned("r1", "", 0));
    assertMoney(OrderState.CAPTURED, 0, 5150);

    shard.done(cameBack("r1"));

    assertMoney(OrderState.CAPTURED, 5150, 0);
  }

  @Test
  void shouldOweTheRestOfAChangedOrderAgain() {
    shard.done(new CorrectOrder(event, "o1", 0, List.of(seat(event, 0, "")), List.of(), 500, 0));
    shard.done(returned("r1", "", 0));
    shard.done(cancel(event, "o1"));
    shard.done(returned("r2", "", 0));
    assertMoney(OrderState.REFUNDED, 0, TOTAL - 500);

    shard.done(cameBack("r2"));

    assertMoney(OrderState.REFUND_DUE, TOTAL - 5150, 4650);
  }

  @Test
  void shouldIgnoreASuccessReportedAfterTheFailure() {
    shard.done(cancel(event, "o1"));

    shard.done(cameBack("r1"));
    shard.done(returned("r1", "", 0));

    assertMoney(OrderState.REFUND_DUE, TOTAL, 0);
  }

  @Test
  void shouldRejectARefundThatTheOrderCannotHaveHad() {
    shard.rejected(cameBack("r1"), Rejection.REFUND_NOT_DUE);
    shard.rejected(cameBack(""), Rejection.MALFORMED_COMMAND);
  }
}
