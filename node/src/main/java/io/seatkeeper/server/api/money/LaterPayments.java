package io.seatkeeper.server.api.money;

import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.server.api.ask.KnownEvent;
import io.seatkeeper.server.api.orders.OrderBook;
import io.seatkeeper.server.api.orders.OrderOperations;
import io.seatkeeper.server.payment.HousePayment;
import io.seatkeeper.server.payment.HousePayment.Way;
import io.seatkeeper.server.payment.OrderName;
import io.seatkeeper.server.payment.Payments;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import java.time.Instant;

/**
 * Books orders that are paid later, by bank transfer or at the counter. The end of the time to pay
 * follows from when the order was opened, by the log: every node that is asked makes the same
 * payment.
 */
final class LaterPayments {
  private final OrderOperations operations;
  private final PaymentWays ways;
  private final Payments payments;

  LaterPayments(OrderOperations operations, PaymentWays ways, Payments payments) {
    this.operations = operations;
    this.ways = ways;
    this.payments = payments;
  }

  /**
   * Books an open order; one that is not open any more stays as it is.
   *
   * @throws io.seatkeeper.server.problem.ProblemException when it cannot be paid that way
   */
  void book(OrderBook.Found found, Way way, RequestKey key) throws InterruptedException {
    KnownEvent event = found.event();
    OrderView order = found.order();
    if (order.state() != OrderState.OPEN) {
      return;
    }
    if (order.isFree()) {
      throw Problem.of(Rejection.PAYMENT_NOT_NEEDED, order.reference()).thrown();
    }
    Instant until = ways.until(event, way, Instant.ofEpochMilli(order.openedWallMillis()));
    if (until == null) {
      throw Problem.of(
              ProblemCode.VALUE_INVALID,
              "This event cannot be paid that way now. Read its payment-ways for those that can be"
                  + " chosen.")
          .at("/way")
          .thrown();
    }
    String payment = HousePayment.until(way, until.toEpochMilli(), order.reference()).reference();
    // Another request for the order may have been quicker: how it was paid then counts.
    OrderOperations.tolerating(
        () -> operations.confirm(found, payment, key), Rejection.PAYMENT_DIFFERS);
    // The buyer may have begun with a card before.
    payments.lookAfter(new OrderName(event.key(), order.reference()));
  }
}
