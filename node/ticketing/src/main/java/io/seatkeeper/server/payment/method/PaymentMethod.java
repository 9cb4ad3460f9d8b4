package io.seatkeeper.server.payment.method;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The online payment methods that can be offered beside cards, with Stripe's limits. */
public enum PaymentMethod {
  PAYPAL(
      "PayPal", Capture.SEPARATE, 180, "AUD CAD CHF CZK DKK EUR GBP HKD NOK NZD PLN SEK SGD USD"),
  KLARNA("Klarna", Capture.SEPARATE, 180, "AUD CAD CHF CZK DKK EUR GBP NOK NZD PLN RON SEK USD"),
  LINK("Link", Capture.SEPARATE, 0, ""),
  IDEAL("iDEAL", Capture.IMMEDIATE, 180, "EUR"),
  BANCONTACT("Bancontact", Capture.IMMEDIATE, 180, "EUR"),
  EPS("EPS", Capture.IMMEDIATE, 180, "EUR"),
  TWINT("TWINT", Capture.IMMEDIATE, 180, "CHF");

  private static final long TWINT_MAX_AMOUNT = 500_000;
  private static final Map<String, Long> KLARNA_MIN_AMOUNTS = Map.of("CHF", 100L, "NZD", 1_000L);
  private static final Map<String, String> KLARNA_DOMESTIC =
      Map.of("AU", "AUD", "CA", "CAD", "NZ", "NZD", "US", "USD");

  private final String displayName;
  private final Capture capture;
  private final int refundDays;
  private final String currencies;

  private enum Capture {
    SEPARATE,
    IMMEDIATE
  }

  PaymentMethod(String displayName, Capture capture, int refundDays, String currencies) {
    this.displayName = displayName;
    this.capture = capture;
    this.refundDays = refundDays;
    this.currencies = currencies;
  }

  /** Its name in our API, in the log and at Stripe. */
  public String apiName() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Its brand name, in every language. */
  public String displayName() {
    return displayName;
  }

  /** Whether the money moves without an authorisation, so that only a refund undoes it. */
  public boolean isImmediate() {
    return capture == Capture.IMMEDIATE;
  }

  /** The time for which a payment can be refunded; null for no limit. */
  public @Nullable Duration refundPeriod() {
    return refundDays == 0 ? null : Duration.ofDays(refundDays);
  }

  /** Its ISO 4217 currencies; empty for all. */
  public List<String> currencies() {
    return currencies.isEmpty() ? List.of() : List.of(currencies.split(" "));
  }

  /**
   * The same for an account in a country; empty if that is not known. Klarna crosses borders only
   * within Europe.
   */
  public List<String> currenciesIn(String country) {
    if (this != KLARNA || country.isEmpty()) {
      return currencies();
    }
    String domestic = KLARNA_DOMESTIC.get(country);
    return domestic != null
        ? List.of(domestic)
        : currencies().stream().filter(code -> !KLARNA_DOMESTIC.containsValue(code)).toList();
  }

  /** Whether an account in a country can take a currency with it. */
  public boolean acceptsIn(String country, String currency) {
    return currencies.isEmpty() || currenciesIn(country).contains(currency);
  }

  /** The lowest payment, in minor units; null if only the limit for cards applies. */
  public @Nullable Long minAmount(String currency) {
    return this == KLARNA ? KLARNA_MIN_AMOUNTS.get(currency) : null;
  }

  /** The highest payment, in minor units; null if only the limit for cards applies. */
  public @Nullable Long maxAmount(String currency) {
    if (this == KLARNA) {
      return klarnaMaxAmount(currency);
    }
    return this == TWINT ? TWINT_MAX_AMOUNT : null;
  }

  /** What buyers in every country with the currency can pay without financing. */
  private static long klarnaMaxAmount(String currency) {
    return switch (currency) {
      case "CAD", "NZD" -> 200_000;
      case "CHF" -> 500_000;
      case "PLN", "RON" -> 2_000_000;
      case "CZK", "DKK", "NOK", "SEK" -> 10_000_000;
      default -> 400_000;
    };
  }

  public boolean accepts(String currency, long amount) {
    Long min = minAmount(currency);
    Long max = maxAmount(currency);
    return acceptsIn("", currency)
        && (min == null || amount >= min)
        && (max == null || amount <= max);
  }

  /** Returns null for cards, and for any unknown name. */
  public static @Nullable PaymentMethod fromApiName(String name) {
    for (PaymentMethod method : values()) {
      if (method.apiName().equals(name)) {
        return method;
      }
    }
    return null;
  }

  /** All API names, for messages. */
  public static String apiNames() {
    return String.join(", ", Stream.of(values()).map(PaymentMethod::apiName).toList());
  }
}
