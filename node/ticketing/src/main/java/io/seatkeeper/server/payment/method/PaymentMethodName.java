package io.seatkeeper.server.payment.method;

import io.seatkeeper.core.state.OrderView;
import org.jspecify.annotations.Nullable;

/** The API's name for an order's payment method. */
public final class PaymentMethodName {
  /** Money that the organiser or a shop handled by its own means. */
  public static final String SHOP = "shop";

  /** Of an order whose price was paid in parts, by several methods. */
  public static final String MIXED = "mixed";

  private PaymentMethodName() {}

  /**
   * Returns an offline method, a method of the node's provider such as {@code card} or {@code
   * ideal}, {@link #SHOP} or {@link #MIXED}.
   */
  public static String of(OrderView order) {
    String last = of(order, order.payment());
    boolean same =
        order.ledger().deposits().stream().allMatch(part -> of(order, part.payment()).equals(last));
    return same || !order.wasCaptured() ? last : MIXED;
  }

  /** The same for any of an order's payments. */
  static String of(OrderView order, String payment) {
    OfflinePayment offline = OfflinePayment.of(payment, order.reference());
    if (offline != null) {
      return offline.method().apiName();
    }
    PaymentMethod method = OrderPayment.methodOf(order, payment);
    if (method != null) {
      return method.apiName();
    }
    return payment.startsWith("pi_") || payment.startsWith("test_") ? "card" : SHOP;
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
