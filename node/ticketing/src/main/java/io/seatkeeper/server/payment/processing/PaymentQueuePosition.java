package io.seatkeeper.server.payment.processing;

/**
 * The position of an order's payment in the queue.
 *
 * @param payments the number of payments ahead
 * @param waitMillis their estimated duration
 * @param inTime whether the order will still be open when its turn comes
 */
public record PaymentQueuePosition(int payments, long waitMillis, boolean inTime) {}
