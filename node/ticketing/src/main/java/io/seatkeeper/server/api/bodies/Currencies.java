package io.seatkeeper.server.api.bodies;

import java.util.Currency;

/** Amounts are in a currency's minor units. */
public final class Currencies {
  private Currencies() {}

  /** Returns a currency's decimal places; 0 for a free event, -1 if it is unsupported. */
  public static int decimals(String currency) {
    if (currency.isEmpty()) {
      return 0;
    }
    try {
      return Currency.getInstance(currency).getDefaultFractionDigits();
    } catch (IllegalArgumentException e) {
      return -1;
    }
  }
}
