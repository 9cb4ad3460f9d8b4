package io.seatkeeper.server.payment.stripe;

import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Amounts in Stripe's units, which differ from ISO 4217 for some currencies. */
final class StripeAmount {
  private static final int HUNDRED = 100;
  private static final int TEN = 10;

  /** Card payments may have twelve digits, for currencies such as the rupiah. */
  private static final long MAX = 999_999_999_999L;

  /** Without decimals in ISO 4217, with two at Stripe. */
  private static final Set<String> WITH_DECIMALS = Set.of("ISK", "UGX");

  /** With two decimals in ISO 4217, without any at Stripe. */
  private static final Set<String> WHOLE = Set.of("MGA");

  /** Of three decimals the last one must be zero. */
  private static final Set<String> OF_TENS = Set.of("BHD", "JOD", "KWD", "OMR", "TND");

  /** The minimum amounts, in Stripe's units; 1 for other currencies. */
  private static final Map<String, Long> MINIMUMS =
      Map.ofEntries(
          Map.entry("USD", 50L),
          Map.entry("EUR", 50L),
          Map.entry("CHF", 50L),
          Map.entry("AUD", 50L),
          Map.entry("CAD", 50L),
          Map.entry("NZD", 50L),
          Map.entry("SGD", 50L),
          Map.entry("BRL", 50L),
          Map.entry("INR", 50L),
          Map.entry("GBP", 30L),
          Map.entry("BGN", 100L),
          Map.entry("AED", 200L),
          Map.entry("MYR", 200L),
          Map.entry("PLN", 200L),
          Map.entry("RON", 200L),
          Map.entry("DKK", 250L),
          Map.entry("NOK", 300L),
          Map.entry("SEK", 300L),
          Map.entry("HKD", 400L),
          Map.entry("MXN", 1000L),
          Map.entry("THB", 1000L),
          Map.entry("CZK", 1500L),
          Map.entry("JPY", 50L),
          Map.entry("KRW", 50L),
          Map.entry("HUF", 17500L));

  private StripeAmount() {}

  static long fromMinorUnits(String currency, long minorUnits) {
    return WITH_DECIMALS.contains(currency)
        ? minorUnits * HUNDRED
        : WHOLE.contains(currency) ? minorUnits / HUNDRED : minorUnits;
  }

  static long toMinorUnits(String currency, long stripes) {
    return WITH_DECIMALS.contains(currency)
        ? stripes / HUNDRED
        : WHOLE.contains(currency) ? stripes * HUNDRED : stripes;
  }

  /** Whether Stripe can refund exactly this amount. */
  static boolean canRefund(String currency, long minorUnits) {
    return !(WHOLE.contains(currency) && minorUnits % HUNDRED != 0)
        && !(OF_TENS.contains(currency) && minorUnits % TEN != 0);
  }

  /** Returns the reason why Stripe cannot charge an amount; null if it can. */
  static @Nullable String validate(String currency, long minorUnits) {
    if (WHOLE.contains(currency) && minorUnits % HUNDRED != 0) {
      return "Stripe only accepts whole amounts in " + currency + ", fees included.";
    }
    if (OF_TENS.contains(currency) && minorUnits % TEN != 0) {
      return "Stripe does not accept a third decimal in "
          + currency
          + ": it must be 0, fees included.";
    }
    long amount = fromMinorUnits(currency, minorUnits);
    if (amount < MINIMUMS.getOrDefault(currency, 1L)) {
      return "The amount is below Stripe's minimum in "
          + currency
          + ". Make the tickets free, or raise the price.";
    }
    return amount > MAX ? "The amount is above Stripe's maximum in " + currency + "." : null;
  }
}
