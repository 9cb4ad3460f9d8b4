package io.seatkeeper.server.sheets.formats;

import io.seatkeeper.server.sheets.values.SeatRangeCell;
import java.math.BigDecimal;
import java.text.Normalizer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The text of a cell as people see it. */
final class CellText {
  /** The wrapper that keeps Excel from converting a text to a number or date. */
  private static final Pattern FORMULA = Pattern.compile("^=\"(.*)\"$");

  /** Control characters, colours of a terminal, and signs without width. */
  private static final Pattern UNSEEN =
      Pattern.compile("\\e\\[[0-9;]*m|[\\p{Cntrl}&&[^\\s]]|[\\x{200B}\\x{FEFF}\\x{AD}]");

  private static final Pattern SPACES = Pattern.compile("[\\s\\h]+");

  /** Programs write 12 as 12.0 where they have counted with it. */
  private static final Pattern WHOLE = Pattern.compile("^(\\d+)[.,]0$");

  /** Or as 1.20E+01. Larger numbers have lost digits that way. */
  private static final Pattern SCIENTIFIC = Pattern.compile("\\d[.,]\\d{2,20}[eE]\\+0[0-2]");

  /** No spreadsheet takes more characters in a cell. */
  static final int MAX_CELL_LENGTH = 32_767;

  private CellText() {}

  /** Normalises a cell to its visible text, without non-breaking spaces or line breaks. */
  static String normalise(String cell) {
    return normalise(cell, true);
  }

  /** Normalises a field of delimited text, without its formula guards. */
  static String normaliseField(String field) {
    String text = FormulaGuard.unguard(field);
    // Guarded text is literal, even if it looks like Excel's wrapper.
    return normalise(text, text.length() == field.length());
  }

  private static String normalise(String cell, boolean unwraps) {
    if (isPlain(cell)) {
      return cell;
    }
    String beginning = cell.substring(0, Math.min(cell.length(), MAX_CELL_LENGTH));
    String visibleText = UNSEEN.matcher(beginning).replaceAll("");
    String text = Normalizer.normalize(fullWidthToAscii(visibleText), Normalizer.Form.NFC);
    text = SPACES.matcher(text).replaceAll(" ").strip();
    text = unwraps ? FORMULA.matcher(text).replaceFirst("$1") : text;
    if (SCIENTIFIC.matcher(text).matches()) {
      return new BigDecimal(text.replace(',', '.')).stripTrailingZeros().toPlainString();
    }
    return WHOLE.matcher(text).replaceFirst("$1");
  }

  /** A number as people write it, which programs may write in another way; null for no number. */
  static @Nullable String normaliseNumber(String number) {
    boolean isPadded = number.length() > 1 && number.charAt(0) == '0';
    if (!isPadded && SeatRangeCell.isNumber(number)) {
      return number;
    }
    try {
      return new BigDecimal(number).stripTrailingZeros().toPlainString();
    } catch (NumberFormatException _) {
      return null;
    }
  }

  /** Whether a cell is as most are: a number, or words in ASCII. */
  private static boolean isPlain(String cell) {
    for (int i = 0; i < cell.length(); i++) {
      char letter = cell.charAt(i);
      boolean isBetween =
          letter == ' ' && i > 0 && i < cell.length() - 1 && cell.charAt(i - 1) != ' ';
      if ((letter <= ' ' && !isBetween)
          || letter >= 0x7F
          || letter == '.'
          || letter == ','
          || letter == '=') {
        return false;
      }
    }
    return true;
  }

  /** Converts the full-width letters and digits of East Asian keyboards to ASCII. */
  private static String fullWidthToAscii(String cell) {
    StringBuilder text = new StringBuilder(cell.length());
    cell.chars()
        .map(letter -> letter > 0xFF00 && letter < 0xFF5F ? letter - 0xFEE0 : letter)
        .forEach(letter -> text.append((char) letter));
    return text.toString();
  }
}
