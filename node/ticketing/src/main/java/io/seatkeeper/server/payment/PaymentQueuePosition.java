package io.seatkeeper.server.payment;

/**
 * The position of an order's payment in the queue.
 *
 * @param payments how many come first
 * @param waitMillis about how long they take
 * @param inTime whether the order lasts until its turn has come
 */
public record PaymentQueuePosition(int payments, long waitMillis, boolean inTime) {}
