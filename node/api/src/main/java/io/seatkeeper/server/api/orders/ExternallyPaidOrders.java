package io.seatkeeper.server.api.orders;

import io.seatkeeper.core.command.OrderCode;
import io.seatkeeper.core.state.OrderView;
import java.util.List;

/**
 * Orders for guests, and for buyers who paid in another system. They are free here, so no revenue
 * is counted twice and no money is refunded that was never received.
 */
public final class ExternallyPaidOrders {
  /** No organiser's code has so short a name. */
  public static final OrderCode CODE = new OrderCode("-", 0, 100, 0, List.of());

  private ExternallyPaidOrders() {}

  /** Whether a buyer has used a code for an order. */
  public static boolean hasOtherCode(OrderView order) {
    return !order.code().isEmpty() && !is(order);
  }

  static boolean is(OrderView order) {
    return order.code().equals(CODE.code());
  }
}
