package io.seatkeeper.server.payment;

/**
 * Is told what a provider notices by itself, perhaps weeks after a payment. Each call may come more
 * than once, and may block; what it throws asks the provider to tell the same again later.
 */
public interface PaymentNews {
  /**
   * A payment stood somewhere. That may be over by now: nothing is done before the provider was
   * asked.
   */
  void payment(OrderName order, Standing seen);

  /**
   * A refund ended: the money is with the buyer, or it came back.
   *
   * @param payment the provider's reference of the payment that was returned
   */
  void refund(OrderName order, String payment) throws InterruptedException;

  /** A buyer's bank takes money back, or has decided about it. */
  void dispute(OrderName order, Dispute dispute) throws InterruptedException;
}
