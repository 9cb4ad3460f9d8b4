package io.seatkeeper.server.api.shop.orders;

import static io.seatkeeper.server.api.shop.orders.OrderOperations.tolerating;

import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.order.OrderLedger;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.server.api.shop.orders.OrderService.Found;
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
  void confirm(List<Found> orders, String payment) throws InterruptedException {
    if (wasPaid(orders)) {
      return;
    }
    try {
      for (Found each : orders) {
        confirm(each, payment);
      }
    } catch (ProblemException refused) {
      if (refused.problem().is(Rejection.ORDER_ENDED)) {
        undo(orders);
      }
      throw refused;
    }
  }

  private Reply confirm(Found order, String payment) throws InterruptedException {
    return operations.confirm(order, order.order().isFree() ? "" : payment, null);
  }

  /** Records the payment for each order. If the basket cannot be booked, all of it is due. */
  void capture(List<Found> orders, String payment) throws InterruptedException {
    boolean wasPaid = wasPaid(orders);
    boolean whole = true;
    for (Found each : orders) {
      if (whole || wasPaid) {
        // It may have been authorised under another reference.
        whole &=
            tolerating(
                () -> tolerating(() -> confirm(each, payment), Rejection.PAYMENT_DIFFERS),
                Rejection.ORDER_ENDED);
      }
    }
    if (!whole && !wasPaid) {
      undo(orders);
    }
    for (Found each : orders) {
      if (!each.order().isFree()) {
        operations.capture(
            orderService.find(each.event(), each.order().reference()), payment, 0, null);
      }
    }
  }

  /** Once a whole basket is paid, its orders change independently. */
  private static boolean wasPaid(List<Found> orders) {
    return orders.stream().anyMatch(each -> each.order().isTaken() && each.order().receipt() > 0);
  }

  /** Ends the orders that are open or confirmed. The hold token keeps the places of open ones. */
  void undo(List<Found> orders) throws InterruptedException {
    for (Found each : orders) {
      Found now = orderService.findLatest(each.event(), each.order().reference());
      if (now.order().state() == OrderState.OPEN) {
        tolerating(() -> operations.fail(now, null), Rejection.ORDER_ENDED);
      } else if (now.order().awaitsPayment()) {
        tolerating(() -> operations.voidPayment(now, null), Rejection.ORDER_ENDED);
      } else if (now.order().state() == OrderState.CONFIRMED) {
        tolerating(() -> operations.cancel(now, null), Rejection.ORDER_ENDED);
      }
    }
  }

  void cancel(List<Found> orders) throws InterruptedException {
    for (Found each : orders) {
      tolerating(() -> operations.cancel(each, null), Rejection.ORDER_ENDED);
    }
  }

  /**
   * Records one refund of all that is due. A reference that is known changes nothing, unless this
   * is the retry of a request that was cut short.
   *
   * @param keys gives the request's key for one of its commands
   */
  void refund(List<Found> orders, String refund, Function<String, RequestKey> keys)
      throws InterruptedException {
    boolean known = false;
    boolean retry = false;
    for (Found each : orders) {
      for (OrderLedger.Refund recorded : each.order().refunds()) {
        if (recorded.refund().equals(refund)) {
          known = true;
          retry |= OrderOperations.wasApplied(each, keys.apply(part(each, recorded.payment())));
        }
      }
    }
    if (known && !retry) {
      return;
    }
    if (!known && orders.stream().allMatch(each -> each.order().refundDue() == 0)) {
      throw Problem.of(Rejection.REFUND_NOT_DUE, orders.getFirst().order().reference()).thrown();
    }
    for (Found each : orders) {
      operations.refundAll(each, _ -> refund, payment -> keys.apply(part(each, payment)));
    }
  }

  private static String part(Found order, String payment) {
    return order.order().group() + "/" + payment;
  }
}
