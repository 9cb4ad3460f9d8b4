package io.seatkeeper.server.payment;

/**
 * A part of a payment that its provider returns.
 *
 * @param refund the provider's reference
 * @param amount in minor units
 * @param finished whether it is returned; otherwise it is under way
 */
public record PartRefund(String refund, long amount, boolean finished) {}
