package io.seatkeeper.server.sheets.values;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Identifies prices by their amount: €45, "45,00 €" and EUR 45.00 are the same price. */
public final class CellPrice {
  private static final String MONEY =
      "(?:\\p{Sc}|\\p{Lu}{3}|(?i:euros?|fr\\.?|kr\\.?|zł|kč|円|元|원))?";

  /** Groups of three digits are thousands, whatever stands between them. */
  private static final Pattern PRICE =
      Pattern.compile(
          MONEY
              + " ?(\\d{1,3}(?:[.,' ]\\d{3}){1,3}|\\d{1,12})(?:[.,](\\d\\d?)|[.,][-–]{1,2})? ?"
              + MONEY);

  private static final Pattern LAST =
      Pattern.compile("(?<=[\\p{L}\\d:])[ (:-]++(" + PRICE.pattern() + ")\\)?$");
  private static final int MAX_TEXT_LENGTH = 80;
  private static final Pattern NO_DIGIT = Pattern.compile("\\D");

  private CellPrice() {}

  public static boolean isPrice(String cell) {
    return PRICE.matcher(cell).matches();
  }

  /** The price at the end of a text such as "Gold €45"; empty for none. "Class 12" has none. */
  public static String findTrailingPrice(String text) {
    Matcher last = LAST.matcher(text);
    boolean isNamed =
        text.length() <= MAX_TEXT_LENGTH && last.find() && !SeatRangeCell.isNumber(last.group(1));
    return isNamed ? last.group(1) : isPrice(text) && text.length() > 1 ? text : "";
  }

  /** The amount in one spelling; a text that is no price in small letters. */
  public static String normaliseAmount(String cell) {
    Matcher price = PRICE.matcher(cell);
    if (!price.matches()) {
      return cell.toLowerCase(Locale.ROOT);
    }
    String wholePart = NO_DIGIT.matcher(price.group(1)).replaceAll("");
    String parts = Objects.requireNonNullElse(price.group(2), "0");
    return new BigDecimal(wholePart + "." + parts).stripTrailingZeros().toPlainString();
  }
}
