package io.seatkeeper.server.payment;

/**
 * Receives a provider's asynchronous notifications, possibly weeks after a payment. Each call may
 * be repeated and may block; throwing asks the provider to deliver the same notification again
 * later.
 */
public interface PaymentNews {
  /**
   * Reports a payment's status. It may be stale by now, so nothing is done until the provider has
   * been queried.
   */
  void payment(OrderName order, Standing standing);

  /**
   * Reports that a refund has finished: it reached the buyer, or it failed.
   *
   * @param payment the provider's reference for the refunded payment
   */
  void refund(OrderName order, String payment) throws InterruptedException;

  /** Reports that the buyer's bank has opened or decided a dispute. */
  void dispute(OrderName order, Dispute dispute) throws InterruptedException;
}
