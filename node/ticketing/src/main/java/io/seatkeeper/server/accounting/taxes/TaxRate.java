package io.seatkeeper.server.accounting.taxes;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.regex.Pattern;

/**
 * A tax rate that applies to a price.
 *
 * @param thousandths of a percent of the net price: 7 % is 7000
 * @param reason the reason for an exemption, if one must be stated; otherwise empty
 */
public record TaxRate(int thousandths, String reason) {
  /** The rate if no taxes are set: the whole price is net. */
  public static final TaxRate UNSET = new TaxRate(0, "");

  private static final Pattern PERCENT = Pattern.compile("\\d{1,2}(\\.\\d{1,3})?");
  private static final int DIGITS = 3;
  private static final BigDecimal WHOLE = BigDecimal.valueOf(100_000);

  /** Whether a text is a percentage of less than 100, as {@code 7} or {@code 8.875}. */
  public static boolean isPercent(String text) {
    return PERCENT.matcher(text).matches();
  }

  /** Whether a validated percentage is zero. */
  public static boolean isZero(String percent) {
    return new BigDecimal(percent).signum() == 0;
  }

  /** Parses a validated percentage. */
  static TaxRate of(String percent, String reason) {
    return new TaxRate(new BigDecimal(percent).movePointRight(DIGITS).intValueExact(), reason);
  }

  /** The percentage in its shortest form. */
  public String percent() {
    BigDecimal percent = BigDecimal.valueOf(thousandths, DIGITS).stripTrailingZeros();
    return percent.setScale(Math.max(0, percent.scale()), RoundingMode.UNNECESSARY).toPlainString();
  }

  /**
   * Removes the tax from an amount, rounding to the nearest minor unit. This recovers a net price
   * whose tax was rounded in the same way.
   */
  public long net(long gross) {
    return BigDecimal.valueOf(gross)
        .multiply(WHOLE)
        .divide(WHOLE.add(BigDecimal.valueOf(thousandths)), 0, RoundingMode.HALF_UP)
        .longValueExact();
  }
}
