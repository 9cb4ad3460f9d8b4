package io.seatkeeper.server.payment;

/** The status of a payment at its provider. */
public sealed interface Standing {
  /** The provider has no payment for the charge: none was requested, or it was made elsewhere. */
  record Unknown() implements Standing {}

  /** The payment was requested and is not decided yet. */
  record Pending() implements Standing {}

  /**
   * The buyer must approve the payment first, for example with 3-D Secure. If the order ends before
   * that, the payment is {@linkplain PaymentProvider#giveUp voided}, so that nobody approves it for
   * seats that are gone.
   *
   * @param secret used by the buyer's page to request the approval; shown to nobody else
   */
  record AwaitsBuyer(String secret) implements Standing {
    /** Keeps the secret out of logs. */
    @Override
    public String toString() {
      return "AwaitsBuyer";
    }
  }

  /** The payment was declined before authorisation; no money was or will be taken. */
  record Declined() implements Standing {}

  /**
   * The payment is authorised but not captured.
   *
   * @param payment the provider's reference
   */
  record Authorised(String payment) implements Standing {}

  /** The payment was captured. */
  record Taken(String payment) implements Standing {}

  /** The authorisation was voided or has otherwise ended, and no money was taken. */
  record GivenUp(String payment) implements Standing {}

  /**
   * The payment was captured and refunded.
   *
   * @param refund the provider's reference for the refund
   */
  record Returned(String payment, String refund) implements Standing {}
}
