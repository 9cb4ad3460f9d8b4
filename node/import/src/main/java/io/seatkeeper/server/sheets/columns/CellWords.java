package io.seatkeeper.server.sheets.columns;

import java.text.Normalizer;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The words for yes, no and nothing that all kinds of lists share. */
public final class CellWords {
  private static final Set<String> YES =
      Set.of("yes y true 1 x ja j wahr oui vrai si verdadero vero".split(" ", -1));
  private static final Pattern TICK = Pattern.compile("[✓✔☑✅]\\x{FE0F}?");
  private static final Pattern NO =
      Pattern.compile(
          "no|n|false|0+|nein|falsch|non|faux|falso|not(void|cancel|refund|use|redeem).*");
  private static final Set<String> PLACEHOLDERS = Set.of("nan", "n/a", "null", "none", "-");
  private static final int MAX_PLACEHOLDER_LENGTH = 4;
  private static final Pattern SIGNS = Pattern.compile("[^\\p{L}\\p{N}]+");

  /** No keyword is longer, and longer cells are not worth normalising. */
  private static final int MAX_LENGTH = 40;

  private CellWords() {}

  /** A cell in lower case, without accents and signs. */
  public static String normalise(String cell) {
    String start = cell.substring(0, Math.min(cell.length(), MAX_LENGTH));
    return SIGNS
        .matcher(Normalizer.normalize(start, Normalizer.Form.NFKD))
        .replaceAll("")
        .toLowerCase(Locale.ROOT);
  }

  public static boolean isYes(String cell) {
    return YES.contains(normalise(cell)) || TICK.matcher(cell).matches();
  }

  /** Also an amount of zero. */
  public static boolean isNo(String cell) {
    return NO.matcher(normalise(cell)).matches();
  }

  public static boolean isYesOrNo(String cell) {
    return yesOrNo(cell) != null;
  }

  /** Null for any other word. */
  public static @Nullable Boolean yesOrNo(String cell) {
    if (isYes(cell)) {
      return true;
    }
    return isNo(cell) ? false : null;
  }

  /** Whether some programs write this for an empty cell. It may still be a name or a label. */
  public static boolean isPlaceholder(String cell) {
    return cell.length() <= MAX_PLACEHOLDER_LENGTH
        && PLACEHOLDERS.contains(cell.toLowerCase(Locale.ROOT));
  }

  /** For columns that hold neither names nor labels. */
  public static String withoutPlaceholder(String cell) {
    return isPlaceholder(cell) ? "" : cell;
  }

  /** Whether a placeholder is spelled like a name, unlike "-" and "n/a". */
  public static boolean isWord(String cell) {
    return cell.codePoints().allMatch(Character::isLetter);
  }
}
