package io.seatkeeper.core.engine;

import static io.seatkeeper.core.engine.EngineFixture.area;
import static io.seatkeeper.core.engine.EngineFixture.hold;
import static io.seatkeeper.core.engine.OrderFixture.cancel;
import static io.seatkeeper.core.engine.OrderFixture.confirm;
import static io.seatkeeper.core.engine.OrderFixture.confirmFree;
import static io.seatkeeper.core.engine.OrderFixture.fail;
import static io.seatkeeper.core.engine.OrderFixture.paid;
import static io.seatkeeper.core.engine.OrderFixture.refunded;
import static io.seatkeeper.core.engine.OrderFixture.seat;
import static io.seatkeeper.core.engine.OrderFixture.voidPayment;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Command.DeleteEvent;
import io.seatkeeper.core.command.Command.SetPrices;
import io.seatkeeper.core.command.OrderCommand.RecordPayment;
import io.seatkeeper.core.command.OrderItem;
import io.seatkeeper.core.command.Prices;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.outcome.Change;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Outcome.OrderCancelled;
import io.seatkeeper.core.outcome.Outcome.OrderConfirmed;
import io.seatkeeper.core.outcome.Outcome.OrderOpened;
import io.seatkeeper.core.outcome.Outcome.OrderVoided;
import io.seatkeeper.core.outcome.Outcome.PaymentRecorded;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.EventRevenueView;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Orders from their opening to the return of their money. */
class OrderTest {
  private final OrderFixture orders = new OrderFixture();
  private final EngineFixture shard = orders.shard;
  private final int event = orders.priced("show");

  @Test
  void shouldFreezeThePriceOfEachTicket() {
    shard.done(hold(shard.lease(1), Selection.of(event, 0, 1, 10), area(event, 3)));

    Object opened =
        shard.done(
            orders.open(
                event,
                "o1",
                1,
                seat(event, 0, ""),
                seat(event, 1, "child"),
                seat(event, 10, "adult"),
                new OrderItem(event, EngineFixture.AREA, 2, "adult")));
    shard.done(new SetPrices(event, Prices.FREE));

    long total = 5150 + 2650 + 3150 + 2 * 3150 + 200;
    assertThat(opened)
        .isEqualTo(new OrderOpened("o1", shard.now + OrderFixture.PAY_MILLIS, "EUR", total));
    assertThat(orders.order(event, "o1").lines())
        .contains(new OrderLine(event, 1, 1, "child", 2500, 150));
    assertThat(orders.order(event, "o1").total()).isEqualTo(total);
  }

  @Test
  void shouldOrderAllThatTheTokenHoldsWhenNothingIsNamed() {
    shard.done(hold(shard.lease(1), Selection.of(event, 0), area(event, 3)));

    shard.done(orders.open(event, "o1", 1));

    assertThat(orders.order(event, "o1").lines())
        .containsExactly(
            new OrderLine(event, 0, 1, "adult", 5000, 150),
            new OrderLine(event, EngineFixture.AREA, 3, "adult", 3000, 150));
  }

  @Test
  void shouldBookOnConfirmationAndStayIdempotent() {
    orders.openTwoSeats(event, "o1", 1, 0, 1);

    assertThat(shard.done(confirm(event, "o1"))).isEqualTo(new OrderConfirmed("o1", 2));
    shard.advance(48 * 60 * 60 * 1000L);

    assertThat(shard.statusOf(event, 0)).isEqualTo("booked");
    assertThat(shard.view(event).order(1)).isEqualTo("o1");
    assertThat(shard.done(confirm(event, "o1"))).isEqualTo(new OrderConfirmed("o1", 0));
    assertThat(shard.done(paid(event, "o1")))
        .isEqualTo(new PaymentRecorded("o1", OrderState.CAPTURED));
    assertThat(shard.done(paid(event, "o1")))
        .isEqualTo(new PaymentRecorded("o1", OrderState.CAPTURED));
    assertThat(shard.done(confirm(event, "o1"))).isEqualTo(new OrderConfirmed("o1", 0));
  }

  @Test
  void shouldRejectAnotherPaymentForAnOrderThatHasOne() {
    orders.openTwoSeats(event, "o1", 1, 0, 1);
    shard.done(confirm(event, "o1"));

    shard.rejected(confirmFree(event, "o1"), Rejection.PAYMENT_DIFFERS);
    shard.rejected(new RecordPayment(event, "o1", "another"), Rejection.PAYMENT_DIFFERS);
  }

  @Test
  void shouldAcceptARepeatedOpeningAndRejectADifferentOne() {
    orders.openTwoSeats(event, "o1", 1, 0, 1);
    long payBy = orders.order(event, "o1").payByLogMillis();
    shard.advance(500);

    assertThat(shard.done(orders.open(event, "o1", 1)))
        .isEqualTo(new OrderOpened("o1", payBy, "EUR", 10_500));
    shard.rejected(orders.open(event, "o1", 1, seat(event, 0, "")), Rejection.ORDER_EXISTS);
    shard.rejected(orders.open(event, "o2", 1), Rejection.ORDER_STILL_OPEN);
  }

  @Test
  void shouldReleaseOnlyPlacesThatAreNotPaidInTime() {
    shard.done(shard.hold(1, event, 0, 1));
    shard.done(orders.open(event, "o1", 1, seat(event, 0, "adult")));

    assertThat(shard.engine.view().nextDeadlineLogMillis())
        .isEqualTo(orders.order(event, "o1").payByLogMillis());
    List<Change> changes = shard.advance(OrderFixture.PAY_MILLIS);

    assertThat(EngineFixture.objects(changes)).containsExactly(0);
    assertThat(changes.getLast())
        .isEqualTo(
            new Change.OrderChanged(
                event, shard.view(event).version(), "o1", OrderState.EXPIRED, 5350));
    assertThat(shard.statusOf(event, 0)).isEqualTo("free");
    assertThat(shard.statusOf(event, 1)).isEqualTo("held");
    orders.assertState(event, "o1", OrderState.EXPIRED);
    assertThat(shard.rejected(confirm(event, "o1"), Rejection.ORDER_ENDED)).isEqualTo("EXPIRED");
  }

  @Test
  void shouldKeepMoneyThatCameTooLateUntilItIsReturned() {
    orders.openTwoSeats(event, "o1", 1, 0, 1);
    shard.advance(OrderFixture.PAY_MILLIS);

    assertThat(shard.done(paid(event, "o1")))
        .isEqualTo(new PaymentRecorded("o1", OrderState.REFUND_DUE));
    assertThat(shard.engine.view().refundsDue(EngineFixture.WORKSPACE))
        .containsExactly(orders.order(event, "o1"));
    assertThat(shard.engine.view().revenue(event))
        .isEqualTo(new EventRevenueView(0, 0, 0, 10_500, 0));
    shard.rejected(new DeleteEvent(event), Rejection.ORDERS_UNSETTLED);
    shard.done(refunded(event, "o1"));
    shard.done(refunded(event, "o1"));

    orders.assertState(event, "o1", OrderState.REFUNDED);
    assertThat(shard.engine.view().refundsDue(EngineFixture.WORKSPACE)).isEmpty();
    assertThat(shard.engine.view().revenue(event))
        .isEqualTo(new EventRevenueView(0, 0, 0, 0, 10_500));
    shard.done(new DeleteEvent(event));
    assertThat(shard.engine.view().orderCount()).isZero();
  }

  @Test
  void shouldLeaveThePlacesToTheTokenWhenAPaymentIsDeclined() {
    orders.openTwoSeats(event, "o1", 1, 0, 1);
    shard.advance(OrderFixture.PAY_MILLIS - 1);

    shard.done(fail(event, "o1"));
    shard.done(fail(event, "o1"));

    assertThat(shard.engine.view().openOrders(1)).isEmpty();
    assertThat(shard.statusOf(event, 0)).isEqualTo("held");
    assertThat(Objects.requireNonNull(shard.engine.view().token(1)).deadlineLogMillis() - shard.now)
        .isGreaterThanOrEqualTo(Limits.AFTER_ORDER_MILLIS);
    shard.done(orders.open(event, "o2", 1));
    shard.done(confirm(event, "o2"));
  }

  @Test
  void shouldFreeACancelledOrdersSeatsAndOweItsMoney() {
    orders.openTwoSeats(event, "o1", 1, 0, 1);
    shard.done(confirm(event, "o1"));
    shard.done(paid(event, "o1"));

    assertThat(shard.done(cancel(event, "o1")))
        .isEqualTo(new OrderCancelled("o1", OrderState.REFUND_DUE, 2));
    assertThat(shard.done(cancel(event, "o1")))
        .isEqualTo(new OrderCancelled("o1", OrderState.REFUND_DUE, 0));

    assertThat(shard.statusOf(event, 0)).isEqualTo("free");
    shard.rejected(confirm(event, "o1"), Rejection.ORDER_ENDED);
  }

  @Test
  void shouldReleaseThePlacesOfAVoidedAuthorisation() {
    orders.openTwoSeats(event, "o1", 1, 0, 1);
    shard.rejected(voidPayment(event, "o1"), Rejection.ORDER_NOT_CONFIRMED);
    shard.done(confirm(event, "o1"));

    assertThat(shard.done(voidPayment(event, "o1"))).isEqualTo(new OrderVoided("o1", 2));

    assertThat(shard.statusOf(event, 1)).isEqualTo("free");
    assertThat(shard.done(paid(event, "o1")))
        .as("it was captured after all")
        .isEqualTo(new PaymentRecorded("o1", OrderState.REFUND_DUE));
  }

  @Test
  void shouldConfirmFreeOrdersWithoutAPayment() {
    int free = shard.event("free");
    shard.done(shard.hold(1, free, 0));

    assertThat(shard.done(orders.open(free, "o1", 1)))
        .isEqualTo(new OrderOpened("o1", shard.now + OrderFixture.PAY_MILLIS, "", 0));
    shard.rejected(confirm(free, "o1"), Rejection.PAYMENT_NOT_NEEDED);
    shard.done(confirmFree(free, "o1"));
    shard.rejected(paid(free, "o1"), Rejection.PAYMENT_NOT_NEEDED);
    shard.rejected(voidPayment(free, "o1"), Rejection.ORDER_STEP_NOT_POSSIBLE);

    assertThat(shard.done(cancel(free, "o1")))
        .isEqualTo(new OrderCancelled("o1", OrderState.CANCELLED, 1));
  }

  @Test
  void shouldKeepAnOrdersPlacesFromEverybodyElse() {
    shard.done(hold(shard.lease(1), Selection.of(event, 0), area(event, 3)));
    shard.done(
        orders.open(
            event, "o1", 1, seat(event, 0, ""), new OrderItem(event, EngineFixture.AREA, 2, "")));

    shard.rejected(EngineFixture.releaseHeld(1, Selection.of(event, 0)), Rejection.OBJECT_IN_ORDER);
    shard.rejected(EngineFixture.releaseHeld(1, area(event, 2)), Rejection.OBJECT_IN_ORDER);
    shard.done(EngineFixture.releaseHeld(1, area(event, 1)));
    shard.rejected(EngineFixture.release(event, 0), Rejection.OBJECT_IN_ORDER);
    shard.rejected(EngineFixture.status("press", event, 0), Rejection.OBJECT_IN_ORDER);
    shard.rejected(
        EngineFixture.bookHeld(1, "other", Selection.of(event, 0)), Rejection.OBJECT_IN_ORDER);
    shard.rejected(EngineFixture.end(shard.lease(1)), Rejection.ORDER_STILL_OPEN);
    shard.done(confirm(event, "o1"));
    shard.rejected(
        EngineFixture.releaseBooked("o1", Selection.of(event, 0)), Rejection.OBJECT_IN_ORDER);
    shard.rejected(EngineFixture.release(event, 0), Rejection.OBJECT_IN_ORDER);
    shard.rejected(
        EngineFixture.bookFree("o1", "", Selection.of(event, 2)), Rejection.ORDER_EXISTS);
  }

  @Test
  void shouldRejectAReferenceThatHasBooked() {
    shard.done(EngineFixture.bookFree("o1", "", Selection.of(event, 2)));
    shard.done(shard.hold(1, event, 0));

    shard.rejected(orders.open(event, "o1", 1), Rejection.ORDER_EXISTS);
  }

  @Test
  void shouldContinueFromASnapshotTakenMidOrder() {
    orders.openTwoSeats(event, "o1", 1, 0, 1);
    orders.openTwoSeats(event, "o2", 2, 2, 3);
    shard.done(confirm(event, "o2"));
    OrderFixture restored = new OrderFixture(shard.restored());

    restored.shard.done(confirm(event, "o1"));
    restored.shard.done(paid(event, "o2"));

    assertThat(restored.shard.engine.view().revenue(event))
        .isEqualTo(new EventRevenueView(0, 10_500, 10_500, 0, 0));
  }
}
