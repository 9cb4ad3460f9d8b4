package io.seatkeeper.server.payment.paylater;

import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.server.orders.OrderService;
import io.seatkeeper.server.orders.routes.OrderOperations;
import io.seatkeeper.server.payment.OrderName;
import io.seatkeeper.server.payment.method.OfflinePayment;
import io.seatkeeper.server.payment.method.OfflinePayment.Way;
import io.seatkeeper.server.payment.processing.PaymentProcessor;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.tickets.ResalePolicy;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * Books orders that are paid later, by bank transfer or at the counter. The payment deadline is
 * derived from the order's opening time in the log, so every node produces the same payment.
 */
public final class PayLaterBooker {
  private final OrderOperations operations;
  private final PaymentMethods methods;
  private final PaymentProcessor payments;
  private final ResalePolicy resale;

  public PayLaterBooker(
      OrderOperations operations,
      PaymentMethods methods,
      PaymentProcessor payments,
      ResalePolicy resale) {
    this.operations = operations;
    this.methods = methods;
    this.payments = payments;
    this.resale = resale;
  }

  /**
   * Books an open order; one that is not open any more stays as it is.
   *
   * @throws io.seatkeeper.server.problem.ProblemException when it cannot be paid that way
   */
  public void book(OrderService.LoadedOrder loadedOrder, Way way, RequestKey key)
      throws InterruptedException {
    EventMetadata metadata = loadedOrder.event();
    OrderView order = loadedOrder.order();
    if (order.state() != OrderState.OPEN) {
      return;
    }
    if (!order.annotations().attempt().isNone()) {
      throw Problems.invalidValue(
          "/way",
          "An online payment of this order is in progress. Cancel it with payment/cancellation,"
              + " then order again.");
    }
    if (order.isFree()) {
      throw Problem.of(Rejection.PAYMENT_NOT_NEEDED, order.reference()).toException();
    }
    Instant until =
        methods.paymentDeadline(metadata, way, Instant.ofEpochMilli(order.openedWallMillis()));
    if (until == null) {
      throw Problems.invalidValue(
          "/way",
          "This payment method is not currently available for this event. Read its payment-ways"
              + " for the available methods.");
    }
    for (String event : metadata.shard().read(view -> eventsWithReturns(view, order))) {
      until =
          Collections.min(
              List.of(until, resale.currentSettings(order.workspace(), event).closes()));
    }
    String payment = OfflinePayment.dueBy(way, until.toEpochMilli(), order.reference()).reference();
    // Another request for the order may have been quicker: how it was paid then counts.
    CommandDispatcher.tryRun(
        () -> operations.confirm(loadedOrder, payment, key), Rejection.PAYMENT_DIFFERS);
    // The buyer may have begun with a card before.
    payments.reconcileLater(new OrderName(metadata.key(), order.reference()));
  }

  /** A returned place must be paid before returns close. */
  private static List<String> eventsWithReturns(ShardView view, OrderView order) {
    return view.returnsClaimedBy(order).stream()
        .flatMap(offer -> Stream.ofNullable(view.event(offer.ticket().event())))
        .map(EventView::key)
        .toList();
  }
}
