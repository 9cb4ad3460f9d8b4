package io.seatkeeper.server.text;

import java.math.BigDecimal;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses amounts of money as people type them: 1,234.50 or 1.234,50 or 1234.5. */
public final class AmountInput {
  private static final Pattern FORM = Pattern.compile("(\\d[\\d.,' ]*?)(?:[.,](\\d{1,3}))?");

  private AmountInput() {}

  /** The amounts that a text can stand for: none, one, or two as with 1.234. */
  public static List<BigDecimal> parseCandidates(String input) {
    Matcher parts = FORM.matcher(input.strip());
    if (!parts.matches()) {
      return List.of();
    }
    String wholePart = parts.group(1).replaceAll("\\D", "");
    String fraction = parts.group(2) == null ? "" : parts.group(2);
    BigDecimal asFraction = new BigDecimal(wholePart + "." + fraction + "0");
    return fraction.length() == 3
        ? List.of(asFraction, new BigDecimal(wholePart + fraction))
        : List.of(asFraction);
  }
}
