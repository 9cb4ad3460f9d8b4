package io.seatkeeper.testbed.purchase;

import java.util.List;
import java.util.Locale;

/** The steps of a purchase. */
enum PurchaseStep {
  HOLD,
  ORDER,
  BUYER,
  PAYMENT,
  /** Hold and order in one request. */
  START,
  /** Buyer and payment in one request. */
  PAY,
  TICKETS,
  /** Sent by the server. */
  WEBHOOK,
  /** Sent by the server. */
  MAIL,
  /** Not part of a purchase: joins the waiting list, with a secret key. */
  WAIT;

  static final List<PurchaseStep> TWO_REQUESTS = List.of(START, PAY);

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
