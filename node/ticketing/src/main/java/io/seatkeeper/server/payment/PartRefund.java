package io.seatkeeper.server.payment;

/**
 * A partial refund by a payment's provider.
 *
 * @param refund the provider's reference
 * @param amount in minor units
 * @param finished whether the refund is complete; otherwise it is pending
 */
public record PartRefund(String refund, long amount, boolean finished) {}
