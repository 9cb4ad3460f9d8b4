package io.seatkeeper.server.orders;

import io.seatkeeper.core.command.OrderCode;
import io.seatkeeper.core.state.OrderView;

/**
 * Orders for guests, and for buyers who paid in another system. They are free here, so no revenue
 * is counted twice and no money is refunded that was never received.
 */
public final class ExternallyPaidOrders {
  public static final OrderCode CODE = OrderCode.COMPLIMENTARY;

  private ExternallyPaidOrders() {}

  public static boolean hasPromoCode(OrderView order) {
    return !order.code().isEmpty() && !includes(order);
  }

  public static boolean includes(OrderView order) {
    return order.code().equals(CODE.code());
  }
}
