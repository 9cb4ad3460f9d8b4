package io.seatkeeper.server.api.shop.orders;

import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.server.payment.OfflinePayment;

/** The API's name for an order's payment method. */
public final class PaymentMethodName {
  private PaymentMethodName() {}

  /** Returns an offline method, {@code card} for the node's provider, or {@code shop}. */
  public static String of(OrderView order) {
    OfflinePayment payment = OfflinePayment.of(order);
    if (payment != null) {
      return payment.method().apiName();
    }
    return ofOnlinePayment(order.payment());
  }

  /** Returns {@code card} or {@code shop} for the reference of a payment that is not offline. */
  public static String ofOnlinePayment(String payment) {
    return payment.startsWith("pi_") || payment.startsWith("test_") ? "card" : "shop";
  }
}
