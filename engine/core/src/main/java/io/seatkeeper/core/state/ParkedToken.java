package io.seatkeeper.core.state;

/**
 * A hold token with its holdings in a frozen placement group, for which time is suspended.
 *
 * @param remainingMillis the time until its deadline when the group was frozen
 * @param holdings event, object and quantity of each holding, in the order in which they were held
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record ParkedToken(
    long token,
    String workspace,
    String buyer,
    long remainingMillis,
    TokenLifecycle lifecycle,
    int[] holdings) {}
