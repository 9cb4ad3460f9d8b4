package io.seatkeeper.server.sheets.formats;

import java.util.regex.Pattern;

/**
 * Protects CSV against formula injection with an apostrophe, and removes that protection again.
 *
 * <p>A spreadsheet that splits at semicolons or tabs does not honour the quotes of comma-separated
 * values, so a cell can begin after each of these characters, and after each line break.
 *
 * <p>Text that already looks guarded gets another apostrophe, which makes {@link #unguard} the
 * exact inverse of {@link #guard}. Other apostrophes, as in {@code 't Hart}, are left alone.
 */
public final class FormulaGuard {
  private static final String GUARD = "'";

  /**
   * Parsers may drop quotes and spaces before the sign. East Asian ones accept full-width signs.
   */
  private static final String FORMULA = "['\" ]*+[-=+@\\x{FF0D}\\x{FF1D}\\x{FF0B}\\x{FF20}]";

  private static final String AT_START = "(?=" + FORMULA + "|'*+[\\t\\r])";
  private static final String AT_SPLIT = "(?=" + FORMULA + ")";
  private static final String SEPARATORS = ";\t\r\n";
  private static final String SPLIT = "(?<=[" + SEPARATORS + "])";

  private static final Pattern UNGUARDED = positions("");
  private static final Pattern GUARDED = positions(GUARD);

  private FormulaGuard() {}

  private static Pattern positions(String guard) {
    return Pattern.compile("\\A" + guard + AT_START + "|" + SPLIT + guard + AT_SPLIT);
  }

  /** Inserts an apostrophe wherever a spreadsheet could begin a formula. */
  public static String guard(String text) {
    return isPlain(text) ? text : UNGUARDED.matcher(text).replaceAll(GUARD);
  }

  /** Spares nearly every cell of an export the pattern, which is tried at each position. */
  private static boolean isPlain(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (SEPARATORS.indexOf(text.charAt(i)) >= 0) {
        return false;
      }
    }
    return text.isEmpty() || Character.isLetterOrDigit(text.charAt(0));
  }

  /** Removes the apostrophes that {@link #guard} inserted. */
  static String unguard(String cell) {
    return cell.contains(GUARD) ? GUARDED.matcher(cell).replaceAll("") : cell;
  }
}
