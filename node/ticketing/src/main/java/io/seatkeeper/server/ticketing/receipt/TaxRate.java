package io.seatkeeper.server.ticketing.receipt;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.regex.Pattern;

/**
 * A tax rate that applies to a price.
 *
 * @param thousandths of a percent of the net price: 7 % is 7000
 * @param reason why nothing is due, where that has to be said; otherwise empty
 */
public record TaxRate(int thousandths, String reason) {
  /** Where nobody has told the taxes: the whole price is net. */
  public static final TaxRate NOT_TOLD = new TaxRate(0, "");

  private static final Pattern PERCENT = Pattern.compile("\\d{1,2}(\\.\\d{1,3})?");
  private static final int DIGITS = 3;
  private static final BigDecimal WHOLE = BigDecimal.valueOf(100_000);

  /** Whether a text is a percentage of less than 100, as {@code 7} or {@code 8.875}. */
  public static boolean isPercent(String text) {
    return PERCENT.matcher(text).matches();
  }

  /** Whether a percentage that was checked is none. */
  public static boolean isZero(String percent) {
    return new BigDecimal(percent).signum() == 0;
  }

  /** The rate of a percentage that was checked. */
  static TaxRate of(String percent, String reason) {
    return new TaxRate(new BigDecimal(percent).movePointRight(DIGITS).intValueExact(), reason);
  }

  /** The percentage in its shortest form. */
  public String percent() {
    BigDecimal percent = BigDecimal.valueOf(thousandths, DIGITS).stripTrailingZeros();
    return percent.setScale(Math.max(0, percent.scale()), RoundingMode.UNNECESSARY).toPlainString();
  }

  /**
   * What is left of an amount without its tax, to the nearest minor unit. From a price that was
   * made of a net one, with its tax rounded in the same way, this gets the net one back.
   */
  public long net(long gross) {
    return BigDecimal.valueOf(gross)
        .multiply(WHOLE)
        .divide(WHOLE.add(BigDecimal.valueOf(thousandths)), 0, RoundingMode.HALF_UP)
        .longValueExact();
  }
}
