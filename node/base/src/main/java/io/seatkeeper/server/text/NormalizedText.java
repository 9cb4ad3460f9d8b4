package io.seatkeeper.server.text;

import java.text.Normalizer;
import java.text.Normalizer.Form;
import java.util.Locale;
import java.util.regex.Pattern;

/** Normalises typed or pasted text, so that texts that look the same compare equal. */
public final class NormalizedText {
  /** Joins letters, or keeps them apart, in the scripts of Persian, Hindi and others. */
  private static final String JOINERS = "\\x{200C}\\x{200D}";

  private static final Pattern INVISIBLE = Pattern.compile("[\\p{Cf}&&[^" + JOINERS + "]]");
  private static final Pattern CONTROL = Pattern.compile("[\\p{C}&&[^" + JOINERS + "]]");

  private NormalizedText() {}

  /** Strips surrounding whitespace and the invisible characters that pasted text often contains. */
  public static String stripInvisible(String input) {
    return INVISIBLE.matcher(input).replaceAll("").strip();
  }

  /** Whether a text contains non-printing characters other than joiners. */
  public static boolean hasControls(String text) {
    return CONTROL.matcher(text).find();
  }

  /**
   * A form that is the same for all texts that read the same: capitals or not, an umlaut as one
   * character or two, letters of full width, blanks and dashes of every kind. Blanks around the
   * text and around dashes do not count, nor do characters that nobody sees.
   */
  public static String fold(String text) {
    String upperCase = toUpperCase(Normalizer.normalize(text, Form.NFKC));
    StringBuilder result = new StringBuilder(upperCase.length());
    boolean blank = false;
    int next;
    for (int i = 0; i < upperCase.length(); i += Character.charCount(next)) {
      next = upperCase.codePointAt(i);
      if (Character.getType(next) == Character.FORMAT) {
        continue;
      }
      if (Character.isWhitespace(next) || Character.isSpaceChar(next)) {
        blank = true;
        continue;
      }
      int codePoint = toAsciiPunctuation(next);
      boolean afterDash = !result.isEmpty() && result.charAt(result.length() - 1) == '-';
      if (blank && codePoint != '-' && !afterDash && !result.isEmpty()) {
        result.append(' ');
      }
      blank = false;
      // Phones make one long dash of two short ones.
      if (codePoint != '-' || !afterDash) {
        result.appendCodePoint(codePoint);
      }
    }
    return result.toString();
  }

  /** Converts via lower case, because there is a capital ß, and drops the dot of a dotted I. */
  private static String toUpperCase(String text) {
    String lowerCase = text.toLowerCase(Locale.ROOT).replace("i\u0307", "i");
    return Normalizer.normalize(lowerCase.toUpperCase(Locale.ROOT), Form.NFKC);
  }

  /** Maps the dashes and quotes that phones and word processors substitute to ASCII. */
  private static int toAsciiPunctuation(int character) {
    return switch (character) {
      case '\u2212', '\u2043', '\u02D7' -> '-';
      case '\u2018', '\u2019', '\u201B', '\u02BC', '\u2032', '`' -> '\'';
      case '\u201C', '\u201D', '\u201E', '\u201F' -> '"';
      default -> Character.getType(character) == Character.DASH_PUNCTUATION ? '-' : character;
    };
  }
}
