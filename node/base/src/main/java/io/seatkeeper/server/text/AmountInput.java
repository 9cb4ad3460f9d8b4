package io.seatkeeper.server.text;

import java.math.BigDecimal;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses amounts of money as people type them: 1,234.50 or 1.234,50 or 1234.5. */
public final class AmountInput {
  private static final Pattern FORM = Pattern.compile("(\\d[\\d.,' ]*?)(?:[.,](\\d{1,3}))?");

  private AmountInput() {}

  /**
   * Whether a text stands for an amount, in one of the ways to read it.
   *
   * @param amount in minor units
   * @param digits how many of them are behind the point
   */
  public static boolean is(String typed, long amount, int digits) {
    Matcher parts = FORM.matcher(typed.strip());
    if (!parts.matches()) {
      return false;
    }
    String whole = parts.group(1).replaceAll("\\D", "");
    String fraction = parts.group(2) == null ? "" : parts.group(2);
    BigDecimal wanted = BigDecimal.valueOf(amount, digits);
    boolean asFraction = new BigDecimal(whole + "." + fraction + "0").compareTo(wanted) == 0;
    boolean asThousands =
        fraction.length() == 3 && new BigDecimal(whole + fraction).compareTo(wanted) == 0;
    return asFraction || asThousands;
  }
}
