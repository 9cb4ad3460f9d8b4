package io.seatkeeper.server.api.orders;

import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.server.payment.HousePayment;

/** How an order was paid, in a word of the API. */
public final class PaidBy {
  private PaidBy() {}

  /** One of the house's own ways, {@code card} through the node's provider, or {@code shop}. */
  public static String of(OrderView order) {
    HousePayment payment = HousePayment.of(order);
    if (payment != null) {
      return payment.way().word();
    }
    return ofOthers(order.payment());
  }

  /** The same of a payment that the house has not taken itself. */
  public static String ofOthers(String payment) {
    return payment.startsWith("pi_") || payment.startsWith("test_") ? "card" : "shop";
  }
}
