package io.seatkeeper.server.payment;

import io.seatkeeper.core.command.Command.Mode;

/**
 * The subject of a provider call: one order's payment.
 *
 * @param name the order, which the provider passes back in later notifications
 * @param idempotencyId unique to the order: all calls with this id refer to one payment
 * @param currency ISO 4217
 * @param amount in minor units
 * @param payment the provider's reference as recorded in the order; empty if the order has no
 *     payment yet, or has an offline payment, which is never passed to a provider
 * @param remainingMillis how long the order can still be confirmed; 0 if it is no longer open
 */
public record Charge(
    OrderName name,
    Mode mode,
    String idempotencyId,
    String currency,
    long amount,
    String payment,
    long remainingMillis) {

  /** A copy of this charge with the payment's reference. */
  public Charge reserved(String reference) {
    return new Charge(name, mode, idempotencyId, currency, amount, reference, remainingMillis);
  }
}
