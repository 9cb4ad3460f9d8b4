package io.seatkeeper.core.engine;

import static io.seatkeeper.core.engine.OrderFixture.cancel;
import static io.seatkeeper.core.engine.OrderFixture.confirm;
import static io.seatkeeper.core.engine.OrderFixture.confirmFree;
import static io.seatkeeper.core.engine.OrderFixture.paid;
import static io.seatkeeper.core.engine.OrderFixture.seat;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.DeleteEvent;
import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.command.OrderCommand.CorrectOrder;
import io.seatkeeper.core.command.OrderCommand.NewPlace;
import io.seatkeeper.core.command.OrderCommand.RecordPayment;
import io.seatkeeper.core.command.OrderCommand.RecordRefund;
import io.seatkeeper.core.command.OrderItem;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.EventRevenueView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.version.VersionedFeature;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Parts of an order that are given back, changed for others, or cost less. */
final class OrderCorrectionTest {
  /** Two seats in front at 50.00 with a fee of 1.50 each, and 2.00 for the order. */
  private static final long TOTAL = 10_500;

  private static final long FRONT = 5150;
  private static final long BACK = 3150;
  private static final int BACK_SEAT = 6;

  private final OrderFixture orders = new OrderFixture();
  private final EngineFixture shard = orders.shard;
  private final int event = orders.priced("season.first");

  @BeforeEach
  void sell() {
    shard.done(new SwitchFeatureVersion(VersionedFeature.CORRECTING.sinceVersion()));
    sell("o1", 1, 0, 1);
  }

  private void sell(String order, long token, int... seats) {
    orders.openTwoSeats(event, order, token, seats);
    shard.done(confirm(event, order));
    shard.done(paid(event, order));
  }

  private OrderView order() {
    return orders.order(event, "o1");
  }

  private Command giveBack(long kept, int... seats) {
    return correct(seats, List.of(), kept, 0);
  }

  private Command move(int from, int to) {
    return correct(new int[] {from}, List.of(current(event, to)), 0, 0);
  }

  private static NewPlace current(int event, int object) {
    return new NewPlace(seat(event, object, ""), NewPlace.CURRENT);
  }

  private Command correct(int[] seats, List<NewPlace> taken, long kept, long allowance) {
    List<OrderItem> returned = new ArrayList<>();
    for (int seatIndex : seats) {
      returned.add(seat(event, seatIndex, ""));
    }
    int corrections = order().corrections().count();
    return new CorrectOrder(event, "o1", corrections, returned, taken, kept, allowance);
  }

  private Command pays(String payment, long amount) {
    return new RecordPayment(event, "o1", payment, true, amount);
  }

  private Command refund(String refund) {
    return new RecordRefund(event, "o1", refund);
  }

  private void assertMoney(long captured, long due, long refunded, long kept, long owed) {
    shard.engine.verify();
    assertThat(shard.engine.view().revenue(event))
        .isEqualTo(new EventRevenueView(0, 0, captured, due, refunded, kept, owed));
    assertThat(order().refundDue()).isEqualTo(due);
    assertThat(order().owed()).isEqualTo(owed);
    assertThat(order().retained()).isEqualTo(kept);
    assertThat(shard.engine.view().refundsDue(EngineFixture.WORKSPACE)).hasSize(due > 0 ? 1 : 0);
  }

  @Test
  void shouldReturnThePriceOfAPlaceLessAFee() {
    shard.done(giveBack(500, 1));

    assertThat(shard.statusOf(event, 1)).isEqualTo("free");
    assertThat(shard.statusOf(event, 0)).isEqualTo("booked");
    orders.assertState(event, "o1", OrderState.CAPTURED);
    assertThat(order().total()).isEqualTo(TOTAL - FRONT + 500);
    assertMoney(TOTAL - FRONT, FRONT - 500, 0, 500, 0);
    shard.rejected(new DeleteEvent(event, true), Rejection.ORDERS_UNSETTLED);

    shard.done(refund("r1"));
    shard.done(refund("r1"));

    orders.assertState(event, "o1", OrderState.CAPTURED);
    assertMoney(TOTAL - FRONT, 0, FRONT - 500, 500, 0);
  }

  @Test
  void shouldReturnMoneyWithoutAPlace() {
    shard.done(correct(new int[0], List.of(), 0, 1000));

    assertThat(shard.statusOf(event, 0)).isEqualTo("booked");
    assertMoney(TOTAL - 1000, 1000, 0, 0, 0);
  }

  @Test
  void shouldReturnTheDifferenceToACheaperPlace() {
    shard.done(move(0, BACK_SEAT));

    assertThat(shard.statusOf(event, 0)).isEqualTo("free");
    assertThat(shard.view(event).order(BACK_SEAT)).isEqualTo("o1");
    assertMoney(TOTAL - FRONT + BACK, FRONT - BACK, 0, 0, 0);
  }

  @Test
  void shouldKeepADearerPlaceWhileTheDifferenceIsToBePaid() {
    shard.done(move(0, BACK_SEAT));
    shard.done(refund("r1"));
    shard.done(move(BACK_SEAT, 0));

    assertThat(shard.view(event).order(0)).isEqualTo("o1");
    assertMoney(TOTAL - FRONT + BACK, 0, FRONT - BACK, 0, FRONT - BACK);

    shard.done(pays("counter-1", FRONT - BACK));
    shard.done(pays("counter-1", FRONT - BACK));

    assertMoney(TOTAL, 0, FRONT - BACK, 0, 0);
    shard.rejected(pays("counter-1", 1), Rejection.PAYMENT_DIFFERS);
  }

  @Test
  void shouldRefundAnOverpayment() {
    shard.done(correct(new int[0], List.of(current(event, BACK_SEAT)), 0, 0));
    shard.done(pays("counter-1", BACK + 50));

    assertMoney(TOTAL + BACK, 50, 0, 0, 0);
  }

  @Test
  void shouldUseTheGivenPrice() {
    NewPlace same = new NewPlace(seat(event, BACK_SEAT, "child"), FRONT);

    shard.done(correct(new int[] {0}, List.of(same), 0, 0));

    assertMoney(TOTAL, 0, 0, 0, 0);
  }

  @Test
  void shouldChangeTheTicketTypeOfAPlace() {
    NewPlace child = new NewPlace(seat(event, 0, "child"), NewPlace.CURRENT);

    shard.done(correct(new int[] {0}, List.of(child), 0, 0));

    assertThat(shard.view(event).order(0)).isEqualTo("o1");
    assertMoney(TOTAL - 2500, 2500, 0, 0, 0);
  }

  @Test
  void shouldEndWithItsLastPlaceAndKeepAFee() {
    shard.done(giveBack(0, 0));
    shard.done(giveBack(500, 1));

    orders.assertState(event, "o1", OrderState.REFUND_DUE);
    assertThat(shard.statusOf(event, 1)).isEqualTo("free");
    assertMoney(0, TOTAL - 500, 0, 500, 0);

    shard.done(refund("r1"));

    orders.assertState(event, "o1", OrderState.REFUNDED);
    assertMoney(0, 0, TOTAL - 500, 500, 0);
  }

  @Test
  void shouldBeSettledWhenNothingOfItsPriceIsReturned() {
    shard.done(correct(new int[0], List.of(), 0, 200));
    shard.done(refund("r1"));
    shard.done(giveBack(2 * FRONT, 0, 1));

    orders.assertState(event, "o1", OrderState.REFUNDED);
    assertMoney(0, 0, 200, 2 * FRONT, 0);
    shard.done(new DeleteEvent(event, false));
  }

  @Test
  void shouldReturnTheRestOfAChangedOrderThatIsCancelled() {
    shard.done(giveBack(500, 0));
    shard.done(refund("r1"));
    shard.done(cancel(event, "o1"));

    orders.assertState(event, "o1", OrderState.REFUND_DUE);
    assertMoney(0, TOTAL - FRONT, FRONT - 500, 500, 0);
  }

  @Test
  void shouldRefundAMistakenPaymentInFull() {
    shard.done(giveBack(0, 0));
    shard.done(new RecordPayment(event, "o1", "again", true));

    assertMoney(TOTAL - FRONT, FRONT + TOTAL, 0, 0, 0);
    assertThat(order().refundDueOf("again")).isEqualTo(TOTAL);
  }

  @Test
  void shouldReturnAPaymentThatComesAfterTheEnd() {
    shard.done(cancel(event, "o1"));
    shard.done(refund("r1"));
    shard.done(pays("late", 700));

    assertMoney(0, 700, TOTAL, 0, 0);
    shard.done(refund("r2"));
    assertMoney(0, 0, TOTAL + 700, 0, 0);
  }

  @Test
  void shouldReportItsRevenuePerEvent() {
    int second = orders.priced("season.second");
    NewPlace other = current(second, BACK_SEAT);

    shard.done(correct(new int[] {0, 1}, List.of(other), 1000, 0));

    shard.engine.verify();
    assertThat(shard.engine.view().revenue(event))
        .isEqualTo(new EventRevenueView(0, 0, 200, 2 * FRONT - 1000 - BACK, 0, 1000, 0));
    assertThat(shard.engine.view().revenue(second))
        .isEqualTo(new EventRevenueView(0, 0, BACK, 0, 0));
    assertThat(orders.order(second, "o1").total()).isEqualTo(200 + 1000 + BACK);
  }

  @Test
  void shouldCorrectAnOrderThatWasFree() {
    int free = shard.event("free");
    shard.done(shard.hold(5, free, 0, 1));
    shard.done(orders.open(free, "f1", 5));
    shard.done(confirmFree(free, "f1"));
    List<OrderItem> one = List.of(seat(free, 0, ""));

    NewPlace dear = new NewPlace(seat(free, 2, ""), 100);
    shard.rejected(
        new CorrectOrder(free, "f1", 0, one, List.of(dear), 0, 0), Rejection.ORDER_WAS_FREE);
    shard.done(new CorrectOrder(free, "f1", 0, one, List.of(current(free, 2)), 0, 0));
    shard.done(
        new CorrectOrder(
            free, "f1", 1, List.of(seat(free, 1, ""), seat(free, 2, "")), List.of(), 0, 0));

    orders.assertState(free, "f1", OrderState.CANCELLED);
    assertThat(shard.statusOf(free, 2)).isEqualTo("free");
    shard.engine.verify();
  }

  @Test
  void shouldRejectACorrectionBasedOnAStaleOrder() {
    Command first = giveBack(0, 0);
    shard.done(first);

    shard.rejected(first, Rejection.ORDER_CORRECTED);
  }

  @Test
  void shouldRejectACorrectionThatDoesNotMatchTheOrder() {
    sell("o2", 2, 2, 3);
    int elsewhere = orders.priced("elsewhere");

    shard.rejected(giveBack(0, 2), Rejection.NOT_BOOKED_BY_ORDER);
    shard.rejected(move(0, 3), Rejection.OBJECT_NOT_FREE);
    shard.rejected(giveBack(FRONT + 1, 0), Rejection.CORRECTION_TOO_LARGE);
    shard.rejected(correct(new int[0], List.of(), 0, TOTAL + 1), Rejection.CORRECTION_TOO_LARGE);
    shard.rejected(
        correct(new int[] {0}, List.of(current(elsewhere, 0)), 0, 0),
        Rejection.EVENTS_IN_DIFFERENT_GROUPS);
    shard.rejected(correct(new int[0], List.of(), 0, 0), Rejection.NOTHING_SELECTED);
    shard.rejected(giveBack(-1, 0), Rejection.MALFORMED_COMMAND);
    assertMoney(2 * TOTAL, 0, 0, 0, 0);
  }

  @Test
  void shouldRejectAnOrderThatIsNotPaid() {
    orders.openTwoSeats(event, "o3", 3, 2, 3);
    Command back = new CorrectOrder(event, "o3", 0, List.of(seat(event, 2, "")), List.of(), 0, 0);

    shard.rejected(back, Rejection.ORDER_NOT_CONFIRMED);
    shard.done(confirm(event, "o3"));
    shard.rejected(back, Rejection.ORDER_STEP_NOT_POSSIBLE);
    shard.done(cancel(event, "o3"));
    shard.rejected(back, Rejection.ORDER_ENDED);
  }
}
