package io.seatkeeper.core.outcome;

/** The state of an order. The ordinals are written to logs. */
public enum OrderState {
  /** Its token holds the places until the order's deadline. */
  OPEN,

  /** Its places are booked; the payment is authorised, or the order is free. */
  CONFIRMED,

  /** Its places are booked, and the payment was captured. */
  CAPTURED,

  /** Its payment was declined; its places stayed with the token. */
  FAILED,

  /** It was not confirmed in time; its places became free. A late payment may still confirm it. */
  EXPIRED,

  /** It was cancelled before any capture; its places were released. */
  CANCELLED,

  /** Its authorisation was voided; its places were released. */
  VOIDED,

  /** A captured payment must be refunded; nothing is booked. */
  REFUND_DUE,

  REFUNDED;

  /** Whether the order's places are booked under it. */
  public boolean isBooked() {
    return this == CONFIRMED || this == CAPTURED;
  }

  /** Whether it is more than a checkout that is under way or was abandoned. */
  public boolean isPastCheckout() {
    return this != OPEN && this != FAILED && this != EXPIRED;
  }

  /** Whether a payment, capture or refund is pending. */
  public boolean isUnsettled(boolean free) {
    return this == OPEN || this == REFUND_DUE || (this == CONFIRMED && !free);
  }
}
