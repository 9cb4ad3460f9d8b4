package io.seatkeeper.server.payment.processing;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.OrderCommand.ConfirmOrder;
import io.seatkeeper.core.command.OrderCommand.RecordPayment;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.payment.OrderName;
import io.seatkeeper.server.payment.method.OfflinePayment;
import io.seatkeeper.server.payment.method.OfflinePayment.Way;
import io.seatkeeper.testsupport.Until;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Orders whose time to pay is over, on a real engine whose shard this node leads. */
class UnpaidOrderExpiryTest {
  private static final long HOUR = 3_600_000;

  private final PaymentOrderFixture fixture = new PaymentOrderFixture();

  @AutoClose
  private final UnpaidOrderExpiry expiry =
      new UnpaidOrderExpiry(
          new ShardRouter(List.of(fixture.shard())),
          fixture,
          Duration.ofMillis(1),
          TimeSource.SYSTEM);

  private OrderName awaited(long number, long millis) {
    OrderName order = fixture.open(number);
    long until = fixture.order(order).openedWallMillis() + millis;
    String payment = OfflinePayment.dueBy(Way.TRANSFER, until, order.reference()).reference();
    fixture.submit(order, (event, name) -> new ConfirmOrder(event, name, payment));
    return order;
  }

  private OrderState state(OrderName order) {
    return fixture.order(order).state();
  }

  @Test
  void shouldFreeThePlacesWhenTheTimeToPayIsOver() {
    OrderName before = awaited(1, HOUR);
    expiry.start(new Scheduler(TimeSource.SYSTEM));
    OrderName after = awaited(2, 2 * HOUR);

    fixture.pass(HOUR);
    Until.holds("the first has ended", () -> state(before) == OrderState.VOIDED);
    assertThat(state(after)).isEqualTo(OrderState.CONFIRMED);

    fixture.pass(HOUR);
    Until.holds("the second has ended", () -> state(after) == OrderState.VOIDED);
    assertThat(fixture.booked()).isZero();
  }

  @Test
  void shouldKeepPaidOrders() {
    OrderName paid = awaited(1, HOUR);
    OrderName unpaid = awaited(2, HOUR);
    String payment = fixture.order(paid).payment();
    fixture.submit(paid, (event, name) -> new RecordPayment(event, name, payment));
    expiry.start(new Scheduler(TimeSource.SYSTEM));

    fixture.pass(HOUR);
    Until.holds("the other has ended", () -> state(unpaid) == OrderState.VOIDED);

    assertThat(state(paid)).isEqualTo(OrderState.CAPTURED);
  }

  /** The log's time is years behind this machine's clock here. */
  @Test
  void shouldUseLogTimeInsteadOfItsOwnClock() {
    OrderName order = awaited(1, HOUR);
    expiry.start(new Scheduler(TimeSource.SYSTEM));

    Until.holds("the log is asked for the time", () -> fixture.ticks() > 3);

    assertThat(state(order)).isEqualTo(OrderState.CONFIRMED);
  }

  /** Shops name their own payments as they like. */
  @Test
  void shouldLeaveThePaymentsOfShopsAlone() {
    OrderName own = fixture.open(1);
    fixture.submit(
        own, (event, name) -> new ConfirmOrder(event, name, "transfer/1700000000/other"));
    OrderName order = awaited(2, HOUR);
    expiry.start(new Scheduler(TimeSource.SYSTEM));

    fixture.pass(HOUR);
    Until.holds("the time is over", () -> state(order) == OrderState.VOIDED);

    assertThat(state(own)).isEqualTo(OrderState.CONFIRMED);
  }
}
