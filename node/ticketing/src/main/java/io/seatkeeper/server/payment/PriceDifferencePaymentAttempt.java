package io.seatkeeper.server.payment;

import io.seatkeeper.core.state.OrderView;
import org.jspecify.annotations.Nullable;

/**
 * An attempt to pay the price difference of a changed order. Its string form holds all its state,
 * so any node can resume it.
 *
 * @param corrections how often the order had been corrected
 * @param payments how many payments it had besides its own
 * @param amount in minor units
 * @param tried how many tries were declined before
 */
record PriceDifferencePaymentAttempt(int corrections, int payments, long amount, int tried) {
  private static final int PARTS = 4;

  static PriceDifferencePaymentAttempt of(OrderView order, int tried) {
    return new PriceDifferencePaymentAttempt(
        order.corrections().count(), order.corrections().payments().size(), order.owed(), tried);
  }

  /** What a text says; null when it is none of ours. */
  static @Nullable PriceDifferencePaymentAttempt read(String text) {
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

  String text() {
    return corrections + "." + payments + "." + amount + "." + tried;
  }
}
