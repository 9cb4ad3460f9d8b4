package io.seatkeeper.server.mail.smtp;

import java.lang.Character.UnicodeScript;
import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The buyer's name for an email's greeting. Names are untrusted input and emails go out in the
 * organiser's name, so a name that contains a link, an address or a message is omitted. Omitting a
 * genuine name does no harm: a greeting works without one.
 */
public final class GreetingName {
  private static final int MAX_LETTERS = 60;
  private static final int MAX_WORDS = 6;

  /** More digits are a telephone number, or a code. */
  private static final int MAX_DIGITS = 5;

  /** Chinese and Japanese sentences have few characters, and no spaces. */
  private static final int MAX_IDEOGRAPHS = 16;

  /** More lowercase words suggest a sentence, unless the name is short. */
  private static final int MAX_LOWERCASE_WORDS = 2;

  private static final int MAX_SHORT_NAME_WORDS = 3;

  /** They belong to names in the scripts of Persian, Hindi and others. */
  private static final Pattern JOINERS = Pattern.compile("[\\x{200C}\\x{200D}]");

  /** Characters that occur in links and messages, but never in names. */
  private static final Pattern FORBIDDEN =
      Pattern.compile("[\\p{C}\\p{Zl}\\p{Zp}@:<>\\[\\]{}|\\\\=#%*?!;_~^。\\p{Sc}]|www\\.|//");

  /** As in {@code A/S} and {@code c/o}; others are parts of links. */
  private static final Pattern SLASH = Pattern.compile("(?<!\\p{L}\\p{L})/(?!\\p{L}\\p{L})");

  /** A dot that no space follows, with the words around it. */
  private static final Pattern JOINED =
      Pattern.compile("([\\p{L}\\p{M}\\p{N}-]+)\\.(?=([\\p{L}\\p{N}][\\p{L}\\p{M}\\p{N}-]*))");

  private static final Pattern SENTENCE_END = Pattern.compile("[\\p{L}\\p{M}]{6,}\\.\\s+\\S");

  /** Abbreviated titles, often followed by a dot without a space. */
  private static final Set<String> TITLES =
      Set.of(
          "co", "dipl", "dott", "dr", "dra", "fr", "frl", "hr", "ing", "jr", "mag", "me", "med",
          "mlle", "mme", "mr", "mrs", "ms", "phil", "prof", "sig", "sr", "sra", "srta", "st", "sta",
          "ste", "univ");

  /** Name particles, which do not count as words. */
  private static final Set<String> PARTICLES =
      Set.of(
          "a", "af", "al", "am", "and", "av", "aux", "ben", "bin", "bint", "da", "das", "de", "del",
          "dem", "den", "der", "des", "di", "do", "dos", "du", "e", "el", "et", "für", "i", "ibn",
          "im", "in", "la", "las", "le", "les", "los", "of", "op", "te", "ten", "ter", "the", "und",
          "van", "vom", "von", "y", "zu", "zum", "zur");

  private GreetingName() {}

  /** Returns the name as an email may show it; empty if it must be omitted. */
  public static String sanitise(String input) {
    String name = Normalizer.normalize(input, Normalizer.Form.NFKC).strip();
    boolean foreign =
        FORBIDDEN.matcher(JOINERS.matcher(name.toLowerCase(Locale.ROOT)).replaceAll("")).find()
            || SLASH.matcher(name).replaceAll("").contains("/");
    return foreign || isTooLong(name) || isSentence(name) || hasDomain(name)
        ? ""
        : addSpaceAfterDots(name);
  }

  private static boolean isTooLong(String name) {
    return name.codePointCount(0, name.length()) > MAX_LETTERS
        || name.codePoints().filter(Character::isDigit).count() > MAX_DIGITS
        || name.codePoints().filter(GreetingName::isIdeograph).count() > MAX_IDEOGRAPHS;
  }

  private static boolean isIdeograph(int letter) {
    UnicodeScript script = UnicodeScript.of(letter);
    return script == UnicodeScript.HAN
        || script == UnicodeScript.HIRAGANA
        || script == UnicodeScript.KATAKANA;
  }

  private static boolean isSentence(String name) {
    List<String> words =
        Stream.of(name.split("\\s+")).filter(word -> !PARTICLES.contains(word)).toList();
    long lowercaseCount = words.stream().filter(GreetingName::startsLowercase).count();
    return words.size() > MAX_WORDS
        || (lowercaseCount > MAX_LOWERCASE_WORDS && words.size() > MAX_SHORT_NAME_WORDS)
        || SENTENCE_END.matcher(name).find();
  }

  private static boolean startsLowercase(String word) {
    return !word.isEmpty() && Character.isLowerCase(word.codePointAt(0));
  }

  /** Mail programs make links of words that a dot joins. */
  private static boolean hasDomain(String name) {
    Matcher matcher = JOINED.matcher(name);
    while (matcher.find()) {
      String before = matcher.group(1);
      String after = matcher.group(2);
      boolean letters = Character.isLetter(after.codePointAt(0));
      boolean initials = after.length() == 1;
      boolean title =
          (before.length() == 1 || TITLES.contains(before.toLowerCase(Locale.ROOT)))
              && !Character.isLowerCase(after.codePointAt(0));
      if (!letters || (!initials && !title)) {
        return true;
      }
    }
    return false;
  }

  /** Adds a space to names such as {@code J.Smith}, which could be read as a domain. */
  private static String addSpaceAfterDots(String name) {
    return JOINED
        .matcher(name)
        .replaceAll(match ->
            Matcher.quoteReplacement(match.group(1) + (match.group(2).length() == 1 ? "." : ". ")));
  }
}
