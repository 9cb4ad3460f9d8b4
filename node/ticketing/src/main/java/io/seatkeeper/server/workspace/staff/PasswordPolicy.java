package io.seatkeeper.server.workspace.staff;

import com.nulabinc.zxcvbn.Zxcvbn;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** Rejects new passwords that are common, patterned, or derived from the account. */
final class PasswordPolicy {
  /** Loads its word lists when the first password is set. */
  private static final Zxcvbn ESTIMATOR = new Zxcvbn();

  private static final double MIN_GUESSES = 1e10;
  private static final double MIN_GUESSES_WITHOUT_NAMES = 1e8;

  /** The estimate takes more than quadratic time. */
  private static final int MEASURED_CHARACTERS = 64;

  private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}]{4,}");

  private PasswordPolicy() {}

  /**
   * Whether a password is easy to guess.
   *
   * @param names what an attacker knows: the person's name and address, and the organiser's name
   */
  static boolean isGuessable(String password, List<String> names) {
    String text = normalise(password);
    List<String> knownWords = new ArrayList<>(List.of("seatkeeper"));
    for (String name : names) {
      knownWords.add(normalise(name));
      WORD.matcher(normalise(name)).results().forEach(word -> knownWords.add(word.group()));
    }
    knownWords.sort(Comparator.comparingInt(String::length).reversed());
    String rest = text;
    for (String word : knownWords) {
      rest = rest.replace(word, "");
    }
    return estimateGuesses(text, knownWords) < MIN_GUESSES
        || estimateGuesses(rest.strip(), knownWords) < MIN_GUESSES_WITHOUT_NAMES;
  }

  private static String normalise(String text) {
    return Normalizer.normalize(text, Normalizer.Form.NFKC).toLowerCase(Locale.ROOT);
  }

  private static double estimateGuesses(String text, List<String> knownWords) {
    return ESTIMATOR
        .measure(text.substring(0, Math.min(text.length(), MEASURED_CHARACTERS)), knownWords)
        .getGuesses();
  }
}
