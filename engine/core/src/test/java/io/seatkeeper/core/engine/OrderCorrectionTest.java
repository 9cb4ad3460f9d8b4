package io.seatkeeper.core.engine;

import static io.seatkeeper.core.engine.OrderFixture.cancel;
import static io.seatkeeper.core.engine.OrderFixture.confirm;
import static io.seatkeeper.core.engine.OrderFixture.confirmFree;
import static io.seatkeeper.core.engine.OrderFixture.paid;
import static io.seatkeeper.core.engine.OrderFixture.seat;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.DeleteEvent;
import io.seatkeeper.core.command.Command.SwitchBehaviour;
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
  private final EngineFixture house = orders.house;
  private final int event = orders.priced("season.first");

  @BeforeEach
  void sell() {
    house.done(new SwitchBehaviour(VersionedFeature.CORRECTING.sinceVersion()));
    sell("o1", 1, 0, 1);
  }

  private void sell(String order, long token, int... seats) {
    orders.openTwoSeats(event, order, token, seats);
    house.done(confirm(event, order));
    house.done(paid(event, order));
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
    for (int each : seats) {
      returned.add(seat(event, each, ""));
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
    house.engine.verify();
    assertThat(house.engine.view().revenue(event))
        .isEqualTo(new EventRevenueView(0, 0, captured, due, refunded, kept, owed));
    assertThat(order().refundDue()).isEqualTo(due);
    assertThat(order().owed()).isEqualTo(owed);
    assertThat(order().retained()).isEqualTo(kept);
    assertThat(house.engine.view().refundsDue(EngineFixture.WORKSPACE)).hasSize(due > 0 ? 1 : 0);
  }

  @Test
  void shouldReturnThePriceOfAPlaceLessAFee() {
    house.done(giveBack(500, 1));

    assertThat(house.statusOf(event, 1)).isEqualTo("free");
    assertThat(house.statusOf(event, 0)).isEqualTo("booked");
    orders.assertState(event, "o1", OrderState.CAPTURED);
    assertThat(order().total()).isEqualTo(TOTAL - FRONT + 500);
    assertMoney(TOTAL - FRONT, FRONT - 500, 0, 500, 0);
    house.refused(new DeleteEvent(event, true), Rejection.ORDERS_UNSETTLED);

    house.done(refund("r1"));
    house.done(refund("r1"));

    orders.assertState(event, "o1", OrderState.CAPTURED);
    assertMoney(TOTAL - FRONT, 0, FRONT - 500, 500, 0);
  }

  @Test
  void shouldReturnMoneyWithoutAPlace() {
    house.done(correct(new int[0], List.of(), 0, 1000));

    assertThat(house.statusOf(event, 0)).isEqualTo("booked");
    assertMoney(TOTAL - 1000, 1000, 0, 0, 0);
  }

  @Test
  void shouldReturnTheDifferenceToACheaperPlace() {
    house.done(move(0, BACK_SEAT));

    assertThat(house.statusOf(event, 0)).isEqualTo("free");
    assertThat(house.view(event).order(BACK_SEAT)).isEqualTo("o1");
    assertMoney(TOTAL - FRONT + BACK, FRONT - BACK, 0, 0, 0);
  }

  @Test
  void shouldKeepADearerPlaceWhileTheDifferenceIsToBePaid() {
    house.done(move(0, BACK_SEAT));
    house.done(refund("r1"));
    house.done(move(BACK_SEAT, 0));

    assertThat(house.view(event).order(0)).isEqualTo("o1");
    assertMoney(TOTAL - FRONT + BACK, 0, FRONT - BACK, 0, FRONT - BACK);

    house.done(pays("counter-1", FRONT - BACK));
    house.done(pays("counter-1", FRONT - BACK));

    assertMoney(TOTAL, 0, FRONT - BACK, 0, 0);
    house.refused(pays("counter-1", 1), Rejection.PAYMENT_DIFFERS);
  }

  @Test
  void shouldReturnWhatWasPaidTooMuch() {
    house.done(correct(new int[0], List.of(current(event, BACK_SEAT)), 0, 0));
    house.done(pays("counter-1", BACK + 50));

    assertMoney(TOTAL + BACK, 50, 0, 0, 0);
  }

  @Test
  void shouldTakeThePriceThatIsGiven() {
    NewPlace same = new NewPlace(seat(event, BACK_SEAT, "child"), FRONT);

    house.done(correct(new int[] {0}, List.of(same), 0, 0));

    assertMoney(TOTAL, 0, 0, 0, 0);
  }

  @Test
  void shouldChangeTheTicketTypeOfAPlace() {
    NewPlace child = new NewPlace(seat(event, 0, "child"), NewPlace.CURRENT);

    house.done(correct(new int[] {0}, List.of(child), 0, 0));

    assertThat(house.view(event).order(0)).isEqualTo("o1");
    assertMoney(TOTAL - 2500, 2500, 0, 0, 0);
  }

  @Test
  void shouldEndWithItsLastPlaceAndKeepAFee() {
    house.done(giveBack(0, 0));
    house.done(giveBack(500, 1));

    orders.assertState(event, "o1", OrderState.REFUND_DUE);
    assertThat(house.statusOf(event, 1)).isEqualTo("free");
    assertMoney(0, TOTAL - 500, 0, 500, 0);

    house.done(refund("r1"));

    orders.assertState(event, "o1", OrderState.REFUNDED);
    assertMoney(0, 0, TOTAL - 500, 500, 0);
  }

  @Test
  void shouldBeSettledWhenNothingOfItsPriceIsReturned() {
    house.done(correct(new int[0], List.of(), 0, 200));
    house.done(refund("r1"));
    house.done(giveBack(2 * FRONT, 0, 1));

    orders.assertState(event, "o1", OrderState.REFUNDED);
    assertMoney(0, 0, 200, 2 * FRONT, 0);
    house.done(new DeleteEvent(event, false));
  }

  @Test
  void shouldReturnTheRestOfAChangedOrderThatIsCancelled() {
    house.done(giveBack(500, 0));
    house.done(refund("r1"));
    house.done(cancel(event, "o1"));

    orders.assertState(event, "o1", OrderState.REFUND_DUE);
    assertMoney(0, TOTAL - FRONT, FRONT - 500, 500, 0);
  }

  @Test
  void shouldReturnAPaymentByMistakeWhole() {
    house.done(giveBack(0, 0));
    house.done(new RecordPayment(event, "o1", "again", true));

    assertMoney(TOTAL - FRONT, FRONT + TOTAL, 0, 0, 0);
    assertThat(order().refundDueOf("again")).isEqualTo(TOTAL);
  }

  @Test
  void shouldReturnAPaymentThatComesAfterTheEnd() {
    house.done(cancel(event, "o1"));
    house.done(refund("r1"));
    house.done(pays("late", 700));

    assertMoney(0, 700, TOTAL, 0, 0);
    house.done(refund("r2"));
    assertMoney(0, 0, TOTAL + 700, 0, 0);
  }

  @Test
  void shouldTellItsMoneyInEachEvent() {
    int second = orders.priced("season.second");
    NewPlace other = current(second, BACK_SEAT);

    house.done(correct(new int[] {0, 1}, List.of(other), 1000, 0));

    house.engine.verify();
    assertThat(house.engine.view().revenue(event))
        .isEqualTo(new EventRevenueView(0, 0, 200, 2 * FRONT - 1000 - BACK, 0, 1000, 0));
    assertThat(house.engine.view().revenue(second))
        .isEqualTo(new EventRevenueView(0, 0, BACK, 0, 0));
    assertThat(orders.order(second, "o1").total()).isEqualTo(200 + 1000 + BACK);
  }

  @Test
  void shouldCorrectAnOrderThatWasFree() {
    int free = house.event("free");
    house.done(house.hold(5, free, 0, 1));
    house.done(orders.open(free, "f1", 5));
    house.done(confirmFree(free, "f1"));
    List<OrderItem> one = List.of(seat(free, 0, ""));

    NewPlace dear = new NewPlace(seat(free, 2, ""), 100);
    house.refused(
        new CorrectOrder(free, "f1", 0, one, List.of(dear), 0, 0), Rejection.ORDER_WAS_FREE);
    house.done(new CorrectOrder(free, "f1", 0, one, List.of(current(free, 2)), 0, 0));
    house.done(
        new CorrectOrder(
            free, "f1", 1, List.of(seat(free, 1, ""), seat(free, 2, "")), List.of(), 0, 0));

    orders.assertState(free, "f1", OrderState.CANCELLED);
    assertThat(house.statusOf(free, 2)).isEqualTo("free");
    house.engine.verify();
  }

  @Test
  void shouldRefuseWhoeverHasNotSeenTheLastCorrection() {
    Command first = giveBack(0, 0);
    house.done(first);

    house.refused(first, Rejection.ORDER_CORRECTED);
  }

  @Test
  void shouldRefuseWhatDoesNotFitTheOrder() {
    sell("o2", 2, 2, 3);
    int elsewhere = orders.priced("elsewhere");

    house.refused(giveBack(0, 2), Rejection.NOT_BOOKED_BY_ORDER);
    house.refused(move(0, 3), Rejection.OBJECT_NOT_FREE);
    house.refused(giveBack(FRONT + 1, 0), Rejection.CORRECTION_TOO_LARGE);
    house.refused(correct(new int[0], List.of(), 0, TOTAL + 1), Rejection.CORRECTION_TOO_LARGE);
    house.refused(
        correct(new int[] {0}, List.of(current(elsewhere, 0)), 0, 0),
        Rejection.EVENTS_IN_DIFFERENT_GROUPS);
    house.refused(correct(new int[0], List.of(), 0, 0), Rejection.NOTHING_SELECTED);
    house.refused(giveBack(-1, 0), Rejection.MALFORMED_COMMAND);
    assertMoney(2 * TOTAL, 0, 0, 0, 0);
  }

  @Test
  void shouldRefuseAnOrderThatIsNotPaid() {
    orders.openTwoSeats(event, "o3", 3, 2, 3);
    Command back = new CorrectOrder(event, "o3", 0, List.of(seat(event, 2, "")), List.of(), 0, 0);

    house.refused(back, Rejection.ORDER_NOT_CONFIRMED);
    house.done(confirm(event, "o3"));
    house.refused(back, Rejection.ORDER_STEP_NOT_POSSIBLE);
    house.done(cancel(event, "o3"));
    house.refused(back, Rejection.ORDER_ENDED);
  }
}
