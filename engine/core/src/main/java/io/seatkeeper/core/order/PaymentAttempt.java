package io.seatkeeper.core.order;

/**
 * A payment that was started for an order, and may complete without its buyer returning.
 *
 * @param payment the provider's reference
 * @param method the provider's name for the payment method, which the engine does not interpret
 */
public record PaymentAttempt(String payment, String method) {
  public static final PaymentAttempt NONE = new PaymentAttempt("", "");

  public boolean isNone() {
    return payment.isEmpty();
  }
}
