package io.seatkeeper.server.payment.method;

import io.seatkeeper.core.state.OrderView;
import org.jspecify.annotations.Nullable;

/** The API's name for an order's payment method. */
public final class PaymentMethodName {
  private PaymentMethodName() {}

  /**
   * Returns an offline method, a method of the node's provider such as {@code card} or {@code
   * ideal}, or {@code shop}.
   */
  public static String of(OrderView order) {
    OfflinePayment payment = OfflinePayment.of(order);
    if (payment != null) {
      return payment.method().apiName();
    }
    return ofOnlinePayment(order, order.payment());
  }

  /** The same for any of an order's payments that is not offline. */
  public static String ofOnlinePayment(OrderView order, String payment) {
    PaymentMethod method = OrderPayment.methodOf(order, payment);
    if (method != null) {
      return method.apiName();
    }
    return payment.startsWith("pi_") || payment.startsWith("test_") ? "card" : "shop";
  }

  /** A name's value in the API's enums, where {@code card} covers all methods of the provider. */
  public static String wayOf(String name) {
    return PaymentMethod.fromApiName(name) == null ? name : "card";
  }

  /** What {@link #wayOf} leaves out; null for nothing. */
  public static @Nullable NamedPaymentMethod detailOf(String name) {
    PaymentMethod method = PaymentMethod.fromApiName(name);
    return method == null ? null : new NamedPaymentMethod(name, method.displayName());
  }

  /** The inverse of {@link #wayOf} and {@link #detailOf}. */
  public static String join(String way, @Nullable NamedPaymentMethod detail) {
    return detail == null ? way : detail.method();
  }
}
