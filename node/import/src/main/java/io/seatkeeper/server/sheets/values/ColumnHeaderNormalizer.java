package io.seatkeeper.server.sheets.values;

import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Normalises a column header, however people and databases write it. */
public final class ColumnHeaderNormalizer {
  /** No header is longer. */
  private static final int MAX_HEADER_LENGTH = 40;

  private static final Pattern ACCENTS = Pattern.compile("\\p{M}+");
  private static final Pattern BETWEEN = Pattern.compile("[^\\p{L}\\p{N}]+");

  /** A word boundary in camel case, as in {@code SectionName}. */
  private static final Pattern HUMP = Pattern.compile("(?<=\\p{Ll})(?=\\p{Lu}\\p{Ll})");

  /** Words that are ignored beside another one, as in "No. of the seat" or "Preis in EUR". */
  private static final Set<String> FILLER_WORDS =
      Set.of(
          ("nr no n num numero number nummer name nom nombre nome label bezeichnung is of the de du"
                  + " la le des del di della in en eur euro chf usd gbp")
              .split(" ", -1));

  /** With many seats, "number" says how many. */
  private static final Pattern HOW_MANY =
      Pattern.compile(
          "(number|no|nr|num|nombre|numero|n)( of| de| di)?"
              + " (seats|chairs|places|sieges|asientos|butacas|posti)");

  private ColumnHeaderNormalizer() {}

  /** Removes accents, punctuation and filler words; empty if the text cannot be a header. */
  public static String normalise(String header) {
    List<String> words = words(header);
    if (words.isEmpty()) {
      return "";
    }
    if (HOW_MANY.matcher(String.join(" ", words)).matches()) {
      return "seatcount";
    }
    String keyWords =
        words.stream().filter(word -> !FILLER_WORDS.contains(word)).collect(Collectors.joining());
    return keyWords.isEmpty() ? String.join("", words) : keyWords;
  }

  /** Like {@link #normalise}, but keeps filler words. */
  public static String normaliseAllWords(String header) {
    return String.join("", words(header));
  }

  private static List<String> words(String header) {
    return header.length() > MAX_HEADER_LENGTH || hasDigit(header) ? List.of() : wordsOf(header);
  }

  /** The first words of any text, in lower case and without accents. */
  public static List<String> wordsOf(String text) {
    String header = text.substring(0, Math.min(text.length(), 2 * MAX_HEADER_LENGTH));
    String apart =
        HUMP.matcher(header.length() > 1 ? header.replace("#", " no ") : header).replaceAll(" ");
    String spacedText = Normalizer.normalize(apart, Normalizer.Form.NFKD).toLowerCase(Locale.ROOT);
    return BETWEEN
        .splitAsStream(ACCENTS.matcher(spacedText).replaceAll(""))
        .filter(word -> !word.isEmpty())
        .toList();
  }

  /** No known header contains a digit, and most seats do. */
  private static boolean hasDigit(String header) {
    for (int i = 0; i < header.length(); i++) {
      if (header.charAt(i) >= '0' && header.charAt(i) <= '9') {
        return true;
      }
    }
    return false;
  }
}
