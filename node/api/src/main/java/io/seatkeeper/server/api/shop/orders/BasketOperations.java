package io.seatkeeper.server.api.shop.orders;

import static io.seatkeeper.server.api.shop.orders.OrderOperations.tryRun;

import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.order.OrderLedger;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.server.api.shop.orders.OrderService.LoadedOrder;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemException;
import java.util.List;
import java.util.function.Function;

/**
 * Applies order operations to each order in a basket. Its only additional rule is that a basket is
 * booked entirely or not at all.
 */
final class BasketOperations {
  private final OrderService orderService;
  private final OrderOperations operations;

  BasketOperations(OrderService orderService, OrderOperations operations) {
    this.orderService = orderService;
    this.operations = operations;
  }

  /** Books all orders; if one has ended, ends the others and throws the rejection. */
  void confirm(List<LoadedOrder> orders, String payment) throws InterruptedException {
    if (wasPaid(orders)) {
      return;
    }
    try {
      for (LoadedOrder each : orders) {
        confirm(each, payment);
      }
    } catch (ProblemException rejected) {
      if (rejected.problem().is(Rejection.ORDER_ENDED)) {
        rollBack(orders);
      }
      throw rejected;
    }
  }

  private Reply confirm(LoadedOrder order, String payment) throws InterruptedException {
    return operations.confirm(order, order.order().isFree() ? "" : payment, null);
  }

  /** Records the payment for each order. If the basket cannot be booked, all of it is due. */
  void capture(List<LoadedOrder> orders, String payment) throws InterruptedException {
    boolean wasPaid = wasPaid(orders);
    boolean whole = true;
    for (LoadedOrder each : orders) {
      if (whole || wasPaid) {
        // It may have been authorised under another reference.
        whole &=
            tryRun(
                () -> tryRun(() -> confirm(each, payment), Rejection.PAYMENT_DIFFERS),
                Rejection.ORDER_ENDED);
      }
    }
    if (!whole && !wasPaid) {
      rollBack(orders);
    }
    for (LoadedOrder each : orders) {
      if (!each.order().isFree()) {
        operations.capture(
            orderService.find(each.event(), each.order().reference()), payment, 0, null);
      }
    }
  }

  /** Once a whole basket is paid, its orders change independently. */
  private static boolean wasPaid(List<LoadedOrder> orders) {
    return orders.stream()
        .anyMatch(each -> each.order().wasCaptured() && each.order().receipt() > 0);
  }

  /** Ends the orders that are open or confirmed. The hold token keeps the places of open ones. */
  void rollBack(List<LoadedOrder> orders) throws InterruptedException {
    for (LoadedOrder each : orders) {
      LoadedOrder now = orderService.findLatest(each.event(), each.order().reference());
      if (now.order().state() == OrderState.OPEN) {
        tryRun(() -> operations.fail(now, null), Rejection.ORDER_ENDED);
      } else if (now.order().awaitsPayment()) {
        tryRun(() -> operations.voidPayment(now, null), Rejection.ORDER_ENDED);
      } else if (now.order().state() == OrderState.CONFIRMED) {
        tryRun(() -> operations.cancel(now, null), Rejection.ORDER_ENDED);
      }
    }
  }

  void cancel(List<LoadedOrder> orders) throws InterruptedException {
    for (LoadedOrder each : orders) {
      tryRun(() -> operations.cancel(each, null), Rejection.ORDER_ENDED);
    }
  }

  /**
   * Records one refund of all that is due. A reference that is known changes nothing, unless this
   * is the retry of a request that was cut short.
   *
   * @param keys gives the request's key for one of its commands
   */
  void refund(List<LoadedOrder> orders, String refund, Function<String, RequestKey> keys)
      throws InterruptedException {
    boolean known = false;
    boolean retry = false;
    for (LoadedOrder each : orders) {
      for (OrderLedger.Refund recorded : each.order().refunds()) {
        if (recorded.refund().equals(refund)) {
          known = true;
          retry |=
              OrderOperations.wasApplied(each, keys.apply(refundKeyName(each, recorded.payment())));
        }
      }
    }
    if (known && !retry) {
      return;
    }
    if (!known && orders.stream().allMatch(each -> each.order().refundDue() == 0)) {
      throw Problem.of(Rejection.REFUND_NOT_DUE, orders.getFirst().order().reference())
          .toException();
    }
    for (LoadedOrder each : orders) {
      operations.refundAll(each, _ -> refund, payment -> keys.apply(refundKeyName(each, payment)));
    }
  }

  private static String refundKeyName(LoadedOrder order, String payment) {
    return order.order().group() + "/" + payment;
  }
}
