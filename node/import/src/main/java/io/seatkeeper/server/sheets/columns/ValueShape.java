package io.seatkeeper.server.sheets.columns;

import io.seatkeeper.server.sheets.values.CellPrice;
import java.util.regex.Pattern;

/** The form of a cell's text. It does not depend on the language. */
public enum ValueShape {
  /** A whole number below 1,000, such as a quantity or a seat. */
  SMALL_NUMBER,
  /** A date, a time or both. */
  DATE,
  /** A larger number, or money. */
  AMOUNT,
  /** An email address, a link or a phone number. */
  CONTACT,
  /** A reference, a code or a barcode. */
  IDENTIFIER,
  /** Several words that all begin with a capital. */
  NAME,
  /** A word or a short phrase, as statuses and categories are. */
  TERM,
  SENTENCE;

  private static final int MAX_LENGTH = 60;
  private static final int MAX_TERM_LENGTH = 24;
  private static final Pattern SMALL = Pattern.compile("\\p{Nd}{1,3}([.,]0)?");
  private static final Pattern CALENDAR =
      Pattern.compile(
          String.join(
              "|",
              ".*(?<![\\p{L}\\d./-])(\\d\\d?[-./] ?\\d\\d?[-./] ?(\\d\\d|\\d{4})"
                  + "|\\d{4}[-./] ?\\d\\d?[-./] ?\\d\\d?)(?![\\d-]).*",
              ".*(?<![\\d:])[0-2]?\\d(:[0-5]\\d|h([0-5]\\d)?\\b|(?i: ?[ap]m\\b)).*",
              // A day and a year, with a month of any language.
              "[^@]*(?<![\\p{L}\\d])\\d\\d?(?!\\d)[^@\\d]+(19|20)\\d\\d(?!\\d)\\D{0,4}",
              "(19|20)\\d\\d\\D{1,12}\\d\\d?(\\D{1,3}\\d\\d?)?\\D{0,12}",
              "\\d\\d?-\\p{L}{3,9}\\.?(-\\d\\d)?",
              // A month with a year or a day, and a year alone.
              "\\p{L}{3,12}\\.?["
                  + " -](19|20)\\d\\d|\\d\\d?/(20)?\\d\\d?|\\d\\d?\\.\\d\\d?\\.|20[2-4]\\d",
              "(\\p{L}+[.,]? )?\\d\\d?\\.? \\p{L}{3,12}\\.?( \\(.*\\))?|\\d\\d?[月월] ?\\d\\d?[日일].*",
              // A spreadsheet's day number, yyyymmdd, and Unix time.
              "4[3-9]\\d{3}([.,]\\d{3,})?|20[2-9]\\d[01]\\d[0-3]\\d|1[6-9]\\d{8}(\\d{3})?"));
  private static final Pattern ADDRESS =
      Pattern.compile("\\S+@\\S+|(?i:https?://|www\\.)\\S+|[+(0][\\d ()./-]{6,}");
  private static final Pattern REFERENCE = Pattern.compile("(?=\\S*\\d)\\S{5,}");
  private static final Pattern CAPITALISED =
      Pattern.compile(
          "\\p{Lu}[\\p{L}\\p{M}.'’-]*(,? (\\p{Ll}{1,3} |& )?\\p{Lu}[\\p{L}\\p{M}.'’-]*){1,5}");

  public static ValueShape of(String text) {
    if (text.length() > MAX_LENGTH) {
      return text.indexOf(' ') < 0 ? IDENTIFIER : SENTENCE;
    } else if (SMALL.matcher(text).matches()) {
      return SMALL_NUMBER;
    } else if (text.indexOf('@') < 0 && CALENDAR.matcher(text).matches()) {
      return DATE;
    } else if (ADDRESS.matcher(text).matches()) {
      return CONTACT;
    } else if (isAmount(text)) {
      return AMOUNT;
    } else if (REFERENCE.matcher(text).matches()) {
      return IDENTIFIER;
    } else if (CAPITALISED.matcher(text).matches()) {
      return NAME;
    }
    long words = text.chars().filter(letter -> letter == ' ').count() + 1;
    boolean hasDigit = text.chars().anyMatch(Character::isDigit);
    return text.length() <= MAX_TERM_LENGTH && words <= (hasDigit ? 3 : 2) ? TERM : SENTENCE;
  }

  /** Whether its values say something in a language, rather than identify or measure. */
  public boolean isWords() {
    return this == TERM || this == NAME || this == SENTENCE;
  }

  /** Some programs write the whole number 2 as 2.0. */
  public static String withoutZeroFraction(String text) {
    return text.endsWith(".0") || text.endsWith(",0") ? text.substring(0, text.length() - 2) : text;
  }

  /** Long numbers, and codes such as ABC123, only look like amounts. */
  private static boolean isAmount(String text) {
    return CellPrice.isPrice(text)
        && (text.length() < 5 || !text.chars().allMatch(Character::isLetterOrDigit));
  }
}
