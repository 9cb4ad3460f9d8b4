package io.seatkeeper.core.engine;

import static io.seatkeeper.core.engine.LedgerFixture.ORDER;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.command.OrderCommand.CorrectOrder;
import io.seatkeeper.core.command.OrderCommand.NewPlace;
import io.seatkeeper.core.command.OrderCommand.RecordRefund;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.version.VersionedFeature;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The money of an order with two seats of 51.50 on one date, and one of 30.00 on another. */
final class SeveralDatesLedgerTest {
  private final OrderFixture orders = new OrderFixture();
  private final EngineFixture shard = orders.shard;
  private final int first = orders.priced("run.first");
  private final int second = orders.priced("run.second");

  @BeforeEach
  void sell() {
    shard.done(new SwitchFeatureVersion(LedgerFixture.VERSION));
    orders.openTwoSeats(first, ORDER, 1, 0, 1);
    shard.done(OrderFixture.confirm(first, ORDER));
    shard.done(correction(first, List.of(), List.of(place(second, 0, 3000)), 0, 0));
    shard.done(OrderFixture.paid(first, ORDER));
  }

  private OrderView order() {
    return orders.order(first, ORDER);
  }

  private static NewPlace place(int event, int seat, long price) {
    return new NewPlace(OrderFixture.seat(event, seat, ""), price);
  }

  private Command correction(
      int event, List<Integer> seats, List<NewPlace> taken, long kept, long allowance) {
    var items = seats.stream().map(seat -> OrderFixture.seat(event, seat, "")).toList();
    return new CorrectOrder(
        event, ORDER, order().corrections().count(), items, taken, kept, allowance);
  }

  private void giveGoodwill(long amount) {
    shard.done(correction(first, List.of(), List.of(), 0, amount));
    shard.done(new RecordRefund(first, ORDER, "goodwill"));
  }

  private long dueIn(int event) {
    return shard.engine.view().revenue(event).refundDue();
  }

  @Test
  void shouldRefundWhatGoodwillLeftOfADateThatIsReturned() {
    giveGoodwill(2000);

    shard.done(correction(first, List.of(0, 1), List.of(), 0, 0));

    assertThat(order().total()).isEqualTo(3000);
    assertThat(order().refundDue()).isEqualTo(10_500 - 2000);
  }

  @Test
  void shouldRetainNothingOfThatGoodwillWhenTheRestIsCancelled() {
    giveGoodwill(2000);
    shard.done(correction(first, List.of(0, 1), List.of(), 0, 0));

    shard.done(OrderFixture.cancel(first, ORDER));

    assertThat(order().refundDue()).isEqualTo(13_500 - 2000);
  }

  @Test
  void shouldLeaveItToStaffIfGoodwillExceedsTheTicketsThatStay() {
    giveGoodwill(6000);

    shard.rejected(correction(first, List.of(0), List.of(), 0, 0), Rejection.CORRECTION_TOO_LARGE);
  }

  @Test
  void shouldMoveGoodwillAlongWithTheTicketsOfItsDate() {
    shard.done(new SwitchFeatureVersion(VersionedFeature.MOVED_GOODWILL.sinceVersion()));
    giveGoodwill(2000);

    shard.done(moveBothSeats(5150));

    assertThat(List.of(order().amountIn(first), order().amountIn(second)))
        .containsExactly(0L, 13_500L - 2000);
    assertThat(order().isUnsettled()).isFalse();
  }

  @Test
  void shouldGiveGoodwillUnderADateWhoseTicketsHaveMoved() {
    shard.done(new SwitchFeatureVersion(VersionedFeature.MOVED_GOODWILL.sinceVersion()));
    shard.done(moveBothSeats(5150));

    giveGoodwill(500);

    assertThat(order().total()).isEqualTo(13_500 - 500);
  }

  @Test
  void shouldSetEarlierGoodwillAgainstAReturnedDateEvenIfMoreIsGiven() {
    shard.done(new SwitchFeatureVersion(VersionedFeature.MOVED_GOODWILL.sinceVersion()));
    giveGoodwill(2000);

    shard.done(correction(first, List.of(0, 1), List.of(), 0, 100));

    assertThat(order().refundDue()).isEqualTo(10_500 - 2000 + 100);
  }

  @Test
  void shouldRejectAnExchangeForLessThanTheGoodwill() {
    shard.done(new SwitchFeatureVersion(VersionedFeature.MOVED_GOODWILL.sinceVersion()));
    giveGoodwill(10_000);

    shard.rejected(moveBothSeats(1000), Rejection.CORRECTION_TOO_LARGE);
  }

  @Test
  void shouldKeepGoodwillInItsDateBeforeFeatureVersion35() {
    giveGoodwill(2000);

    shard.rejected(moveBothSeats(5150), Rejection.CORRECTION_TOO_LARGE);
  }

  private Command moveBothSeats(long price) {
    var places = List.of(place(second, 1, price), place(second, 2, price));
    return correction(first, List.of(0, 1), places, 0, 0);
  }

  @Test
  void shouldShowAllOfARetainedFeeWhileTheBuyerOwesMore() {
    shard.done(correction(second, List.of(0), List.of(), 500, 0));
    shard.done(new RecordRefund(first, ORDER, "back"));

    shard.done(correction(first, List.of(), List.of(place(first, 2, 4000)), 0, 0));

    assertThat(order().retained()).isEqualTo(500);
    assertThat(order().owed()).isEqualTo(4000);
  }

  @Test
  void shouldShowTheFeeThatACancellationRetainsAfterGoodwillInItsDate() {
    shard.done(correction(first, List.of(0, 1), List.of(), 2000, 0));
    giveGoodwill(2200);

    assertThat(order().retained()).isEqualTo(2000);
    assertThat(shard.engine.view().revenue(second).retained()).isEqualTo(2000);

    shard.done(OrderFixture.cancel(first, ORDER));
    assertThat(order().refundDue()).isEqualTo(3000 - 2000);
  }

  @Test
  void shouldCountARefundInTheDateToWhichTheTicketHadMoved() {
    shard.done(correction(first, List.of(0), List.of(place(second, 1, 5150)), 0, 0));

    shard.done(correction(second, List.of(1), List.of(), 0, 0));

    assertThat(List.of(dueIn(first), dueIn(second))).containsExactly(0L, 5150L);
  }
}
