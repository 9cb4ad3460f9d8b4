package io.seatkeeper.server.payment.processing;

import io.seatkeeper.core.state.OrderView;
import org.jspecify.annotations.Nullable;

/**
 * An attempt to pay the price difference of a changed order, or the rest of a reservation. Its
 * string form holds all its state, so any node can resume it.
 *
 * @param corrections the order's number of corrections
 * @param payments the order's number of payments besides the main one
 * @param amount in minor units
 * @param declinedAttempts the number of earlier attempts that were declined
 */
record PriceDifferencePaymentAttempt(
    int corrections, int payments, long amount, int declinedAttempts) {
  private static final int PARTS = 4;

  static PriceDifferencePaymentAttempt of(OrderView order, int attempt) {
    return new PriceDifferencePaymentAttempt(
        order.corrections().count(),
        order.ledger().furtherPayments().size(),
        order.outstanding(),
        attempt);
  }

  /** Returns null if the text is malformed. */
  static @Nullable PriceDifferencePaymentAttempt parse(String text) {
    String[] parts = text.split("\\.", -1);
    if (parts.length != PARTS) {
      return null;
    }
    try {
      return new PriceDifferencePaymentAttempt(
          Integer.parseInt(parts[0]),
          Integer.parseInt(parts[1]),
          Long.parseLong(parts[2]),
          Integer.parseInt(parts[3]));
    } catch (NumberFormatException e) {
      return null;
    }
  }

  String encode() {
    return corrections + "." + payments + "." + amount + "." + declinedAttempts;
  }
}
